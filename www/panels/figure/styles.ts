// Fills the style sheet of figures. The styles of a picture load with the first figure that shows it.

import { Lazy } from '../../engine/lazy.ts';
import type { Scene } from '../../scene/scene.ts';
import { type FigurePicture, statedPictures } from '../../state/figure/outline.ts';
import layers from '../../style/cluster-layers.css?inline';
import figure from '../../style/figure.css?inline';
import { figureSheet, laterSheets } from '../../style/sheets.ts';

let text = '';

function addStyles(more: string): void {
  text += more;
  figureSheet.replaceSync(text);
}

addStyles(layers + figure);

const STYLES: Partial<Record<FigurePicture, Lazy<void>>> = {
  sequence: new Lazy(async () => addStyles((await import('../../style/sequence.css?inline')).default)),
  compare: new Lazy(async () => addStyles((await import('../../style/compare.css?inline')).default)),
  chart: new Lazy(async () => addStyles((await import('../../style/chart.css?inline')).default)),
  'space-time': new Lazy(async () =>
    laterSheets.spaceTime.replaceSync((await import('../../style/space-time.css?inline')).default),
  ),
};

/** Never rejects: offline, the picture's code is missing too, and the figure says so. */
export const loadFigureStyles = (scene: Scene): Promise<unknown> =>
  Promise.allSettled(statedPictures(scene).map((name) => STYLES[name]?.load()));
