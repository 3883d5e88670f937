// Makes elements light or dark like the page around them. Many dark pages declare no `color-scheme`, so the colour of their text decides.

import { sheetOf } from '../style/sheets.ts';

const sheetFor = (scheme: string) => sheetOf(`@media screen{:host{color-scheme:${scheme}}}`);
const [LIGHT, DARK] = [sheetFor('light'), sheetFor('dark')];

const followers = new Set<Element>();
const themes = new WeakMap<Element, string | null>();
let pixel: CanvasRenderingContext2D | null = null;

/** A canvas converts any CSS colour, such as `oklch(…)`, to RGB. */
function isLight(colour: string): boolean {
  let rgb: Iterable<string | number> | undefined = /^rgba?\((.*)\)/.exec(colour)?.[1]?.split(',');
  if (!rgb) {
    pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true });
    if (!pixel) return false;
    pixel.fillStyle = colour;
    pixel.clearRect(0, 0, 1, 1);
    pixel.fillRect(0, 0, 1, 1);
    rgb = pixel.getImageData(0, 0, 1, 1).data;
  }
  const [red = 0, green = 0, blue = 0] = Array.from(rgb, Number);
  return 0.3 * red + 0.59 * green + 0.11 * blue > 128;
}

export function toggleSheet({ shadowRoot }: Element, sheet: CSSStyleSheet, isOn: boolean): void {
  if (!shadowRoot || shadowRoot.adoptedStyleSheets.includes(sheet) === isOn) return;
  const others = shadowRoot.adoptedStyleSheets.filter((other) => other !== sheet);
  shadowRoot.adoptedStyleSheets = isOn ? [...others, sheet] : others;
}

function update(element: Element): void {
  const follows = followers.has(element);
  const isDark = follows && isLight(getComputedStyle(element.parentElement ?? document.body).color);
  toggleSheet(element, DARK, isDark || themes.get(element) === 'dark');
  toggleSheet(element, LIGHT, (follows && !isDark) || themes.get(element) === 'light');
}

function updateAll(): void {
  for (const element of followers) update(element);
}

/** A page's theme switch changes an attribute of `html` or `body`, and may fade its colours. */
const switches = new MutationObserver(updateAll);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', updateAll);
document.addEventListener('transitionend', ({ propertyName }) => propertyName === 'color' && updateAll());
window.addEventListener('load', updateAll);

/** A figure's text or link can name a theme too, so the attribute alone does not tell. */
export function applyTheme(element: Element, theme: string | null): void {
  themes.set(element, theme);
  if (theme === 'page') {
    followers.add(element);
    for (const root of [document.documentElement, document.body])
      switches.observe(root, { attributes: true });
  } else followers.delete(element);
  update(element);
}
