// What follows from a figure's scene alone, before the engine has loaded: its pictures, its controls, and roughly its height.

import { isPictureName, PICTURE_NAMES, type PictureName, timeOf, traitsOf } from '../../diagrams/show.ts';
import type { Scene } from '../../scene/scene.ts';

export type FigurePicture = PictureName | 'chart';

/** A narrower figure stacks its pictures and controls. style/figure.css has the same sizes as this file. */
export const NARROW = 560;
export const PADDING = 12;
export const HEIGHTS = { sentenceLine: 24, controlRow: 44, link: 28, gaps: 12 };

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
  if (scene.chart !== null) return true;
  const pictures = statedPictures(scene);
  return pictures.length > 0 && pictures.every((name) => timeOf(name) === 'none');
}

/** With `controls="none"`, a figure that moves still has its pause button. */
export const hasPlayButton = (scene: Scene): boolean =>
  !isTimeless(scene) && (scene.controls !== 'none' || scene.playing || scene.loop || hasInputs(scene));

export const hasInputs = ({ buttons, slider }: Scene): boolean => slider !== null || Boolean(buttons?.length);

/** How many lines automatic sentences get. */
export function automaticLines(scene: Scene, width: number): number {
  if ((scene.narration ?? 'auto') !== 'auto' || isTimeless(scene)) return 0;
  return width < NARROW ? 3 : 2;
}

/** The height of a typical picture. */
export const USUAL_HEIGHT = 280;

/** The room that an element keeps for its figure while it loads. */
export function roughHeight(scene: Scene, width: number): number {
  const lines = scene.narration === 'own' ? 1 : automaticLines(scene, width);
  return (
    USUAL_HEIGHT +
    2 * PADDING +
    lines * HEIGHTS.sentenceLine +
    (hasPlayButton(scene) ? HEIGHTS.controlRow : 0)
  );
}
