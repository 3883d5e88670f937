// Where a renderer draws without a browser.

import type { Canvas } from '../../features/figures/export/renderer.ts';
import { drawElement, type HeadlessElement } from './elements.ts';
import { Styles } from './styles.ts';

export class HeadlessCanvas implements Canvas {
  readonly #styles = new Styles();
  readonly draw = drawElement;

  styleOf(element: HeadlessElement) {
    return { getPropertyValue: (name: string) => this.#styles.valueOf(element, name) };
  }

  setLight(isLight: boolean): void {
    this.#styles.setLight(isLight);
  }
}
