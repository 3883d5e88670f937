// @ts-check
// Writes `search/`: the entries of each kind of page, and the script of the static pages.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { marked } from 'marked';
import { topicUrl } from '../../www/run/scenario/topics.ts';
import { readAnswers } from './answers.mjs';
import { bundleScript, importBundled } from './bundle-script.mjs';
import { answerGroups, figureSummaries, readTopics } from './catalog.mjs';
import { CONTENTS, CONTRIBUTORS } from './docs-contents.mjs';
import { EDITIONS } from './front-page.mjs';
import { FIRST_ANSWERS } from './question-index.mjs';

/** @import { SearchEntry } from '../../www/base/search/entry.ts' */
/** @typedef {{ source: string, path: string, title: string, html: string }} ManualPage */

/** @type {(site: string, manual: ManualPage[]) => Promise<void>} */
export async function writeSearch(site, manual) {
  const article = EDITIONS.flatMap(({ path }) => {
    const [opening, ...sections] = sectionsOf(readFileSync(`${site}/${path}index.html`, 'utf8'), path);
    return [{ ...opening, keywords: ['introduction'] }, ...sections];
  });
  const { lessons } = await importBundled('www/features/lessons/search-entries.ts');
  const { scenarios } = await importBundled('www/stage/panels/gallery/search-entries.ts');
  const { puzzles } = await importBundled('www/features/puzzles/search-entries.ts');
  const kinds = {
    answers: answerEntries(),
    topics: topicEntries(),
    article,
    figures: figureEntries(),
    lessons,
    scenarios,
    puzzles,
    manual: manual.flatMap(manualEntries),
  };
  mkdirSync(`${site}/search`, { recursive: true });
  for (const [kind, entries] of Object.entries(kinds))
    writeFileSync(`${site}/search/${kind}.json`, JSON.stringify(entries));
  await writeSearchScript(site);
}

/** @type {(site: string) => Promise<void>} */
export const writeSearchScript = (site) =>
  bundleScript(site, 'www/static-page.ts', { entryFileNames: 'search/field.js' });

/** @returns {SearchEntry[]} */
export const topicEntries = () =>
  readTopics().map(({ slug, title, lead, keywords }) => ({
    name: slug,
    url: topicUrl(slug),
    title,
    keywords,
    passages: [{ text: plain(lead) }],
  }));

/** @returns {SearchEntry[]} */
export const figureEntries = () =>
  figureSummaries().map(({ name, title, caption, keywords }) => ({
    name,
    url: `figures/#${name}`,
    title,
    keywords,
    passages: [{ text: caption }],
    context: ['figure', 'diagram', 'animation', 'embed'],
  }));

export function answerEntries() {
  const general = answerGroups().flatMap(({ items }) => items.slice(0, FIRST_ANSWERS));
  return readAnswers().flatMap((answer) => [
    { ...answerEntry(answer), weight: weightOf(answer.slug, general) },
    ...followUpEntries(answer),
  ]);
}

/** @type {(answer: import('./answers.mjs').Answer) => SearchEntry} */
function answerEntry({ slug, topic, title, lead, story, notes, keywords }) {
  const captions = Array.from(story.matchAll(/^(?:@\S+ +)?(?:say|case) "(.*)"/gm), ([, text = '']) => text);
  return {
    name: slug,
    url: `questions/${slug}.html`,
    title: plain(title),
    keywords,
    passages: [{ text: plain(lead) }],
    context: [topic.title, ...captions, plain(notes)],
  };
}

/** @type {(answer: import('./answers.mjs').Answer) => SearchEntry[]} */
const followUpEntries = ({ slug, title, followUps }) =>
  followUps.map((followUp) => ({
    name: slug,
    url: `questions/${slug}.html#${followUp.anchor}`,
    title: followUp.title,
    keywords: followUp.keywords,
    passages: [{ text: plain(followUp.text) }],
    context: [plain(title)],
  }));

/**
 * Many answers share a term such as “split brain”. Whoever types only that wants the general one, and not a rule that few ask about.
 *
 * @type {(slug: string, general: string[]) => number}
 */
function weightOf(slug, general) {
  if (general.includes(slug)) return 1.25;
  return existsSync(`scenarios/broken/${slug}.raft`) ? 0.85 : 1;
}

/** @type {(page: ManualPage) => SearchEntry[]} */
function manualEntries({ source, path, title, html }) {
  // The changelog, the presets and the contributors' pages mention everything, but are seldom the answer.
  const isPrimary = !/CHANGELOG|presets|decisions/.test(source) && !CONTENTS[CONTRIBUTORS]?.[source];
  return sectionsOf(html, path).map((section) => ({
    ...section,
    label: section.title === title ? '' : title,
    weight: isPrimary ? 1 : 0.3,
  }));
}

const NOT_PROSE =
  /<figure>.*?<\/raft-playground>|<(template|nav|thead)\b.*?<\/\1>|<(\w+) class="(?:code-actions|to-topic|figure-links)".*?<\/\2>|<a class="(?:edit|button).*?<\/a>/gs;
const SECTION = /<h\d(?: id="([^"]*)")?>(.*?)<\/h\d>(.*?)(?=<h\d|$)/gs;

/**
 * An entry for each heading, with a passage for each paragraph, list item and table row.
 *
 * @type {(html: string, path: string) => SearchEntry[]}
 */
function sectionsOf(html, path) {
  return Array.from(html.replace(NOT_PROSE, '').matchAll(SECTION), ([, id, heading = '', body = '']) => {
    const texts = body.split(/<\/(?:p|li|tr|pre)>/).map(textOf);
    return {
      url: id ? `${path}#${id}` : path,
      title: textOf(heading),
      passages: texts.filter((text) => text !== '').map((text) => ({ text })),
    };
  });
}

/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'", nbsp: ' ' };

/** @type {(html: string) => string} */
const textOf = (html) =>
  html
    .replace(/<\/td>\n<td>/g, ' · ')
    .replace(/<[^>]*>/g, '')
    .replace(/&([#\w]+);/g, (entity, name) => ENTITIES[name] ?? entity)
    .replace(/\s+/g, ' ')
    .trim();

/** @type {(markdown: string) => string} */
const plain = (markdown) => textOf(marked.parse(markdown, { async: false }));
