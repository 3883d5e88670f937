// Computes the next state of *Ask the logs* from what the reader does. A pure function.

import type { Cell } from '../../../generated/outlook.ts';
import { type AskedLogs, highestTerm, isSameCell, isSameEntry, logOf, termAt } from '../explain/table.ts';
import { withNumbers } from '../logs/names.ts';
import { HIGHEST_TERM, MOST_ENTRIES, MOST_SERVERS, readLogs } from '../logs/read.ts';
import type { Ambiguity } from '../logs/readings.ts';
import { logsAsLines } from '../logs/write.ts';
import type { AskEdit, Asking, Exercise } from './asking.ts';
import { choosingIn } from './exercise.ts';
import { exerciseOf, fromFigure, fromPuzzle, withDown } from './start.ts';

/** So many edits can be undone. */
const MOST_EARLIER = 100;

export function updateAsking(before: Asking, edit: AskEdit): Asking {
  const asking: Asking = { ...before, typing: 'cell', notice: '' };
  const { cursor, exercise, puzzle } = asking;
  const answered = (changes: Partial<Exercise>) => ({
    ...asking,
    cursor: null,
    exercise: exercise && { ...exercise, ...changes },
  });
  switch (edit.type) {
    case 'moved':
      return { ...asking, cursor: edit.cell };
    case 'chosen':
      return choose(asking, edit.cell);
    case 'digitTyped':
      return typeDigit(before, edit.digit);
    case 'termEnded':
      return { ...asking, typing: before.typing === 'cell' ? 'cell' : 'next' };
    case 'termChosen':
      return cursor ? withTerm(asking, cursor, edit.term) : asking;
    case 'removed':
      return cursor ? remove(asking, cursor) : asking;
    case 'downToggled':
      return cursor ? withDown(asking, toggled(asking.asked.down ?? [], cursor.server)) : asking;
    case 'undone':
      return undo(asking);
    case 'fieldToggled':
      return {
        ...asking,
        cursor: null,
        showsStory: false,
        field: asking.field ? null : fieldOf(asking.asked),
      };
    case 'textEdited':
      return withText(asking, edit.text, switchesFor(edit.text, asking));
    case 'readingSwitched':
      return asking.field
        ? withText(asking, asking.field.text, toggled(asking.field.switched, edit.about))
        : asking;
    case 'figureChosen':
      return { ...fromFigure(edit.figure), puzzle, showsStory: asking.showsStory && exercise === null };
    case 'puzzleChosen':
      return fromPuzzle(edit.puzzle);
    case 'storyToggled':
      return { ...asking, showsStory: !asking.showsStory, cursor: null, field: null };
    case 'checked':
      return answered({ phase: 'checked', guess: edit.guess });
    case 'told':
      return answered({ phase: 'told' });
    case 'nextAsked':
      if (asking.source === 'puzzle') return fromPuzzle(puzzle + 1);
      return {
        ...asking,
        cursor: null,
        showsStory: false,
        exercise: exerciseOf(exercise?.prompts.slice(1) ?? []),
      };
    case 'cleared':
      return { ...asking, cursor: null, field: null, showsStory: false };
  }
}

const toggled = <T>(items: readonly T[], item: T): T[] =>
  items.includes(item) ? items.filter((one) => one !== item) : [...items, item];

function undo(asking: Asking): Asking {
  const last = asking.earlier.at(-1);
  if (last === undefined) return asking;
  const restored = withDown(withLogs({ ...asking, asked: last }, last.logs, null), last.down);
  return { ...restored, earlier: asking.earlier.slice(0, -1) };
}

function withText(asking: Asking, text: string, switched: readonly Ambiguity[]): Asking {
  const read = readLogs(text, switched);
  const next = 'error' in read ? asking : withLogs(asking, read.logs, null, read);
  return { ...next, cursor: null, showsStory: false, field: { text, read, switched } };
}

/** The chosen readings last while the reader types, but do not apply to another pasted table. */
function switchesFor(text: string, { field }: Asking): readonly Ambiguity[] {
  return field && Math.abs(text.length - field.text.length) === 1 ? field.switched : [];
}

function choose(asking: Asking, cell: Cell): Asking {
  const { asked, exercise } = asking;
  const isEntry = termAt(asked, cell) !== undefined;
  if (exercise?.phase === 'open') {
    if (choosingIn(exercise) !== (cell.index === 0 ? 'servers' : 'entries')) return asking;
    const others = exercise.chosen.filter(
      (one) => !(isEntry ? isSameEntry(asked, one, cell) : isSameCell(one, cell)),
    );
    const chosen = others.length < exercise.chosen.length ? others : [...others, cell];
    return { ...asking, cursor: isEntry ? cell : null, exercise: { ...exercise, chosen } };
  }
  if (cell.server > asked.logs.length) return withLogs(asking, [...asked.logs, []], cell);
  if (cell.index > 0 && !isEntry) return withTerm(asking, cell, logOf(asked, cell.server).at(-1) || 1);
  return { ...asking, cursor: isSameCell(asking.cursor, cell) ? null : cell };
}

/** As in a text, `112` is three entries. A digit goes on with the term if it is 0, or if the logs have a term above 9. */
function typeDigit(asking: Asking, digit: number): Asking {
  const { asked, cursor, typing } = asking;
  if (cursor === null) return asking;
  const joined = 10 * (termAt(asked, cursor) ?? 0) + digit;
  const joins = typing === 'term' && (digit === 0 || highestTerm(asked) > 9);
  if (joins ? joined > HIGHEST_TERM : digit === 0) return asking;
  const index = cursor.index + Number(cursor.index === 0 || (typing !== 'cell' && !joins));
  return { ...withTerm(asking, { ...cursor, index }, joins ? joined : digit), typing: 'term' };
}

/** Changes an entry, or adds it after the last of a log. */
function withTerm(asking: Asking, cell: Cell, term: number): Asking {
  if (cell.index < 1 || cell.index > MOST_ENTRIES || cell.server > MOST_SERVERS) return asking;
  const log = logOf(asking.asked, cell.server).toSpliced(cell.index - 1, 1, term);
  return withLogs(asking, asking.asked.logs.toSpliced(cell.server - 1, 1, log), cell);
}

/** Removes the server or the entry at the cursor. After the end of a log, that is its last entry. */
function remove(asking: Asking, { server, index }: Cell): Asking {
  const { logs } = asking.asked;
  const log = logOf(asking.asked, server);
  if (index === 0) {
    if (logs.length === 1 || server > logs.length) return asking;
    const down = asking.asked.down
      ?.filter((one) => one !== server)
      .map((one) => (one > server ? one - 1 : one));
    const names = asking.asked.names?.toSpliced(server - 1, 1) ?? [];
    return withDown(withLogs(asking, logs.toSpliced(server - 1, 1), null, { ...asking.asked, names }), down);
  }
  if (log.length === 0) return asking;
  const rest = log.toSpliced(Math.min(index, log.length) - 1, 1);
  // The cursor stays off the server's name, so that a key that is held removes no server.
  return withLogs(asking, logs.with(server - 1, rest), {
    server,
    index: Math.max(1, Math.min(index, rest.length)),
  });
}

/** Edited logs are no longer those of a run, a figure or an exercise. */
function withLogs(
  asking: Asking,
  logs: number[][],
  cursor: Cell | null,
  { firstIndex = 1, names: known = [] }: Pick<AskedLogs, 'firstIndex' | 'names'> = asking.asked,
): Asking {
  const down = asking.asked.down?.filter((server) => server <= logs.length) ?? [];
  const names = known.length === 0 ? [] : withNumbers(logs.map((_, at) => known[at] ?? ''));
  const asked = { logs, learners: [], term: 0, firstIndex, down, names };
  return {
    ...asking,
    source: 'own',
    asked,
    gap: null,
    exercise: null,
    cursor,
    field: asking.field && fieldOf(asked),
    earlier: [...asking.earlier, asking.asked].slice(-MOST_EARLIER),
    notice: '',
  };
}

const fieldOf = ({ logs, firstIndex = 1, names = [] }: AskedLogs): Asking['field'] => ({
  text: logsAsLines({ logs, firstIndex, names }),
  read: { logs, firstIndex, names, readings: [] },
  switched: [],
});
