// The groups of controls. A scene names one, so every page needs this list, but not the vocabulary of the controls.

import { translatable } from '../../base/translations/t.ts';

/** The title of each group, in the order of the tabs. */
export const GROUPS = {
  faults: translatable('Faults'),
  clients: translatable('Clients'),
  network: translatable('Network'),
  timing: translatable('Timing'),
  log: translatable('Log'),
  reads: translatable('Reading'),
  disk: translatable('Disk'),
  clocks: translatable('Clocks'),
  members: translatable('Members'),
  rules: translatable('Rules'),
  start: translatable('Start'),
} as const;
export type Group = keyof typeof GROUPS;
