// Turns drawn diagrams into SVG documents that look the same in every program, even without support for custom properties.

import { svg, type TemplateResult } from 'lit-html';
import { wrapped } from '../../../diagrams/text-size.ts';
import type { Size } from '../../../diagrams/types.ts';
import type { Theme } from './request.ts';
import { hashedName, RESET, SCOPE, scoped } from './scope.ts';
import { type ClassNames, escapeXml, type SvgElement, styleAttributes, svgLines } from './svg.ts';

/** The title and description of a picture, for screen readers. */
export interface PictureTexts {
  readonly title: string;
  readonly description: string;
  /** The line about disabled rules, if the picture does not have it. It is drawn below. */
  readonly rulesOff?: string;
}

/** The properties that an exported class may set, with their initial values. */
export const PAINT_PROPERTIES: Readonly<Record<string, string>> = {
  fill: '#000000',
  'fill-opacity': '1',
  'fill-rule': 'nonzero',
  stroke: 'none',
  'stroke-opacity': '1',
  'stroke-width': '1px',
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'paint-order': 'normal',
  'vector-effect': 'none',
};
export const TEXT_PROPERTIES: Readonly<Record<string, string>> = {
  'font-family': '',
  'font-size': '',
  'font-style': 'normal',
  'font-weight': '400',
  'text-anchor': 'start',
};
const CONTAINERS = new Set(['svg', 'g', 'defs', 'clipPath', 'pattern', 'title', 'desc']);
/** Attributes that set an element's look if its class does not. */
const LOOK_ATTRIBUTES = ['font-size', 'opacity', 'fill', 'stroke'];
/** Nobody can zoom into a file. */
const ZOOM_HINT = 'zoom-hint';
const NOTICE = { size: 14, leading: 22, margin: 12 };
const TRANSPARENT = /^(none|rgba\(.*, 0\))$/;

const noticeLines = (text: string, width: number): string[] =>
  wrapped(text, width - 2 * NOTICE.margin, NOTICE.size);

/** What the line about disabled rules adds to the height of a picture. */
export const noticeHeight = (text: string, width: number): number =>
  noticeLines(text, width).length * NOTICE.leading;

/** The declarations of a class, for the light and for the dark theme. */
type Rule = readonly [light: string, dark: string];

/** Where diagrams are drawn before they become files. */
export interface Canvas {
  /** Draws a diagram. The result can be read until the next call. */
  draw(template: TemplateResult): SvgElement;
  /** The styles of an element, as browsers compute them. */
  styleOf(element: SvgElement): Pick<CSSStyleDeclaration, 'getPropertyValue'>;
  /** Switches between the colours for light and for dark pages. */
  setLight(isLight: boolean): void;
}

/** Turns diagrams into documents. From the computed styles it creates a few classes with plain values. */
export class PictureRenderer implements ClassNames {
  readonly #canvas: Canvas;
  readonly #theme: Theme;
  /**
   * The class of each kind of element, `null` if it is invisible. Elements with the same names and the same ancestors
   * look the same.
   */
  readonly #classByKey = new Map<string, string | null>();
  readonly #classByRule = new Map<string, string>();
  readonly #attributesByClass = new Map<string, ReadonlyMap<string, string>>();
  #rules = '';
  #darkRules = '';
  #keys = new WeakMap<SvgElement, string>();

  constructor(theme: Theme, canvas: Canvas) {
    this.#theme = theme;
    this.#canvas = canvas;
    canvas.setLight(theme !== 'dark');
  }

  classOf(element: SvgElement): string | null {
    return this.#classByKey.get(this.#keys.get(element) ?? '') ?? null;
  }

  /** Some programs, such as MuPDF, ignore style sheets. The classes stay, because a page's rules would win over attributes. */
  attributesOf(className: string): ReadonlyMap<string, string> | undefined {
    return this.#attributesByClass.get(className);
  }

  /** Draws a diagram. The result can be read until the next call. */
  draw(template: TemplateResult): SvgElement {
    const picture = this.#canvas.draw(template);
    const newElements = new Map<string, SvgElement>();
    this.#assignKeys(picture, '', newElements);
    const declarationsOf = (element: SvgElement) => declarations(element, this.#canvas);
    const light = [...newElements.values()].map(declarationsOf);
    this.#canvas.setLight(this.#theme !== 'both');
    const dark = this.#theme === 'both' ? [...newElements.values()].map(declarationsOf) : light;
    this.#canvas.setLight(this.#theme !== 'dark');
    [...newElements.keys()].forEach((key, i) => {
      const [lightStyle, darkStyle] = [light[i], dark[i]];
      this.#classByKey.set(
        key,
        lightStyle == null || darkStyle == null ? null : this.#classFor([lightStyle, darkStyle]),
      );
    });
    return picture;
  }

  /** Returns a diagram as a document, without elements of the classes in `excluded`. */
  picture(template: TemplateResult, texts: PictureTexts, excluded: readonly string[] = []): string {
    const drawn = this.draw(template);
    // A crowded cluster is scaled down on the page. In a file it gets the room that it needs.
    const box =
      drawn.getAttribute('viewBox') ?? `0 0 ${drawn.getAttribute('width')} ${drawn.getAttribute('height')}`;
    const [, , width = 0, height = 0] = box.split(' ').map(Number);
    return this.document(
      { width, height },
      texts,
      svgLines(drawn, this, [...excluded, ZOOM_HINT]).slice(1, -1),
    );
  }

  /** The rules of all classes created so far. */
  styleSheet(): string {
    return this.#rules + (this.#darkRules && `@media (prefers-color-scheme:dark){${this.#darkRules}}`);
  }

  /** Returns a document of these lines, with all classes created so far. */
  document(
    size: Size,
    { title, description, rulesOff = '' }: PictureTexts,
    lines: readonly string[],
    css = '',
  ): string {
    const { width } = size;
    const notice = noticeLines(rulesOff, width).map(
      (line, i) =>
        svg`<text class="export-rules" font-size=${NOTICE.size} x=${NOTICE.margin} y=${size.height + NOTICE.size + i * NOTICE.leading}>${line}</text>`,
    );
    const height = size.height + noticeHeight(rulesOff, width);
    const below = svgLines(this.draw(svg`<svg class="picture">${notice}</svg>`), this).slice(1, -1);
    const background = this.draw(svg`<svg class="picture"><rect class="paper" /></svg>`).firstElementChild;
    const backgroundClass = background && this.classOf(background);
    return scoped(`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" class="${SCOPE}" role="img" aria-labelledby="${SCOPE}-title ${SCOPE}-desc">
 <title id="title">${escapeXml(title)}</title>
 <desc id="desc">${escapeXml(description)}</desc>
 <style>${RESET}${this.styleSheet()}${css}</style>
 <rect${styleAttributes(backgroundClass ?? '', this)} width="100%" height="100%"/>
${[...lines, ...below].join('\n')}
</svg>
`);
  }

  /** Assigns each element a key that determines its look, and collects the elements with a new key. */
  #assignKeys(element: SvgElement, parentKey: string, newElements: Map<string, SvgElement>): void {
    const own = [...LOOK_ATTRIBUTES, 'class'].map((name) => element.getAttribute(name) ?? '').join();
    const key = `${parentKey}>${element.localName},${own.replace(/\s+/g, ' ')}`;
    this.#keys.set(element, key);
    if (!this.#classByKey.has(key) && !newElements.has(key)) newElements.set(key, element);
    for (const child of element.children) this.#assignKeys(child, key, newElements);
  }

  #classFor([light, dark]: Rule): string {
    if (light === '' && dark === '') return '';
    const key = `${light}|${dark}`;
    const existing = this.#classByRule.get(key);
    if (existing !== undefined) return existing;
    // A pattern belongs to one document, and so does a class that refers to it.
    const name = key.includes(SCOPE) ? `${SCOPE}-${hashedName(key)}` : hashedName(key);
    this.#classByRule.set(key, name);
    this.#rules += `.${name}{${light}}`;
    if (this.#theme !== 'both') this.#attributesByClass.set(name, asAttributes(light));
    const lightDeclarations = new Set(light.split(';'));
    const darkOnly = dark.split(';').filter((one) => !lightDeclarations.has(one));
    if (darkOnly.length > 0) this.#darkRules += `.${name}{${darkOnly.join(';')}}`;
    return name;
  }
}

function asAttributes(rule: string): Map<string, string> {
  const attributes = new Map<string, string>();
  // The name of a font can contain an entity, which ends in a semicolon too.
  for (const [, name = '', value = ''] of rule.matchAll(/([\w-]+):((?:&\w+;|[^;])*)/g))
    attributes.set(name, TRANSPARENT.test(value) ? 'none' : value.replace(/(\d)px/g, '$1'));
  // A program without `paint-order` would paint a halo over its text.
  if (attributes.delete('paint-order')) attributes.delete('stroke');
  return attributes;
}

/** The declarations that make an element look as it does here; `null` if it is invisible. */
function declarations(element: SvgElement, canvas: Canvas): string | null {
  const style = canvas.styleOf(element);
  const value = (name: string) => style.getPropertyValue(name);
  if (value('display') === 'none') return null;
  const all: string[] = [];
  const add = (name: string, initial: string) => {
    const current = plainValue(value(name));
    if (current !== initial) all.push(`${name}:${current}`);
  };
  if (element.getAttribute('opacity') === null) add('opacity', '1');
  if (CONTAINERS.has(element.localName)) return all.join(';');
  const isClear = ['fill', 'stroke'].every((name) => TRANSPARENT.test(value(name)));
  if (isClear || value('visibility') === 'hidden' || value('opacity') === '0') return null;
  const hasLine = !TRANSPARENT.test(value('stroke'));
  for (const [name, initial] of Object.entries(PAINT_PROPERTIES))
    if (hasLine || !/^(stroke-|vector|paint)/.test(name)) add(name, initial);
  if (element.localName === 'text')
    for (const [name, initial] of Object.entries(TEXT_PROPERTIES)) add(name, initial);
  if (element.localName === 'tspan') add('font-weight', '400');
  // Browsers compute this shorthand differently, and only this value occurs.
  if (value('text-decoration').includes('line-through')) all.push('text-decoration:line-through');
  return all.join(';');
}

/** Converts colours to a form that every program understands, removes links to external resources, and escapes the rest. */
const plainValue = (value: string): string =>
  escapeXml(value.replace(/"/g, "'"))
    .replace(/color\(srgb ([\d.e-]+) ([\d.e-]+) ([\d.e-]+)\)/g, (_, ...parts) =>
      hex(parts.slice(0, 3).map((part) => 255 * Number(part))),
    )
    .replace(/rgb\((\d+), (\d+), (\d+)\)/g, (_, ...parts) => hex(parts.slice(0, 3).map(Number)))
    .replace(/url\((?!'?#)[^)]*\)/g, 'none')
    .replace(/url\('?#/g, `$&${SCOPE}-`);

const hex = (parts: readonly number[]): string =>
  `#${parts.map((part) => Math.round(part).toString(16).padStart(2, '0')).join('')}`;
