// Loads the presets if a figure's buttons or cases name one.

import { Lazy } from '../../base/engine/lazy.ts';
import type { SystemPreset } from '../../run/scenario/system-presets.ts';
import type { Scene } from '../scene/scene.ts';

export const PRESETS = new Lazy(() => import('../../run/scenario/system-presets.ts'));

export const needsPresets = ({ buttons, cases }: Scene): boolean =>
  [...(buttons ?? []), ...(cases ?? [])].some(({ action }) => /\bpreset\b/.test(action));

/** The engine must be loaded. */
export async function loadPresets(scene: Scene): Promise<readonly SystemPreset[]> {
  return needsPresets(scene) ? (await PRESETS.load()).systemPresets() : [];
}
