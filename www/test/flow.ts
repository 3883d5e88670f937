// Reads the message flow of a scenario, for tests.

import type { Session } from '../base/engine/engine.ts';
import type { FlowLine, FlowRow } from '../diagrams/flow/types.ts';
import { lineText } from '../diagrams/flow/words.ts';
import { FlowReader } from '../diagrams/trace-queries/flow/reader.ts';
import { ENGINE } from './engine.ts';

/** Reads up to the playhead. */
export function readFlow(session: Session, reader = new FlowReader(session)) {
  while (reader.readChunk(session.seq()));
  return reader;
}

export const unfolded = (lines: readonly FlowLine[]): FlowRow[] =>
  lines.flatMap((line) => (line.type === 'fold' ? line.rows : [line]));

export const sentences = (lines: readonly FlowLine[], seq = Infinity): string[] =>
  lines.filter((line) => line.seq < seq).map((line) => lineText({}, line, seq));

export function flowOf(text: string): readonly FlowLine[] {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  const { lines } = readFlow(session).rows;
  session.free();
  return lines;
}
