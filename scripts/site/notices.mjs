// @ts-check
// Third-party licence notices. Vite says which modules a bundle contains, and Cargo which crates a program links.
// The build fails if a bundled package has no licence file, or if a WebAssembly file has an unknown origin. Rust's standard library and
// the C library inside QuickJS are not packages, so their notices are kept in `licences/`.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

const HEADER =
  'Raft Playground is licensed under MIT or Apache-2.0. It contains the following third-party software.';
const SEPARATOR = `\n\n${'='.repeat(100)}\n`;
const COASTS = 'The coasts\n\nMade with Natural Earth (public domain), and simplified.';
const ROUND_TRIPS = `The round trips between cities

A selection from "Azure network round-trip latency statistics" of 2 July 2026, © Microsoft (https://github.com/MicrosoftDocs/azure-docs).
Licensed under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/).`;
const WASM = 'wasm32-unknown-unknown';

/**
 * One text with each notice once.
 *
 * @param {string[]} notices
 */
export const noticesText = (notices) => `${[HEADER, ...[...new Set(notices)].sort()].join(SEPARATOR)}\n`;

/**
 * A Vite plugin that adds the notices of a build to the file in its output directory, which several builds may share. List the same
 * instance in `worker.plugins`, because Vite bundles workers separately.
 *
 * @returns {import('vite').Plugin}
 */
export function thirdPartyNotices() {
  /** @type {string[]} */
  const modules = [];
  return {
    name: 'third-party-notices',
    generateBundle() {
      modules.push(...this.getModuleIds());
    },
    writeBundle({ dir = '.' }) {
      const file = join(dir, NOTICES_FILE);
      const earlier = existsSync(file) ? read(file).split(SEPARATOR).slice(1) : [];
      writeFileSync(file, noticesText([...earlier, ...bundleNotices(modules)]));
    },
  };
}

/**
 * The notices for the modules of a bundle, including what was compiled into them beforehand.
 *
 * @param {Iterable<string>} modules Vite's ids
 */
export function bundleNotices(modules) {
  const notices = [];
  const packages = new Set();
  const crates = new Set();
  for (const id of modules) {
    if (id.startsWith('\0')) continue; // made by a plugin
    const file = id.replace(/\?.*/, '');
    const crate = /\/www\/pkg\/(\w+)_bg\.wasm(\.bin)?$/.exec(file)?.[1];
    const folder = /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0];
    if (crate) crates.add(crate.replaceAll('_', '-'));
    else if (file.endsWith('/quickjs.wasm')) {
      packages.add('node_modules/quickjs-wasi');
      notices.push(quickjsNotice(WASM), `wasi-libc\n\n${read('scripts/site/licences/wasi-libc.txt')}`);
    } else if (file.endsWith('.wasm'))
      throw new Error(`scripts/site/notices.mjs does not know what ${file} contains.`);
    else if (file.endsWith('/generated/program-reader.js')) packages.add('node_modules/acorn');
    else if (file.endsWith('/generated/coasts.ts'))
      notices.push(COASTS, notice('world-atlas', 'ISC', 'node_modules/world-atlas'));
    else if (file.endsWith('/regions/cities.ts')) notices.push(ROUND_TRIPS);
    else if (folder) packages.add(folder);
  }
  for (const folder of packages) {
    const { name, version, license } = JSON.parse(read(`${folder}/package.json`));
    // This package states its licence only in the header of its script.
    if (name === 'xz-decompress')
      notices.push(`${name} ${version} (${license})\n\n${read(`scripts/site/licences/${name}.txt`)}`);
    else notices.push(notice(`${name} ${version}`, license, folder));
  }
  if (crates.size > 0) notices.push(...crateNotices([...crates], WASM));
  return notices;
}

/** The notices for `raft` on this system: its crates, QuickJS, and the scripts that it embeds. */
export async function programNotices() {
  const { build } = await import('vite');
  const host = /^host: (.+)/m.exec(cargo(['--version', '--verbose']))?.[1] ?? '';
  const notices = [...crateNotices(['raft-cli'], host), quickjsNotice(host)];
  for (const mode of ['pictures', 'reader', 'host']) {
    const built = await build({ mode, logLevel: 'error', build: { write: false } });
    const [script] = /** @type {import('vite').Rolldown.RolldownOutput} */ (built).output;
    notices.push(...bundleNotices(script.moduleIds));
  }
  return notices;
}

/** @type {(roots: string[], target: string) => string[]} */
function crateNotices(roots, target) {
  // `cargo metadata` alone would add what only other crates of the workspace enable.
  const options = ['--locked', '--edges=normal,no-proc-macro', '--prefix=none', `--target=${target}`];
  const tree = cargo(['tree', ...options, ...roots.map((name) => `--package=${name}`)]);
  const linked = new Set(tree.match(/^\S+ \S+/gm));
  const notices = [`The Rust standard library\n\n${read('scripts/site/licences/rust.txt')}`];
  for (const { name, version, license, source, manifest_path } of allCrates(target)) {
    if (source === null || !linked.has(`${name} v${version}`)) continue;
    // Only the main crate of rquickjs is published with the licence file of their repository.
    const folder = name.startsWith('rquickjs-') ? crateFolder('rquickjs', target) : dirname(manifest_path);
    notices.push(notice(`${name} ${version}`, license, folder));
  }
  return notices;
}

/**
 * The npm package of QuickJS has only the licence of its wrapper, so the page uses the crate's copy too.
 *
 * @param {string} target
 */
const quickjsNotice = (target) =>
  notice('QuickJS-NG', 'MIT', `${crateFolder('rquickjs-sys', target)}/quickjs`);

/** @type {(title: string, licence: string, folder: string) => string} */
function notice(title, licence, folder) {
  let files = readdirSync(folder).filter((name) => /^(licen[cs]e|copying|copyright|notice)/i.test(name));
  if (!files.some((name) => /^(licen|copying)/i.test(name)))
    throw new Error(`${title} is bundled, but ${folder} has no licence file.`);
  // Where there is a choice, MIT is taken: the Apache licence is ten times as long.
  if (!/AND \(?Apache|Apache-2\.0 AND/.test(licence) && files.some((name) => name.includes('MIT')))
    files = files.filter((name) => !/apache/i.test(name));
  return [`${title} (${licence})`, ...files.sort().map((name) => read(join(folder, name)))].join('\n\n');
}

/** @typedef {{ name: string, version: string, license: string, source: string | null, manifest_path: string }} Crate */

/** @type {Record<string, Crate[]>} */
const cratesByTarget = {};

/** @type {(target: string) => Crate[]} */
function allCrates(target) {
  const command = ['metadata', '--locked', '--format-version=1', `--filter-platform=${target}`];
  cratesByTarget[target] ??= /** @type {Crate[]} */ (JSON.parse(cargo(command)).packages);
  return cratesByTarget[target];
}

/** @type {(name: string, target: string) => string} */
function crateFolder(name, target) {
  const crate = allCrates(target).find((one) => one.name === name);
  if (!crate) throw new Error(`A licence notice comes from the crate ${name}, which is no longer used.`);
  return dirname(crate.manifest_path);
}

/** @param {string[]} args */
const cargo = (args) => execFileSync('cargo', args, { encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });

/** @param {string} file */
const read = (file) => readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
