// @ts-check
// Writes the pages of the topics into `learn/`, and into `puzzles/` a page for each listed puzzle, which gives its link a preview in chats.
// Their pictures share a style sheet with those of the answers.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { topicUrl } from '../../www/scenario/topics.ts';
import { plainText } from './answer-prose.mjs';
import { itemsOf, puzzleGroups, readTopics } from './catalog.mjs';
import { escaped, GENERAL_PREVIEW, htmlPage } from './html.mjs';
import { previewOf } from './link-preview.mjs';
import { Stop } from './shell.mjs';
import { shelvesOf, topicHtml } from './topic-page.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { Answer } from './answers.mjs' */
/** @import { Drawer, Options } from './question-pages.mjs' */

/** @typedef {{ title: string, description: string, path: string, body: string, current?: string, still: DrawnStill | undefined }} Page */

const STYLES = 'learn/topic.css';

const listedPuzzles = () => itemsOf(puzzleGroups()).filter(({ isListed }) => isListed);

export const coursePaths = () => [
  ...readTopics().map(({ slug }) => topicUrl(slug)),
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
  const [topics, shelves] = [readTopics(), shelvesOf(answers)];
  const stills = new Map();
  for (const topic of topics) {
    const { slug, title, lead } = topic;
    const path = topicUrl(slug);
    const still = isDrawn(path) ? await drawn(drawer.drawTopic(topic), `topics/${slug}.md`) : undefined;
    if (still) stills.set(slug, still);
    const body = topicHtml(topic, topics, shelves, still);
    const page = { title: `Topic: ${title}`, description: plainText(lead), path, body, still };
    await write(site, page, drawer, options);
  }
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
  return stills;
}

const topicStyles = () => readFileSync('www/questions/topic.css', 'utf8');

/** @type {(drawing: Promise<DrawnStill>, file: string) => Promise<DrawnStill>} */
const drawn = (drawing, file) =>
  drawing.catch((cause) => {
    throw new Stop(`${file}, in the raft block: ${cause.message}`);
  });

/** @type {(site: string, page: Page, drawer: Drawer, options: Options) => Promise<void>} */
async function write(site, { still, ...page }, drawer, { hasPreviews, address }) {
  const { title, path } = page;
  mkdirSync(dirname(`${site}/${path}`), { recursive: true });
  let preview = GENERAL_PREVIEW;
  if (still && hasPreviews) {
    preview = { picture: path.replace(/html$/, 'png'), pictureAlt: `${title}. ${still.caption}` };
    writeFileSync(`${site}/${preview.picture}`, await previewOf(title, still, drawer));
  }
  // As for an answer, each URL has a hash of the rules that this page relies on.
  const head = [
    `<link rel="stylesheet" href="../${STYLES}?${drawer.hashedName(topicStyles())}" />`,
    `<link rel="stylesheet" href="../questions/pictures.css?${drawer.hashedName(drawer.styleSheet())}" />`,
  ].join('\n    ');
  writeFileSync(`${site}/${path}`, htmlPage({ ...page, ...preview, head }, address?.homepage));
}
