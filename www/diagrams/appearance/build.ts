// Builds the appearance of a figure's pictures from the fields of its scene.

import type { Appearance } from '../appearance.ts';
import { REGIONS } from '../regions/load.ts';
import { LONG_LINKS, STEP_ARROWS } from './arrows.ts';
import { cachedLayouts } from './cluster-layout.ts';
import { hiding } from './hiding.ts';
import { fitLabels, hasLabelsBeside } from './label-room.ts';
import { EXTRA_LAYERS, layerDrawings, needsExtraLayers } from './layers.ts';
import type { NamedRegion } from './regions.ts';

type Pairs = Readonly<Record<string, string>>;

/** How a figure with other labels tells its steps. See `Appearance`. */
export interface StepWording {
  readonly resultLabels?: readonly (readonly [label: string, text: string])[];
  readonly opening?: string;
}

export interface AppearanceFields extends StepWording {
  readonly names?: Pairs;
  /** Those that differ from the English ones. */
  readonly labels?: Pairs | undefined;
  readonly hide?: readonly string[];
  /** The words of `show`. Those that name no layer of the cluster are ignored. */
  readonly show?: readonly string[];
  /** Whether the cluster has the arrows that tell each step's result. */
  readonly hasStepArrows?: boolean;
  /** The most notes on links that show together. */
  readonly linkNotes?: number;
  /** The regions of the scenario. */
  readonly regions?: readonly NamedRegion[];
}

const cache = new Map<string, Appearance>();
/** More than the figures of a long article. An author who types a name adds one with each key. */
const MOST_CACHED = 64;

/** Equal fields give the same object, so that the diagrams can tell when to draw again. */
export function appearanceOf(fields: AppearanceFields): Appearance {
  const lacksLayers = EXTRA_LAYERS.value === null && needsExtraLayers(fields.show ?? []);
  const key = JSON.stringify([fields, lacksLayers, REGIONS.value === null]);
  const appearance = cache.get(key) ?? build(fields);
  if (cache.size >= MOST_CACHED) cache.clear();
  cache.set(key, appearance);
  return appearance;
}

function build(fields: AppearanceFields): Appearance {
  const { labels = {}, hide = [], show = [], regions = [] } = fields;
  const names = new Map(Object.entries(fields.names ?? {}));
  const named = regions.map(({ name, members }) => ({ name, title: names.get(name) ?? name, members }));
  const layers = layerDrawings(show, named);
  if (fields.hasStepArrows) layers.push(STEP_ARROWS);
  if ((fields.linkNotes ?? 0) > 2) layers.push(LONG_LINKS);
  return {
    names,
    labels: new Map(Object.entries(labels)),
    resultLabels: new Map(fields.resultLabels),
    opening: fields.opening,
    hidden: hide,
    layers,
    shownPart: hiding(hide),
    layOutCluster: cachedLayouts(),
    fitLabels,
    hasLabelsBeside,
  };
}
