// The part of gifenc that gif.ts uses. The package has no types.

declare module 'gifenc' {
  type Rgb = readonly number[];

  interface GifFrameOptions {
    palette: readonly Rgb[];
    /** In milliseconds. */
    delay: number;
    /** 0 loops, and -1 plays once. */
    repeat: number;
    transparent: boolean;
    transparentIndex: number;
    dispose: number;
  }

  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: GifFrameOptions): void;
    finish(): void;
    bytesView(): Uint8Array<ArrayBuffer>;
  };
  export function nearestColorIndex(palette: readonly Rgb[], colour: Rgb): number;
}
