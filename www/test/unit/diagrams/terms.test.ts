// Measures the colours of terms: their contrast as text and as fills, and their difference for every kind of colour vision.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { TERM_COLOURS, termClass } from '../../../diagrams/types.ts';
import { LEGIBLE_GROUNDS, schemeFor } from '../../../embed/page-colours.ts';

type Rgb = readonly [number, number, number];

const sheets = ['base/style/tokens', 'diagrams/style/terms']
  .map((name) => readFileSync(`www/${name}.css`, 'utf8'))
  .join('\n');
const inArticle = readFileSync('www/embed/in-article.css', 'utf8') + sheets;

/** The colour of a custom property in a theme, as linear RGB. */
const colour = (name: string, theme: 'light' | 'dark', tokens = sheets): Rgb => {
  const own = /^term-\d/.exec(name)?.[0]; // the colours of a term are defined in its class
  const sheet = own === undefined ? tokens : (sheets.split(`.${own} {`)[1] ?? '');
  const property =
    { '': 'term', '-on': 'on-term', '-text': 'term-text' }[name.replace(/^term-\d/, '')] ?? name;
  const [, light, dark] =
    sheet.match(new RegExp(`--${property}: light-dark\\((#\\w{6}), (#\\w{6})\\)`)) ?? [];
  const hex = theme === 'light' ? light : dark;
  if (!hex) throw new Error(`no --${name} in the style sheets`);
  return fromHex(hex);
};

const fromHex = (hex: string): Rgb =>
  [1, 3, 5].map((i) => linear(Number.parseInt(hex.slice(i, i + 2), 16) / 255)) as unknown as Rgb;

/** A line has the colour of its term's fill, unless the term has its own. */
function lineColour(term: number, theme: 'light' | 'dark'): Rgb {
  const own = new RegExp(`\\.term-${term} {\\s+--term-line[^}]*`).exec(sheets)?.[0];
  return own ? colour('line', theme, own.replace('--term-line', '--line')) : colour(`term-${term}`, theme);
}

const linear = (v: number): number => (v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4);
const gamma = (v: number): number => (v <= 0.0031308 ? 12.92 * v : 1.055 * v ** (1 / 2.4) - 0.055);
const luminance = ([r, g, b]: Rgb): number => 0.2126 * r + 0.7152 * g + 0.0722 * b;

/** The contrast ratio of WCAG 2. */
const contrast = (a: Rgb, b: Rgb): number => {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y) as [number, number];
  return (high + 0.05) / (low + 0.05);
};

/** The same as `color-mix(in srgb, a share, b)` in CSS. */
const mix = (a: Rgb, share: number, b: Rgb): Rgb =>
  a.map((v, i) => linear(gamma(v) * share + gamma(b[i] as number) * (1 - share))) as unknown as Rgb;

/** Matrices that simulate full colour vision and the absence of each type of cone (Machado, Oliveira and Fernandes, 2009). */
const VISIONS: Record<string, readonly number[]> = {
  full: [1, 0, 0, 0, 1, 0, 0, 0, 1],
  protan: [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
  deutan: [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881],
  tritan: [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039],
};

const simulate = (m: readonly number[], [r, g, b]: Rgb): Rgb =>
  [0, 3, 6].map((i) => {
    const v = (m[i] as number) * r + (m[i + 1] as number) * g + (m[i + 2] as number) * b;
    return Math.min(1, Math.max(0, v));
  }) as unknown as Rgb;

/** Converts to Ottosson's OKLab, where the distance of two colours is about their visible difference. */
const oklab = ([r, g, b]: Rgb): number[] => {
  const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
  const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
  const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
  return [
    0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
    1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
    0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
  ];
};

const distance = (a: Rgb, b: Rgb): number =>
  Math.hypot(...oklab(a).map((v, i) => v - (oklab(b)[i] as number)));

/** A warm, a grey and a cool page of each scheme. */
const PAGES = { light: ['#fdf6e3', '#eeeeee', '#e8eef7'], dark: ['#32302f', '#333333', '#002b36'] };

for (const theme of ['light', 'dark'] as const) {
  const card = colour('paper', theme);
  const terms = Array.from({ length: TERM_COLOURS }, (_, i) => i);

  test(`the colours of terms have enough contrast on a ${theme} page`, () => {
    for (const i of terms) {
      const fill = colour(`term-${i}`, theme);
      const text = colour(`term-${i}-text`, theme);
      const soft = mix(fill, theme === 'light' ? 0.16 : 0.22, card);
      expect(contrast(fill, card), `--term-${i} on a card`).toBeGreaterThanOrEqual(3);
      expect(
        contrast(colour(`term-${i}-on`, theme), fill),
        `--term-${i}-on on its fill`,
      ).toBeGreaterThanOrEqual(4.5);
      expect(contrast(text, card), `--term-${i}-text on a card`).toBeGreaterThanOrEqual(4.5);
      expect(contrast(text, soft), `--term-${i}-text on its tint`).toBeGreaterThanOrEqual(4.5);
    }
  });

  test(`a figure's text has enough contrast on any ${theme} page on which it has no card`, () => {
    const worst = LEGIBLE_GROUNDS[theme];
    const texts = ['ink', 'ink-soft', 'ink-faint', 'accent', 'good', 'bad', 'warn', 'cut'];
    for (const name of [...texts, ...terms.map((i) => `term-${i}-text`)])
      expect(contrast(colour(name, theme, inArticle), [worst, worst, worst]), name).toBeGreaterThanOrEqual(
        4.5,
      );
  });

  test(`the lines of terms stand out from any ${theme} page without a card, with any colour vision`, () => {
    const worst = LEGIBLE_GROUNDS[theme];
    for (const i of terms) {
      const line = lineColour(i, theme);
      expect(contrast(line, [worst, worst, worst]), `term-${i}`).toBeGreaterThanOrEqual(3);
      for (const [vision, matrix] of Object.entries(VISIONS)) {
        const seen = simulate(matrix, line);
        const next = simulate(matrix, lineColour((i + 1) % TERM_COLOURS, theme));
        expect(distance(seen, next), `${i} and the next, ${vision}`).toBeGreaterThan(0.1);
        for (const page of PAGES[theme])
          expect(
            distance(seen, simulate(matrix, fromHex(page))),
            `${i} on ${page}, ${vision}`,
          ).toBeGreaterThan(0.2);
      }
    }
  });

  test(`no term has the hue of an error or a fault on a ${theme} page`, () => {
    const hue = (name: string) => {
      const [, a = 0, b = 0] = oklab(colour(name, theme));
      return (Math.atan2(b, a) * 180) / Math.PI;
    };
    for (const i of terms)
      for (const alarm of ['bad', 'warn', 'cut']) {
        const apart = Math.abs(((hue(`term-${i}`) - hue(alarm) + 540) % 360) - 180);
        expect(apart, `--term-${i} and --${alarm}`).toBeGreaterThan(35);
      }
  });

  test(`terms that are at most three apart are distinguishable on a ${theme} page with any colour vision`, () => {
    for (const [vision, matrix] of Object.entries(VISIONS)) {
      const seen = (n: number) => simulate(matrix, colour(`term-${n % TERM_COLOURS}`, theme));
      for (const i of terms)
        for (const apart of [1, 2, 3])
          expect(distance(seen(i), seen(i + apart)), `${i} and ${i + apart}, ${vision}`).toBeGreaterThan(
            apart === 1 ? 0.1 : 0.08,
          );
    }
  });
}

test('warm, grey and dark pages need no card, but those between do', () => {
  const grounds = [
    [253, 246, 227],
    [238, 238, 238],
    [51, 51, 51],
    [136, 136, 136],
    [30, 90, 200],
  ] as const;
  expect(grounds.map(schemeFor)).toEqual(['light', 'light', 'dark', null, null]);
});

test('terms use the colours in turn, and term 0 has no colour', () => {
  expect([0, 1, 2, 8, 9].map(termClass)).toEqual(['term-none', 'term-0', 'term-1', 'term-7', 'term-0']);
  for (let n = 0; n <= TERM_COLOURS; n += 1) expect(sheets).toContain(`.${termClass(n)} {`);
});
