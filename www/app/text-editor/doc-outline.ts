// The outline of an editor's document, and the times of its lines.

import type { Text } from '@codemirror/state';
import { outlineOf } from '../../base/engine/outline.ts';
import type { Outline, Statement } from '../../generated/engine.ts';

/** The playhead asks in every frame, which must not copy the text. */
const outlines = new WeakMap<Text, Outline>();

export function outlineOfDoc(doc: Text): Outline {
  const outline = outlines.get(doc) ?? outlineOf(doc.toString());
  outlines.set(doc, outline);
  return outline;
}

export interface CommandStatement extends Statement {
  readonly atUs: number;
}

const isTimedCommand = (one: Statement): one is CommandStatement =>
  one.kind === 'command' && one.atUs !== null;

/** The commands with a valid time, in the order of the text. */
export const timedCommands = (doc: Text): CommandStatement[] =>
  outlineOfDoc(doc).statements.filter(isTimedCommand);

/** The time of the command or expectation in a line. A line without a time has the time of the command before it. */
export function timeAt(doc: Text, line: number): number {
  const own = outlineOfDoc(doc).statements.find((one) => one.line === line);
  return own?.atUs ?? timedCommands(doc).findLast((one) => one.line < line)?.atUs ?? 0;
}
