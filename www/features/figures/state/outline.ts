// What follows from a figure's scene alone, before the engine has loaded: its pictures, its controls, and roughly its height.

import {
  type FigurePicture,
  isPictureName,
  PICTURE_NAMES,
  timeOf,
  traitsOf,
} from '../../../diagrams/show.ts';
import type { FigureButton } from '../../../stage/scene/figure-formats.ts';
import { hasPuzzle, isFigure, type Scene } from '../../../stage/scene/scene.ts';

/** A narrower figure stacks its pictures and controls. features/figures/view/figure.css has the same sizes as this file. */
export const NARROW = 560;
/** Around a drawing, between its pictures, and inside a card. */
export const PADDING = 12;
/** Each but the link's includes the gap above it. The link has a line of its own only in a figure without controls. */
export const HEIGHTS = { sentenceGap: 8, controlRow: 44, tabs: 52, link: 28 };
/** The height of a sentence's line, in em. */
export const LEADING = 1.4;

/** Empty if the scene leaves the choice to the scenario. */
export function statedPictures(scene: Scene): FigurePicture[] {
  if (scene.chart !== null) return ['chart'];
  if (scene.pictures) return scene.pictures.filter(isPictureName);
  for (const name of PICTURE_NAMES) {
    const { field } = traitsOf(name);
    if (field && scene[field]) return [name];
  }
  return [];
}

/** Whether no picture changes as the run plays. */
export function isTimeless(scene: Scene): boolean {
  if (scene.chart !== null || isStoryboard(scene) || hasPuzzle(scene)) return true;
  const pictures = statedPictures(scene);
  return pictures.length > 0 && pictures.every((name) => timeOf(name) === 'none');
}

/** Otherwise the figure does without `storyboard`, and says why. */
export const isStoryboard = (scene: Scene): boolean =>
  scene.story ? showsWholeStory(scene) : scene.storyboard && !scene.rerun && !hasInputs(scene);

/** Whether a `story` shows all its panels. *Play* opens its player by stating `controls`. */
export function showsWholeStory(scene: Scene): boolean {
  const { story, loop, rerun, statedControls = 'none' } = scene;
  return story && statedControls === 'none' && !loop && !rerun && !hasInputs(scene);
}

/** With `controls="none"`, a figure that moves still has its pause button. */
export const hasPlayButton = (scene: Scene): boolean =>
  !isTimeless(scene) && (scene.controls !== 'none' || movesByItself(scene));

export const movesByItself = (scene: Scene): boolean => scene.playing || scene.loop || playsAfterInput(scene);

export const asksForStops = ({ controls, statedControls = controls }: Scene): boolean =>
  statedControls === 'steps';

/** Whether a figure has Back and Next. With steps it does, unless its author has chosen other controls. */
export function hasStopButtons(scene: Scene, hasSteps: boolean): boolean {
  if (!isFigure(scene) || isTimeless(scene) || scene.controls === 'none') return false;
  return asksForStops(scene) || (hasSteps && scene.statedControls === undefined);
}

export const hasInputs = ({ buttons, slider, serverClick, isPlayable }: Scene): boolean =>
  isPlayable || slider !== null || serverClick !== null || Boolean(buttons?.length);

export const hasControls = (scene: Scene): boolean => hasPlayButton(scene) || hasInputs(scene);

/** Whether the playhead, the end and the user's commands stay when the start of the run changes. */
export const keepsMoment = ({ rerun, cases }: Scene): boolean => rerun || cases !== null;

const START_WORDS = ['set', 'on', 'off', 'preset', 'reseed', 'seed', 'servers'];

/** Whether a button can apply from the start of the run. */
export const changesStart = ({ action }: FigureButton): boolean =>
  action.split(/[;；]/).every((command) => START_WORDS.includes(command.trim().split(' ')[0] ?? ''));

function playsAfterInput(scene: Scene): boolean {
  const { rerun, cases, slider, buttons, serverClick } = scene;
  const isRerun = (button: FigureButton) =>
    rerun ? changesStart(button) : cases && button.action === 'reseed';
  return (
    scene.isPlayable || serverClick !== null || (slider !== null && !rerun) || !(buttons ?? []).every(isRerun)
  );
}

/** How many lines automatic sentences get. None would be true of all cases. */
export function automaticLines(scene: Scene, width: number, hasCases = scene.cases !== null): number {
  if ((scene.narration ?? 'auto') !== 'auto' || isTimeless(scene) || hasCases) return 0;
  return width < NARROW ? 3 : 2;
}

/** The height of a typical picture. */
export const USUAL_HEIGHT = 280;

/** The room that an element keeps for its figure while it loads. */
export function roughHeight(scene: Scene, width: number): number {
  if (hasPuzzle(scene)) return (width < NARROW ? 3 : 2.2) * USUAL_HEIGHT;
  const lines = scene.narration === 'own' ? 1 : automaticLines(scene, width);
  return Math.round(USUAL_HEIGHT + lines * 16 * LEADING + (hasControls(scene) ? HEIGHTS.controlRow : 0));
}

export const offersWhatIf = (scene: Scene): boolean =>
  isFigure(scene) && scene.statedControls !== 'none' && !hasInputs(scene) && !scene.hide?.includes('what-if');
