// The stills of a `storyboard`: the run at each of its stops. Cases share the first ones, and each adds its ending.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { type Caption, isResult } from '../../../run/explain/caption.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { frameAt } from '../../../stage/state/frames.ts';
import { resultStops, type Stop, saidStops, stopsOfSteps } from '../../../stage/state/stops/of-steps.ts';
import type { Divergence } from './divergence.ts';
import { tidied } from './stops.ts';

export interface Still {
  readonly session: SessionView;
  readonly frame: Frame;
  /** That of the still before it in its story. */
  readonly previous: Frame | undefined;
  /** `null` if it belongs to all cases. */
  readonly caseIndex: number | null;
  /** Its letter or number. */
  readonly mark: string;
  readonly caption: Caption;
  /** Whether it has only its mark. */
  readonly isSilent: boolean;
}

export interface StoryboardStop extends Stop, Pick<Still, 'session' | 'caseIndex'> {
  /** Within its story, from 1. */
  readonly number: number;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Of one story. More would be a film, which the figure can play. Steps give a still each, so they may use all letters. */
export const maxStills = (isInSteps: boolean): number => (isInSteps ? LETTERS.length : 12);

export function storyboardStops(
  base: SessionView,
  divergence: Divergence | null,
  range: Ui['window'],
  which: Scene['stops'],
): StoryboardStop[] {
  if (!divergence) {
    const scenario = base.scenario();
    const stops = hasSteps(scenario) ? stopsOfSteps(scenario, range, which) : saidStops(scenario, range);
    return stops.map((stop, i) => ({ ...stop, session: base, caseIndex: null, number: i + 1 }));
  }
  return divergence.cases.flatMap(({ session, stops }, caseIndex) => {
    const all = stops.map((stop, i) => ({ ...stop, session, caseIndex, number: i + 1 }));
    const shared = caseIndex === 0 ? all.slice(0, divergence.shared) : [];
    // A case that adds nothing keeps its last picture.
    const ending = all.slice(Math.min(divergence.shared, all.length - 1));
    return [...shared.map((stop) => ({ ...stop, caseIndex: null })), ...ending];
  });
}

/** Whether a case has more than one still of its own. */
export function hasLongEnding(stills: readonly Pick<Still, 'caseIndex'>[]): boolean {
  const owners = stills.flatMap(({ caseIndex }) => caseIndex ?? []);
  return new Set(owners).size < owners.length;
}

/** A sentence whose condition does not hold gets no still. */
export function* stillsOf(stops: readonly StoryboardStop[], scene: Scene): Sliced<Still[]> {
  const { logFrom, narration } = scene;
  // Letters suit stills that are read in one order, as in a paper. Stories side by side count their stops.
  const hasNumbers = scene.story || hasLongEnding(stops) || stops.length > LETTERS.length;
  const stills: Still[] = [];
  for (const { session, caseIndex, atUs, ...caption } of stops) {
    const frame = tidied(yield* frameAt(session, atUs, logFrom), session.scenario());
    if (frame.said === caption.text && frame.saidHolds === false) continue;
    const story = stills.filter((one) => one.caseIndex === null || one.caseIndex === caseIndex);
    const mark = hasNumbers ? String(story.length + 1) : LETTERS.charAt(stills.length);
    const previous = story.at(-1)?.frame;
    stills.push({ session, frame, previous, caseIndex, mark, caption, isSilent: narration === 'none' });
  }
  return stills;
}

/**
 * What a panel says on its own. In a story from the stage, that is the stage's sentence: the result of the move. The caption
 * of such a panel also tells what has led to that result, which the stage has in its list of moves.
 */
export function sentenceOfPanel({ session, frame, caption }: Still): Caption {
  const scenario = session.scenario();
  if (!scenario.fork || !isResult(caption)) return caption;
  return resultStops(scenario, { fromUs: 0, toUs: frame.atUs }).at(-1) ?? caption;
}
