// @ts-check
// Writes `questions/`: a page for each answer, its pictures, and the index. The pages of course-pages.mjs are drawn with them.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Stop, warn } from '../tasks/shell.mjs';
import { linksOfAnswers } from './answer-links.mjs';
import { answerHtml } from './answer-page.mjs';
import { plainText } from './answer-prose.mjs';
import { readAnswers } from './answers.mjs';
import { bundleScript, importBundled } from './bundle-script.mjs';
import { writeCoursePages } from './course-pages.mjs';
import { GENERAL_PREVIEW, htmlPage, summary } from './html.mjs';
import { canDrawText, previewOf } from './link-preview.mjs';
import { projectAddress } from './project-address.mjs';
import { ABOUT, indexHtml } from './question-index.mjs';

/** @import { DrawnStill, DrawnStory } from '../../www/embed/ahead/answer.ts' */
/** @import { LinkGroup } from './answer-links.mjs' */
/** @import { Answer } from './answers.mjs' */

/** @typedef {typeof import('../../www/embed/ahead/answer.ts')} Drawer */

/**
 * @typedef {object} Options
 * @property {string[] | undefined} [only] the slugs of the answers to draw, and the paths of other pages. The rest get a page without pictures.
 * @property {boolean} [hasPreviews] whether to draw the pictures that chats show beside a link
 * @property {{ homepage: string, repository: string | null } | null} [address]
 */

/** @type {(drawer: Drawer) => Record<'answer' | 'index' | 'pictures', string>} */
const styleSheets = (drawer) => ({
  answer:
    readFileSync('www/features/figures/view/story.css', 'utf8') +
    readFileSync('www/site/questions/answer.css', 'utf8'),
  index: readFileSync('www/site/questions/index.css', 'utf8'),
  pictures: drawer.styleSheet(),
});

/**
 * With a cached sheet of an earlier release, shapes would turn black. So each URL has a hash of the rules that this page relies on.
 *
 * @type {(sheet: 'answer' | 'index', drawer: Drawer) => string}
 */
const styles = (sheet, drawer) =>
  /** @type {const} */ ([sheet, 'pictures'])
    .map(
      (name) =>
        `<link rel="stylesheet" href="${name}.css?${drawer.hashedName(styleSheets(drawer)[name])}" />`,
    )
    .join('\n    ');

/** @type {() => Promise<Drawer>} */
export const loadDrawer = () => importBundled('www/embed/ahead/answer.ts', 'answers');

/** @type {(site: string, drawer: Drawer, options: Options) => Promise<void>} */
export async function writeQuestions(site, drawer, { address = projectAddress(), ...options }) {
  if (options.hasPreviews && !(await canDrawText())) {
    warn(
      'This machine has no fonts, so all answers get the same link preview. On Debian, install fonts-dejavu-core.',
    );
    options.hasPreviews = false;
  }
  const answers = readAnswers();
  const links = linksOfAnswers(answers, drawer.RULES, address?.repository ?? null);
  const settings = { ...options, address };
  for (const answer of answers)
    await writeAnswer(site, answer, links.get(answer.slug) ?? [], drawer, settings);
  const stills = await writeCoursePages(site, answers, drawer, settings);
  const index = {
    title: 'Questions about Raft',
    description: ABOUT,
    path: 'questions/',
    ...GENERAL_PREVIEW,
    current: 'questions',
    head: styles('index', drawer),
    body: indexHtml(answers, drawer.RULES, stills),
  };
  writeFileSync(`${site}/questions/index.html`, htmlPage(index, address?.homepage));
  writeAnswerStyles(site, drawer);
  await writeAnswerScript(site);
}

/**
 * Writes the page and the pictures of one answer.
 *
 * @type {(site: string, answer: Answer, links: LinkGroup[], drawer: Drawer, options: Options) => Promise<void>}
 */
export async function writeAnswer(site, answer, links, drawer, { only, hasPreviews, address }) {
  const { slug, title, lead } = answer;
  const folder = `${site}/questions`;
  for (const name of ['pictures/narrow', 'pictures/frame', 'previews'])
    mkdirSync(`${folder}/${name}`, { recursive: true });
  const story = !only || only.includes(slug) ? await draw(answer, drawer) : undefined;
  const still = story && decisiveStill(answer, story);
  const frame = story && (await drawer.drawFrame(answer, answer.preview ?? story.stills.length, story));
  if (story && frame) {
    writeFileSync(`${folder}/pictures/frame/${slug}.svg`, frame.file);
    writeFileSync(`${folder}/pictures/${slug}.svg`, story.files.wide);
    writeFileSync(`${folder}/pictures/narrow/${slug}.svg`, story.files.narrow);
  }
  let preview = GENERAL_PREVIEW;
  if (still && hasPreviews) {
    const picture = `questions/previews/${slug}.png`;
    writeFileSync(`${site}/${picture}`, await previewOf(title, still, drawer));
    preview = { picture, pictureAlt: `${title} ${still.caption}` };
  }
  const page = {
    title,
    description: summary(plainText(lead), 300),
    path: `questions/${slug}.html`,
    ...preview,
    current: 'questions',
    head: `${styles('answer', drawer)}\n    <script type="module" src="answer.js"></script>`,
    body: answerHtml(answer, story, links, drawer, frame),
  };
  writeFileSync(`${site}/${page.path}`, htmlPage(page, address?.homepage));
}

/**
 * Call this after the answers are drawn, because they add the classes of their pictures.
 *
 * @type {(site: string, drawer: Drawer) => void}
 */
export function writeAnswerStyles(site, drawer) {
  for (const [name, rules] of Object.entries(styleSheets(drawer)))
    writeFileSync(`${site}/questions/${name}.css`, rules);
}

/** @type {(site: string) => Promise<void>} */
export const writeAnswerScript = (site) =>
  bundleScript(site, 'www/site/questions/answer.ts', {
    entryFileNames: 'questions/answer.js',
    chunkFileNames: 'questions/[name]-[hash].js',
  });

/** @type {(answer: Answer, drawer: Drawer) => Promise<DrawnStory>} */
const draw = (answer, { drawStory }) =>
  drawStory(answer).catch((cause) => {
    throw new Stop(`questions/${answer.slug}.md, in the raft block: ${cause.message}`);
  });

/** @type {(answer: Answer, story: DrawnStory) => DrawnStill} */
function decisiveStill({ slug, preview, fieldLines }, { stills }) {
  const still = stills[(preview ?? stills.length) - 1];
  if (!still)
    throw new Stop(
      `questions/${slug}.md:${fieldLines.preview}: "preview" must be a number from 1 to ${stills.length}.`,
    );
  return still;
}
