// Records a page as a GIF. The page's clock advances only between two frames, so a slow machine records the same film.

import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { importBundled } from '../../../scripts/site/bundle-script.mjs';
import type { GifWriter } from '../../features/figures/export/gif.ts';

const FRAME_MS = 150;
/** The film plays this much faster than the page. */
const SPEED = 2.7;

export class Film {
  readonly #page: Page;
  readonly #gif: GifWriter;

  private constructor(page: Page, gif: GifWriter) {
    this.#page = page;
    this.#gif = gif;
  }

  /** The page's clock must have been installed before it was opened. */
  static async start(page: Page): Promise<Film> {
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
    const { GifWriter } = await importBundled('www/features/figures/export/gif.ts');
    return new Film(page, new GifWriter());
  }

  async hold(delayMs: number): Promise<void> {
    const png = await this.#page.screenshot({ animations: 'disabled' });
    const { data, info } = await sharp(png).ensureAlpha().raw().toBuffer({ resolveWithObject: true });
    this.#gif.add({ ...info, data: new Uint8ClampedArray(data) }, delayMs);
  }

  /** Records until the playhead has reached a simulated time. */
  async playUntil(ms: number): Promise<void> {
    const element = this.#page.locator('raft-playground');
    do {
      await this.#page.clock.runFor(FRAME_MS * SPEED);
      await this.hold(FRAME_MS);
    } while ((await element.evaluate((one) => Number(Reflect.get(one, 'currentTime')))) < ms);
  }

  async finish(): Promise<Buffer> {
    return Buffer.from(await this.#gif.finish().arrayBuffer());
  }
}
