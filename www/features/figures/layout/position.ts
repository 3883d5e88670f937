// Draws the latest position of a puzzle, with the arrows and the result of the move that has led to it.

import '../../../diagrams/appearance/all-layers.ts';
import { editScenario, openSession, parseScenario } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { type Scene, withDefaults } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { resultStops } from '../../../stage/state/stops/of-steps.ts';
import { BUNDLED, WORDING } from '../pictures/load.ts';
import { ADDED_PICTURES, sceneOfAdded } from '../state/added-panels.ts';
import { planFigure } from '../state/plan.ts';
import { panelsOf } from './panels.ts';
import { drawPanels, type StoryPicture } from './story-pictures.ts';

export interface DrawnPosition {
  readonly picture: StoryPicture | undefined;
  readonly legend: StoryPicture | undefined;
  /** The line that names the rules which are off, or empty. */
  readonly rulesOff: string;
  /** What the last move has done. Empty before the first. */
  readonly result: string;
}

/** `run` is the position with the reader's moves. `moment` only lends its settings for drawing. */
export function drawPosition(run: string, scene: Scene, moment: ToldMoment, width: number): DrawnPosition {
  const scenario = parseScenario(run);
  const { endUs } = scenario;
  const last = movesOf(scenario).moves.findLast(({ typed }) => typed);
  const ofMove = last && { fromUs: last.atUs, toUs: endUs };
  const hasResult = ofMove !== undefined && resultStops(scenario, ofMove).length > 0;
  // A still needs a stop. Where no step has a result, a sentence makes one.
  const steps = scenario.steps.filter(({ kind }) => kind !== 'end').map(({ text }) => text);
  const session = openSession(hasResult ? run : editScenario(run, { steps: [...steps, 'say "."'] }));
  try {
    const clip = hasResult ? ofMove : { fromUs: endUs, toUs: session.scenario().endUs };
    const { pictures, names, lang, labels, goal } = scene;
    const stated = withDefaults({ pictures, names, lang, labels, goal, clip, story: true, stops: 'all' });
    // Marks for what the last step of the position has changed would look like a hint.
    const stills = { ...sceneOfAdded(stated), hide: last ? null : ['changes'] };
    const painters = Object.assign(new Map(BUNDLED), { wording: WORDING.value ?? undefined });
    const plan = planFigure(session, stills, painters, { pictures: ADDED_PICTURES });
    const panel = panelsOf(plan, moment).panels.at(-1);
    const drawn = finish(drawPanels(plan, panel ? [panel] : [], width));
    return {
      picture: panel && drawn.get(panel),
      legend: drawn.get('legend'),
      rulesOff: plan.rulesOff,
      result: (hasResult && panel?.caption?.text) || '',
    };
  } finally {
    session.free();
  }
}
