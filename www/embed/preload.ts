// What markdown.js loads while the engine is still downloading. Unlike main.ts, it neither contains the engine nor defines the element.

import { openingOf } from '../app/opening.ts';
import { loadForOpening } from '../app/screen-code.ts';
import { preloadFigureParts } from '../features/figures/controller/parts.ts';
import { STORY } from '../features/figures/view/story-code.ts';
import { NARRATOR } from '../run/explain/narrator.ts';
import { likelyNames } from '../run/scenario/server-names.ts';
import { textFields } from '../stage/scene/figure-text.ts';
import { readScene, withDefaults } from '../stage/scene/scene.ts';
import { hasOtherRuns, looksScripted } from '../stage/state/scripted.ts';

export { startEngine } from '../base/engine/engine.ts';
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
