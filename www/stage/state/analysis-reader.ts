// Reads the analysis of any moment of a run, and puts it into a figure’s words.

import type { SessionView } from '../../base/engine/engine.ts';
import { type Styled, vocabularyOf } from '../../diagrams/appearance.ts';
import type { Analysis } from '../../generated/analysis.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { analysisLines } from '../../run/explain/analysis/lines.ts';

/** Without `seq`, a time means the playhead if that is there, and otherwise the end of that instant. */
export interface AnalysedMoment {
  readonly atUs: number;
  readonly seq?: number;
}

/** `null` unless the servers run the built-in Raft. */
export const analysisAt = (session: SessionView, moment: AnalysedMoment): Analysis | null =>
  readAt(session, moment, () => session.analysis());

/** Calls `read` with the playhead at a moment, and then puts it back. */
export function readAt<Result>(session: SessionView, moment: AnalysedMoment, read: () => Result): Result {
  const playhead = { atUs: session.atUs(), seq: session.seq() };
  if (moment.atUs === playhead.atUs && (moment.seq ?? playhead.seq) === playhead.seq) return read();
  goTo(session, moment);
  const result = read();
  goTo(session, playhead);
  return result;
}

function goTo(session: SessionView, { atUs, seq = Infinity }: AnalysedMoment): void {
  session.seek(atUs);
  while (session.seq() > seq && session.stepBack());
}

/** The four lines with a figure's names and in its language, or none if there is no analysis. */
export const linesOf = (analysis: Analysis | null, ui: Styled): AnalysisLine[] =>
  analysis ? analysisLines(analysis, vocabularyOf(ui)) : [];
