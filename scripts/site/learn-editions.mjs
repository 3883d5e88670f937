// @ts-check
// The two languages of the pages in `learn/`. Each has its own files, so both work without JavaScript.

import { readFileSync } from 'node:fs';
import { t, withLabels } from '../../www/base/translations/t.ts';
import { LEARN_PAGE_LABELS } from '../../www/site/learn/chinese.ts';
import { Stop } from '../tasks/shell.mjs';
import { translatedFigure } from './figure-translation.mjs';
import { anchorOf } from './front-page.mjs';
import { escaped, upFrom } from './html.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */

/**
 * The URLs of links are relative to the website.
 *
 * @typedef {object} Edition
 * @property {keyof typeof FOLDERS} lang
 * @property {string} folder
 * @property {string} up the way from its pages to the folder of the website
 * @property {string} article the URL of the article in its language
 * @property {(label: string, ...values: (string | number)[]) => string} t
 * @property {(url: string, text: string) => string} link
 * @property {(url: string, text: string) => string} englishLink to a page that has no translation
 * @property {(anchor: string) => string} sectionLink to the section that has this anchor in the English article
 */

export const FOLDERS = { en: 'learn/', 'zh-Hans': 'learn/zh/' };

/** @param {string} file */
const headingsIn = (file) =>
  readFileSync(`www/site/start/${file}`, 'utf8').match(/(?<=^## )[^\r\n]+/gm) ?? [];

/** @type {(stageLabels: ReadonlyMap<string, string>) => [english: Edition, chinese: Edition]} */
export const editionsOf = (stageLabels) => [
  editionOf('en', undefined),
  editionOf('zh-Hans', new Map([...stageLabels, ...Object.entries(LEARN_PAGE_LABELS)])),
];

/** @type {(lang: Edition['lang'], labels: Map<string, string> | undefined) => Edition} */
function editionOf(lang, labels) {
  const up = upFrom(FOLDERS[lang]);
  const article = labels ? 'start/zh/' : 'start/';
  const anchors = headingsIn('article.md').map(anchorOf);
  const headings = headingsIn(labels ? 'article.zh.md' : 'article.md');
  /** @type {(url: string, text: string, attributes?: string) => string} */
  const link = (url, text, attributes = '') =>
    `<a href="${up}${escaped(url)}"${attributes}>${escaped(text)}</a>`;
  return {
    lang,
    folder: FOLDERS[lang],
    up,
    article,
    t(label, ...values) {
      if (labels && !labels.has(label))
        throw new Stop(`Add the Chinese of “${label}” to www/site/learn/chinese.ts.`);
      return withLabels(labels, () => t(label, ...values));
    },
    link,
    englishLink(url, text) {
      if (!labels) return link(url, text);
      const translated = labels.get(text);
      return link(url, translated ?? text, translated ? ' hreflang="en"' : ' hreflang="en" lang="en"');
    },
    sectionLink(anchor) {
      const heading = headings[anchors.indexOf(anchor)] ?? '';
      return link(`${article}#${anchorOf(heading)}`, heading);
    },
  };
}

/**
 * A link to the same page in the other language, which the bar's switch follows too. Without `lang`, a Chinese browser would be sent back.
 *
 * @type {(file: string, edition: Edition) => string}
 */
export const editionLink = (file, { lang }) =>
  lang === 'en'
    ? `<a href="zh/${file}" lang="zh-Hans" hreflang="zh-Hans">简体中文</a>`
    : `<a href="../${file}?lang=en" lang="en" hreflang="en">English</a>`;

/**
 * Translates the texts, the clients' names and the labels of a topic's picture.
 *
 * @type {(story: string, edition: Edition) => string}
 */
export const storyIn = (story, { t, lang }) => translatedFigure(story, lang, t);

/** @type {(still: DrawnStill | undefined) => string} */
export const figureHtml = (still) =>
  still ? `<figure>${still.inline()}<figcaption>${escaped(still.caption)}</figcaption></figure>` : '';
