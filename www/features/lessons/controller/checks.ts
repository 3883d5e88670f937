// When the conditions of a lesson are checked.

/** The simulated time between two checks. The checks are at fixed times, so all readers pause at the same event. */
const CHECK_US = 1_000;
/** Checks lie between whole milliseconds, because commands of scenarios happen at whole milliseconds. */
const CHECK_OFFSET_US = 500;

/** The time of the first check after this one. */
export const nextCheckUs = (atUs: number): number =>
  Math.floor((atUs - CHECK_OFFSET_US) / CHECK_US + 1) * CHECK_US + CHECK_OFFSET_US;
