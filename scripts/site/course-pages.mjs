// @ts-check
// Writes *Learn*, its summary and the pages of the topics into `learn/`, and in Chinese into `learn/zh/`. Writes
// into `puzzles/` a page for each listed puzzle, which gives its link a preview in chats.
// Their pictures share a style sheet with those of the answers.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { topicUrl } from '../../www/run/scenario/topics.ts';
import { Stop } from '../tasks/shell.mjs';
import { plainText } from './answer-prose.mjs';
import { bundleScript } from './bundle-script.mjs';
import { eveningChapters, itemsOf, puzzleGroups, readTopics } from './catalog.mjs';
import { escaped, GENERAL_PREVIEW, htmlPage, upFrom } from './html.mjs';
import { editionsOf, FOLDERS, storyIn } from './learn-editions.mjs';
import { learnHtml, summaryHtml } from './learn-page.mjs';
import { previewOf } from './link-preview.mjs';
import { shelvesOf, topicHtml } from './topic-page.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { Answer } from './answers.mjs' */
/** @import { Edition } from './learn-editions.mjs' */
/** @import { Drawer, Options } from './question-pages.mjs' */

/** @typedef {{ title: string, description: string, path: string, body: string, current?: string, lang?: string, head?: string, still?: DrawnStill | undefined }} Page */

const STYLES = 'learn/topic.css';

const listedPuzzles = () => itemsOf(puzzleGroups()).filter(({ isListed }) => isListed);

export const coursePaths = () => [
  ...Object.values(FOLDERS).flatMap((folder) =>
    ['index', 'one-page', ...readTopics().map(({ slug }) => slug)].map((name) => `${folder}${name}.html`),
  ),
  ...listedPuzzles().map(({ name }) => `puzzles/${name}.html`),
];

/**
 * Returns the picture of each topic that was drawn, by its slug.
 *
 * @type {(site: string, answers: Answer[], drawer: Drawer, options: Options) => Promise<Map<string, DrawnStill>>}
 */
export async function writeCoursePages(site, answers, drawer, options) {
  /** @param {string} path */
  const isDrawn = (path) => !options.only || options.only.includes(path);
  const [english, chinese] = editionsOf(drawer.STAGE_LABELS);
  const stills = await writeEdition(site, answers, drawer, options, english);
  await writeEdition(site, answers, drawer, options, chinese);
  for (const { name, title } of listedPuzzles()) {
    const path = `puzzles/${name}.html`;
    const { task, topic, draw } = drawer.puzzleIntroduction(name);
    const still = isDrawn(path) ? await drawn(draw(), `puzzles/${name}.md`) : undefined;
    const body = `<main class="text about">
<h1>${escaped(title)}</h1>
<p class="lead">${escaped(task)}</p>
<p class="actions"><a class="button primary" href="../?puzzle=${name}">Solve it</a> <a class="button" href="../${topicUrl(topic.slug)}">Topic: ${escaped(topic.title)}</a></p>
${still ? `<figure role="img" aria-label="${escaped(still.description)}">${still.inline()}</figure>` : ''}
</main>`;
    const page = { title: `Puzzle: ${title}`, description: task, path, body, current: 'puzzles', still };
    await write(site, page, drawer, options);
  }
  writeFileSync(`${site}/${STYLES}`, topicStyles());
  await bundleScript(site, 'www/site/learn/learn.ts', {
    entryFileNames: 'learn/learn.js',
    codeSplitting: false,
  });
  return stills;
}

/** @type {(site: string, answers: Answer[], drawer: Drawer, options: Options, edition: Edition) => Promise<Map<string, DrawnStill>>} */
async function writeEdition(site, answers, drawer, options, edition) {
  const { t, folder, lang, up } = edition;
  /** @param {string} file */
  const isDrawn = (file) => !options.only || options.only.includes(folder + file);
  /** @type {(file: string, page: Omit<Page, 'path'>) => Promise<void>} */
  function writePage(file, page) {
    const name = file.replace('index.html', '');
    const root = options.address?.homepage ?? up; // search engines accept only absolute URLs here
    const head = [
      ...Object.entries(FOLDERS).map(
        ([to, path]) => `<link rel="alternate" hreflang="${to}" href="${root}${path}${name}" />`,
      ),
      // Otherwise a returning visitor would glimpse the first chapter, and a Chinese one the English page.
      `<script type="module" blocking="render" src="${up}learn/learn.js"></script>`,
    ].join('\n    ');
    return write(site, { ...page, path: folder + file, current: 'learn', lang, head }, drawer, options);
  }

  const [topics, shelves] = [readTopics(), shelvesOf(answers, edition)];
  /** @type {Map<string, DrawnStill>} */
  const stills = new Map();
  for (const topic of topics) {
    const { slug, title, lead } = topic;
    if (isDrawn(`${slug}.html`) || isDrawn('index.html'))
      stills.set(
        slug,
        await drawn(
          drawer.drawTopic({ ...topic, story: storyIn(topic.story, edition) }),
          `topics/${slug}.md`,
        ),
      );
    const still = stills.get(slug);
    await writePage(`${slug}.html`, {
      title: t('Topic: #', t(title)),
      description: plainText(t(lead)),
      body: topicHtml(topic, topics, shelves, still, edition),
      // The machine that builds the website may have no Chinese font for a preview.
      still: lang === 'en' ? still : undefined,
    });
  }

  const chapters = eveningChapters();
  const puzzles = new Map();
  for (const { name } of itemsOf(chapters).filter(({ kind }) => kind === 'puzzle')) {
    const { title, task, draw } = drawer.puzzleIntroduction(name);
    const still = isDrawn('index.html') ? await drawn(draw(lang), `puzzles/${name}.md`) : undefined;
    puzzles.set(name, { title, task, still });
  }
  const course = { topics, chapters, stills, puzzles };
  await writePage('index.html', {
    title: t('Raft in one evening'),
    description: t(
      'Learn Raft in nine chapters, from the replicated log to Figure 8. Each is a lesson on a live cluster, followed by puzzles.',
    ),
    body: learnHtml(course, edition),
  });
  await writePage('one-page.html', {
    title: t('Raft on one page'),
    description: t(
      'The nine ideas of Raft, each with a picture, and the five properties that they guarantee.',
    ),
    body: summaryHtml(course, edition),
  });
  return stills;
}

const topicStyles = () =>
  ['topic', 'learn'].map((name) => readFileSync(`www/site/learn/${name}.css`, 'utf8')).join('');

/** @type {(drawing: Promise<DrawnStill>, file: string) => Promise<DrawnStill>} */
const drawn = (drawing, file) =>
  drawing.catch((cause) => {
    throw new Stop(`${file}, in the raft block: ${cause.message}`);
  });

/** @type {(site: string, page: Page, drawer: Drawer, options: Options) => Promise<void>} */
async function write(site, { still, ...page }, drawer, { hasPreviews, address }) {
  const { title, path } = page;
  const up = upFrom(path);
  mkdirSync(dirname(`${site}/${path}`), { recursive: true });
  let preview = GENERAL_PREVIEW;
  if (still && hasPreviews) {
    preview = { picture: path.replace(/html$/, 'png'), pictureAlt: `${title}. ${still.caption}` };
    writeFileSync(`${site}/${preview.picture}`, await previewOf(title, still, drawer));
  }
  // As for an answer, each URL has a hash of the rules that this page relies on.
  const head = [
    `<link rel="stylesheet" href="${up}${STYLES}?${drawer.hashedName(topicStyles())}" />`,
    `<link rel="stylesheet" href="${up}questions/pictures.css?${drawer.hashedName(drawer.styleSheet())}" />`,
    page.head ?? '',
  ].join('\n    ');
  writeFileSync(
    `${site}/${path}`,
    htmlPage({ ...page, path: path.replace('index.html', ''), ...preview, head }, address?.homepage),
  );
}
