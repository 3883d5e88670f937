// @ts-check
// Shows the page as early as possible, and builds the rest while the page is served.

import { existsSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import {
  buildAll,
  buildEmbeds,
  buildPage,
  buildQuestions,
  buildServiceWorker,
  buildSite,
  installAndCompile,
  isComplete,
  usingBuild,
} from './build.mjs';
import { DRAFT } from './builds.mjs';
import { copyLateModules, lateModules } from './late-modules.mjs';
import { locked } from './lock.mjs';
import { buildModules, ENGINE } from './modules.mjs';
import { installPagePackages } from './packages.mjs';
import { openInBrowser, serve } from './server.mjs';
import { allSettled, heldLocks } from './shell.mjs';

/** An author can try the element on a page of another server. */
const ANY_SITE = { 'Access-Control-Allow-Origin': '*' };

/** The paths that early-answers.mjs may have. */
const EARLY = /^\/(questions\/|search\/|start\/start\.css$|assets\/)/;

/** Builds the draft, serves it and opens it in the browser. */
export async function start() {
  await allSettled([installPagePackages(), buildModules(DRAFT, [ENGINE])]);
  const late = lateModules();
  await buildPage(DRAFT);

  /** @type {(path: string) => Promise<unknown> | undefined} */
  let builtBy = () => undefined;
  const { address } = await serve(DRAFT.folder, process.env.PORT, ANY_SITE, (path) => builtBy(path));
  openInBrowser(address);

  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL)); // the browser needs the processor more
  const early = prepareEarlyAnswers();
  const modules = early.then(() => installAndCompile(DRAFT)).then(() => copyLateModules(DRAFT.folder, late));
  const embeds = modules.then(() => buildEmbeds(DRAFT));
  const site = embeds.then(() => buildSite(DRAFT));
  const all = site.then(() => buildQuestions(DRAFT)).then(() => buildServiceWorker(DRAFT));

  /** @param {string} path */
  function stepOf(path) {
    if (late.some(({ name }) => path === `/assets/${name}`)) return modules;
    if (path.startsWith('/embed/') || path === '/raft-playground.html') return embeds;
    if (/^\/(docs|start|figures|search)\//.test(path)) return site;
    if (/^\/(questions\/|learn\/|puzzles\/|sw\.js$)/.test(path)) return all;
    return undefined;
  }
  builtBy = async (path) => {
    const isInPage = path.startsWith('/assets/') && existsSync(DRAFT.folder + path);
    if (isInPage || !EARLY.test(path)) return stepOf(path);
    const folderWith = await early;
    return (await folderWith?.(path)) ?? stepOf(path);
  };
  await all;
  builtBy = rebuilding;
  console.log(`\nAll parts are ready. Raft Playground is at ${address}`);
  console.log(`The element for your own page is at ${address}embed/raft-playground.js`);
}

async function prepareEarlyAnswers() {
  if (isComplete(DRAFT)) return undefined;
  return locked('packages', async () => {
    await installPagePackages(); // another command may have been interrupted while it replaced them
    const { earlyAnswers } = await import('../site/early-answers.mjs'); // it needs `node_modules`
    return earlyAnswers(DRAFT.folder);
  });
}

/** @type {Promise<void> | undefined} */
let rebuild;

/** After an edit, another command empties the draft and builds it again. Requests wait for that. If it is interrupted, this one finishes the job. */
function rebuilding() {
  if (isComplete(DRAFT)) rebuild = undefined;
  else if (rebuild === undefined) {
    // The server was created under a lock that has been released since.
    rebuild = heldLocks.run({}, () => usingBuild(DRAFT, () => buildAll(DRAFT)));
    rebuild.then(
      () => {
        rebuild = undefined;
      },
      (error) => console.error(error.message),
    );
  }
  return rebuild;
}
