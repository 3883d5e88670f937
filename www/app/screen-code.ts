// Loads the code of a screen in the order in which the user needs it. A part that fails says so where it would be drawn.

import { Lazy, whenIdle } from '../base/engine/lazy.ts';
import { GESTURE_EFFECTS } from '../diagrams/cluster/gestures.ts';
import { STORY } from '../features/figures/view/story-code.ts';
import { LATENCIES, READS_PANEL } from '../features/reads/trials.ts';
import { STAGE_ANSWER } from '../features/share/answer-slot.ts';
import { NARRATOR } from '../run/explain/narrator.ts';
import { OPENING, preloadScenario } from '../run/scenario/catalog.ts';
import { prefetchText } from '../run/scenario/fetch-text.ts';
import { likelyNames } from '../run/scenario/server-names.ts';
import { EVENT_ACTIONS } from '../stage/controller/event-actions-code.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import { DRAWER } from '../stage/panels/drawer/load.ts';
import { PARTS } from '../stage/panels/on-demand.ts';
import { PRESENT } from '../stage/panels/stage/present-code.ts';
import { CHANGE_NAME } from '../stage/panels/undo-button.ts';
import { expectedScene } from '../stage/scene/request.ts';
import {
  drawerOf,
  isFullStage,
  isInArticle,
  isNarrated,
  type PageScreen,
  screenOf,
  singleViewOf,
} from '../stage/scene/screen.ts';
import { hasOtherRuns, looksScripted } from '../stage/state/scripted.ts';
import type { State } from '../stage/state/state.ts';
import { STOPS } from '../stage/state/stops/load.ts';
import { VIEW_DETAILS } from '../stage/state/view-details-code.ts';
import { FIGURE_TEXT } from './figure-text-code.ts';
import type { Opening } from './link-opener.ts';
import { CONTROLLERS } from './modes.ts';
import { FIGURE, LAYOUTS } from './page.ts';
import { DIALOGS } from './slots.ts';

/** A part that has failed waits for *Try again*. */
const loadAll = (parts: readonly Lazy<unknown>[]): Promise<unknown> =>
  Promise.allSettled(parts.filter(({ failures }) => failures === 0).map((part) => part.load()));

export const SHORTCUTS = new Lazy(() => import('./shortcuts.ts'));

/** The parts that the first picture does not need. */
export const LATER_PARTS: readonly Lazy<unknown>[] = [
  DIALOGS,
  LATENCIES,
  READS_PANEL,
  ...Object.values(PARTS),
];

/** Loads the scenario and the code that an opening will need. This needs no engine, so both can download at once. */
export async function loadForOpening(opening: Opening, isEmbedded: boolean): Promise<void> {
  const { url, source, attributes = [] } = opening;
  const linkedName = /\/(?:scenario|from)=([^/]+)/.exec(url.fragment)?.[1];
  let text = '';
  if (linkedName) preloadScenario(linkedName);
  if (source && url.fragment === '') {
    if ('name' in source) preloadScenario(source.name);
    if ('src' in source) text = await prefetchText(source.src);
  }
  const inText = FIGURE_TEXT.value?.textFields(text) ?? [];
  const scene = expectedScene(
    { url, attributes: new Map([...inText, ...attributes]), names: likelyNames(text) },
    isEmbedded,
  );
  const screen = screenOf({ scene, isEmbedded });
  const isOpening =
    source !== undefined && 'name' in source && source.name === OPENING && url.fragment === '';
  const written = source && 'text' in source && url.fragment === '' ? source.text : text;
  const isScripted =
    screen.layout === 'figure' && written !== '' && looksScripted(written) && !hasOtherRuns(scene);
  if (scene.story) STORY.request();
  await Promise.all([
    loadForFirstPicture(screen),
    loadAll(isOpening ? [] : [VIEW_DETAILS, FIGURE_TEXT]),
    loadAll(isFullStage({ scene, isEmbedded }) && !isOpening ? [PARTS.tools, STOPS] : []),
    loadAll(screen.isWholePage && !isOpening ? [HISTORY] : []),
    loadAll(drawerOf({ scene, isEmbedded }) === 'none' && !singleViewOf({ scene }) ? [] : [DRAWER]),
    loadAll(scene.isPresenting && !isEmbedded ? [PRESENT] : []),
    loadAll(screen.layout === 'stage' && scene.asked ? [STAGE_ANSWER] : []),
    loadAll(isNarrated({ scene, isEmbedded }) && !isOpening && !isScripted ? [NARRATOR] : []),
  ]);
  if (!screen.controllers.includes('figure')) return;
  await loadAll([FIGURE]);
  FIGURE.value?.preloadFigureParts(scene);
}

export function loadForFirstPicture({ layout, controllers }: PageScreen): Promise<unknown> {
  const parts: Lazy<unknown>[] = [
    ...controllers.map((name) => CONTROLLERS[name]),
    LAYOUTS[layout === 'file' ? 'stage' : layout],
  ];
  if (layout !== 'figure') parts.push(SHORTCUTS);
  return loadAll(parts);
}

/** Most first clicks open a card, so the rest must not compete with the cards for a slow network. */
export async function loadForFirstClick(state: State): Promise<void> {
  const { layout, isFull, hasMainControls } = screenOf(state);
  if (isInArticle(state) || layout === 'question') return;
  await loadAll([
    NARRATOR,
    FIGURE_TEXT,
    HISTORY,
    GESTURE_EFFECTS,
    EVENT_ACTIONS,
    PARTS.cards,
    ...(isFull ? [PARTS.tools, STOPS] : []),
  ]);
  await loadAll([
    PARTS.yourRun,
    CHANGE_NAME,
    ...(isFullStage(state) ? [PARTS.flow, PARTS.analysis, PARTS.stopPicture] : []),
    ...(hasMainControls ? [CONTROLLERS.timeouts, CONTROLLERS.reads, PARTS.timeouts, READS_PANEL] : []),
  ]);
}

/** One part at a time, which leaves the network free for whatever the user asks for meanwhile. */
export async function loadRestWhenIdle(state: State): Promise<void> {
  await loadForFirstClick(state);
  for (const part of [LAYOUTS.stage, ...LATER_PARTS, DRAWER, PRESENT, LAYOUTS.lesson]) {
    await whenIdle();
    await loadAll([part]);
  }
}
