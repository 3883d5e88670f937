// The narration of a scenario, made from the real engine without moving the playhead.

import type { Session } from '../base/engine/engine.ts';
import { type NarrationStep, Narrator } from '../run/explain/steps.ts';
import { ENGINE } from './engine.ts';

/** Looks ahead to the end of the scenario and tells the whole run. */
export function narrationOf(text: string): { narration: Narrator; session: Session; endUs: number } {
  const session = ENGINE.open(text);
  const endUs = session.frame(1, 0).scenarioEndUs ?? 0;
  const narration = new Narrator(session);
  while (session.lookAhead(endUs, 1000) < endUs) {}
  narration.readOn(endUs);
  return { narration, session, endUs };
}

export const sentence = ({ text, aside }: NarrationStep): string =>
  aside === null ? text : `${text} ${aside}`;
export const told = (text: string): string[] => narrationOf(text).narration.steps.map(sentence);
