// Applies the reader's commands to the scenario's text as its author wrote it, so that comments and order are kept.
//
// The engine gives the run as canonical text: header, settings, commands by time, expectations. When the author's text was opened, both
// texts had the same statements. So the n-th command by time in one text is the n-th command by time in the other, and each later change
// of the canonical text can be made in the author's text too.

import { editScenario, isRefusal } from '../../base/engine/engine.ts';
import {
  bodyOf,
  isInHeader,
  outlineOf,
  partOf,
  statementsOf,
  type WrittenStatement,
} from '../../base/engine/outline.ts';
import type { Statement } from '../../generated/engine.ts';
import { isMarkedLine } from '../../stage/scene/field-entries.ts';
import type { ScenarioText } from '../../stage/state/scenario-text.ts';
import { diffLines } from './diff.ts';

/**
 * Applies all changes of the run to the author's text. `canonical` is the canonical text when `text` was current, `current` is it now. A
 * statement that was removed becomes a comment if the author wrote it, and disappears if the reader added it. `format` writes a text in its
 * canonical spelling, if the author has used another one.
 */
export function mergeEdits(
  { text: written, canonical, canonicalAtOpening }: Omit<ScenarioText, 'opened'>,
  current: string,
  format: (text: string) => string = (text) => text,
): string {
  if (canonical === current) return written;
  const [before, after] = [canonicalLines(canonical), canonicalLines(current)];
  const authorsLines = new Set(canonicalLines(canonicalAtOpening).map(({ text }) => text));
  function attempt(text: string): string | null {
    const places = locateLines(statementsOf(text), before);
    const merged = places && withEdits(text, editsBetween(text, places, before, after, authorsLines));
    // Among steps, the place of a line decides what it means, and the header can be in any order.
    return merged !== null && isTextOf(merged, current) ? merged : null;
  }
  return attempt(written) ?? attempt(format(written)) ?? withFieldLinesOf(written, current);
}

/** The edits of the author's `text` that turn the canonical lines `before` into those `after`. `places` has its statement for each. */
function editsBetween(
  text: string,
  places: readonly (Place | undefined)[],
  before: readonly WrittenStatement[],
  after: readonly WrittenStatement[],
  authorsLines: ReadonlySet<string>,
): Edit[] {
  const edits: Edit[] = [];
  const atTop: WrittenStatement[] = [];
  let shift = 0;
  const textsOf = (all: readonly WrittenStatement[]) => all.map((one) => one.text);
  for (const { from, to, lines } of diffLines(textsOf(before), textsOf(after))) {
    const newLines = after.slice(from + shift, from + shift + lines.length);
    shift += lines.length - (to - from);
    const changes: Edit[] = [];
    let anchor = places.slice(0, from).findLast((place) => place !== undefined);
    for (const [n, line] of before.slice(from, to).entries()) {
      const place = places[from + n];
      if (place === undefined) continue;
      const replacement = newLines.find((other) => replaces(other, line));
      if (!replacement) {
        changes.push(...(authorsLines.has(line.text) ? commentOut(text, place) : remove(text, place)));
        // Otherwise these would take effect again.
        for (const earlier of place.overrides) changes.push(...commentOut(text, earlier));
        continue;
      }
      newLines.splice(newLines.indexOf(replacement), 1);
      changes.push([place.from, place.to, replacement.text]);
      anchor = place;
    }
    if (anchor && newLines.length > 0) edits.push(...addAfter(text, anchor, newLines));
    edits.push(...changes);
    // Without `raft 1`, no statement may precede the new lines.
    if (!anchor) atTop.push(...newLines);
  }
  const top = outlineOf(text).statements[0]?.from ?? 0;
  return [...edits, [top, top, atTop.map((line) => `${line.text}\n`).join('')]];
}

/**
 * Edits are applied from the end of the text, so that none moves the offsets of another. Of two edits at the same offset, the text of the
 * first ends up after that of the second.
 */
const withEdits = (text: string, edits: Edit[]): string =>
  edits
    .sort(([a], [b]) => b - a)
    .reduce((all, [from, to, insert]) => all.slice(0, from) + insert + all.slice(to), text);

function isTextOf(text: string, canonical: string): boolean {
  try {
    return editScenario(text, {}) === canonical;
  } catch (thrown) {
    if (isRefusal(thrown)) return false;
    throw thrown;
  }
}

/** A canonical text has no comments, but it must not lose the figure. */
function withFieldLinesOf(written: string, canonical: string): string {
  const [first = '', ...rest] = canonical.split('\n');
  return [first, ...written.split(/\r?\n/).filter(isMarkedLine), ...rest].join('\n');
}

type Edit = [from: number, to: number, insert: string];

/** The statements of a canonical text, without the spaces that align them. */
function canonicalLines(text: string): WrittenStatement[] {
  return statementsOf(text).map((one) => {
    const [time] = one.words;
    return time?.kind === 'time'
      ? { ...one, text: `${partOf(text, time)} ${partOf(text, bodyOf(one))}` }
      : one;
  });
}

/** A statement that is in effect, with the earlier ones that it overrides. */
interface Place extends WrittenStatement {
  readonly overrides: readonly WrittenStatement[];
}

/** The statements that no later one overrides. */
function inEffect(statements: readonly WrittenStatement[]): Place[] {
  const places = new Map<string | number, Place>();
  for (const [n, statement] of statements.entries()) {
    const key = statement.subject === null ? n : `${statement.case} ${statement.subject}`;
    const earlier = places.get(key);
    places.delete(key); // so that the later statement determines the order
    places.set(key, { ...statement, overrides: earlier ? [...earlier.overrides, earlier] : [] });
  }
  return [...places.values()];
}

/** The author's statement for each line of the canonical text; `undefined` for defaults that the author left out. `null` if the texts do not match. */
function locateLines(
  statements: readonly WrittenStatement[],
  lines: readonly Statement[],
): (Place | undefined)[] | null {
  // A shorthand such as `cut S1<->S2` is several canonical lines.
  if (statements.some((one) => one.canonicalLines > 1)) return null;
  const groups = new Map<string, Place[]>();
  for (const place of inEffect(statements)) {
    const group = groups.get(groupOf(place)) ?? [];
    groups.set(groupOf(place), group);
    group.push(place);
  }
  groups.get('command')?.sort((a, b) => (a.atUs ?? 0) - (b.atUs ?? 0));
  const places = lines.map((line) => groups.get(groupOf(line))?.shift());
  const allPlaced = [...groups.values()].every((unplaced) => unplaced.length === 0);
  const allWritten = places.every((place, at) => place !== undefined || lines[at]?.kind === 'header');
  return allPlaced && allWritten ? places : null;
}

/** The canonical text keeps the order within each group of statements, except that commands are ordered by time. */
const groupOf = ({ kind, keyword }: Statement): string => (kind === 'header' ? keyword : kind);

/** Whether a new line takes the place of an old one, because it sets the same thing. */
function replaces(line: Statement, old: Statement): boolean {
  if (line.case !== old.case) return false;
  if (old.keyword === 'vary' || old.keyword === 'case') return line.keyword === old.keyword;
  return old.subject !== null && line.subject === old.subject;
}

/** The statements that follow this one in its line. */
const followersOf = (text: string, { line, from }: Statement): Statement[] =>
  outlineOf(text).statements.filter((one) => one.line === line && one.from > from);

const endOfLine = (text: string, from: number): number => {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : text.slice(0, end).trimEnd().length;
};

/** The end of the `#|` lines directly below a line, or else `end`, the end of that line. */
function endOfFieldLines(text: string, end: number): number {
  let last = end;
  for (let next = text.indexOf('\n', end) + 1; next > 0; next = text.indexOf('\n', next) + 1) {
    const lineEnd = endOfLine(text, next);
    if (!isMarkedLine(text.slice(next, lineEnd))) break;
    last = lineEnd;
  }
  return last;
}

/**
 * Adds lines after the line of a statement, and after the `#|` lines below it. If a command follows on that line, the lines of the header go directly after the statement, because
 * they must precede all commands.
 */
function addAfter(text: string, anchor: Statement, lines: readonly WrittenStatement[]): Edit[] {
  const { to } = anchor;
  const end = endOfLine(text, to);
  const isBeforeCommand = followersOf(text, anchor).some(({ kind }) => kind === 'command');
  const staysInLine = (line: Statement) => isBeforeCommand && isInHeader(line);
  const inLine = lines.filter(staysInLine).map((line) => `; ${line.text}`);
  const below = lines.filter((line) => !staysInLine(line)).map((line) => `\n${aligned(line, anchor)}`);
  const afterFields = endOfFieldLines(text, end);
  return [
    [afterFields, afterFields, below.join('')],
    [to, to, inLine.join('')],
  ];
}

/** Turns a statement into a comment. If others follow on the same line, the comment moves to the end of the line. */
function commentOut(text: string, statement: WrittenStatement): Edit[] {
  const { from, to, limit } = statement;
  const end = endOfLine(text, to);
  const isLast = limit >= end || outlineOf(text).comments.some((comment) => comment.from === limit);
  if (isLast) return [[from, from, '# ']];
  return [
    [from, followersOf(text, statement)[0]?.from ?? limit + 1, ''],
    [end, end, ` # ${statement.text}`],
  ];
}

/** Removes a statement. Its line is removed too if it has no other content. */
function remove(text: string, { from, to }: Statement): Edit[] {
  const start = text.lastIndexOf('\n', from - 1) + 1;
  const end = text.indexOf('\n', to) + 1 || text.length;
  return text.slice(start, from).trim() + text.slice(to, end).trim() === ''
    ? [[start, end, '']]
    : [[from, to, '']];
}

/** Aligns a command with the one before it, by the spaces after its time. */
function aligned(line: WrittenStatement, before: Statement): string {
  const [time] = line.words;
  if (time?.kind !== 'time' || before.kind !== 'command') return line.text;
  const length = time.to - time.from + 1;
  return line.text.slice(0, length).padEnd(bodyOf(before).from - before.from) + line.text.slice(length);
}
