// Loads the texts of the built-in scenarios, which catalog-titles.ts lists. The default scenarios are part of the page, so a first visit
// needs no further download.

import first from '../../scenarios/first-value.raft?raw';
import opening from '../../scenarios/five-servers.raft?raw';

/** The scenario that the stage of the playground's own page opens with. explain/opening.ts tells it. */
export const OPENING = 'five-servers';
/** The scenario that embeds and the workbench open with. */
export const DEFAULT_SCENARIO = 'first-value';

const loaded = new Map([
  [DEFAULT_SCENARIO, first],
  [OPENING, opening],
]);
let files: typeof import('./catalog-files.ts') | undefined;

/** The text of a scenario if it is already loaded. */
export function loadedText(name: string): string | null {
  return loaded.get(name) ?? null;
}

/** The text of a scenario; `null` if there is none of this name. Rejects if the text cannot be loaded. */
export async function scenarioText(name: string): Promise<string | null> {
  const known = loaded.get(name);
  if (known === undefined) files ??= await import('./catalog-files.ts');
  const text = known ?? files?.TEXTS[`../../scenarios/${name}.raft`];
  if (text) loaded.set(name, text);
  return text ?? null;
}

/** The name of the scenario with this text, if it is loaded. */
export function catalogNameOf(text: string): string | null {
  for (const [name, other] of loaded) if (other === text) return name;
  return null;
}
