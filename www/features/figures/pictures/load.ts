// Loads the pictures of table.ts one by one. What a page does not show is not loaded.

import { Lazy } from '../../../base/engine/lazy.ts';
import { isChinese } from '../../../base/translations/language.ts';
import { EXTRA_LAYERS, needsExtraLayers } from '../../../diagrams/appearance/layers.ts';
import { REGIONS } from '../../../diagrams/regions/load.ts';
import { type FigurePicture, PICTURE_NAMES, type PictureName } from '../../../diagrams/show.ts';
import { NARRATOR } from '../../../run/explain/narrator.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { STOPS } from '../../../stage/state/stops/load.ts';
import { VIEW_DETAILS } from '../../../stage/state/view-details-code.ts';
import { WORDING } from '../../../stage/state/wording-code.ts';
import { statedPictures } from '../state/outline.ts';
import type { Painters } from '../state/painters.ts';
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
export const VERDICT = new Lazy(async () => (await import('../state/verdict.ts')).verdictAt);

export const READOUTS = new Lazy(async () => (await import('../state/readouts.ts')).paintReadouts);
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
    scene.pictures?.includes('map') && REGIONS.load(),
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
