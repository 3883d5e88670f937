// The cases of a text. Such a text plays one of them and keeps all, so whatever opens it again gets the same run.

import type { Scenario } from '../../generated/engine.ts';
// The script of `raft picture` replaces the engine by this spelling of its path (vite.config.ts).
import { editScenario, parseScenario } from '../engine/engine.ts';

/** The canonical text with all cases, playing the one at this position. */
export const withCase = (text: string, position: number): string => editScenario(text, { case: position });

/** The scenario of each case, or the only one of a text without cases. */
export function scenariosOf(text: string): Scenario[] {
  const scenario = parseScenario(text);
  return scenario.cases?.labels.map((_, position) => parseScenario(withCase(text, position))) ?? [scenario];
}

/** One case as an ordinary scenario: the shared lines, followed by its own. */
export const caseAlone = (text: string, position: number): string =>
  editScenario(text, { case: position, cases: null });
