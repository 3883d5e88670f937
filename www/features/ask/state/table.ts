// The table of *Ask the logs*, with the answers that it may show.

import type { Cell } from '../../../generated/outlook.ts';
import type { LogTable } from '../log-table/types.ts';
import type { Answered } from './asking.ts';
import { choosingIn, isEditable, shows, subjectOf, wrongChoices } from './exercise.ts';

export function tableOf(answered: Answered): LogTable {
  const { asked, outlook, exercise, cursor } = answered;
  const { candidacies, fates } = outlook;
  const choosing = choosingIn(exercise);
  const subject = subjectOf(answered, outlook);
  return {
    asked,
    ...(shows(answered, 'winners') && candidacies.length > 0 && { candidacies }),
    ...(shows(answered, 'fates') && fates.length > 0 && { fates }),
    choosing,
    chosen: choosing ? (exercise?.chosen ?? []) : subject ? [subject] : [],
    wrong: [...wrongChoices(answered, outlook), ...impossibleCells(answered)],
    cursor,
    isEditable: isEditable(answered),
  };
}

/** The entries that show why no Raft writes these logs. */
function impossibleCells(answered: Answered): readonly Cell[] {
  const { outlook, origin } = answered;
  if (!shows(answered, 'origin')) return [];
  return outlook.broken?.cells ?? (origin?.type === 'NoVotes' ? origin.cells : []);
}
