// Measures the background and the text of the page around an element.

type Rgb = readonly [red: number, green: number, blue: number];

/** On backgrounds of at least and at most this luminance, all text has a contrast of 4.5:1 (test/unit/diagrams/terms.test.ts). */
export const LEGIBLE_GROUNDS = { light: 0.8, dark: 0.035 };

let pixel: CanvasRenderingContext2D | null = null;

/** Red, green and blue up to 255, and the opacity up to 1. A canvas converts any other CSS colour, such as `oklch(…)`. */
function channelsOf(colour: string): number[] {
  const numbers = /^rgba?\((.*)\)/.exec(colour)?.[1];
  if (numbers) return [...numbers.split(',').map(Number), 1];
  pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (!pixel) return [0, 0, 0, 0];
  pixel.fillStyle = colour;
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillRect(0, 0, 1, 1);
  return Array.from(pixel.getImageData(0, 0, 1, 1).data, (value, i) => (i < 3 ? value : value / 255));
}

export function isLightText(colour: string): boolean {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour);
  return 0.3 * red + 0.59 * green + 0.11 * blue > 128;
}

/** The scheme whose colours are legible on this background, if there is one. */
export function schemeFor([red, green, blue]: Rgb): 'light' | 'dark' | null {
  const linear = (value: number) => (value <= 10 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4);
  const luminance = 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
  if (luminance >= LEGIBLE_GROUNDS.light) return 'light';
  return luminance <= LEGIBLE_GROUNDS.dark ? 'dark' : null;
}

/** The element and all that it is drawn in, also through slots and shadow roots. The innermost comes first. */
export function ancestorsOf(element: Element): Element[] {
  const parent =
    element.assignedSlot ?? element.parentElement ?? (element.parentNode as ShadowRoot | null)?.host;
  return parent ? [element, ...ancestorsOf(parent)] : [element];
}

/** The colour behind an element; `null` if an image or a gradient shows there. */
export function groundOf(element: Element, prefersDark: boolean): Rgb | null {
  let ground: Rgb = [0, 0, 0];
  let uncovered = 1;
  function addBelow([red = 0, green = 0, blue = 0, opacity = 1]: readonly number[]): void {
    const share = uncovered * opacity;
    ground = [ground[0] + share * red, ground[1] + share * green, ground[2] + share * blue];
    uncovered -= share;
  }
  for (const ancestor of ancestorsOf(element)) {
    const { backgroundImage, backgroundColor } = getComputedStyle(ancestor);
    if (backgroundImage.includes('(')) return null;
    addBelow(channelsOf(backgroundColor));
    if (uncovered === 0) return ground;
  }
  // The browser's own background.
  addBelow(isDarkScheme(document.documentElement, prefersDark) ? [18, 18, 18] : [255, 255, 255]);
  return ground;
}

export function isDarkScheme(element: Element, prefersDark: boolean): boolean {
  let { colorScheme } = getComputedStyle(element);
  if (colorScheme === 'normal')
    colorScheme = document.querySelector<HTMLMetaElement>('meta[name=color-scheme]')?.content ?? '';
  return colorScheme.includes('dark') && (prefersDark || !colorScheme.includes('light'));
}

/** Many themes style paragraphs, not their container. This is the longest one near the element, or else its parent. */
export function modelParagraph(element: Element): Element {
  const parent = element.parentElement ?? document.body;
  // Generators wrap a code block in up to three elements.
  for (const { children } of ancestorsOf(parent).slice(0, 4)) {
    const paragraphs = [...children].filter((one) => one.localName === 'p' && !one.contains(element));
    if (paragraphs.length > 0)
      return paragraphs.reduce((a, b) => (b.textContent.length > a.textContent.length ? b : a));
    if (children.length > 3) break;
  }
  return parent;
}
