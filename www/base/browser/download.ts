// Pictures as files, and downloads.

/** The number of PNG pixels per CSS pixel, for sharp pictures on high-resolution screens. */
const PIXEL_RATIO = 2;

/** Safari on iOS 17 refuses a canvas with more pixels, and Firefox one with a longer side. */
const CANVAS_LIMITS = { area: 4096 * 4096, side: 32_767 };

export const TOO_LARGE = 'This image is too large for a PNG. Save it as an SVG, which has no size limit.';

/** The pixel ratio at which a PNG of this SVG document fits a canvas. `null` if its text would become too small to read. */
export function pngRatioOf(svg: string): { ratio: number; isReduced: boolean } | null {
  const [, width = 1, height = 1] =
    / width="([\d.]+)" height="([\d.]+)"/.exec(svg)?.map((one) => Math.ceil(Number(one))) ?? [];
  const { area, side } = CANVAS_LIMITS;
  const ratio = Math.min(PIXEL_RATIO, Math.sqrt(area / (width * height)), side / Math.max(width, height));
  return ratio < 1 ? null : { ratio, isReduced: ratio < PIXEL_RATIO };
}

export const svgUrl = (text: string): string => `data:image/svg+xml,${encodeURIComponent(text)}`;

export const svgBlob = (text: string): Blob => new Blob([text], { type: 'image/svg+xml' });

/** Draws an SVG document on a canvas, which takes its size. */
export async function rasterize(
  svg: string,
  canvas: HTMLCanvasElement,
  pixelRatio: number,
): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  image.src = svgUrl(svg);
  await image.decode();
  [canvas.width, canvas.height] = [image.width * pixelRatio, image.height * pixelRatio];
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

export async function pngOf(svg: string): Promise<Blob> {
  const fit = pngRatioOf(svg);
  if (fit === null) throw new Error(TOO_LARGE);
  const canvas = document.createElement('canvas');
  await rasterize(svg, canvas, fit.ratio);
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

/** With four bytes for each, this many characters and a suffix stay below the 255 bytes that file systems allow. */
const LONGEST_STEM = 50;
/** Windows has devices with these names, whatever the extension. */
const RESERVED_NAME = /^(con|prn|aux|nul|(com|lpt)\p{N})$/u;

/** A file name of letters and digits, in any script. A long title ends after a whole word, if it has one that fits. */
export function fileStemOf(title: string): string {
  const plain = title
    .toLowerCase()
    .normalize()
    .replace(/['’\p{Default_Ignorable_Code_Point}]/gu, '');
  const words = plain.match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? ['run'];
  const characters = [...words.join('-')];
  let end = LONGEST_STEM;
  const lastGap = characters.lastIndexOf('-', end);
  if (characters.length > end && lastGap > end / 2) end = lastGap;
  const stem = characters.slice(0, end).join('');
  return RESERVED_NAME.test(stem) ? `raft-${stem}` : stem;
}

export const kB = ({ size }: Blob): string => `${(size / 1000).toFixed(size < 10_000 ? 1 : 0)} kB`;

/** The file name for a scenario with this title. */
export const fileName = (title: string): string =>
  `${
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 40) || 'scenario'
  }.raft`;
