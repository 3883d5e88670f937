// The scenarios of the variations. Reading a text plays its steps, which takes long after a long past, so recent ones are remembered.

import { editScenario, parseScenario, resolveInSlices } from '../../../base/engine/engine.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { MOST_VARIATIONS, type RunHistory, undoneVariations, variationsOf } from './history.ts';

const REMEMBERED = 2 * MOST_VARIATIONS;
const known = new Map<string, Scenario>();

export function rememberScenario(text: string, scenario: Scenario): Scenario {
  known.delete(text);
  known.set(text, scenario);
  for (const oldest of known.keys()) if (known.size > REMEMBERED) known.delete(oldest);
  return scenario;
}

/** Throws a refusal. */
export const scenarioOf = (text: string): Scenario =>
  rememberScenario(text, known.get(text) ?? parseScenario(text));

/** Afterwards, {@link scenarioOf} is quick for these texts. */
export function* readScenarios(texts: readonly string[]): Sliced {
  for (const [i, text] of texts.entries()) {
    if (!known.has(text)) for (const _ of resolveInSlices(text)) yield i / texts.length;
    scenarioOf(text);
    yield (i + 1) / texts.length;
  }
}

/** The texts whose scenarios the page needs while it shows the present version, or for the next move. */
export function textsOf(history: RunHistory): string[] {
  const texts = new Set([history.present.origin.written.canonicalAtOpening]);
  const redone = history.redo.at(-1)?.version.current ?? [];
  for (const { text, notes } of variationsOf(history.present).concat(undoneVariations(history), redone)) {
    texts.add(text);
    if (notes.unplayed) texts.add(notes.unplayed.text);
  }
  return [...texts];
}

/** A text that is played move by move has a variation for each of its cases. The shown case comes first. */
export function variationTexts(text: string, { fork, cases }: Scenario): string[] {
  if (!fork || !cases) return [text];
  const others = [...cases.labels.keys()].filter((position) => position !== cases.shown);
  return [cases.shown, ...others].map((position) => editScenario(text, { case: position, cases: null }));
}
