// Small pictures of figures. They are exported files, drawn one after another while their dialog is open.

import { html, nothing, type TemplateResult } from 'lit-html';
import { parseScenario } from '../../base/engine/engine.ts';
import { figureFile } from '../../features/figures/export/figure-files.ts';
import { USUAL_WIDTHS } from '../../features/figures/layout/height.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';

interface Subject {
  readonly text: string;
  readonly scene: StatedScene;
  readonly atUs: number;
  readonly width: number;
  readonly theme: 'light' | 'dark';
}

/** The end of a figure, without the sentence, which would be too small to read. */
export function overviewOf(text: string): Subject {
  const scene = figureSceneOf(text);
  return {
    text,
    scene: { ...scene, narration: 'none', readouts: null },
    atUs: scene.atUs ?? parseScenario(text).endUs,
    width: USUAL_WIDTHS.wide,
    theme: matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light',
  };
}

/** Of a tall picture, a tile shows only the top. */
function markTall({ target }: Event): void {
  const image = target as HTMLImageElement;
  image.classList.toggle('tall', image.naturalHeight > image.naturalWidth);
}

export class Thumbnails {
  readonly #redraw: () => void;
  readonly #signal: AbortSignal;
  /** Empty until the picture is drawn. */
  readonly #urls = new Map<string, string>();
  #queue = Promise.resolve();

  constructor(redraw: () => void, signal: AbortSignal) {
    this.#redraw = redraw;
    this.#signal = signal;
  }

  /** The first call with a key starts to draw it. */
  image(key: string, subject: () => Subject | Promise<Subject>): TemplateResult | typeof nothing {
    if (!this.#urls.has(key)) {
      this.#urls.set(key, '');
      // If the author chooses a figure that cannot be drawn, the page says why.
      this.#queue = this.#queue.then(() => this.#draw(key, subject)).catch(() => {});
    }
    const url = this.#urls.get(key);
    return url ? html`<img alt="" src=${url} @load=${markTall} />` : nothing;
  }

  async #draw(key: string, subject: () => Subject | Promise<Subject>): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve));
    this.#signal.throwIfAborted();
    const { text, scene, ...look } = await subject();
    const svg = await figureFile(text, scene, { ...look, format: 'svg', signal: this.#signal, report() {} });
    this.#urls.set(key, `data:image/svg+xml,${encodeURIComponent(await svg.text())}`);
    this.#redraw();
  }
}
