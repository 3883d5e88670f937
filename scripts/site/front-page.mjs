// The front page: the article in each of its languages, with its `raft` code blocks prerendered as figures.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Marked } from 'marked';
import { SCENARIOS_LABELS } from '../../www/base/translations/zh/scenarios.ts';
import { articleText } from './article-text.mjs';
import { sectionGroups } from './catalog.mjs';
import { figureWords, translatedFigure } from './figure-translation.mjs';
import { escaped, GENERAL_PREVIEW, htmlPage, upFrom } from './html.mjs';
import { FIGURE_STYLES, figuresHead, liveFigure } from './live-figures.mjs';

export const EDITIONS = [
  {
    lang: 'en',
    source: 'www/site/start/article.md',
    path: 'start/',
    title: 'How Raft works',
    contentsTitle: 'Contents',
    topicLine: ({ slug, title }) => `Topic: <a href="../learn/${slug}.html">${escaped(title)}</a>`,
    description:
      'An interactive explanation of the Raft consensus algorithm. Crash the leader, cut the network and pull the plug on a cluster in your browser.',
  },
  {
    lang: 'zh-Hans',
    source: 'www/site/start/article.zh.md',
    path: 'start/zh/',
    title: 'Raft 是如何工作的',
    contentsTitle: '目录',
    topicLine: ({ slug, title }) =>
      `主题：<a href="../../learn/zh/${slug}.html">${SCENARIOS_LABELS[title]}</a>`,
    description:
      'Raft 共识算法的交互式图解。在浏览器里运行一个集群，亲手让 Leader 宕机、切断网络、拔掉电源。',
  },
];

const SHEETS = [
  'base/style/tokens',
  'stage/shell/bar',
  'site/start/start',
  'site/start/text',
  'site/start/article',
];

export const siteStyles = () => SHEETS.map((name) => readFileSync(`www/${name}.css`, 'utf8')).join('\n');

/**
 * Writes the front page and the style sheet of the website.
 *
 * @param {string} site the folder of the website
 * @param {string | undefined} address of the website, if it is known
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function writeFrontPage(site, address, prerenderer) {
  for (const { source, contentsTitle, topicLine, ...edition } of EDITIONS) {
    const up = upFrom(edition.path);
    const article = await articleHtml(
      { source, path: edition.path, lang: edition.lang },
      contentsTitle,
      topicLine,
      prerenderer,
    );
    const head = [
      // Search engines accept only absolute URLs here.
      ...EDITIONS.map(
        ({ lang, path }) => `<link rel="alternate" hreflang="${lang}" href="${address ?? up}${path}" />`,
      ),
      figuresHead(site, edition.path),
      // On a phone, the first figure's button comes last in the HTML but is shown first. An earlier paint would shift the picture.
      '<link rel="expect" href="#contents" blocking="render" />',
    ];
    const page = {
      ...edition,
      ...GENERAL_PREVIEW,
      current: 'learn',
      head: head.join('\n    '),
      body: `<main class="text explainer">\n${article}</main>`,
    };
    mkdirSync(`${site}/${edition.path}`, { recursive: true });
    writeFileSync(`${site}/${edition.path}index.html`, htmlPage(page, address));
  }
  writeFileSync(`${site}/${FIGURE_STYLES}`, prerenderer.styles);
  writeFileSync(`${site}/start/start.css`, siteStyles());
}

/** That of www/site/start/article.css on a wide screen. */
const TEXT_SIZE = 19;

/** The N of each figure's anchor `#fig-N`, from top to bottom. Other websites link to them, so a new figure takes the next unused number. */
const FIGURE_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 20, 12, 13, 14, 15, 16, 18, 19, 17];

async function articleHtml(page, contentsTitle, topicLine, prerenderer) {
  const marked = new Marked({ renderer: { heading } });
  const tokens = marked.lexer(articleText(page.source));
  const blocks = tokens.filter((token) => token.type === 'code' && token.lang === 'raft');
  if (blocks.length !== FIGURE_NUMBERS.length)
    throw new Error(
      `${page.source} has ${blocks.length} figures. Update FIGURE_NUMBERS in scripts/site/front-page.mjs.`,
    );
  for (const [at, block] of blocks.entries()) {
    const text = translatedFigure(block.text, page.lang, figureWords(page.lang));
    // The article's own words take the place of the caption. A copy keeps it.
    const html = await liveFigure(text, FIGURE_NUMBERS[at], page, prerenderer, TEXT_SIZE, { caption: '' });
    Object.assign(block, { type: 'html', text: html });
  }
  const sections = tokens.filter(isSection);
  addTopicLinks(tokens, topicLine);
  tokens.splice(tokens.indexOf(sections[0]), 0, { type: 'html', text: contents(contentsTitle, sections) });
  return marked.parser(tokens);
}

const isSection = (token) => token.type === 'heading' && token.depth === 2;

/** Ends each section that a topic lists with a link to that topic, below its lessons. All editions have the same sections. */
function addTopicLinks(tokens, topicLine) {
  const english = new Marked().lexer(articleText(EDITIONS[0].source)).filter(isSection);
  const [sections, topics] = [tokens.filter(isSection), sectionGroups()];
  for (const [i, { text }] of english.entries()) {
    const topic = topics.find(({ items }) =>
      items.some((one) => one.isListed && one.name === anchorOf(text)),
    );
    if (!topic) continue;
    const end = sections[i + 1] ? tokens.indexOf(sections[i + 1]) : tokens.length;
    const last = tokens.slice(0, end).findLast(({ type }) => type !== 'space');
    const line = { type: 'html', text: `<p class="to-topic">${topicLine(topic)}</p>\n` };
    if (last.type === 'blockquote') last.tokens.push(line);
    else tokens.splice(end, 0, { type: 'blockquote', tokens: [line] });
  }
}

function contents(title, sections) {
  const items = sections.map(({ text }) => `<li>${sectionLink(text)}</li>`);
  return `<nav class="contents" aria-labelledby="contents"><div><p id="contents">${title}</p><ol>${items.join('')}</ol></div></nav>\n`;
}

/** A section's heading links to itself. */
function heading({ text, depth }) {
  if (depth === 1) return false;
  return `<h${depth} id="${anchorOf(text)}">${sectionLink(text)}</h${depth}>\n`;
}

export const anchorOf = (title) => (title.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? ['section']).join('-');
const sectionLink = (title) => `<a href="#${anchorOf(title)}">${escaped(title)}</a>`;
