// @ts-check
// *Questions* while `npm start` is still building: an index without pictures, and each answer drawn when it is first requested.
// This needs only the engine and the packages of the page.

import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { linksOfAnswers } from './answer-links.mjs';
import { readAnswers } from './answers.mjs';
import { siteStyles } from './front-page.mjs';
import { loadDrawer, writeAnswer, writeAnswerStyles, writeQuestions } from './question-pages.mjs';
import { writeSearchScript } from './search-index.mjs';

/**
 * Writes the script and the style sheet that the answers and *Learn* share with the front page.
 *
 * @param {string} folder
 */
export async function writeSharedFiles(folder) {
  await writeSearchScript(folder);
  mkdirSync(`${folder}/start`, { recursive: true });
  writeFileSync(`${folder}/start/start.css`, siteStyles());
}

/**
 * Returns a function that finds the folder with the file at a URL's path. The folder is not the website's own, because the style sheet
 * here has only the classes of the answers drawn so far, and must not replace the complete one.
 *
 * @param {string} site the folder of the website
 * @returns {Promise<(path: string) => Promise<string | undefined>>}
 */
export async function earlyAnswers(site) {
  const folder = mkdtempSync(`${site}/.early-`);
  const drawer = await loadDrawer();
  await writeQuestions(folder, drawer, { only: [] });
  await writeSharedFiles(folder);

  const answers = readAnswers();
  const links = linksOfAnswers(answers, drawer.RULES, null);
  /** @type {Map<string, Promise<void>>} */
  const drawings = new Map();

  /** @param {import('./answers.mjs').Answer} answer */
  async function draw(answer) {
    await writeAnswer(folder, answer, links.get(answer.slug) ?? [], drawer, {});
    writeAnswerStyles(folder, drawer);
  }

  return async (path) => {
    const answer = answers.find(({ slug }) => path === `/questions/${slug}.html`);
    if (answer && !drawings.has(path)) drawings.set(path, draw(answer));
    await drawings.get(path);
    return existsSync(folder + path.replace(/\/$/, '/index.html')) ? folder : undefined;
  };
}
