// Draws diagrams for export, in an invisible element under the page's own style sheets.

import { render, type TemplateResult } from 'lit-html';
import type { StatedScene } from '../../../stage/scene/scene.ts';
import { sheetOf, sheets } from '../../../stage/style/sheets.ts';
import { CaptionRenderer } from './caption.ts';
import exportSheet from './pictures.css?inline';
import type { Canvas } from './renderer.ts';
import type { Theme } from './request.ts';
import type { SvgElement } from './svg.ts';

/** Diagrams get their size as data, so the size of this element does not matter. */
const HOST_SHEET = ':host{position:fixed;width:0;height:0;overflow:hidden;contain:strict}';

class OffscreenCanvas implements Canvas {
  readonly #host = document.createElement('div');
  readonly #container = document.createElement('div');

  constructor(more: readonly CSSStyleSheet[]) {
    this.#host.inert = true;
    const shadow = this.#host.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [...sheets, ...more, sheetOf(exportSheet), sheetOf(HOST_SHEET)];
    shadow.append(this.#container);
    document.body.append(this.#host);
  }

  remove(): void {
    this.#host.remove();
  }

  draw(template: TemplateResult): Element {
    render(template, this.#container);
    return this.#container.firstElementChild as Element;
  }

  styleOf(element: SvgElement): CSSStyleDeclaration {
    return getComputedStyle(element as Element);
  }

  setLight(isLight: boolean): void {
    this.#host.setAttribute('theme', isLight ? 'light' : 'dark');
  }
}

export class OffscreenRenderer extends CaptionRenderer {
  readonly #canvas: OffscreenCanvas;

  /** `more` are the styles of a diagram that the page's own sheets do not have. */
  constructor(theme: Theme, more: readonly CSSStyleSheet[] = [], scene: StatedScene = {}) {
    const canvas = new OffscreenCanvas(more);
    super(theme, canvas, scene);
    this.#canvas = canvas;
  }

  remove(): void {
    this.#canvas.remove();
  }
}
