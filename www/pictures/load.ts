// Loads the pictures of table.ts one by one. What a page does not show is not loaded.

import { EXTRA_LAYERS, needsExtraLayers } from '../diagrams/appearance/layers.ts';
import { PICTURE_NAMES, type PictureName } from '../diagrams/show.ts';
import { Lazy } from '../engine/lazy.ts';
import { NARRATOR } from '../explain/narrator.ts';
import type { Scene } from '../scene/scene.ts';
import { type FigurePicture, statedPictures } from '../state/figure/outline.ts';
import type { Painters } from '../state/figure/painters.ts';
import { WORDING } from '../state/figure/wording-code.ts';
import { STOPS } from '../state/stops/load.ts';
import { VIEW_DETAILS } from '../state/view-details-code.ts';
import { isChinese } from '../translations/language.ts';
import cluster from './cluster.ts';
import type { PictureDefinition } from './definition.ts';
import { logs, terms } from './logs.ts';

export { WORDING };

/** Most figures and lessons need these, and the first visit already has their diagrams. They are not worth another request. */
export const BUNDLED = new Map<FigurePicture, PictureDefinition>([
  ['cluster', cluster],
  ['logs', logs],
  ['terms', terms],
]);

const FILES = import.meta.glob<PictureDefinition>('./on-demand/*.ts', { import: 'default' });
const CHART = new Lazy(async () => (await import('./chart-experiment.ts')).loadChart());
export const VERDICT = new Lazy(async () => (await import('../state/figure/verdict.ts')).verdictAt);

export const READOUTS = new Lazy(async () => (await import('../state/figure/readouts.ts')).paintReadouts);
export const ANSWER = new Lazy(async () => (await import('./analysis/answer.ts')).answerOf);

export const needsWording = ({ lang, labels }: Scene): boolean => isChinese(lang ?? '') || Boolean(labels);

function loaderOf(name: PictureName): Lazy<PictureDefinition> {
  const bundled = BUNDLED.get(name);
  const fetch = bundled ? async () => bundled : FILES[`./on-demand/${name}.ts`];
  if (!fetch) throw new Error(`The picture “${name}” must be in pictures/on-demand/${name}.ts.`);
  const loader = new Lazy(fetch);
  loader.value = bundled ?? null;
  return loader;
}

export const LOADERS = Object.fromEntries(PICTURE_NAMES.map((name) => [name, loaderOf(name)])) as Readonly<
  Record<PictureName, Lazy<PictureDefinition>>
>;

export async function loadPainters(scene: Scene, needsNarrator = true): Promise<Painters> {
  const hasAnswer =
    scene.asked !== null || scene.answers !== null || scene.comment !== null || scene.isPointed;
  // An answer has the styles of the picture `analysis`.
  const loading = statedPictures(scene)
    .concat(hasAnswer ? 'analysis' : [])
    .map(async (name) => [name, await (name === 'chart' ? CHART : LOADERS[name]).load()] as const);
  const [pictures, wording, narrator, verdictAt, answerOf, paintReadouts] = await Promise.all([
    Promise.all(loading),
    needsWording(scene) ? WORDING.load() : undefined,
    needsNarrator ? NARRATOR.load() : undefined, // a file is drawn only once, so its sentence cannot come later
    scene.whatIfAfter === null ? undefined : VERDICT.load(),
    hasAnswer ? ANSWER.load() : undefined,
    scene.readouts?.length ? READOUTS.load() : undefined,
    needsExtraLayers(scene.pictures ?? []) && EXTRA_LAYERS.load(),
    VIEW_DETAILS.load(),
    (scene.isRecap || (scene.isPointed && needsNarrator)) && STOPS.load(),
  ]);
  return Object.assign(new Map([...BUNDLED, ...pictures]), {
    wording,
    narrator,
    verdictAt,
    answerOf,
    paintReadouts,
  });
}
