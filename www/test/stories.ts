// The story of a scenario, made from the real engine without moving the playhead.

import type { Session } from '../engine/engine.ts';
import { type StoryStep, StoryTeller } from '../explain/steps.ts';
import { ENGINE } from './engine.ts';

/** Looks ahead to the end of the scenario and tells the whole run. */
export function storyOf(text: string): { story: StoryTeller; session: Session; endUs: number } {
  const session = ENGINE.open(text);
  const endUs = session.frame(1, 0).scenarioEndUs ?? 0;
  const story = new StoryTeller(session);
  while (session.lookAhead(endUs, 1000) < endUs) {}
  story.readOn(endUs);
  return { story, session, endUs };
}

export const sentence = ({ text, aside }: StoryStep): string => (aside === null ? text : `${text} ${aside}`);
export const told = (text: string): string[] => storyOf(text).story.steps.map(sentence);
