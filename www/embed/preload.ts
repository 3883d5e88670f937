// What markdown.js loads while the engine is still downloading. Unlike main.ts, it neither contains the engine nor defines the element.

import { preloadFigureParts } from '../pages/play/figure/parts.ts';
import { likelyNames } from '../scenario/server-names.ts';
import { textFields } from '../scene/figure-text.ts';
import { readScene, withDefaults } from '../scene/scene.ts';

export { startEngine } from '../engine/engine.ts';
export { defineElement } from './define.ts';

export function preloadFigures(texts: Iterable<string>): void {
  for (const text of texts)
    preloadFigureParts(withDefaults(readScene(textFields(text), likelyNames(text)).stated));
}
