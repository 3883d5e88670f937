// @ts-check
// Translates the words of a figure's text. The run stays the same.

import { FIGURE_LABELS } from '../../www/site/figures/chinese.ts';
import { Stop } from '../tasks/shell.mjs';

/** Where a text has words for its readers. */
const WORDS = [
  /(?<=")[^"\n]+(?="(?: |$))/gm, // captions, notes and cases
  /(?<=^(?:title|#\| caption:) ).+/gm,
  /(?<=^#\| (?:buttons|cases|slider): )[^:\n]+(?=:)/gm,
  /(?<=^#\| (?:names|labels): .*=)[^,=\n]+/gm,
];

/** @type {(text: string, lang: string, t: (words: string) => string) => string} */
export function translatedFigure(text, lang, t) {
  if (lang === 'en') return text;
  let translated = text;
  for (const pattern of WORDS) translated = translated.replace(pattern, (words) => t(words));
  return translated.replace(/^raft 1\n/m, '$&#| lang: zh\n');
}

/**
 * The words of the files in `figures/`, and of the page *Figures*.
 *
 * @type {(lang: string) => (english: string) => string}
 */
export const figureWords = (lang) => (english) => {
  const words = lang === 'en' ? english : FIGURE_LABELS[english];
  if (words === undefined) throw new Stop(`Add the Chinese of “${english}” to www/site/figures/chinese.ts.`);
  return words;
};
