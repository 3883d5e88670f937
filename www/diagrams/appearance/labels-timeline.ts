// The labels of the timeline, as in labels.ts.

export const TIMELINE_LABELS = {};
