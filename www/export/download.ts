// Pictures as files, and downloads.

/** The number of PNG pixels per CSS pixel, for sharp pictures on high-resolution screens. */
const PIXEL_RATIO = 2;

export const svgBlob = (text: string): Blob => new Blob([text], { type: 'image/svg+xml' });

/** Draws an SVG document on a canvas, which takes its size. */
export async function rasterize(
  svg: string,
  canvas: HTMLCanvasElement,
  pixelRatio: number,
): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  [canvas.width, canvas.height] = [image.width * pixelRatio, image.height * pixelRatio];
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

export async function pngOf(svg: string): Promise<Blob> {
  const canvas = document.createElement('canvas');
  await rasterize(svg, canvas, PIXEL_RATIO);
  return new Promise((resolve, reject) =>
    canvas.toBlob(
      (blob) => (blob ? resolve(blob) : reject(new Error('the browser could not create a PNG file'))),
      'image/png',
    ),
  );
}

/** Saves a file where the browser keeps its downloads. */
export function download(name: string, content: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** A file name of letters and digits, in any script. 60 of them stay below the 255 bytes that file systems allow. */
export const fileStemOf = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60) || 'run';

export const kB = ({ size }: Blob): string => `${(size / 1000).toFixed(size < 10_000 ? 1 : 0)} kB`;
