// The labels of a figure's slider, cases and readouts, as in labels.ts.

export const CONTROL_LABELS = {};
