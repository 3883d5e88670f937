// A file has no page around it, so it contains the figure's caption and alt text itself.

import { svg } from 'lit-html';
import { wrapped } from '../../../diagrams/text-size.ts';
import type { Size } from '../../../diagrams/types.ts';
import { type StatedScene, withDefaults } from '../../../stage/scene/scene.ts';
import { PADDING, showsWholeStory } from '../state/outline.ts';
import { type Canvas, PictureRenderer, type PictureTexts } from './renderer.ts';
import type { Theme } from './request.ts';
import { svgLines } from './svg.ts';

const FONT_SIZE = 14;
const LINE_HEIGHT = 20;

export class CaptionRenderer extends PictureRenderer {
  readonly #caption: string;
  readonly #alt: string;

  constructor(theme: Theme, canvas: Canvas, scene: StatedScene) {
    super(theme, canvas);
    const { caption, alt } = scene;
    // A story has it below its title.
    this.#caption = showsWholeStory(withDefaults(scene)) ? '' : (caption ?? '');
    this.#alt = alt ?? '';
  }

  override document(
    { width, height }: Size,
    texts: PictureTexts,
    lines: readonly string[],
    css = '',
  ): string {
    const described = { ...texts, description: this.#alt || texts.description };
    const caption = wrapped(this.#caption, width - 2 * PADDING, FONT_SIZE);
    if (caption.length === 0) return super.document({ width, height }, described, lines, css);
    const drawn = this.draw(
      svg`<svg class="picture">${caption.map(
        (line, i) =>
          svg`<text class="export-caption" font-size=${FONT_SIZE} x=${PADDING} y=${height + FONT_SIZE + i * LINE_HEIGHT}>${line}</text>`,
      )}</svg>`,
    );
    const size = { width, height: height + caption.length * LINE_HEIGHT + PADDING };
    return super.document(size, described, [...lines, ...svgLines(drawn, this).slice(1, -1)], css);
  }
}
