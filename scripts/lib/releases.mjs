// Builds the earlier releases of the page into `dist/releases/`. Links say which release made them. If a run differs today, the page offers to
// open it there. Where a release has several builds, it asks the engine of each for the run's fingerprint.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildAll } from './build.mjs';
import { PUBLISHED } from './builds.mjs';
import { digest, ifChanged } from './if-changed.mjs';
import { locked } from './lock.mjs';
import { gitHubAddress, projectAddress } from './project-address.mjs';
import { downloadReleaseCopy, NeverPublished, writeReleaseCopy } from './release-copy.mjs';
import { run, Stop, say, warn } from './shell.mjs';

/** The commits that were published with each version, the newest first. */
const RELEASES = 'scripts/releases.json';

/** Builds the website, and all earlier releases from the repository's history. */
export async function releases() {
  await buildAll(PUBLISHED);
  await locked('releases', addReleases);
}

/** Builds one earlier release into `target/releases/`. `--list` prints them all as JSON, for the matrix of a workflow. */
export async function earlierRelease(name = process.argv[3]) {
  const all = earlierBuilds();
  if (name === '--list') return console.log(JSON.stringify(all));
  const release = all.find((one) => one.name === name);
  if (release === undefined)
    throw new Stop(
      `Usage: node scripts/run.mjs earlier-release --list|${all.map((one) => one.name).join('|')}`,
    );
  await locked('releases', () => buildUnlessCached(release));
}

function earlierBuilds() {
  const address = gitHubAddress();
  return builds(JSON.parse(readFileSync(RELEASES, 'utf8'))).map((release) => ({
    ...release,
    inputs: digest([], JSON.stringify([release, address])),
  }));
}

/** Returns the folder of the build, or `null` if the website has to do without it. */
async function buildUnlessCached(release) {
  const built = `target/releases/${release.name}`;
  try {
    await ifChanged(`${built}/.stamp`, release.inputs, () =>
      buildOrDownload(release, built, projectAddress()?.homepage),
    );
    return built;
  } catch (error) {
    if (!(error instanceof NeverPublished)) throw error;
    warn(`Release ${release.name} is left out: it does not build, and was never published.`);
    return null;
  }
}

/** A release that no longer builds must not block the website, if that has a copy of it. */
export async function buildOrDownload(release, output, homepage, build = buildRelease) {
  try {
    await build(release, output);
  } catch (error) {
    if (!(error instanceof Stop) || homepage === undefined) throw error;
    say(`${error.message} Downloading its published copy instead`);
    await downloadReleaseCopy(`${homepage}releases/${release.name}/`, output, release.commit);
  }
}

async function addReleases() {
  const names = [];
  for (const release of earlierBuilds()) {
    const built = await buildUnlessCached(release);
    if (built === null) continue;
    writeReleaseCopy(built, `dist/releases/${release.name}`, release.commit);
    names.push(release.name);
  }
  writeFileSync('dist/releases/versions.txt', names.join('\n'));
}

/** The name of each build's folder: the version for its newest build, and with the commit for the others. */
export const builds = (commitsByVersion) =>
  Object.entries(commitsByVersion).flatMap(([version, commits]) =>
    commits.map((commit, n) => ({
      name: n === 0 ? version : `${version}-${commit.slice(0, 7)}`,
      commit,
      hasSiblings: commits.length > 1,
    })),
  );

async function buildRelease({ name, commit, hasSiblings }, output) {
  say(`Building release ${name}`);
  const folder = mkdtempSync(join(tmpdir(), 'raft-release-'));
  try {
    if (!(await run('git', ['worktree', 'add', '--detach', '--force', folder, commit]))) {
      throw new Stop(`Commit ${commit} is missing: use a full clone, not a shallow one.`);
    }
    // The scripts of earlier releases look for Cargo's output only there.
    const env = { CARGO_TARGET_DIR: join(folder, 'target') };
    if (!(await run('npm', ['--prefix', folder, 'run', 'build'], env))) {
      throw new Stop(`Release ${name} could not be built: see above.`);
    }
    rmSync(output, { recursive: true, force: true });
    cpSync(join(folder, 'dist'), output, { recursive: true });
    for (const file of hasSiblings ? ['raft_wasm.js', 'raft_wasm_bg.wasm'] : [])
      cpSync(join(folder, 'www/pkg', file), `${output}/engine/${file}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
    await run('git', ['worktree', 'prune']);
  }
}
