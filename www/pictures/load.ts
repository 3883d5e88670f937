// Loads the painters of a figure. What it does not show is not loaded.

import { Lazy } from '../engine/lazy.ts';
import type { Scene } from '../scene/scene.ts';
import { type FigurePicture, statedPictures } from '../state/figure/outline.ts';
import type { Painter, Painters } from '../state/figure/painters.ts';

const PAINTERS: Partial<Record<FigurePicture, Lazy<Painter>>> = {
  'space-time': new Lazy(async () => (await import('./on-demand/space-time.ts')).paintSpaceTime),
  sequence: new Lazy(async () => (await import('./on-demand/sequence.ts')).paintSequence),
  compare: new Lazy(async () => (await import('./on-demand/compare.ts')).paintCompare),
  chart: new Lazy(async () => (await import('../state/figure/chart.ts')).loadChartPainter()),
};

export async function loadPainters(scene: Scene): Promise<Painters> {
  const loading = statedPictures(scene).map(async (name) => [name, await PAINTERS[name]?.load()]);
  return Object.fromEntries(await Promise.all(loading));
}
