// Decides which screen a scene is in its host: the layout, what the user may do, and the code that it needs.

import {
  hasFigureFields,
  hasPuzzle,
  type Pane,
  type Scene,
  type StatedScene,
  withDefaults,
} from './scene.ts';

/** `file` is a diagram that is exported with all its details, and without a narrator. */
export type ScreenLayout = 'stage' | 'lesson' | 'question' | 'figure' | 'file';
export type ControllerName = 'reads' | 'timeouts' | 'figure' | 'lesson' | 'logs' | 'puzzle' | 'figurePuzzle';

export interface PageScreen {
  /** Together with `controllers`, this names the code that the first picture needs. */
  readonly layout: ScreenLayout;
  /** Each gets the actions, in this order. Free play needs none until a panel opens. */
  readonly controllers: readonly ControllerName[];
  /**
   * How time passes. `fixed`: at one speed, to the scenario's end, and also while a card is open. `story`: so that each sentence can be
   * read. `live`: like `story`, but the cluster keeps running, even past the scenario's end.
   */
  readonly pace: 'fixed' | 'story' | 'live';
  /** `all` adds the title row. */
  readonly bars: 'none' | 'playback' | 'all';
  /** Whether it is the page itself. */
  readonly isWholePage: boolean;
  /** Whether it looks like the page itself, with large text and the drawer. So does an embed that asks for nothing less. */
  readonly isFull: boolean;
  /** Whether the run is the user's to change, and not that of a lesson, a question or a figure's author. */
  readonly isFreePlay: boolean;
  /** *Write*, *Crash*, *Split*, *Timeouts* and *Compare reads*. */
  readonly hasMainControls: boolean;
}

interface HostedScene {
  readonly scene: Scene;
  readonly isEmbedded: boolean;
  readonly prefersStill?: boolean;
  readonly isFile?: boolean;
}

export function screenOf({ scene, isEmbedded, prefersStill, isFile }: HostedScene): PageScreen {
  const { mode, view, controls } = scene;
  const isFreePlay = mode.type === 'play';
  const isWholePage = !isEmbedded && controls === 'all';
  const layout = isFile && view !== 'stage' ? 'file' : layoutOf(scene);
  const isPlainStage = isFreePlay && mode.question === null && view === 'stage' && controls === 'all';
  const isFull = isWholePage || isPlainStage || view === 'workbench';
  const hasMainControls = isFreePlay && ((isFull && controls === 'all') || controls === 'explore');
  let pace: PageScreen['pace'] = hasMainControls && !isEmbedded && !prefersStill ? 'live' : 'story';
  if (view !== 'stage') pace = 'fixed';
  let bars: PageScreen['bars'] = controls === 'all' && layout !== 'figure' ? 'all' : 'playback';
  if (controls === 'none') bars = 'none';
  return {
    layout,
    controllers: controllersOf(scene, layout, isWholePage),
    pace,
    bars,
    isWholePage,
    isFull,
    isFreePlay,
    hasMainControls,
  };
}

/** Whether the screen is part of an article. Then it has no cards or menus, and takes no key but the space bar. */
export const isInArticle = (hosted: HostedScene): boolean =>
  screenOf(hosted).layout === 'figure' || hosted.scene.controls === 'play';

/** An embedded stage for which the page has asked nothing more. It has a fixed height, and rests when its story is told. */
export const isDefaultFigure = (hosted: HostedScene): boolean =>
  screenOf(hosted).layout === 'figure' && hosted.scene.mode.type === 'play';

/** Whether the run is the reader's to continue. A lesson or a figure keeps its author's later commands, and its links have no variations. */
export const isReadersRun = (hosted: HostedScene): boolean =>
  hosted.scene.mode.type !== 'lesson' && screenOf(hosted).layout !== 'figure';

/** Whether the narrator tells the run. Lessons and questions have their own text. */
export function isNarrated(hosted: HostedScene): boolean {
  const { layout } = screenOf(hosted);
  return layout === 'stage' || layout === 'figure';
}

/** The part of the stage that is shown alone. */
export const singleViewOf = ({ scene: { view } }: Pick<HostedScene, 'scene'>): Pane | null =>
  view === 'stage' || view === 'workbench' ? null : view;

/** Whether the stage has all its parts: the moves, the analysis, the cards of events and the drawer. */
export function isFullStage(hosted: HostedScene): boolean {
  const { layout, isFull } = screenOf(hosted);
  return layout === 'stage' && isFull && singleViewOf(hosted) === null;
}

/** Whether the screen has *More…*. */
export function hasMore(hosted: HostedScene): boolean {
  const { layout, bars, isFull } = screenOf(hosted);
  if (layout !== 'stage') return false;
  return singleViewOf(hosted) !== null || (isFull && bars === 'all');
}

/** Whether the playground's own stage shows a puzzle. */
export const isPuzzle = (hosted: HostedScene): boolean => screenOf(hosted).controllers.includes('puzzle');

/** Only the playground's own stage follows the field `present`. */
export function isPresenting(hosted: HostedScene): boolean {
  return hosted.scene.isPresenting && isFullStage(hosted) && screenOf(hosted).isWholePage;
}

/** Whether the arrow keys and their buttons go from event to event, and not from stop to stop. */
export const stepsByEvent = (hosted: HostedScene): boolean =>
  screenOf(hosted).pace === 'fixed' && !isPresenting(hosted);

/** The full stage has the drawer, also in a lesson. */
export function hasDrawer(hosted: HostedScene): boolean {
  const { layout, isFull } = screenOf(hosted);
  if (layout === 'lesson') return isFull && singleViewOf(hosted) === null;
  return isFullStage(hosted) && !isPresenting(hosted);
}

/** The tab that is open. */
export const drawerOf = (hosted: HostedScene): Scene['drawer'] =>
  hosted.scene.drawer !== 'none' && hasDrawer(hosted) ? hosted.scene.drawer : 'none';

/** The tab that is on the screen, in the drawer or as a single view. */
export function shownTabOf(hosted: HostedScene): Scene['drawer'] {
  const view = singleViewOf(hosted);
  if (view === null) return drawerOf(hosted);
  if (view === 'cluster' || view === 'controls') return 'none';
  return view === 'scenario' ? 'script' : view;
}

/** Whether a link's `known` is what its sender had watched. Elsewhere on the stage, it includes what the narrator has read ahead. */
export const showsKnownFuture = (hosted: HostedScene): boolean =>
  (hasDrawer(hosted) || singleViewOf(hosted) !== null) &&
  isNarrated(hosted) &&
  (hosted.scene.drawer !== 'none' || screenOf(hosted).pace === 'fixed');

export function layoutOf({ mode, controls }: Scene): ScreenLayout {
  if (mode.type === 'logs') return 'question';
  if (mode.type !== 'play') return mode.type;
  // The answer to a question needs the stage's way back to it.
  return controls === 'play' && mode.question === null ? 'figure' : 'stage';
}

/** A default figure tells one run in a fixed height, so a scenario with cases is shown as if the page had said `figure`. */
export function asFigureOfCases(stated: StatedScene, hasCases: () => boolean): StatedScene {
  const scene = withDefaults(stated);
  if (layoutOf(scene) !== 'figure' || scene.mode.type !== 'play' || !hasCases()) return stated;
  return { ...stated, mode: { type: 'figure', read: scene.mode.read } };
}

function controllersOf(scene: Scene, layout: ScreenLayout, isWholePage: boolean): ControllerName[] {
  const { mode } = scene;
  if (mode.type === 'figure' && hasPuzzle(scene)) return ['figure', 'figurePuzzle'];
  if (mode.type !== 'play') return [mode.type];
  const controllers: ControllerName[] =
    mode.panel === 'reads' || mode.panel === 'timeouts' ? [mode.panel] : [];
  // An author's names, clip and loop apply in every view.
  if (layout === 'figure' || hasFigureFields(scene)) controllers.push('figure');
  if (layout === 'stage' && isWholePage && singleViewOf({ scene }) === null && hasPuzzle(scene))
    controllers.push('puzzle');
  return controllers;
}
