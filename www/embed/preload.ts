// What markdown.js loads while the engine is still downloading. Unlike main.ts, it neither contains the engine nor defines the element.

import { NARRATOR } from '../explain/narrator.ts';
import { preloadFigureParts } from '../pages/play/figure/parts.ts';
import { openingOf } from '../pages/play/opening.ts';
import { loadForOpening } from '../pages/play/screen-code.ts';
import { STORY } from '../panels/figure/story-code.ts';
import { likelyNames } from '../scenario/server-names.ts';
import { textFields } from '../scene/figure-text.ts';
import { readScene, withDefaults } from '../scene/scene.ts';
import { hasOtherRuns, looksScripted } from '../state/figure/scripted.ts';

export { startEngine } from '../engine/engine.ts';
export { defineElement } from './define.ts';

/** Of the page's own elements only the first counts, because the parts of a whole article would delay the engine. */
export function preloadFigures(texts: Iterable<string>, first: Element | null): void {
  if (first?.localName === 'raft-playground' && !first.hasAttribute('src'))
    void loadForOpening(openingOf(first), true);
  for (const text of texts) {
    const scene = withDefaults(readScene(textFields(text), likelyNames(text)).stated);
    preloadFigureParts(scene);
    if (hasOtherRuns(scene) || !looksScripted(text)) NARRATOR.request();
    if (scene.story) STORY.request();
  }
}
