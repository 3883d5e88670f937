// The front page: the article in www/start/article.md with its figures prerendered, and an index of the lessons and scenarios.

import { readFileSync, writeFileSync } from 'node:fs';
import { Marked } from 'marked';
import { lessons, listedScenarioGroups } from './catalog.mjs';
import { escaped, htmlPage } from './html.mjs';

const FIGURE = /<raft-playground(?<attributes>(?:[^">]|"[^"]*")*)>\s*<pre hidden>(?<text>.*?)<\/pre>/gs;

const SHEETS = ['style/tokens', 'shell/bar', 'start/start', 'start/text', 'start/article'];

const HEAD = `<link rel="preload" as="style" href="figures.css" />
    <script type="module" src="../embed/raft-playground.js"></script>`;

/**
 * Writes the front page and the style sheet of the website.
 *
 * @param {string} site the folder of the website
 * @param {string | undefined} address of the website, if it is known
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function writeFrontPage(site, address, { firstPicture, styles }) {
  let article = new Marked({ renderer: { heading } }).parse(readFileSync('www/start/article.md', 'utf8'));
  for (const [figure, attributes, text] of article.matchAll(FIGURE)) {
    const options = { text, stylesheet: 'figures.css' };
    for (const [, name, value] of attributes.matchAll(/([\w-]+)(?:="([^"]*)")?/g))
      options[name] = value ?? true;
    const picture = await firstPicture(options);
    article = article.replace(figure, () => figure + picture);
  }
  const page = {
    title: 'How Raft works',
    description:
      'An interactive explanation of the Raft consensus algorithm. Crash the leader, cut the network and pull the plug on a cluster in your browser.',
    path: 'start/',
    picture: 'start/pictures/playground.png',
    current: 'article',
    head: HEAD,
    body: `<main class="text explainer">\n${article}${index()}\n</main>`,
  };
  writeFileSync(`${site}/start/index.html`, htmlPage(page, address));
  writeFileSync(`${site}/start/figures.css`, styles);
  writeFileSync(
    `${site}/start/start.css`,
    SHEETS.map((name) => readFileSync(`www/${name}.css`, 'utf8')).join('\n'),
  );
}

/** A section's heading links to itself. */
function heading({ text, depth }) {
  if (depth === 1) return false;
  const id = (text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? ['section']).join('-');
  return `<h${depth} id="${id}"><a href="#${id}">${escaped(text)}</a></h${depth}>\n`;
}

function index() {
  const links = (parameter, entries) =>
    entries
      .map(({ name, title }) => `<li><a href="../?${parameter}=${name}">${escaped(title)}</a></li>`)
      .join('\n');
  const groups = listedScenarioGroups().map(
    ({ question, entries }) =>
      `<details><summary>${escaped(question)}</summary><ul>${links('scenario', entries)}</ul></details>`,
  );
  return `<nav id="lessons" aria-labelledby="lessons-title">
<h2 id="lessons-title">Lessons</h2>
<ol>${links('lesson', lessons())}</ol>
</nav>
<nav id="scenarios" aria-labelledby="scenarios-title">
<h2 id="scenarios-title">Scenarios</h2>
${groups.join('\n')}
</nav>`;
}
