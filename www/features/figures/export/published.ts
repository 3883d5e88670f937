// What a published figure keeps of its scenario.

import type { SessionView } from '../../../base/engine/engine.ts';
import { editScenario, isRefusal, type ScenarioChanges } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../../generated/engine.ts';
import { figureTextOf } from '../../../stage/scene/figure-link.ts';
import { readScene, type Scene, type SceneText, withDefaults } from '../../../stage/scene/scene.ts';
import { hasInputs } from '../state/outline.ts';
import { withText } from './svg-text.ts';

/** Makes an SVG carry the canonical text of its run, with these fields. */
export function withTextOfRun(svg: string, session: SessionView, fields: SceneText = new Map()): string {
  const scenario = session.scenario();
  const scene = withDefaults(readScene(fields, scenario.names).stated);
  try {
    const published = editScenario(session.text(), publishingChanges(scenario, scene));
    return withText(svg, figureTextOf(published, fields));
  } catch (thrown) {
    if (isRefusal(thrown)) return svg; // the canonical text can be longer than a scenario may be
    throw thrown;
  }
}

/** Leaves out the `expect` lines and the sentences that readers never notice. */
export function publishingChanges(scenario: Scenario, scene: Scene): ScenarioChanges {
  // Among steps a sentence takes 1 µs, so removing one would shift the clip.
  if (hasSteps(scenario)) return { expects: 'visible' };
  const isSentence = ({ command }: TimedCommand) => command.type === 'say';
  const shown = new Set(shownSentences(scenario.script.filter(isSentence), scene));
  const script = scenario.script.filter((timed) => !isSentence(timed) || shown.has(timed));
  return script.length < scenario.script.length ? { expects: [], script } : { expects: [] };
}

function shownSentences(sentences: readonly TimedCommand[], scene: Scene): readonly TimedCommand[] {
  const { narration, clip, storyboard, story, pictures } = scene;
  // These pictures are divided by the sentences, even if they do not show them.
  if (storyboard || story || pictures?.includes('arrows')) return sentences;
  if (narration === 'none') return [];
  if (!clip) return sentences;
  const first = Math.max(
    0,
    sentences.findLastIndex(({ atUs }) => atUs <= clip.fromUs),
  );
  // A reader's command extends the clip.
  return sentences.slice(first).filter(({ atUs }) => atUs <= clip.toUs || hasInputs(scene));
}
