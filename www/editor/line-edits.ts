// The edits with which clicks change a text on the page *Editor*. All other lines stay exactly as they are.

import { DEFAULTS } from '../generated/settings.ts';
import { isFieldLine } from './field-lines.ts';
import { parseStatements, type Statement, timeOf } from './merge-edits.ts';
import { namesIn } from './step-words.ts';

const HEADER = /^(raft ?\d|(title|protocol|servers|voters|clients|seed|region|begin|set|on|off)\b)/i;
const END = /^(@.*\s)?end$/i;

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

function headerOf(text: string): Statement[] {
  const statements = parseStatements(text);
  const length = statements.findIndex((one) => !HEADER.test(one.text));
  return length < 0 ? statements : statements.slice(0, length);
}

/** The last line of the header and of the `#|` lines that follow it; 0 if there is none. */
function lastHeaderLine(text: string): number {
  const last = headerOf(text).at(-1);
  const lines = text.split('\n');
  let line = last ? lineAt(text, last.to) : 0;
  while (isFieldLine(lines[line] ?? '')) line += 1;
  return line;
}

/** The line that a new step follows: the cursor's, unless that is within the header or after the end. */
export function lineBeforeStep(text: string, cursorLine: number): number {
  const end = parseStatements(text).find((one) => END.test(one.text));
  // The empty line at the end of a text stays there.
  const last = end ? lineAt(text, end.from) - 1 : text.replace(/\n$/, '').split('\n').length;
  return Math.max(lastHeaderLine(text), Math.min(cursorLine, last));
}

/** The line that a new timed command follows. Among commands of the same time, the cursor decides. */
export function lineBeforeCommand(text: string, cursorLine: number, atUs: number): number {
  const own = parseStatements(text.split('\n')[cursorLine - 1] ?? '').at(-1);
  if (own && timeOf(own.text) === atUs && !END.test(own.text)) return cursorLine;
  const before = parseStatements(text).findLast(
    (one) => (timeOf(one.text) ?? Infinity) <= atUs && !END.test(one.text),
  );
  return before ? lineAt(text, before.to) : lastHeaderLine(text);
}

/** Changes the size of the cluster. If the servers have names, new ones get free letters. */
export function withServerCount(text: string, count: number): string {
  const names = namesIn(text);
  const more = new Set([...names, ...'ABCDEFGHI']);
  const value = names.length > 0 ? [...more].slice(0, count).join(' ') : count;
  const old = headerOf(text).find((one) => /^servers\b/i.test(one.text));
  const format = headerOf(text).find((one) => /^raft/i.test(one.text));
  if (old) return replaced(text, old, `servers ${value}`);
  return format ? added(text, format, `servers ${value}`) : `servers ${value}\n${text}`;
}

/** Turns a setting on or off from the start. Its default needs no line. */
export function withSwitch(text: string, name: keyof typeof DEFAULTS, isOn: boolean): string {
  const value = isOn ? 'on' : 'off';
  const line = value === DEFAULTS[name] ? '' : `set ${name} ${value}`;
  const header = headerOf(text);
  const old = header.findLast((one) => new RegExp(`^set\\s+${name}\\s+\\w+$`, 'i').test(one.text));
  if (old) return replaced(text, old, line);
  const last = header.at(-1);
  return last ? added(text, last, `set ${name} ${value}`) : `set ${name} ${value}\n${text}`;
}

function replaced(text: string, { from, to }: Statement, statement: string): string {
  const isWholeLine = (text[from - 1] ?? '\n') === '\n' && text[to] === '\n';
  return text.slice(0, from) + statement + text.slice(statement === '' && isWholeLine ? to + 1 : to);
}

/** A comment stays with its statement. */
function added(text: string, after: Statement, statement: string): string {
  const at = after.to + (/^[ \t]*#.*/.exec(text.slice(after.to))?.[0].length ?? 0);
  return `${text.slice(0, at)}\n${statement}${text.slice(at)}`;
}

/** Replaces the `say` statement of a line. Its time, its comment and other statements stay. */
export function withSayReplaced(line: string, statement: string): string {
  const old = parseStatements(line).findLast(({ text }) => /^(@[^"]*\s)?say\b/i.test(text));
  return old ? replaced(line, { ...old, from: old.from + old.text.search(/say/i) }, statement) : line;
}

export const isExpectation = (statement: string): boolean => /^expect\b/i.test(statement);

/** Whether an expectation names its time. Otherwise it is about the end. */
export const hasOwnTime = (expectation: string): boolean => /\bat\s+\d\S*$/.test(expectation);

/** The text within the fences of a Markdown code block, or else the same text. */
export const withoutFences = (text: string): string =>
  /^\s*(`{3,})[^\n`]*\n(.*\n)\1\s*$/s.exec(text)?.[2] ?? text;

/** The title of a text that may be invalid, or else its first steps. */
export function summaryOf(text: string): string {
  const statements = parseStatements(text).map((one) => one.text);
  const title = statements.find((one) => /^title\s/i.test(one))?.replace(/^\S+\s+/, '');
  const body = statements.filter((one) => !HEADER.test(one));
  return title ?? (body.length > 0 ? body : statements).slice(0, 8).join('; ');
}
