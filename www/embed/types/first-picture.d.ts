// Draws the first picture of a stage while a page is built, for readers whose browser has not loaded the element yet.

import type { RaftPlaygroundAttributes } from '../raft-playground.d.ts';

/** What the element shows. Give each option the value of its attribute. */
export interface FirstPictureOptions extends Omit<RaftPlaygroundAttributes, 'src' | 'link'> {
  /** The name of a built-in scenario, such as `leader-crash`. */
  scenario?: string;
  /** The text of your own scenario. */
  text?: string;
  /** The address of a file with {@link styles}. Without it, the HTML contains them. */
  stylesheet?: string;
  /** The size of your page's text in pixels, with which the labels grow. Default: 16. */
  textSize?: number;
  /** Draws only for a column of 358 px, or only for one of 680 px, which halves the HTML. Default: both. */
  column?: 'narrow' | 'wide';
}

/** Returns HTML for the inside of `<raft-playground view="stage">`. Rejects if the scenario or a field is wrong. */
export function firstPicture(options?: FirstPictureOptions): Promise<string>;

/** The style sheet of all first pictures. */
export const styles: string;
