// Which answers the view may show, and how the reader's answer compares with the engine's.

import type { Cell, Outlook } from '../../../generated/outlook.ts';
import type { Prompt } from '../explain/prompts.ts';
import { cellsOf, isSameCell, isSameEntry } from '../explain/table.ts';
import type { LogTable } from '../log-table/types.ts';
import type { Answered, Asking, Exercise } from './asking.ts';

type Answer = 'winners' | 'fates' | 'origin';

const ANSWER_TO: Readonly<Record<Prompt['about'], Answer>> = {
  win: 'winners',
  safe: 'fates',
  lost: 'fates',
  fate: 'fates',
  arise: 'origin',
};

export function choosingIn(exercise: Exercise | null): LogTable['choosing'] {
  const about = exercise?.phase === 'open' ? exercise.prompts[0].about : null;
  return about === 'win' ? 'servers' : about === 'safe' || about === 'lost' ? 'entries' : undefined;
}

/** Whether the table is older than the text in the field, which cannot be read. */
export const isOutdated = ({ field }: Asking): boolean => field !== null && 'error' in field.read;

export const isEditable = (asking: Asking): boolean => asking.exercise === null && !isOutdated(asking);

/** Whether an answer holds, and gives none away that the reader is still to find. */
export function shows(asking: Asking, answer: Answer): boolean {
  const { gap, exercise } = asking;
  if (isOutdated(asking) || gap?.[answer] === false || exercise?.phase === 'open') return false;
  return !exercise?.prompts.slice(1).some(({ about }) => ANSWER_TO[about] === answer);
}

/** The questions that have an answer. Logs that break a rule have no fates, and may have no winners. */
export function answerable(prompts: readonly Prompt[], { gap }: Asking, outlook: Outlook): Prompt[] {
  const exists = {
    winners: outlook.candidacies.length > 0,
    fates: outlook.fates.flat().length > 0,
    origin: true,
  };
  return prompts.filter(({ about }) => exists[ANSWER_TO[about]] && gap?.[ANSWER_TO[about]] !== false);
}

/** The servers or entries that the reader has chosen wrongly, and then those that are missing. */
export function wrongChoices({ exercise, asked }: Asking, { candidacies, fates }: Outlook): Cell[] {
  if (exercise?.phase !== 'checked') return [];
  const { about } = exercise.prompts[0];
  const sought = about === 'safe' ? 'Safe' : about === 'lost' ? 'WillBeLost' : null;
  const judged =
    about === 'win'
      ? candidacies.map(({ server, wins }) => ({ cell: { server, index: 0 }, isRight: wins }))
      : sought === null
        ? []
        : cellsOf(asked).map((cell) => ({
            cell,
            isRight: fates[cell.server - 1]?.[cell.index - 1] === sought,
          }));
  const isChosen = (cell: Cell) =>
    exercise.chosen.some((one) => isSameCell(one, cell) || isSameEntry(asked, one, cell));
  return judged
    .filter(({ cell, isRight }) => isChosen(cell) !== isRight)
    .sort((a, b) => Number(a.isRight) - Number(b.isRight))
    .map(({ cell }) => cell);
}

/** The server or entry that the sentence explains: the one at the cursor, or the one that the reader was asked about or got wrong. */
export function subjectOf(asking: Asking, outlook: Outlook): Cell | null {
  const prompt = asking.exercise?.prompts[0];
  const own = prompt?.about === 'fate' ? prompt.cell : wrongChoices(asking, outlook)[0];
  return (asking.exercise?.phase === 'open' ? null : asking.cursor) ?? own ?? null;
}

/** `null` if the reader has not answered, or the engine has not decided. */
export function isAnsweredRight(answered: Answered): boolean | null {
  const { exercise, outlook, origin } = answered;
  if (exercise?.phase !== 'checked') return null;
  const [prompt] = exercise.prompts;
  if (prompt.about === 'fate')
    return exercise.guess === outlook.fates[prompt.cell.server - 1]?.[prompt.cell.index - 1];
  if (prompt.about !== 'arise') return wrongChoices(answered, outlook).length === 0;
  if (origin === null || origin.type === 'NotDecided') return null;
  return (exercise.guess === 'CanArise') === (origin.type === 'Story');
}
