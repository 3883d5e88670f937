// @ts-check
// Runs the real scripts as separate processes in a fresh folder, with fake-tool.sh in place of the slow tools.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

let clone = '';
/** @type {(() => void)[]} */
let killers = [];

/** @type {(file: string, text?: string) => void} */
const write = (file, text = '') => writeFileSync(join(clone, file), text);
/** @type {(file: string) => string} */
const read = (file) => readFileSync(join(clone, file), 'utf8');
/** @type {(step: string) => number} */
const count = (step) =>
  read('steps')
    .split('\n')
    .filter((line) => line === step).length;
/** @type {(step: string) => void} */
const release = (step) => rmSync(join(clone, `hold-${step}`));
/** @type {(check: () => void) => Promise<void>} */
const until = (check) => vi.waitFor(check, { timeout: 50_000 });
/** @type {(step: string, times?: number) => Promise<void>} */
const begun = (step, times = 1) => until(() => expect(count(step)).toBe(times));

beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), 'side by side '));
  for (const path of [
    'scripts/run.mjs',
    'scripts/site',
    'scripts/tasks',
    'www/run/scenario/escape-html.ts',
    'Cargo.toml',
  ])
    cpSync(path, join(clone, path), { recursive: true });
  for (const tool of ['npm', 'cargo', 'rustc', 'cc'])
    cpSync('scripts/test/fake-tool.sh', join(clone, 'bin', tool));
  write('bin/libcore-wasm.rlib');
  write('steps');
  // The server needs the real package `send`. The fake npm replaces only the `node_modules` at the root.
  mkdirSync(join(clone, 'scripts/node_modules'));
  symlinkSync(resolve('node_modules/send'), join(clone, 'scripts/node_modules/send'));
  // These import npm packages.
  write(
    'scripts/site/question-pages.mjs',
    `import { mkdirSync } from 'node:fs';
    export function loadDrawer() {}
    export const writeQuestions = (site) => mkdirSync(site + '/questions', { recursive: true });`,
  );
  write(
    'scripts/site/early-answers.mjs',
    `export const earlyAnswers = () => (path) => (path === '/questions/' ? 'early' : undefined);`,
  );
  write('scripts/site/site.mjs', 'export function writeSite() {}');
  write('scripts/site/service-worker.mjs', 'export function writeServiceWorker() {}');
});

afterEach(() => {
  for (const kill of killers) kill();
  killers = [];
  rmSync(clone, { recursive: true, maxRetries: 5 });
});

/** @param {string} command */
function npm(command) {
  const PATH = `${clone}/bin:${process.env.PATH}`;
  const env = { ...process.env, PATH, CARGO_TARGET_DIR: 'elsewhere', PORT: '0', CI: '1' };
  const child = spawn(process.execPath, ['scripts/run.mjs', command], { cwd: clone, env, detached: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += text;
    });
  /** @param {NodeJS.Signals} signal */
  const killGroup = (signal) => {
    try {
      process.kill(-Number(child.pid), signal);
    } catch {
      // It has ended already.
    }
  };
  killers.push(() => killGroup('SIGKILL'));
  return {
    child,
    killGroup,
    status: once(child, 'exit').then(([status]) => status),
    /** @param {string} text */
    says: (text) => until(() => expect(output).toContain(text)),
    url: () => /http:\S+/.exec(output)?.[0] ?? '',
  };
}

test('a second command waits for the installation of the first, and repeats no step', async () => {
  write('hold-install-all');
  const first = npm('start');
  await begun('install-all');
  const second = npm('start');
  await second.says('Waiting for another npm command');
  expect(await (await fetch(first.url())).text()).toBe('page');
  release('install-all');
  for (const command of [first, second]) await command.says('All parts are ready');
  expect(['install-page', 'install-all', 'bundle-draft', 'bundle-embed'].map(count)).toEqual([1, 1, 1, 1]);
});

test('the draft and the published build share their modules', async () => {
  await npm('start').says('All parts are ready');
  expect(count('compile-page')).toBe(3); // the engine twice, which Cargo finds fresh, and then the tools
  expect(await npm('build').status).toBe(0);
  expect(count('compile-page')).toBe(3);
});

test('the engine of `npm run dev` does not get into a website that is being built', async () => {
  write('hold-bundle-production');
  const build = npm('build');
  await begun('bundle-production');
  const dev = npm('dev');
  await dev.says('uses another build');
  release('bundle-production');
  expect(await build.status).toBe(0);
  await until(() => expect(read('www/pkg/raft_wasm.js')).toBe('watch'));
  expect(read('dist/index.html')).toBe('page');
});

test('Questions opens before the other parts are built', async () => {
  mkdirSync(join(clone, 'early/questions'), { recursive: true });
  write('early/questions/index.html', 'early');
  write('hold-install-all');
  const start = npm('start');
  await begun('install-all');
  expect(await (await fetch(`${start.url()}questions/`)).text()).toBe('early');
  for (const path of ['docs/', 'search/answers.json'])
    expect((await fetch(start.url() + path, { method: 'HEAD' })).status).toBe(202);
});

test('a command waits for the child of a killed command, and then repeats its step', async () => {
  write('hold-install-all');
  const killed = npm('build');
  await begun('install-all');
  killed.child.kill('SIGKILL');
  await killed.status;
  const build = npm('build');
  await build.says('installs npm packages');
  expect(count('install-all')).toBe(1);
  release('install-all');
  expect(await build.status).toBe(0);
  expect(count('install-all')).toBe(2);
});

test('after Ctrl-C during the full installation, the packages of the page are installed again', async () => {
  write('hold-install-all');
  const interrupted = npm('start');
  await begun('install-all');
  interrupted.killGroup('SIGINT');
  await interrupted.status;
  release('install-all');
  write('index.html', 'edited');
  await npm('start').says('All parts are ready');
  expect(count('install-page')).toBe(2);
});

test('the server rebuilds a draft that a killed command has emptied', async () => {
  const start = npm('start');
  await start.says('All parts are ready');
  write('index.html', 'edited');
  write('hold-bundle-draft');
  const killed = npm('start');
  await begun('bundle-draft', 2);
  expect((await fetch(start.url(), { method: 'HEAD' })).status).toBe(202);
  killed.killGroup('SIGKILL');
  release('bundle-draft');
  expect(await (await fetch(start.url())).text()).toBe('page');
});
