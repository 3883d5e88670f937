// Reads the lines of a brief answer at any moment of a run.

import type { SessionView } from '../../../base/engine/engine.ts';
import { plainText, rendered } from '../../../base/translations/phrase.ts';
import { type Styled, vocabularyOf } from '../../../diagrams/appearance.ts';
import { RunPast } from '../../../diagrams/trace-queries/past.ts';
import type { Scenario } from '../../../generated/engine.ts';
import type { AnalysisLine, LineId } from '../../../run/explain/analysis/line.ts';
import { retoldLines } from '../../../run/explain/analysis/lines.ts';
import { presetCaveat } from '../../../run/scenario/preset-caveat.ts';
import { type AnalysedMoment, readAt } from '../../../stage/state/analysis-reader.ts';
import { briefLine } from './brief-lines.ts';

/** All four lines, or none if the run has no analysis. */
export function briefLinesAt(session: SessionView, moment: AnalysedMoment, ui: Styled = {}): AnalysisLine[] {
  return readAt(session, moment, () => {
    const analysis = session.analysis();
    if (analysis === null) return [];
    const past = new RunPast(session);
    return retoldLines(analysis, vocabularyOf(ui), (line, id) => briefLine(line, id, analysis, past));
  });
}

export const inOrder = (lines: readonly AnalysisLine[], ids: readonly LineId[] | null): AnalysisLine[] =>
  (ids ?? []).flatMap((id) => lines.filter((line) => line.id === id));

/** A sentence on the first command up to `untilUs` after which the real system acts otherwise than its preset. Usually empty. */
export function caveatUntil(scenario: Scenario, untilUs: number, ui: Styled): string {
  for (const { atUs, command } of scenario.script) {
    const caveat = atUs <= untilUs && presetCaveat(scenario, atUs, [command]);
    if (caveat) return plainText(rendered([caveat], vocabularyOf(ui)));
  }
  return '';
}
