// Turns the Markdown files of the project into web pages below `docs/`.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { Marked, Renderer } from 'marked';
import { bundleScript } from './bundle-script.mjs';
import { CONTENTS, CONTRIBUTORS } from './docs-contents.mjs';
import { withOutline } from './docs-outline.mjs';
import { EDITIONS } from './front-page.mjs';
import { highlighted } from './highlight.mjs';
import { escaped, GENERAL_PREVIEW, htmlPage, summary, upFrom } from './html.mjs';
import { editorUrl, figuresHead, liveFigure, runUrl } from './live-figures.mjs';
import { writeLlmsIndex } from './llms-index.mjs';
import { NOTICES_FILE } from './notices.mjs';
import { withReferenceTables } from './reference-tables.mjs';
import { addThumbnails } from './thumbnails.mjs';

const DECISIONS = 'docs/decisions';
/** The first page. It is for readers of the website, who have nothing to install. */
const FIRST = 'docs/README.md';
const SCRIPT = 'docs/manual.js';

/** Replaces a comment in the manual. www/site/offline/button.ts fills it. */
const OFFLINE_BUTTON = `<div class="offline-copy">
<p role="status"></p>
<button type="button" name="store" class="button primary" hidden></button>
<button type="button" name="remove" class="button" hidden></button>
<progress aria-label="Download" hidden></progress><span class="offline-percentage" aria-hidden="true"></span>
<script type="module" src="offline.js"></script>
</div>`;

const STEPS = 'docs/STEPS.md';
const CHEAT_SHEET = 'docs/CHEATSHEET.md';
const FIELDS = 'docs/reference/fields.md';

/**
 * On these pages each `raft` block gets a figure, with these fields. A step's figure opens at its end, because all begin with the same
 * idle servers.
 */
const LIVE_PAGES = {
  [STEPS]: { figure: '', at: 'end' },
  [CHEAT_SHEET]: { figure: '' },
  'docs/PUZZLES.md': {},
};

/** The Markdown files write this for the URL of the website. */
const PLACEHOLDER = 'https://your.host/raft/';
/** And this for the repository on GitHub. */
const REPOSITORY = 'OWNER/raft-playground';

const ARTICLES = new Map([
  ...EDITIONS.map(({ source, path }) => [source, `${path}index.html`]),
  ['figures', 'figures/index.html'],
]);

const TITLES = Object.assign({}, ...Object.values(CONTENTS));

/** A link or a picture in HTML within Markdown. */
const ADDRESS_IN_HTML = /\b(src|srcset|href)="([^"]+)"/g;

/** On GitHub, only a table can put two things side by side. Here they stack, so that they fit a phone. */
const LAYOUT_TABLE = /<\/?(table|tr|td)>/g;

/**
 * Writes the pages and the pictures that they show. Returns the pages, for the search.
 *
 * @param {string} site the folder of the website
 * @param {{ homepage: string, repository: string | null } | null} address A link to a file that is no page leads to the repository. If that is not
 * known, only the text of the link remains.
 * @param {typeof import('../../www/embed/types/first-picture.d.ts')} prerenderer
 */
export async function writeDocs(site, address, prerenderer) {
  const sources = markdownFiles();
  const pages = new Map(sources.map((source) => [source, pathOf(source)]));
  const url = address?.homepage ?? PLACEHOLDER;
  const repository = address?.repository ? new URL(address.repository).pathname.slice(1) : REPOSITORY;
  const read = (source) =>
    readFileSync(source, 'utf8')
      .replaceAll(PLACEHOLDER, () => url)
      .replaceAll(REPOSITORY, repository);
  const texts = new Map();
  for (const source of sources) texts.set(source, await withReferenceTables(source, read(source)));
  pages.set(DECISIONS, 'docs/decisions/index.html');
  texts.set(DECISIONS, listOfDecisions(texts));
  const written = [];
  for (const [source, path] of pages) {
    const page = titleOf(source, texts.get(source));
    const place = { source, path, page, pages, site, address };
    const { html, description, head } = await render(texts.get(source), place, prerenderer);
    written.push({ source, path, title: page, html: html.replaceAll(url, '…/') }); // each copy has its own URL
    const title = `${page} · Docs`;
    const body = `<div class="docs" data-site="${upFrom(path)}" data-url="${escaped(url)}">
<main class="text${source === STEPS ? ' steps' : ''}">
<a class="to-pages" href="#pages">All pages of the docs</a>
${withOutline(html, texts.get(source))}</main>
${navigation(pages, path)}
<script type="module" src="${relative(path, SCRIPT)}"></script>
</div>`;
    mkdirSync(dirname(`${site}/${path}`), { recursive: true });
    writeFileSync(
      `${site}/${path}`,
      htmlPage(
        { title, description, path, ...GENERAL_PREVIEW, head, body, current: 'docs' },
        address?.homepage,
      ),
    );
  }
  writeLlmsIndex(site, address?.homepage, texts.get(CHEAT_SHEET), (href, path) =>
    resolved(href, { source: path, path, pages, address }),
  );
  await bundleScript(site, 'www/site/start/manual.ts', { entryFileNames: SCRIPT });
  await bundleScript(site, 'www/site/offline/button.ts', { entryFileNames: 'docs/offline.js' });
  return written;
}

/** The pages of the sidebar, and all others in `docs/`. */
function markdownFiles() {
  const listed = Object.keys(TITLES).filter((source) => source !== DECISIONS);
  const others = ['docs', DECISIONS].flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.md'))
      .sort()
      .map((name) => `${folder}/${name}`),
  );
  return [...new Set([...listed, ...others])];
}

/** `docs/CLI.md` becomes `docs/cli.html`, and the README of a folder gets the folder's name. */
function pathOf(source) {
  if (source === FIRST) return 'docs/index.html';
  if (source === 'README.md') return 'docs/project.html';
  if (source === 'www/base/browser/STORAGE.md') return 'docs/storage.html';
  const name = source.replace(/^docs\//, '').replace(/\/README\.md$/, '.md');
  return `docs/${name.replace(/\.md$/, '.html').toLowerCase()}`;
}

const titleOf = (source, text) => TITLES[source] ?? plain(/^# (?<title>.+)/m.exec(text).groups.title);

function listOfDecisions(texts) {
  const entries = [...texts]
    .filter(([source]) => dirname(source) === DECISIONS)
    .map(([source, text]) =>
      titleOf(source, text).replace(/(?<=^\d+\. )(.*)/, `[$1](decisions/${basename(source)})`),
    );
  return `# Design decisions\n\nDecisions that are not obvious from the code, and their reasons.\n\n${entries.join('\n')}\n`;
}

/** The HTML of a Markdown text, its first paragraph as a description, and what it needs in the page's `head`. */
async function render(text, place, prerenderer) {
  const used = new Map();
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text: title }) {
        const id = anchor(title, used);
        const content = this.parser.parseInline(tokens);
        if (depth === 1) return `<h1>${escaped(place.page)}</h1>\n`;
        return `<h${depth} id="${id}"><a href="#${id}">${content}</a></h${depth}>\n`;
      },
      link({ href, tokens }) {
        const content = this.parser.parseInline(tokens);
        return href === null ? content : `<a href="${escaped(href)}">${content}</a>`;
      },
      code({ text: code, lang, figure }) {
        // Without a class, markdown.js would turn a scenario into a figure.
        const block = `<pre tabindex="0"><code class="verbatim">${highlighted(code, lang)}\n</code></pre>`;
        const edit =
          lang === 'raft' && !figure
            ? `<a class="edit" href="${editorUrl(`${code}\n`, place.path)}">Edit</a>`
            : '';
        const listing = `<div class="listing">${block}<div class="code-actions">${edit}</div></div>\n`;
        return figure ? `<div class="example">${listing}${figure}</div>\n` : listing;
      },
      // A wide table scrolls by itself, so the page does not.
      table(token) {
        const table = Renderer.prototype.table.call(this, token);
        // A column without a title has an empty cell, not an empty title.
        return `<div class="wide" tabindex="0">${table.replace(/<th[^>]*><\/th>/g, '<td></td>')}</div>\n`;
      },
    },
  });
  const tokens = marked.lexer(text);
  const first = tokens.find(({ type }) => type === 'paragraph');
  marked.walkTokens(tokens, (token) => resolveUrls(token, place));
  if (place.source === FIELDS) await addThumbnails(tokens, place, prerenderer);
  const figures = await addFigures(tokens, place, prerenderer);
  return {
    html: marked.parser(tokens),
    description: summary(plain(first.text)),
    head: figures > 0 ? figuresHead(place.site, place.path) : '',
  };
}

/**
 * Puts live figures after `raft` blocks, and returns their number. An image right after a block stands in for its figure on GitHub, which
 * runs no scripts, so the figure replaces it.
 */
async function addFigures(tokens, place, prerenderer) {
  const blocks = tokens.filter(({ type }) => type !== 'space');
  const fields = LIVE_PAGES[place.source];
  let count = 0;
  for (const [at, block] of blocks.entries()) {
    const next = blocks[at + 1];
    const hasStill = next?.tokens?.length === 1 && next.tokens[0].type === 'image';
    if (block.lang !== 'raft' || !(hasStill || fields)) continue;
    count += 1;
    if (hasStill) tokens.splice(tokens.indexOf(next), 1);
    block.figure = await liveFigure(block.text, count, place, prerenderer, 16, fields);
  }
  return count;
}

function resolveUrls(token, place) {
  if (token.type === 'link') token.href = resolved(token.href, place);
  else if (token.type === 'image') token.href = picture(token.href, place);
  else if (token.type === 'html')
    token.text = token.text
      .replace(
        ADDRESS_IN_HTML,
        (_, name, href) => `${name}="${name === 'href' ? resolved(href, place) : picture(href, place)}"`,
      )
      .replace(LAYOUT_TABLE, '')
      .replace('<!-- offline button -->', OFFLINE_BUTTON);
}

/** The same names for headings as on GitHub, so that links work on both. */
function anchor(title, used) {
  const name = plain(title)
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-');
  const count = used.get(name) ?? 0;
  used.set(name, count + 1);
  return count === 0 ? name : `${name}-${count}`;
}

const plain = (markdown) => markdown.replace(/\[([^\]]+)\]\([^)]*\)/g, '$1').replace(/[*`]/g, '');

/** Where a link leads from its page. `null`: nowhere. */
function resolved(href, { source, path, pages, address }) {
  if (/^(#|[a-z]+:)/.test(href)) return href;
  const [file, hash] = href.split('#');
  const target = posix.join(source === DECISIONS ? 'docs' : dirname(source), file);
  const page = pages.get(target) ?? ARTICLES.get(target) ?? questionPage(target);
  if (page !== undefined) return relative(path, page) + (hash ? `#${hash}` : '');
  // GitHub shows a scenario's file, and the website plays it. The link's fragment has the scene.
  if (target.endsWith('.raft') && hash) return `${runUrl(readFileSync(target, 'utf8'), path)}/${hash}`;
  const [, puzzle] = /^puzzles\/([a-z\d-]+)\.md$/.exec(target) ?? [];
  if (puzzle) return `${relative(path, '.')}/?puzzle=${puzzle}`;
  return address?.repository ? `${address.repository}/blob/HEAD/${target}` : null;
}

/** The page of an answer's file, or the index for their directory. */
function questionPage(file) {
  if (file === 'questions') return 'questions/index.html';
  return /^questions\/[a-z\d-]+\.md$/.test(file) ? file.replace(/md$/, 'html') : undefined;
}

/** Copies a picture next to the pages and returns its place. */
function picture(href, { source, path, site }) {
  const file = posix.join(dirname(source), href);
  if (!existsSync(file)) throw new Error(`${source} shows ${href}, which does not exist.`);
  const copy = `docs/pictures/${basename(file)}`;
  mkdirSync(`${site}/docs/pictures`, { recursive: true });
  copyFileSync(file, `${site}/${copy}`);
  return relative(path, copy);
}

const relative = (from, to) => posix.relative(dirname(from), to);

/** @type {(pages: Map<string, string>, path: string) => string} */
function navigation(pages, path) {
  const groups = Object.entries(CONTENTS).map(([group, titles]) => {
    const links = Object.entries(titles).map(([source, title]) => {
      const page = pages.get(source);
      const current = page === path ? ' aria-current="page"' : '';
      return `<li><a href="${relative(path, page)}"${current}>${escaped(title)}</a></li>`;
    });
    const list = `<ul>${links.join('\n')}</ul>\n`;
    if (group !== CONTRIBUTORS) return `<h2>${group}</h2>\n${list}`;
    const isOpen = Object.keys(titles).some((source) => pages.get(source) === path);
    return `<details${isOpen ? ' open' : ''}><summary>${group}</summary>\n${list}</details>`;
  });
  const notices = `<a href="${relative(path, NOTICES_FILE)}">Third-party licences</a>`;
  return `<nav id="pages" aria-label="Docs">\n${groups.join('')}${notices}\n</nav>`;
}
