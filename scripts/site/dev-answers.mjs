// @ts-check
// The answers under `npm run dev`. Each page is drawn when it is requested, and lists the mistakes in its file.

import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { Stop } from '../tasks/shell.mjs';
import { linksOfAnswers } from './answer-links.mjs';
import { readAnswers } from './answers.mjs';
import { siteStyles } from './front-page.mjs';
import { escaped, htmlPage } from './html.mjs';
import { loadDrawer, writeAnswer, writeAnswerStyles } from './question-pages.mjs';

/** @import { Drawer } from './question-pages.mjs' */

const SITE = 'target/dev-answers';

/** @type {Record<string, string>} */
const TYPES = { html: 'text/html', css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml' };

/** @returns {import('vite').Plugin} */
export function devAnswers() {
  /** @type {Promise<Drawer> | undefined} */
  let drawer;

  /** @type {(path: string) => Promise<string | undefined>} */
  async function contentOf(path) {
    if (path === '/start/start.css') return siteStyles();
    if (path === '/questions/answer.js') return "import '/www/site/questions/answer.ts';";
    if (path === '/search/field.js') return ''; // the search needs the whole website
    if (/^\/questions\/[\w/-]+\.(css|svg)$/.test(path) && existsSync(SITE + path))
      return readFileSync(SITE + path, 'utf8');
    const slug = /^\/questions\/([\w-]+)\.html$/.exec(path)?.[1];
    if (slug === undefined) return undefined;
    drawer ??= loadDrawer();
    const page = await answerPage(slug, await drawer);
    return page.replace('</head>', '<script type="module" src="/@vite/client"></script>$&');
  }

  return {
    name: 'dev-answers',
    configureServer({ middlewares, watcher, ws }) {
      watcher.on('all', (_, file) => {
        const path = relative('.', file);
        if (path.startsWith('www/')) drawer = undefined;
        if (path.startsWith('questions/')) ws.send({ type: 'full-reload' });
      });
      middlewares.use(({ url = '' }, response, next) => {
        const path = url.replace(/\?.*/, '');
        contentOf(path).then((content) => {
          if (content === undefined) return next();
          response
            .setHeader('Content-Type', `${TYPES[path.replace(/.*\./, '')]}; charset=utf-8`)
            .end(content);
        }, next);
      });
    },
  };
}

/**
 * The answer below its mistakes, or only those if it cannot be drawn.
 *
 * @type {(slug: string, drawer: Drawer) => Promise<string>}
 */
async function answerPage(slug, drawer) {
  const path = `questions/${slug}.html`;
  let page = htmlPage(
    { title: slug, description: '', path, picture: '', pictureAlt: '', body: '<main></main>' },
    undefined,
  );
  /** @type {string[]} */
  let mistakes = [];
  try {
    const answers = readAnswers();
    const answer = answers.find((one) => one.slug === slug);
    if (!answer) throw new Stop(`Add the line "answer ${slug}" to topics/order, below its topic.`);
    const links = linksOfAnswers(answers, drawer.RULES, null).get(slug) ?? [];
    mistakes = await drawer.mistakesIn(answer);
    await writeAnswer(SITE, answer, links, drawer, {});
    writeAnswerStyles(SITE, drawer);
    page = readFileSync(`${SITE}/${path}`, 'utf8');
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    if (mistakes.length === 0) mistakes = [error.message];
  }
  if (mistakes.length === 0) return page;
  const look = 'position: sticky; top: 0; z-index: 1; border: 2px solid var(--bad); white-space: pre-wrap';
  return page.replace(
    /<main[^>]*>/,
    (tag) => `${tag}<pre role="alert" style="${look}">${escaped(mistakes.join('\n'))}</pre>`,
  );
}
