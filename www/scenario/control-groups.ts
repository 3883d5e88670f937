// The groups of controls. A scene names one, so every page needs this list, but not the vocabulary of the controls.

/** The title of each group, in the order of the tabs. */
export const GROUPS = {
  faults: 'Faults',
  clients: 'Clients',
  network: 'Network',
  timing: 'Timing',
  log: 'Log',
  reads: 'Reading',
  disk: 'Disk',
  clocks: 'Clocks',
  members: 'Members',
  rules: 'Rules',
  start: 'Start',
} as const;
export type Group = keyof typeof GROUPS;
