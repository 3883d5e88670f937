// Gives the editor a reader's variation in place of the story that it continues.

import { loadPainters } from '../../features/figures/pictures/load.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
import { PRESETS } from '../../stage/state/presets.ts';

/** `null` if the reader has made no move. */
export async function variationOf(story: string | null, variations?: string | null): Promise<string | null> {
  if (!story || !variations) return null;
  const scene = withDefaults(figureSceneOf(story));
  // The title needs the story's translations, which load with its painters.
  const [{ shownVariationText }] = await Promise.all([
    import('../../features/what-if/playable-moves.ts'),
    loadPainters(scene),
    PRESETS.load(), // the story's cases or the reader's own case may use one
  ]);
  return shownVariationText(story, variations);
}
