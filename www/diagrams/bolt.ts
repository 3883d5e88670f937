// The sign of a crash in all pictures. The button *Crash* has the same shape.

/** Path data, about 10 px wide and 14 px high, around the current point. */
export const BOLT = 'm1.5 -7l-6.5 8h4.5l-1 6l7 -8.5h-4.5z';
