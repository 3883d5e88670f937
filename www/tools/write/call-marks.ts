// Turns a call of the program into marks beside its lines: what it got, what each line changed, and what it sent.

import { diffLines } from '../../app/text-editor/diff.ts';
import type { Call, Change, ConsoleLine, Sent } from './exam.ts';
import type { CodeMarks, Note, Piece } from './marks.ts';

/** A call with more notes than this shows the first ones. */
const MOST_NOTES = 12;
/** A line in a loop can change hundreds of places. Its note shows the first ones. */
const MOST_CHANGES = 6;

/** The marks of a call in the program that ran. If it is a wrong step, `wrongLine` is the line that did it. */
export function marksOfCall(call: Call | null, wrongLine: number | null = null): CodeMarks {
  const wrong = wrongLine === null ? [] : [wrongLine];
  if (call === null) return { ran: [], wrong, notes: [] };
  const notes = [
    ...(call.firstLine === null
      ? []
      : [{ line: call.firstLine, kind: 'got', pieces: gotPieces(call) } as const]),
    ...changeNotes(call.changes, wrong),
    ...sentNotes(call),
    ...call.printed.flatMap(({ line, text }) =>
      line === null ? [] : [{ line, kind: 'printed', pieces: ['printed ', { code: text }] } as const],
    ),
  ];
  return {
    ran: [...new Set(call.lines)],
    wrong,
    notes: notes.slice(0, MOST_NOTES),
  };
}

function gotPieces({ name, server, from, argument }: Call): readonly Piece[] {
  const who = { strong: `S${server}` };
  if (from !== null) return [who, ' got this from ', { strong: `S${from}` }, ': ', { code: argument }];
  if (name === 'Command') return [who, ' got this from a client: ', { code: argument }];
  if (name === 'ElectionTimeout') return [who, ' timed out.'];
  if (name === 'ChangeServers') return [who, ' got this from the operator: ', { code: argument }];
  if (name === 'Snapshot') return [who, ' got this from its state machine: ', { code: argument }];
  return [who, ' ran this.'];
}

/** The items by their key, in the order in which each key first occurs. */
function grouped<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

/** One note for each line, with what it changed. */
function changeNotes(changes: readonly Change[], wrong: readonly number[]): readonly Note[] {
  const byLine = grouped(changes, ({ line }) => line);
  return [...byLine].flatMap(([line, changed]) =>
    line === null
      ? []
      : [{ line, kind: wrong.includes(line) ? 'harm' : 'changed', pieces: changePieces(changed) } as const],
  );
}

function changePieces(changes: readonly Change[]): readonly Piece[] {
  const shown = changes
    .slice(0, MOST_CHANGES)
    .flatMap(({ name, was, now }, at) => [
      at === 0 ? '' : ' · ',
      { code: `me.${name}` },
      ...(was === 'undefined' ? [] : [' was ', { strong: was }, ',']),
      was === 'undefined' ? ' is now ' : ' now ',
      { strong: now },
    ]);
  const more = changes.length - MOST_CHANGES;
  return more > 0 ? [...shown, ` · and ${more} more`] : shown;
}

/** What a line sent, and the reply below the last line. Equal messages share a note. */
function sentNotes({ sent, returned, lastLine: last, from }: Call): readonly Note[] {
  const alike = grouped(sent, ({ line, kind, fields }: Sent) => JSON.stringify([line, kind, fields]));
  const notes = [...alike.values()].flatMap((same) => {
    const [first] = same;
    if (!first || first.line === null) return [];
    const to = same.map((one) => `S${one.to}`).join(', ');
    const pieces = ['sent ', { strong: first.kind }, ' to ', { strong: to }, ': ', { code: first.fields }];
    return [{ line: first.line, kind: 'sent', pieces } as const];
  });
  return returned === '' || last === null || from === null
    ? notes
    : [
        ...notes,
        { line: last, kind: 'sent', pieces: ['answered ', { strong: `S${from}` }, ': ', { code: returned }] },
      ];
}

/** The line with an error, and what is wrong there. */
export const marksOfError = ({ line, text, reason }: ConsoleLine): CodeMarks =>
  line === null
    ? { ran: [], wrong: [], notes: [] }
    : { ran: [], wrong: [line], notes: [{ line, kind: 'error', pieces: [reason ?? text] }] };

/** The same marks after the program has changed. Marks in lines that are gone disappear. */
export function movedMarks(marks: CodeMarks, before: string, after: string): CodeMarks {
  if (before === after) return marks;
  const hunks = diffLines(before.split('\n'), after.split('\n'));
  const moved = (line: number): number | null => {
    let shift = 0;
    for (const { from, to, lines } of hunks) {
      if (line - 1 < from) break;
      if (line - 1 < to) return null;
      shift += lines.length - (to - from);
    }
    return line + shift;
  };
  const all = (lines: readonly number[]) => lines.flatMap((line) => moved(line) ?? []);
  return {
    ran: all(marks.ran),
    wrong: all(marks.wrong),
    notes: marks.notes.flatMap((note) => {
      const line = moved(note.line);
      return line === null ? [] : [{ ...note, line }];
    }),
  };
}
