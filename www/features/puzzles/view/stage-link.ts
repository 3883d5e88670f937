// The link that opens a figure's puzzle on the stage.

import { modeOf, type StatedScene } from '../../../stage/scene/scene.ts';
import type { SceneLink } from '../../../stage/scene/url.ts';
import type { Puzzle } from '../puzzle.ts';

/** The fields of figures would make it a figure again, so only the names and the language come along. */
export function puzzleOnStage(
  { fields, position }: Puzzle,
  { puzzleName, names = null, lang = null, isHelped }: StatedScene,
  run = position,
): SceneLink {
  const stated = puzzleName ? { puzzleName } : fields;
  const mode = modeOf('play', { clientNames: names });
  return {
    run: { text: run },
    scene: { mode, view: 'stage', lang, ...stated, ...(isHelped && { isHelped }) },
  };
}
