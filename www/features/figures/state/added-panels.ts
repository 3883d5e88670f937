// The pictures of the panels that a reader has added to a story, which follow `what-if-after`.

import { layersAfter } from '../../../diagrams/show.ts';
import type { Scene } from '../../../stage/scene/scene.ts';

export const ADDED_PICTURES = ['cluster', 'logs'] as const;

/** A move can concern any server, so its panel shows all of them. It keeps the story's layers, such as `voters`. */
export function sceneOfAdded(scene: Scene): Scene {
  const words = ADDED_PICTURES.flatMap((name) => [name, ...layersAfter(name, scene.pictures ?? [])]);
  // Only without `show` does the cluster have the arrows of each step.
  const pictures = words.length > ADDED_PICTURES.length ? words : null;
  return { ...scene, pictures, hide: null, follow: null, whatIfAfter: null };
}
