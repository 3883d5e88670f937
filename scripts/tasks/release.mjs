// @ts-check
// `node scripts/run.mjs release STEP`: the steps of .github/workflows/release.yml. Each can be repeated. With `--dry-run`, none uploads anything.

import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { machine, type } from 'node:os';
import { NOTICES_FILE, noticesText, programNotices } from '../site/notices.mjs';
import { gitHubAddress } from '../site/project-address.mjs';
import { buildAll, usingBuild } from './build.mjs';
import { PUBLISHED } from './builds.mjs';
import { cargoTarget } from './cargo-target.mjs';
import { installPackages } from './packages.mjs';
import { ask, run, Stop, say } from './shell.mjs';

/** The files of a release are written here. */
const FILES = 'target/release-files';

const PACKAGE = 'raft-playground';
const CRATE = 'raft-playground-core';

/** Ubuntu 22.04 has glibc 2.35, and Debian 12 has 2.36. */
const OLDEST_GLIBC = 'GLIBC_2.35';

/** @typedef {{ version: string, tag: string, notes: string, dryRun: string[] }} Release */

/** @type {Record<string, (release: Release) => Promise<void>>} */
const STEPS = {
  website: (release) => usingBuild(PUBLISHED, () => website(release)),
  program,
  github,
  npm,
  crate,
};

/** Takes the step that the arguments name. */
export async function release([step = '', ...dryRun] = process.argv.slice(3)) {
  const take = Object.hasOwn(STEPS, step) ? STEPS[step] : undefined;
  if (take === undefined || dryRun.some((flag) => flag !== '--dry-run'))
    throw new Stop(`Usage: node scripts/run.mjs release ${Object.keys(STEPS).join('|')} [--dry-run]`);
  await take({ ...preparedRelease(), dryRun });
}

/** Stops unless this commit is prepared as docs/RELEASING.md says. */
function preparedRelease() {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const tag = `v${version}`;
  if (!ask('git', ['tag', '--points-at', 'HEAD'])?.split('\n').includes(tag))
    throw new Stop(`package.json has the version ${version}, but this commit does not have the tag ${tag}.`);
  if (!existsSync(`crates/raft-session/tests/released/${version}`))
    throw new Stop(`The runs of ${version} are not recorded: see docs/RELEASING.md.`);
  const notes = notesOf(version, readFileSync('CHANGELOG.md', 'utf8'));
  if (notes === undefined) throw new Stop(`CHANGELOG.md has no heading "## ${version}".`);
  return { version, tag, notes };
}

/**
 * The section of the changelog for a released version.
 *
 * @type {(version: string, changelog: string) => string | undefined}
 */
export const notesOf = (version, changelog) =>
  changelog
    .split(/^## /m)
    .find((section) => section.startsWith(`${version}\n`))
    ?.slice(version.length)
    .trim();

/**
 * Packs the website and the npm package.
 *
 * @param {Release} release
 */
async function website({ version }) {
  await buildAll(PUBLISHED);
  await archive(`${PACKAGE}-website`, '.', ['dist']);
  await must('npm', ['pack', './dist/embed', '--pack-destination', FILES]);
  writeChecksum(`${PACKAGE}-${version}.tgz`);
}

/** Packs `raft` for this system. scripts/install-raft.sh asks for the archive's name. */
async function program() {
  await must('cargo', ['build', '--release', '--locked', '--package', 'raft-cli']);
  const raft = cargoTarget('release/raft');
  if (type() === 'Linux') checkGlibc(ask('readelf', ['--version-info', '--wide', raft]) ?? '');
  await must(raft, ['check', 'scenarios']);
  const licences = ['LICENSE-MIT', 'LICENSE-APACHE'];
  for (const name of licences) copyFileSync(name, cargoTarget(`release/${name}`));
  await installPackages();
  writeFileSync(cargoTarget(`release/${NOTICES_FILE}`), noticesText(await programNotices()));
  await archive(`raft-${type()}-${machine()}`, cargoTarget('release'), ['raft', ...licences, NOTICES_FILE]);
}

/**
 * Stops if a program would not start on the oldest supported Linux.
 *
 * @param {string} versionInfo the output of `readelf --version-info`
 */
export function checkGlibc(versionInfo) {
  // Names sort after numbers. That is right for GLIBC_ABI_DT_RELR, which came with 2.36.
  const { compare } = new Intl.Collator('en', { numeric: true });
  const newest = versionInfo
    .match(/\bGLIBC_[\w.]+/g)
    ?.sort(compare)
    .at(-1);
  if (newest === undefined) throw new Stop('readelf found no glibc version in raft: is binutils installed?');
  if (compare(newest, OLDEST_GLIBC) > 0)
    throw new Stop(
      `raft needs ${newest}, but must run with ${OLDEST_GLIBC}: build it on Debian 12 or Ubuntu 22.04.`,
    );
}

/**
 * Publishes the packed files as a release on GitHub. It starts as a draft, because an immutable release accepts no files once it is published.
 *
 * @param {Release} release
 */
async function github({ tag, notes, dryRun }) {
  if (!existsSync(FILES))
    throw new Stop('Nothing has been packaged: run the step "website" or "program" first.');
  const files = readdirSync(FILES).map((name) => `${FILES}/${name}`);
  if (dryRun.length > 0) return say(`The release ${tag} would get:\n${files.join('\n')}\n\n${notes}`);
  const isDraft = ask('gh', ['release', 'view', tag, '--json', 'isDraft', '--jq', '.isDraft']);
  if (isDraft === 'false') return say(`GitHub has the release ${tag} already`);
  if (isDraft === undefined)
    await must('gh', ['release', 'create', tag, '--draft', '--verify-tag', '--title', tag, '--notes', notes]);
  await must('gh', ['release', 'upload', tag, '--clobber', ...files]);
  await must('gh', ['release', 'edit', tag, '--draft=false']);
}

/**
 * Publishes the package that `website` has packed.
 *
 * @param {Release} release
 */
async function npm({ version, dryRun }) {
  if (ask('npm', ['view', `${PACKAGE}@${version}`, 'version']) === version)
    return say(`npm has ${PACKAGE} ${version} already`);
  await must('npm', ['publish', `./${FILES}/${PACKAGE}-${version}.tgz`, '--access', 'public', ...dryRun]);
}

/** @param {Release} release */
async function crate({ version, dryRun }) {
  // Without `--registry`, Cargo would find the crate in this workspace.
  if (ask('cargo', ['info', '--registry', 'crates-io', `${CRATE}@${version}`]) !== undefined)
    return say(`crates.io has ${CRATE} ${version} already`);
  // Only the clone knows its address, so the manifest names the repository just while it is published. That takes `--allow-dirty`, which
  // must not let any other change through.
  const folder = `crates/${CRATE}`;
  if (ask('git', ['status', '--porcelain', folder, 'Cargo.toml']) !== '')
    throw new Stop(`${folder} or Cargo.toml has changes that are not committed.`);
  const file = `${folder}/Cargo.toml`;
  const manifest = readFileSync(file, 'utf8');
  writeFileSync(file, withAddress(manifest, gitHubAddress()));
  try {
    await must('cargo', ['publish', '--locked', '--allow-dirty', '--package', CRATE, ...dryRun]);
  } finally {
    writeFileSync(file, manifest);
  }
}

/**
 * A crate's manifest with the project's repository and website, if they are known.
 *
 * @type {(manifest: string, address: { repository: string, homepage: string } | null) => string}
 */
export function withAddress(manifest, address) {
  if (address === null) return manifest;
  const fields = `repository = "${address.repository}"\nhomepage = "${address.homepage}"`;
  return manifest.replace(/^\[package\]$/m, `[package]\n${fields}`);
}

/** @type {(name: string, folder: string, content: string[]) => Promise<void>} */
async function archive(name, folder, content) {
  mkdirSync(FILES, { recursive: true });
  await must('tar', ['-czf', `${FILES}/${name}.tar.gz`, '-C', folder, ...content]);
  writeChecksum(`${name}.tar.gz`);
}

/**
 * In the format of `shasum`, so that `shasum -c` checks it.
 *
 * @param {string} name
 */
function writeChecksum(name) {
  const file = `${FILES}/${name}`;
  const sum = createHash('sha256').update(readFileSync(file)).digest('hex');
  writeFileSync(`${file}.sha256`, `${sum}  ${name}\n`);
  say(`Packed ${file}`);
}

/** @type {(program: string, args: string[]) => Promise<void>} */
async function must(program, args) {
  if (!(await run(program, args))) throw new Stop(`"${program} ${args[0]}" failed: see above.`);
}
