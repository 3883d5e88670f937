// Loads the texts of the built-in scenarios, which catalog-titles.ts lists. The default scenarios are part of the page, so a first visit
// needs no further download.

import first from '../../../scenarios/first-value.raft?raw';
import opening from '../../../scenarios/two-may-crash.raft?raw';
import { Lazy } from '../../base/engine/lazy.ts';

/** The scenario that the stage of the playground's own page opens with. run/explain/opening.ts tells it. */
export const OPENING = 'two-may-crash';
/** The scenario that embeds and `view=workbench` open with. */
export const DEFAULT_SCENARIO = 'first-value';

const loaded = new Map([
  [DEFAULT_SCENARIO, first],
  [OPENING, opening],
]);
const FILES = new Lazy(() => import('./catalog-files.ts'));

/** The text of a scenario if it is already loaded. */
export function loadedText(name: string): string | null {
  return loaded.get(name) ?? null;
}

/** The text of a scenario; `null` if there is none of this name. Rejects if the text cannot be loaded. */
export async function scenarioText(name: string): Promise<string | null> {
  const text = loaded.get(name) ?? (await FILES.load()).TEXTS[`../../../scenarios/${name}.raft`];
  if (text) loaded.set(name, text);
  return text ?? null;
}

/** Starts to load the text of a scenario. */
export function preloadScenario(name: string): void {
  if (!loaded.has(name)) FILES.request();
}

/** The name of the scenario with this text, if it is loaded. */
export function catalogNameOf(text: string): string | null {
  for (const [name, other] of loaded) if (other === text) return name;
  return null;
}
