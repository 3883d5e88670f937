// The verbs of the moves. The stage's buttons, the list of moves, *Undo*, a run's title, lessons and storyboards take their words from here.

import type { ListLabel } from '../../base/translations/list-label.ts';
import { t } from '../../base/translations/t.ts';
import { capitalized } from './format.ts';

/** Each row has the label of a move's name, and that of its button if it is shorter. The keys of the faults are their commands. */
export const VERBS = {
  crash: ['crash #'],
  restart: ['restart #'],
  'power-off': ['power off #'],
  'power-on': ['power on #'],
  wipe: ['wipe #'],
  pause: ['pause #'],
  freeze: ['freeze #'],
  resume: ['resume #'],
  backup: ['back up #'],
  'restore-backup': ['restore the backup of #'],
  clockBack: ['set #’s clock back by #'],
  clockForward: ['set #’s clock forward by #'],
  timeout: ['let # time out', 'time out'],
  transfer: ['transfer leadership to #', 'transfer leadership here'],
  add: ['add # as a voter'],
  learner: ['add # as a learner'],
  remove: ['remove #'],
  voters: ['change the voters to #'],
  recover: ['force a new cluster of #'],
  split: ['split into #', 'split'],
  splitOff: ['split off #'],
  moveTo: ['move # to #', 'move to #'],
  moveBetween: ['move # between the sides'],
  heal: ['heal the network', 'heal'],
  cut: ['cut the link #', 'cut #'],
  mend: ['restore the link #', 'restore #'],
  drop: ['drop #'],
  hold: ['hold #'],
  deliver: ['deliver #', 'deliver now'],
  duplicate: ['duplicate #'],
  write: ['write #'],
  writeOnEachSide: ['write on each side'],
  read: ['read #'],
  delete: ['delete #'],
} as const satisfies Record<string, readonly [name: ListLabel, button?: string]>;

export type Verb = keyof typeof VERBS;

/** The name of a move as plain English, in the imperative: “restore the link from S1 to S2”. */
export const verbText = (verb: Verb, ...objects: string[]): string =>
  VERBS[verb][0].replaceAll('#', () => objects.shift() ?? '');

/** The label of a verb that stands alone, such as `crash|button`. */
export const withoutObject = (label: string): string => `${label.replace(' #', '')}|button`;

/** A button on a card needs no `object`, because the card is about it: “Crash”. */
export function buttonLabel(verb: Verb, object = ''): string {
  const [name, button = name]: readonly [string, string?] = VERBS[verb];
  return capitalized(t(object ? button : withoutObject(button), object));
}
