// Where the statements of a text are, and what is wrong with them. The page has no parser of its own, so it asks the engine.

import type { Outline, Scenario, Statement } from '../../generated/engine.ts';
// The script of `raft picture` replaces the engine by this spelling of its path (vite.config.ts).
import { readOutline } from '../engine/engine.ts';

/** A part of a text, in UTF-16 units. */
export interface TextRange {
  readonly from: number;
  readonly to: number;
}

export interface WrittenStatement extends Statement {
  readonly text: string;
}

/** An edit compares the author's text with two canonical ones, and a few callers ask about each. */
const REMEMBERED = 8;
const latest = new Map<string, Outline>();

/** The text may be invalid. Nothing runs, so this is quick however long its steps take. */
export function outlineOf(text: string): Outline {
  const outline = latest.get(text) ?? readOutline(text);
  latest.delete(text);
  latest.set(text, outline);
  for (const oldest of latest.keys()) if (latest.size > REMEMBERED) latest.delete(oldest);
  return outline;
}

export const partOf = (text: string, { from, to }: TextRange): string => text.slice(from, to);

export const statementsOf = (text: string): WrittenStatement[] =>
  outlineOf(text).statements.map((statement) => ({ ...statement, text: partOf(text, statement) }));

/** The statements of a text such as `crash A; heal`, each up to its `;`. */
export const splitStatements = (text: string): string[] =>
  outlineOf(text).statements.map(({ from, limit }) => text.slice(from, limit).trim());

/** Where a statement goes on after its time or its `try`. */
export const bodyOf = ({ words, body, to }: Statement): TextRange => ({ from: words[body]?.from ?? to, to });

/** Whether a statement applies from the start. */
export const isInHeader = ({ kind }: Statement): boolean => kind === 'header' || kind === 'setting';

/** The statements of a text without those of the cases that its scenario does not play. */
export const playedStatements = ({ statements }: Outline, { cases }: Scenario): Statement[] =>
  statements.filter((one) => one.case === null || one.case === cases?.shown);

/** The position of the case that a line belongs to; `null` above the first one. */
export const caseAtLine = ({ statements }: Outline, line: number): number | null =>
  statements.findLast((one) => one.line <= line)?.case ?? null;
