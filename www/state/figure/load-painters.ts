// Loads the painters of a figure. What it does not show is not loaded.

import { Lazy } from '../../engine/lazy.ts';
import type { Scene } from '../../scene/scene.ts';
import { type FigurePicture, statedPictures } from './outline.ts';
import type { Painter, Painters } from './painters.ts';

const PAINTERS: Partial<Record<FigurePicture, Lazy<Painter>>> = {
  'space-time': new Lazy(async () => (await import('./space-time.ts')).paintSpaceTime),
  sequence: new Lazy(async () => (await import('./sequence.ts')).paintSequence),
  compare: new Lazy(async () => (await import('./compare.ts')).paintCompare),
  chart: new Lazy(async () => (await import('./chart.ts')).loadChartPainter()),
};

export async function loadPainters(scene: Scene): Promise<Painters> {
  const loading = statedPictures(scene).map(async (name) => [name, await PAINTERS[name]?.load()]);
  return Object.fromEntries(await Promise.all(loading));
}
