// The front page: the article in each of its languages, with its `raft` code blocks prerendered as figures.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Marked } from 'marked';
import { escaped, htmlPage, upFrom } from './html.mjs';
import { FIGURE_STYLES, figuresHead, liveFigure } from './live-figures.mjs';
import { withFormerAnchors } from './moved-urls.mjs';

export const EDITIONS = [
  {
    lang: 'en',
    source: 'www/start/article.md',
    path: 'start/',
    title: 'How Raft works',
    description:
      'An interactive explanation of the Raft consensus algorithm. Crash the leader, cut the network and pull the plug on a cluster in your browser.',
  },
  {
    lang: 'zh-Hans',
    source: 'www/start/article.zh.md',
    path: 'start/zh/',
    title: 'Raft 是如何工作的',
    description:
      'Raft 共识算法的交互式图解。在浏览器里运行一个集群，亲手让 Leader 宕机、切断网络、拔掉电源。',
  },
];

const SHEETS = ['style/tokens', 'shell/bar', 'start/start', 'start/text', 'start/article'];

/**
 * Writes the front page and the style sheet of the website.
 *
 * @param {string} site the folder of the website
 * @param {string | undefined} address of the website, if it is known
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function writeFrontPage(site, address, prerenderer) {
  for (const { source, ...edition } of EDITIONS) {
    const up = upFrom(edition.path);
    const article = await articleHtml({ source, path: edition.path }, prerenderer);
    const head = [
      // Search engines accept only absolute URLs here.
      ...EDITIONS.map(
        ({ lang, path }) => `<link rel="alternate" hreflang="${lang}" href="${address ?? up}${path}" />`,
      ),
      figuresHead(edition.path),
    ];
    const page = {
      ...edition,
      picture: 'start/pictures/playground.png',
      current: 'article',
      head: head.join('\n    '),
      body: `<main class="text explainer">\n${article}</main>`,
    };
    mkdirSync(`${site}/${edition.path}`, { recursive: true });
    writeFileSync(`${site}/${edition.path}index.html`, htmlPage(page, address));
  }
  writeFileSync(`${site}/${FIGURE_STYLES}`, prerenderer.styles);
  writeFileSync(
    `${site}/start/start.css`,
    SHEETS.map((name) => readFileSync(`www/${name}.css`, 'utf8')).join('\n'),
  );
}

/** That of www/start/article.css on a wide screen. */
const TEXT_SIZE = 19;

async function articleHtml(page, prerenderer) {
  const marked = new Marked({ renderer: { heading } });
  const tokens = marked.lexer(readFileSync(page.source, 'utf8'));
  const blocks = tokens.filter((token) => token.type === 'code' && token.lang === 'raft');
  for (const [at, block] of blocks.entries())
    Object.assign(block, {
      type: 'html',
      text: await liveFigure(block.text, at + 1, page, prerenderer, TEXT_SIZE),
    });
  return withFormerAnchors(marked.parser(tokens), page.source);
}

/** A section's heading links to itself. */
function heading({ text, depth }) {
  if (depth === 1) return false;
  const id = (text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? ['section']).join('-');
  return `<h${depth} id="${id}"><a href="#${id}">${escaped(text)}</a></h${depth}>\n`;
}
