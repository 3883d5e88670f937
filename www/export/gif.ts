// Encodes an animated GIF, one frame at a time. Each frame has only the pixels that changed, in a palette of its own.

import { GIFEncoder, nearestColorIndex } from 'gifenc';

/** A palette has 256 entries, and one of them means "unchanged". */
const MAX_COLOURS = 255;
/** The disposal method that draws the next frame over this one. */
const KEEP = 1;

const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

export class GifWriter {
  readonly #encoder = GIFEncoder();
  readonly #loops: boolean;
  #previous: Uint32Array | null = null;

  constructor(loops: boolean) {
    this.#loops = loops;
  }

  /** The number of bytes so far. */
  get size(): number {
    return this.#encoder.bytesView().length;
  }

  /** Adds an opaque frame. */
  add({ data, width, height }: Pick<ImageData, 'data' | 'width' | 'height'>, delayMs: number): void {
    const pixels = new Uint32Array(data.buffer);
    const previous = this.#previous;
    const changed: number[] = [];
    const counts = new Map<number, number>();
    for (let i = 0; i < pixels.length; i++) {
      const pixel = pixels[i] as number;
      if (pixel === previous?.[i]) continue;
      changed.push(i);
      counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
    }
    // The most frequent colours stay exact. A quantizer would average them, and moving messages would leave trails on the background.
    const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
    const palette = colours.slice(0, MAX_COLOURS).map(rgbOf);
    const indexOf = new Map(colours.map((pixel) => [pixel, nearestColorIndex(palette, rgbOf(pixel))]));
    const indexes = new Uint8Array(pixels.length).fill(palette.length);
    for (const i of changed) indexes[i] = indexOf.get(pixels[i] as number) as number;
    this.#encoder.writeFrame(indexes, width, height, {
      palette: [...palette, [0, 0, 0]],
      delay: delayMs,
      repeat: this.#loops ? 0 : -1,
      transparent: previous !== null,
      transparentIndex: palette.length,
      dispose: KEEP,
    });
    this.#previous = pixels;
  }

  finish(): Blob {
    this.#encoder.finish();
    return new Blob([this.#encoder.bytesView()], { type: 'image/gif' });
  }
}
