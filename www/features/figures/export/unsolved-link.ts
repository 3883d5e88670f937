// Takes the solution out of a link to a puzzle, because anybody can read a URL.

import { editScenario } from '../../../base/engine/engine.ts';
import type { SceneLink } from '../../../stage/scene/url.ts';

/** The fields that say how, or whether, a puzzle can be solved. */
export const NO_SOLUTION = { solve: null, impossible: null, point: null } as const;

/** An author's `expect` lines can give the answer away too, and the run does not depend on them. Any other link stays as it is. */
export function linkWithoutSolution(link: SceneLink): SceneLink {
  if (!link.scene.goal || !link.run) return link;
  return {
    run: { ...link.run, text: editScenario(link.run.text, { expects: [] }) },
    scene: { ...link.scene, ...NO_SOLUTION },
  };
}
