// The parts that all pages around the playground share.

import { escapeHtml as escaped } from '../../www/run/scenario/escape-html.ts';
import { bar } from './bar.mjs';

export { escaped };

const ICON = `<link rel="icon" href="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E%3Cg fill='%231f5fbf'%3E%3Ccircle cx='16' cy='6' r='5'/%3E%3Ccircle cx='6' cy='23' r='4'/%3E%3Ccircle cx='26' cy='23' r='4'/%3E%3C/g%3E%3C/svg%3E" />`;

/** For pages without a picture of their own. */
export const GENERAL_PREVIEW = {
  picture: 'start/pictures/playground.png',
  pictureAlt: 'A partitioned Raft cluster with two leaders, and the log of each server.',
};

/**
 * Adds what chats show next to a link (https://ogp.me): the title and description of the page, and a picture. The addresses must be absolute,
 * so nothing is added if the address of the website is not known.
 *
 * @param {string} html the page
 * @param {{ path: string, picture: string, pictureAlt: string }} place of the page and its picture, relative to the website
 * @param {string | undefined} address of the website, with a slash at its end
 */
export function withPreview(html, { path, picture, pictureAlt }, address) {
  if (address === undefined) return html;
  // Both are HTML already.
  const title = /<title>(?<text>[^<]+)/.exec(html)?.groups?.text;
  const description = /name="description" content="(?<text>[^"]+)"/.exec(html)?.groups?.text;
  const tags = {
    'og:type': 'website',
    'og:title': title,
    'og:description': description,
    // LinkedIn and Facebook replace a shared link with this one. A link to the playground would lose its run.
    ...(path !== '' && { 'og:url': new URL(path, address).href }),
    'og:image': new URL(picture, address).href,
    'og:image:alt': escaped(pictureAlt),
    'twitter:card': 'summary_large_image',
  };
  const lines = Object.entries(tags).map(
    ([name, content]) =>
      `\n    <meta ${name.startsWith('og:') ? 'property' : 'name'}="${name}" content="${content}" />`,
  );
  return html.replace('</title>', () => `</title>${lines.join('')}`);
}

/**
 * The URL under which search engines list a page.
 *
 * @type {(path: string, address: string) => string}
 */
export const canonicalUrl = (path, address) =>
  new URL(path.replace(/(?<=\/)index\.html$|#.*/, ''), address).href;

/**
 * The playground itself has none: a browser's Share menu may send that URL in place of the link to a run.
 *
 * @type {(path: string, address: string | undefined) => string}
 */
const canonicalLink = (path, address) =>
  address ? `<link rel="canonical" href="${escaped(canonicalUrl(path, address))}" />` : '';

/**
 * A page below `start/` or `docs/`.
 *
 * @param {{ title: string, description: string, path: string, picture: string, pictureAlt: string, body: string, current?: string, head?: string, lang?: string }} page `current` is its name in the bar.
 * @param {string | undefined} address of the website
 */
export function htmlPage(
  { title, description, path, picture, pictureAlt, body, current, head = '', lang = 'en' },
  address,
) {
  const up = upFrom(path);
  const page = `<!doctype html>
<html lang="${lang}">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="description" content="${escaped(description)}" />
    <meta name="color-scheme" content="light dark" />
    <title>${escaped(title)} · Raft Playground</title>
    ${canonicalLink(path, address)}
    ${ICON}
    <link rel="stylesheet" href="${up}start/start.css" />
    ${head}
    <script type="module" src="${up}search/field.js"></script>
  </head>
  <body>
    ${bar(up, current, 'page-content')}
    <div class="content" id="page-content">
${body}
    </div>
  </body>
</html>
`;
  return withPreview(page, { path, picture, pictureAlt }, address);
}

/**
 * `404.html`. Without it, Cloudflare Pages answers every missing file with the playground. A host shows it under any path, so it loads no files.
 * Some programs encode a link's `#`, which makes its fragment a part of the path. The script opens the link that was meant.
 *
 * @param {string} address of the website
 */
export const notFoundPage = (address = '/') => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <meta name="robots" content="noindex" />
    <title>Page not found · Raft Playground</title>
    <script>
      if (location.pathname.includes('%23')) location.replace(location.href.replace('%23', '#'));
    </script>
    ${ICON}
  </head>
  <body>
    <main>
      <h1>Page not found</h1>
      <p>Check the address, or go to <a href="${escaped(address)}">the home page</a>.</p>
      <form role="search" action="${escaped(address)}questions/">
        <p><label for="q">Search the questions and the manual</label></p>
        <input id="q" type="search" name="q" maxlength="200" required />
        <button>Search</button>
      </form>
    </main>
  </body>
</html>
`;

/** The way from a page to the folder of the website. */
export const upFrom = (path) => '../'.repeat(path.split('/').length - 1);

/** The first sentences of a text, as many as chats and search engines show. */
export function summary(text, most = 200) {
  const sentences = text
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<=[.?!:]) (?=[A-Z`*])/);
  let short = sentences.shift() ?? '';
  while (sentences.length > 0 && short.length + sentences[0].length < most) short += ` ${sentences.shift()}`;
  return short;
}
