// Computes the styles of elements without a browser, from the style sheets of the page.

import tokens from '../../base/style/tokens.css?inline';
import cluster from '../../diagrams/style/cluster.css?inline';
import lettering from '../../diagrams/style/figure-lettering.css?inline';
import logs from '../../diagrams/style/logs.css?inline';
import picture from '../../diagrams/style/picture.css?inline';
import timeline from '../../diagrams/style/run-timeline.css?inline';
import terms from '../../diagrams/style/terms.css?inline';
import exportSheet from '../../features/figures/export/pictures.css?inline';
import { PAINT_PROPERTIES, TEXT_PROPERTIES } from '../../features/figures/export/renderer.ts';
import { PICTURE_STYLES } from '../../features/figures/pictures/styles.ts';
import reads from '../../features/reads/reads.css?inline';
import stagePicture from '../../stage/style/stage-picture.css?inline';
import type { HeadlessElement } from './elements.ts';
import { patternOf, specificityOf } from './selectors.ts';

/** The page's element sets this size for everything inside. */
const PAGE = ':root{font-size:var(--size)}';
/** The sheets in the order of `stage/style/sheets.ts`. The build has resolved their nested rules. */
const SHEETS = [
  PAGE,
  tokens,
  terms,
  cluster,
  logs,
  picture,
  reads,
  stagePicture,
  ...PICTURE_STYLES,
  timeline,
  lettering,
  exportSheet,
];

/** The properties that pictures use, with their initial values. */
const INITIAL: Readonly<Record<string, string>> = {
  display: 'inline',
  visibility: 'visible',
  opacity: '1',
  'text-decoration': 'none',
  ...PAINT_PROPERTIES,
  ...TEXT_PROPERTIES,
  'font-family': 'serif',
  'font-size': '16px',
};
const NOT_INHERITED = new Set(['display', 'opacity', 'vector-effect']);

interface Rule {
  /** Matches the paths of the elements to which the rule applies. */
  readonly pattern: RegExp;
  readonly specificity: number;
  readonly declarations: readonly (readonly [name: string, value: string])[];
}

/** All rules, the weakest first. */
const RULES: readonly Rule[] = SHEETS.flatMap((sheet) => [
  ...sheet
    .replace(/\/\*[\s\S]*?\*\/|@[\w-]+[^{]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g, '')
    .matchAll(/([^{}]+)\{([^{}]*)\}/g),
])
  .flatMap(([, selectors = '', block = '']) => {
    const declarations = block.split(';').flatMap((one) => {
      const [name, value] = [one.slice(0, one.indexOf(':')).trim(), one.slice(one.indexOf(':') + 1).trim()];
      return name.startsWith('--') || name in INITIAL ? [[name, value] as const] : [];
    });
    return declarations.length === 0
      ? []
      : selectors.split(/,\s*(?![^()]*\))/).map((selector) => ({
          pattern: patternOf(selector),
          specificity: specificityOf(selector),
          declarations,
        }));
  })
  .sort((a, b) => a.specificity - b.specificity);

export class Styles {
  #isLight = true;
  readonly #declared = new Map<string, ReadonlyMap<string, string>>();

  setLight(isLight: boolean): void {
    this.#isLight = isLight;
  }

  /** The value of a property, as browsers compute it. Colours are written as `#rrggbb`. */
  valueOf(element: HeadlessElement | null, name: string): string {
    if (element === null) return INITIAL[name] ?? '';
    const specified = this.#declaredFor(element.path).get(name) ?? element.getAttribute(name);
    // An undefined custom property gives an empty value, which browsers treat as unset.
    const value = this.#evaluated(element, specified ?? '');
    if (value !== '' && value !== 'inherit') return computed(name, value);
    return this.valueOf(NOT_INHERITED.has(name) ? null : element.parent, name);
  }

  /** What the rules say about the elements with a path. */
  #declaredFor(path: string): ReadonlyMap<string, string> {
    const known = this.#declared.get(path);
    if (known !== undefined) return known;
    const rules = RULES.filter(({ pattern }) => pattern.test(path));
    const declared = new Map(rules.flatMap(({ declarations }) => declarations));
    this.#declared.set(path, declared);
    return declared;
  }

  /** Replaces custom properties and functions by their values, the innermost first. */
  #evaluated(element: HeadlessElement, value: string): string {
    const simpler = value
      .replace(
        /var\((--[\w-]+)(?:,\s*([^()]*))?\)/g,
        (_, name, fallback = '') => this.valueOf(element, name) || fallback,
      )
      .replace(/light-dark\(([^(),]*),([^(),]*)\)/g, (_, light, dark) =>
        (this.#isLight ? light : dark).trim(),
      )
      .replace(/color-mix\(in srgb,([^(),]*) ([\d.]+)%,([^(),]*)\)/g, (_, a, share, b) =>
        mix(a, b, share / 100),
      );
    return simpler === value ? value : this.#evaluated(element, simpler);
  }
}

/** Writes a value as browsers do. */
function computed(name: string, value: string): string {
  if (name === 'fill' || name === 'stroke') return paint(value);
  if (name === 'font-size' || name === 'stroke-width') return `${Number.parseFloat(value)}px`;
  if (name === 'stroke-dasharray' && value !== 'none')
    return value
      .split(/[\s,]+/)
      .map((length) => `${Number.parseFloat(length)}px`)
      .join(', ');
  if (name === 'font-family') return value.split(/\s*,\s*/).join(', ');
  return /^[\d.]+$/.test(value) ? String(Number(value)) : value;
}

function paint(value: string): string {
  if (value === 'none') return value;
  if (value === 'transparent' || value === '#0000') return 'rgba(0, 0, 0, 0)';
  return hex(channels(value));
}

/** Red, green and blue of a colour such as `#1f5fbf` or `#fff`. */
function channels(colour: string): number[] {
  const digits = /^#([\da-f]{3}|[\da-f]{6})$/i.exec(colour.trim())?.[1];
  if (digits === undefined) throw new Error(`Unknown colour: ${colour}`);
  const size = digits.length / 3;
  return [0, 1, 2].map((i) => Number.parseInt(digits.slice(i * size, (i + 1) * size).repeat(3 - size), 16));
}

const hex = (parts: readonly number[]): string =>
  `#${parts.map((part) => Math.round(part).toString(16).padStart(2, '0')).join('')}`;

function mix(a: string, b: string, share: number): string {
  const other = channels(b);
  return hex(channels(a).map((part, i) => part * share + (other[i] ?? 0) * (1 - share)));
}
