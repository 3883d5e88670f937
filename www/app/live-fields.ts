// The attributes that change an open scene in place. Any other attribute opens the run again.

import { TRANSLATED, withDrawer } from '../stage/scene/drawer.ts';
import { withFields } from '../stage/scene/edit-figure-text.ts';
import { FIELDS } from '../stage/scene/fields.ts';
import { figureTextOf } from '../stage/scene/figure-link.ts';
import { controlsFor } from '../stage/scene/request.ts';
import {
  isFigure,
  modeOf,
  NO_FIGURE,
  readScene,
  type Scene,
  type SceneText,
  type StatedScene,
  withDefaults,
} from '../stage/scene/scene.ts';
import type { AppState } from './state.ts';
import type { AppStore } from './store.ts';

/** The fields of the scene, by the names of their attributes. */
const LIVE_FIELDS = new Map(
  Object.entries({ ...FIELDS.common, ...FIELDS.figure }).map(([key, { name }]) => [name, key as keyof Scene]),
);
for (const name of ['at', 'clip', 'follow', 'chart']) LIVE_FIELDS.delete(name);

/** The fields that choose the drawer's tab or a group of *More…*. */
const CHOOSE_PART: readonly (keyof Scene)[] = [
  'view',
  'editing',
  'tab',
  'activeView',
  'sheet',
  'group',
  'hasLanes',
];

function shownPart(stated: StatedScene, { scene, isEmbedded, layout }: AppState): Partial<Scene> {
  const { view, drawer, group, mode } = withDefaults(withDrawer(stated, isEmbedded, layout === 'narrow'));
  const panel = scene.mode.type === 'play' &&
    mode.type === 'play' && { mode: { ...scene.mode, panel: mode.panel } };
  return { ...TRANSLATED, ...(stated.editing && { view }), drawer, group, ...panel };
}

export const isLiveField = (name: string): boolean => LIVE_FIELDS.has(name);

/** Applies the present value of an attribute. */
export function changeField(store: AppStore, element: Element, name: string, attributes: SceneText): void {
  const key = LIVE_FIELDS.get(name);
  if (key === undefined) return;
  const controls = controlsFor(attributes, store.state.isEmbedded);
  const { stated } = readScene(attributes, store.state.written.opened.names);
  const scene = withDefaults(stated);
  const wasFigure = isFigure(store.state.scene);
  // A figure that only its attributes have implied ends with the last of them.
  const endsFigure =
    wasFigure &&
    !isFigure(withDefaults({ ...stated, controls })) &&
    !element.matches('[link], [src], [linked]');
  const isOfFigure = key === 'controls' ? controls === 'steps' : key in NO_FIGURE && key !== 'lang';
  const impliesView = isOfFigure && !element.hasAttribute('link');
  const changes = {
    [key]: scene[key],
    ...((key === 'view' || key === 'editing' || impliesView) && { view: scene.view }),
    ...(key === 'controls' && { statedControls: stated.controls }),
    ...(CHOOSE_PART.includes(key) && shownPart({ ...stated, controls }, store.state)),
    ...(endsFigure && { mode: modeOf('play') }),
    // The link or the file of a figure may have chosen its controls.
    ...((key === 'controls' || !wasFigure || endsFigure) && { controls }),
  };
  if (key !== 'playing') store.dispatch({ type: 'sceneChanged', changes });
  else if (scene.playing !== store.state.scene.playing) store.dispatch({ type: 'playToggled' });
  if (!isFigure(store.state.scene)) return;
  const { figureText, written } = store.state;
  const text = figureTextOf(withFields(figureText ?? written.text, new Map([[name, null]])), attributes);
  store.apply({ type: 'figureTextOpened', text });
}
