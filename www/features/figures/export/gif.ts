// Encodes a looping GIF, one frame at a time. Each frame has only the pixels that changed, in a palette of its own.

import { GIFEncoder, nearestColorIndex } from 'gifenc';

/** A palette has 256 entries, and one of them means "unchanged". */
const MAX_COLOURS = 255;
/** The disposal method that draws the next frame over this one. */
const KEEP = 1;

const rgbOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

/** The smoothed edge of a shape may be off by this much in each channel. That is invisible, and needs far fewer colours. */
const EDGE_TOLERANCE = 16;

function isSimilar(a: number, b: number): boolean {
  for (let shift = 0; shift < 24; shift += 8)
    if (Math.abs(((a >> shift) & 255) - ((b >> shift) & 255)) > EDGE_TOLERANCE) return false;
  return true;
}

/** The colours of areas stay exact. A quantizer would average them, and moving messages would leave trails on the background. */
function paletteOf(counts: ReadonlyMap<number, number>, ofAreas: ReadonlySet<number>): number[] {
  const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const palette = colours.filter((pixel) => ofAreas.has(pixel));
  for (const pixel of colours) if (!palette.some((other) => isSimilar(pixel, other))) palette.push(pixel);
  return palette.slice(0, MAX_COLOURS);
}

export class GifWriter {
  readonly #encoder = GIFEncoder();
  /** What a viewer shows after the frames so far. */
  #shown: Uint32Array | null = null;
  /** The last frame. It is written once the picture changes, because only then is its delay known. */
  #pending: Parameters<ReturnType<typeof GIFEncoder>['writeFrame']> | null = null;

  /** The number of bytes so far, without the last frame. */
  get size(): number {
    return this.#encoder.bytesView().length;
  }

  /** Adds an opaque frame. */
  add({ data, width, height }: Pick<ImageData, 'data' | 'width' | 'height'>, delayMs: number): void {
    const pixels = new Uint32Array(data.buffer);
    const isFirst = this.#shown === null;
    const shown = this.#shown ?? new Uint32Array(pixels.length);
    const changed: number[] = [];
    const [counts, ofAreas] = [new Map<number, number>(), new Set<number>()];
    for (let i = 0; i < pixels.length; i++) {
      const pixel = pixels[i] as number;
      if (pixel === shown[i]) continue;
      const isInArea = isRun(pixels, i, 1) || isRun(pixels, i, -1);
      if (isInArea) ofAreas.add(pixel);
      else if (!isFirst && isSimilar(pixel, shown[i] as number)) continue;
      changed.push(i);
      counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
    }
    if (this.#pending && changed.length === 0) {
      const [, , , options] = this.#pending;
      options.delay += delayMs;
      return;
    }
    const colours = paletteOf(counts, ofAreas);
    const palette = colours.map(rgbOf);
    const indexOf = new Map(
      Array.from(counts.keys(), (pixel) => {
        const similar = palette.filter((_, i) => isSimilar(pixel, colours[i] as number));
        const choice = similar.length > 0 ? similar : palette;
        return [pixel, palette.indexOf(choice[nearestColorIndex(choice, rgbOf(pixel))] as number[])];
      }),
    );
    const indexes = new Uint8Array(pixels.length).fill(palette.length);
    for (const i of changed) {
      const index = indexOf.get(pixels[i] as number) as number;
      indexes[i] = index;
      shown[i] = colours[index] as number;
    }
    if (this.#pending) this.#encoder.writeFrame(...this.#pending);
    const options = {
      palette: [...palette, [0, 0, 0]],
      delay: delayMs,
      repeat: 0,
      transparent: !isFirst,
      transparentIndex: palette.length,
      dispose: KEEP,
    };
    this.#pending = [indexes, width, height, options];
    this.#shown = shown;
  }

  finish(): Blob {
    if (this.#pending) this.#encoder.writeFrame(...this.#pending);
    this.#encoder.finish();
    return new Blob([this.#encoder.bytesView()], { type: 'image/gif' });
  }
}

/** Whether the next two pixels in a direction have the same colour. */
const isRun = (pixels: Uint32Array, i: number, step: 1 | -1): boolean =>
  pixels[i] === pixels[i + step] && pixels[i] === pixels[i + 2 * step];
