// Translates the URLs and attributes of all releases into a scene.

import { unescaped } from '../../run/scenario/link-escapes.ts';
import type { ServerNames } from '../../run/scenario/server-names.ts';
import { withDrawer } from './drawer.ts';
import {
  hasPuzzle,
  isGuided,
  PUZZLE_FIGURE,
  playsByDefault,
  readScene,
  type Scene,
  type SceneText,
  type StatedScene,
  withDefaults,
} from './scene.ts';
import { fieldsIn, type UrlParts } from './url.ts';

export interface SceneRequest {
  readonly url: UrlParts;
  readonly attributes?: SceneText;
  /** What stays as it is, unless the URL or an attribute says otherwise. */
  readonly kept?: Partial<Scene>;
  /** Those of the scenario, as far as they are known. */
  readonly names?: ServerNames;
  /** Whether the playground is as small as a phone. */
  readonly isNarrow?: boolean;
}

/** An embedded stage only plays, unless its page asks for more. Other views have their time controls in place of the stage's. */
export function controlsFor(attributes: SceneText, isEmbedded: boolean): Scene['controls'] {
  const { stated } = readScene(attributes);
  const { controls = 'all' } = stated;
  if (!isEmbedded) return controls;
  if (withDefaults(stated).view === 'stage' && !attributes.has('lesson') && !attributes.has('logs'))
    return attributes.has('controls') ? controls : 'play';
  return controls === 'play' || controls === 'steps' || controls === 'explore' ? 'time' : controls;
}

/**
 * Combines the fields of the scenario's text, the attributes and the fields of the URL. The later ones win, except that a URL cannot
 * change the moment, or make an element play.
 */
export function requestedScene(
  { attributes = new Map(), kept, names, isNarrow }: SceneRequest,
  isEmbedded: boolean,
  inUrl: SceneText,
  inText: SceneText = new Map(),
): StatedScene {
  const linked = readScene(inUrl).stated;
  const own = readScene(new Map([...inText, ...attributes])).stated;
  const { stated } = readScene(new Map([...inText, ...attributes, ...inUrl]), names);
  let controls = controlsFor(attributes, isEmbedded);
  // The link or the file of a figure can choose the controls of an embed, but not those of the playground's own page.
  if (isEmbedded && !attributes.has('controls')) controls = stated.controls ?? controls;
  const isFreePlay = !isGuided(stated.mode);
  const mayPlay = own.playing ?? (kept?.playing === true && own.atUs === undefined);
  const scene: StatedScene = {
    ...(isFreePlay && kept),
    ...(stated.mode?.type === 'figure' && { view: 'stage' }),
    ...stated,
    ...(own.atUs !== undefined && { atUs: own.atUs }),
    ...((controls === 'play' || controls === 'explore') && { view: 'stage' }),
    controls,
    ...(attributes.has('controls') && { statedControls: own.controls }),
    playing:
      isFreePlay &&
      stated.overlay !== 'lessons' &&
      mayPlay &&
      (linked.playing ?? playsByDefault(withDefaults(linked))),
  };
  if (isEmbedded && isFreePlay && hasPuzzle(scene)) return { ...scene, ...PUZZLE_FIGURE };
  return withDrawer(scene, isEmbedded, isNarrow);
}

/** The scene as far as it is known before the engine has loaded. Only the engine can read a damaged link. */
export function expectedScene(request: SceneRequest, isEmbedded: boolean): Scene {
  const { query, fragment } = request.url;
  const notes: Record<string, string> = {};
  for (const [, name = '', value = ''] of fragment.matchAll(/\/([a-z]+)=([^/]*)/g))
    notes[name] = unescaped(value);
  return withDefaults(requestedScene(request, isEmbedded, fieldsIn(new URLSearchParams(query), notes)));
}
