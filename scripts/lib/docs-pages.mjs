// Turns the Markdown files of the project into web pages below `docs/`.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { Marked, Renderer } from 'marked';
import { escaped, htmlPage, summary } from './html.mjs';

const DECISIONS = 'docs/decisions';
/** The first page. It is for readers of the website, who have nothing to install. */
const FIRST = 'docs/README.md';

/** A link or a picture in HTML within Markdown. */
const ADDRESS_IN_HTML = /\b(src|srcset|href)="([^"]+)"/g;

/**
 * Writes the pages and the pictures that they show.
 *
 * @param {string} site the folder of the website
 * @param {{ homepage: string, repository: string } | null} address A link to a file that is no page leads to the repository. If that is not
 * known, only the text of the link remains.
 */
export function writeDocs(site, address) {
  const sources = markdownFiles();
  const pages = new Map(sources.map((source) => [source, pathOf(source)]));
  const texts = new Map(sources.map((source) => [source, readFileSync(source, 'utf8')]));
  pages.set(DECISIONS, 'docs/decisions/index.html');
  texts.set(DECISIONS, listOfDecisions(texts));
  const menu = [...pages.keys()]
    .filter((source) => dirname(source) !== DECISIONS)
    .map((source) => ({ path: pages.get(source), title: titleOf(source, texts.get(source)) }));
  for (const [source, path] of pages) {
    const { html, description } = render(texts.get(source), { source, path, pages, site, address });
    const title = `${titleOf(source, texts.get(source))} · Docs`;
    const body = `<div class="docs">
<main class="text">
<a class="to-pages" href="#pages">All pages of the docs</a>
${html}</main>
${navigation(menu, path)}
</div>`;
    mkdirSync(dirname(`${site}/${path}`), { recursive: true });
    const picture = 'start/pictures/playground.png';
    writeFileSync(
      `${site}/${path}`,
      htmlPage({ title, description, path, picture, body, current: 'docs' }, address?.homepage),
    );
  }
}

/** The first page, then the README's table of documentation from top to bottom, then the README and all others. */
function markdownFiles() {
  const readme = readFileSync('README.md', 'utf8');
  const linked = [...readme.matchAll(/^\| \[.*?\]\((?<file>[^)]+\.md)\)/gm)].map(({ groups }) => groups.file);
  const others = ['docs', DECISIONS].flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.md'))
      .sort()
      .map((name) => `${folder}/${name}`),
  );
  return [...new Set([FIRST, ...linked, 'README.md', 'bench/README.md', 'CHANGELOG.md', ...others])];
}

/** `docs/CLI.md` becomes `docs/cli.html`, and the README of a folder gets the folder's name. */
function pathOf(source) {
  if (source === FIRST) return 'docs/index.html';
  if (source === 'README.md') return 'docs/project.html';
  const name = source.replace(/^docs\//, '').replace(/\/README\.md$/, '.md');
  return `docs/${name.replace(/\.md$/, '.html').toLowerCase()}`;
}

const titleOf = (source, text) =>
  source === 'README.md' ? 'About the project' : plain(/^# (?<title>.+)/m.exec(text).groups.title);

function listOfDecisions(texts) {
  const entries = [...texts]
    .filter(([source]) => dirname(source) === DECISIONS)
    .map(([source, text]) =>
      titleOf(source, text).replace(/(?<=^\d+\. )(.*)/, `[$1](decisions/${basename(source)})`),
    );
  return `# Design decisions\n\nDecisions that are not obvious from the code, and their reasons.\n\n${entries.join('\n')}\n`;
}

/** The HTML of a Markdown text, and its first paragraph as a description. */
function render(text, place) {
  const used = new Map();
  const marked = new Marked({
    walkTokens(token) {
      if (token.type === 'link') token.href = resolved(token.href, place);
      else if (token.type === 'image') token.href = picture(token.href, place);
      else if (token.type === 'html')
        token.text = token.text.replace(
          ADDRESS_IN_HTML,
          (_, name, href) => `${name}="${name === 'href' ? resolved(href, place) : picture(href, place)}"`,
        );
    },
    renderer: {
      heading({ tokens, depth, text: title }) {
        const id = anchor(title, used);
        const content = this.parser.parseInline(tokens);
        if (depth === 1) return `<h1>${content}</h1>\n`;
        return `<h${depth} id="${id}"><a href="#${id}">${content}</a></h${depth}>\n`;
      },
      link({ href, tokens }) {
        const content = this.parser.parseInline(tokens);
        return href === null ? content : `<a href="${escaped(href)}">${content}</a>`;
      },
      code: ({ text: code }) => `<pre tabindex="0"><code>${escaped(code)}\n</code></pre>\n`,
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
  return { html: marked.parse(text), description: summary(plain(first.text)) };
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
  const page = pages.get(target);
  if (page !== undefined) return relative(path, page) + (hash ? `#${hash}` : '');
  return address ? `${address.repository}/blob/HEAD/${target}` : null;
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

function navigation(menu, path) {
  const links = menu.map(({ path: page, title }) => {
    const current = page === path ? ' aria-current="page"' : '';
    return `<li><a href="${relative(path, page)}"${current}>${escaped(title)}</a></li>`;
  });
  return `<nav id="pages" aria-label="Docs">\n<ul>${links.join('\n')}</ul>\n</nav>`;
}
