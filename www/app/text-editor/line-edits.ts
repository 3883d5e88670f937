// The edits with which clicks change a text on the page *Editor*. All other lines stay exactly as they are.

import {
  bodyOf,
  caseAtLine,
  isInHeader,
  outlineOf,
  partOf,
  statementsOf,
  type TextRange,
} from '../../base/engine/outline.ts';
import type { Statement } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { isFieldLine } from './field-lines.ts';

const isEnd = ({ keyword }: Statement): boolean => keyword === 'end';

/** The statements above the first step or command. */
function headerOf(text: string): readonly Statement[] {
  const { statements } = outlineOf(text);
  const length = statements.findIndex((one) => !isInHeader(one));
  return length < 0 ? statements : statements.slice(0, length);
}

/** The last line of the header and of the `#|` lines that follow it; 0 if there is none. */
function lastHeaderLine(text: string): number {
  const lines = text.split('\n');
  let line = headerOf(text).at(-1)?.line ?? 0;
  while (isFieldLine(lines[line] ?? '')) line += 1;
  return line;
}

/** The line that a new step follows: the cursor's, unless that is within the header or after the end. */
export function lineBeforeStep(text: string, cursorLine: number): number {
  const outline = outlineOf(text);
  const own = caseAtLine(outline, cursorLine);
  const end = outline.statements.find((one) => isEnd(one) && (one.case === null || one.case === own));
  // The empty line at the end of a text stays there.
  const last = end ? end.line - 1 : text.replace(/\n$/, '').split('\n').length;
  return Math.max(lastHeaderLine(text), Math.min(cursorLine, last));
}

/** The line that a new timed command follows. Among commands of the same time, the cursor decides. */
export function lineBeforeCommand(text: string, cursorLine: number, atUs: number): number {
  const commands = outlineOf(text).statements.filter(({ kind }) => kind === 'command');
  const own = commands.findLast(({ line }) => line === cursorLine);
  if (own?.atUs === atUs && !isEnd(own)) return cursorLine;
  const before = commands.findLast((one) => (one.atUs ?? Infinity) <= atUs && !isEnd(one));
  return before?.line ?? lastHeaderLine(text);
}

const statementAbout = (text: string, subject: string): Statement | undefined =>
  outlineOf(text).statements.findLast((one) => one.subject === subject && one.case === null);

/** Changes the size of the cluster. If the servers have names, new ones get free letters. */
export function withServerCount(text: string, count: number): string {
  const { names } = outlineOf(text);
  const more = new Set([...names, ...'ABCDEFGHI']);
  const value = names.length > 0 ? [...more].slice(0, count).join(' ') : count;
  const old = statementAbout(text, 'servers');
  const format = statementAbout(text, 'raft');
  if (old) return replaced(text, old, `servers ${value}`);
  return format ? added(text, format, `servers ${value}`) : `servers ${value}\n${text}`;
}

/** Turns a setting on or off from the start. Its default needs no line. */
export function withSwitch(text: string, name: keyof typeof DEFAULTS, isOn: boolean): string {
  const value = isOn ? 'on' : 'off';
  const line = value === DEFAULTS[name] ? '' : `set ${name} ${value}`;
  const old = statementAbout(text, name);
  if (old) return replaced(text, old, line);
  const last = headerOf(text).at(-1);
  return last ? added(text, last, `set ${name} ${value}`) : `set ${name} ${value}\n${text}`;
}

export function replaced(text: string, { from, to }: TextRange, statement: string): string {
  const isWholeLine = (text[from - 1] ?? '\n') === '\n' && text[to] === '\n';
  return text.slice(0, from) + statement + text.slice(statement === '' && isWholeLine ? to + 1 : to);
}

/** A comment stays with its statement. */
function added(text: string, after: Statement, statement: string): string {
  const at = outlineOf(text).comments.find(({ from }) => from === after.limit)?.to ?? after.limit;
  return `${text.slice(0, at)}\n${statement}${text.slice(at)}`;
}

/** Replaces the `say` statement of a line. Its time, its comment and other statements stay. */
export function withSayReplaced(line: string, statement: string): string {
  const old = outlineOf(line).statements.findLast(({ keyword }) => keyword === 'say');
  return old ? replaced(line, bodyOf(old), statement) : line;
}

/** The text within the fences of a Markdown code block, or else the same text. */
export const withoutFences = (text: string): string =>
  /^\s*(`{3,})[^\n`]*\n(.*\n)\1\s*$/s.exec(text)?.[2] ?? text;

/** The title of a text that may be invalid, or else its first steps. */
export function summaryOf(text: string): string {
  const statements = statementsOf(text);
  const title = statements.find(({ keyword }) => keyword === 'title')?.words[1];
  if (title) return partOf(text, title);
  const body = statements.filter((one) => !isInHeader(one));
  const first = (body.length > 0 ? body : statements).slice(0, 8);
  return first.map((one) => one.text).join('; ');
}
