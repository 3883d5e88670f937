// Loads the presets if a figure's buttons or cases name one.

import { Lazy } from '../../engine/lazy.ts';
import type { SystemPreset } from '../../scenario/system-presets.ts';
import type { Scene } from '../../scene/scene.ts';

const PRESETS = new Lazy(async () => (await import('../../scenario/system-presets.ts')).systemPresets());

/** The engine must be loaded. */
export async function loadPresets({ buttons, cases }: Scene): Promise<readonly SystemPreset[]> {
  const isNeeded = [...(buttons ?? []), ...(cases ?? [])].some(({ action }) => /\bpreset\b/.test(action));
  return isNeeded ? PRESETS.load() : [];
}
