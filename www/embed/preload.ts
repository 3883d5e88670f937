// Lets markdown.js load the code for its blocks while the engine is still downloading. The element is not defined until then.

import { preloadFigureParts } from '../pages/play/figure/parts.ts';
import { likelyNames } from '../scenario/server-names.ts';
import { textFields } from '../scene/figure-text.ts';
import { readScene, withDefaults } from '../scene/scene.ts';

export function preloadFigures(texts: Iterable<string>): void {
  for (const text of texts)
    preloadFigureParts(withDefaults(readScene(textFields(text), likelyNames(text)).stated));
}
