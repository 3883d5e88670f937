// @ts-check
// Builds the website from the sources. Each step runs only if its inputs changed.

import { existsSync, realpathSync, rmSync } from 'node:fs';
import { DRAFT, PUBLISHED } from './builds.mjs';
import { buildStep, digest, isBuiltFrom } from './if-changed.mjs';
import { copyLateModules } from './late-modules.mjs';
import { sharingOutput } from './lock.mjs';
import { requireUnix } from './machine.mjs';
import { buildModules, buildQuickjs, compressEngine, ENGINE, RUST } from './modules.mjs';
import { installPackages, installPagePackages } from './packages.mjs';
import { allSettled, npmBin, root, run, Stop, say } from './shell.mjs';
import { stage } from './stages.mjs';

/** @import { Build } from './builds.mjs' */

/**
 * Runs `work`, which writes or reads a build. Until it ends, no other command replaces `www/pkg/`, the website or the npm packages with
 * those of the other profile or of other sources.
 *
 * @type {<T>(build: Build, work: () => Promise<T>) => Promise<T>}
 */
export const usingBuild = ({ profile }, work) => sharingOutput(digest(PAGE, profile), work);

/**
 * Whether all parts of the website exist.
 *
 * @param {Build} build
 */
export const isComplete = ({ folder }) =>
  ['.stamp', 'embed/.stamp', 'questions/.stamp', 'start/.stamp', '.stamp-offline'].every((stamp) =>
    existsSync(`${folder}/${stamp}`),
  );

/**
 * Builds the page, the files for other websites, the front page and the documentation.
 *
 * @param {Build} build
 * @param {string[]} [answers] the only ones to draw
 */
export async function buildAll(build, answers) {
  await installAndCompile(build);
  if (build === PUBLISHED) await compressEngine();
  await buildPage(build);
  if (build === DRAFT) await copyLateModules(build.folder);
  await buildEmbeds(build);
  await buildSite(build);
  await buildQuestions(build, answers);
  await buildServiceWorker(build);
}

/**
 * Builds the parts of the draft that need no module but the engine: the page, *Learn* and the answers.
 *
 * @param {string[]} answers the only ones to draw
 */
export async function buildWithEngineOnly(answers) {
  await allSettled([installPackages(), buildModules(DRAFT, [ENGINE])]);
  await buildPage(DRAFT);
  await buildQuestions(DRAFT, answers);
}

/**
 * Builds the element if npm installs this repository as a dependency of another project. npm calls this after each installation, also in a
 * clone, where there is nothing to do.
 */
export async function buildAsDependency() {
  const installsFor = process.env.npm_config_local_prefix ?? root;
  if (realpathSync(installsFor) === realpathSync(root)) return;
  requireUnix();
  await buildModules(PUBLISHED);
  await compressEngine();
  await buildQuickjs();
  await buildEmbeds(PUBLISHED);
}

/**
 * Installs the npm packages and writes all of `www/pkg/`.
 *
 * @param {Build} build
 */
export async function installAndCompile(build) {
  await allSettled([installPackages(), buildModules(build)]);
  await buildQuickjs();
}

/** The inputs of the page. Git's configuration says where the project is published. */
const PAGE = [
  ...RUST,
  'index.html',
  'www',
  'scenarios',
  'figures',
  'lessons',
  'puzzles',
  'questions',
  'topics',
  'vite.config.ts',
  'package-lock.json',
  'scripts/site',
  'scripts/tasks',
  '.git/config',
];
const WEBSITE = process.env.WEBSITE_URL;

/**
 * Empties the folder of the website, and bundles the page.
 *
 * @param {Build} build
 */
export async function buildPage({ folder, mode }) {
  await buildStep('packages', `${folder}/.stamp`, digest(PAGE, WEBSITE), async () => {
    await installPagePackages(); // another command may have been interrupted while it replaced them
    await bundle('the page', mode, folder);
  });
}

/**
 * Builds the element for other websites, and the page as one file.
 *
 * @param {Build} build
 */
export async function buildEmbeds({ folder }) {
  const embed = `${folder}/embed`;
  await buildStep('packages', `${embed}/.stamp`, digest([...PAGE, 'package.json'], WEBSITE), async () => {
    await bundle('the element for other websites', 'embed', embed);
    await bundle('the element as one file', 'whole', embed);
    await bundle('the script for code blocks', 'markdown', embed);
    await bundle('the prerenderer for other websites', 'ahead', embed);
    await bundle('the remark plugin', 'remark', embed);
    await bundle('the page as one file', 'single', folder);
  });
}

/** @type {(build: Build, only?: string[]) => Promise<void>} */
export async function buildQuestions({ folder }, only) {
  const [stamp, inputs] = [`${folder}/questions/.stamp`, digest(PAGE, WEBSITE)];
  await buildStep('packages', only ? `${stamp}-sample` : stamp, inputs, async () => {
    if (isBuiltFrom(stamp, inputs)) return; // a sample must not replace all answers
    await writePart('the answers', ['questions', folder, ...(only ?? [])]);
    rmSync(`${folder}/.stamp-offline`, { force: true }); // the service worker lists these files
  });
}

/** The inputs of the front page and the documentation. */
const SITE = [
  ...PAGE,
  'docs',
  'editors/vscode/syntaxes',
  'bench/README.md',
  'examples/split.raft',
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
];

/**
 * Writes the front page, the pages for links, and the documentation.
 *
 * @param {Build} build
 */
export async function buildSite({ folder }) {
  await buildStep('packages', `${folder}/start/.stamp`, digest(SITE, WEBSITE), () =>
    writePart('the front page and the documentation', ['site', folder]),
  );
}

/**
 * The service worker lists the files of all other parts, so it comes last.
 *
 * @param {Build} build
 */
export async function buildServiceWorker({ folder }) {
  await buildStep('packages', `${folder}/.stamp-offline`, digest(SITE, WEBSITE), () =>
    writePart('the service worker', ['service-worker', folder]),
  );
}

/** @type {(what: string, args: string[]) => Promise<void>} */
async function writePart(what, args) {
  say(`Writing ${what}`);
  if (
    !(await stage(`Writing ${what}`, () => run(process.execPath, ['scripts/site/write-part.mjs', ...args])))
  )
    throw new Stop(`Could not write ${what}: see above.`);
}

/** @type {(what: string, mode: string, folder: string) => Promise<void>} */
async function bundle(what, mode, folder) {
  say(`Bundling ${what}`);
  const args = ['build', '--logLevel', 'warn', '--mode', mode, '--outDir', folder];
  if (!(await stage(`Bundling ${what}`, () => run(npmBin('vite'), args)))) {
    throw new Stop(`Vite could not bundle ${what}: see above.`);
  }
}
