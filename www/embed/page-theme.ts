// Gives elements the colours and the type of the page around them. Many dark pages declare no `color-scheme`, so their colours decide.

import type { Surroundings } from '../features/figures/state/surroundings.ts';
import { sheetOf } from '../stage/style/sheets.ts';
import {
  ancestorsOf,
  groundOf,
  isDarkScheme,
  isLightText,
  modelParagraph,
  schemeFor,
} from './page-colours.ts';

const sheetFor = (scheme: string) => sheetOf(`@media screen{:host{color-scheme:${scheme}}}`);
const [LIGHT, DARK] = [sheetFor('light'), sheetFor('dark')];
const prefersDark = matchMedia('(prefers-color-scheme: dark)');

export interface Follower {
  /** A figure's text or link can name a theme too, so the attribute alone does not tell. */
  readonly theme: string | null;
  /** Only an element in an article has this. It is called whenever the page may have changed. */
  readonly measured?: ((surroundings: Surroundings) => void) | undefined;
  /** The text size for which its picture was prerendered. It then inherits its type, as that picture did. */
  readonly prerenderedSize?: number | undefined;
}

const followers = new Map<Element, Follower>();
const ownSheets = new WeakMap<Element, { readonly sheet: CSSStyleSheet; text: string }>();

export function toggleSheet({ shadowRoot }: Element, sheet: CSSStyleSheet, isOn: boolean): void {
  if (!shadowRoot || shadowRoot.adoptedStyleSheets.includes(sheet) === isOn) return;
  const others = shadowRoot.adoptedStyleSheets.filter((other) => other !== sheet);
  shadowRoot.adoptedStyleSheets = isOn ? [...others, sheet] : others;
}

function setOwnStyle(element: Element, text: string): void {
  const own = ownSheets.get(element) ?? { sheet: new CSSStyleSheet(), text: '' };
  ownSheets.set(element, own);
  if (own.text !== text) own.sheet.replaceSync(text);
  own.text = text;
  toggleSheet(element, own.sheet, true);
}

function setScheme(element: Element, scheme: string | null): void {
  toggleSheet(element, DARK, scheme === 'dark');
  toggleSheet(element, LIGHT, scheme === 'light');
}

function update(element: Element, { theme, measured, prerenderedSize }: Follower): void {
  const text = getComputedStyle(modelParagraph(element));
  const ground = groundOf(element, prefersDark.matches);
  const fitting = ground && schemeFor(ground);
  const isLight = isLightText(text.color);
  const scheme = theme === 'page' ? (isLight || fitting === 'dark' ? 'dark' : 'light') : theme;
  setScheme(element, scheme);
  if (!measured) return;
  const style = getComputedStyle(element);
  const isLegible = fitting === (isDarkScheme(element, prefersDark.matches) ? 'dark' : 'light');
  const type = `--raft-font:${text.fontFamily};--raft-text-size:${text.fontSize};--raft-align:${text.textAlign}`;
  const onGround = `--raft-ground:${isLegible ? `rgb(${ground})` : 'initial'}`;
  // Paper is white, but a deck prints its background.
  const colours =
    scheme === 'dark' && element.closest('.reveal-print, [data-marpit-svg]')
      ? `:host{${onGround}}@media print{:host(:defined){color-scheme:dark}}`
      : `@media screen{:host{${onGround}}}`;
  setOwnStyle(element, `:host{${prerenderedSize ? '' : type}}${colours}`);
  measured({
    textSize: prerenderedSize ?? (Number.parseFloat(style.fontSize) || 16),
    hasCard: !isLegible || style.getPropertyValue('--card') !== '',
  });
}

function updateAll(): void {
  for (const [element, follower] of followers) update(element, follower);
}

// A page changes an attribute of an ancestor or swaps a style sheet, and may fade its colours.
const changes = new MutationObserver(updateAll);
prefersDark.addEventListener('change', updateAll);
document.addEventListener('transitionend', ({ propertyName }) => {
  if (/^(color|background-color|font-size)$/.test(propertyName)) updateAll();
});
document.addEventListener('load', ({ target }) => target instanceof HTMLLinkElement && updateAll(), true);
window.addEventListener('load', updateAll);
window.addEventListener('resize', updateAll);

export function followPage(element: Element, follower: Follower): void {
  if (follower.theme !== 'page' && !follower.measured) {
    followers.delete(element);
    setScheme(element, follower.theme);
    return;
  }
  followers.set(element, follower);
  for (const ancestor of ancestorsOf(element)) changes.observe(ancestor, { attributes: true });
  changes.observe(document.head, { attributes: true, childList: true, characterData: true, subtree: true });
  update(element, follower);
}
