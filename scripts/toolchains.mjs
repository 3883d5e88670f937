// Builds small pages with the package of the element, one for each toolchain in examples/toolchains, and uses a run and a puzzle in each.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from '@playwright/test';
import { requireBrowser } from './tasks/browser.mjs';
import { serve } from './tasks/server.mjs';
import { run, Stop, say } from './tasks/shell.mjs';

const NEXT_PORT = '4173';
const VITE_PORT = '4174';

const folder = mkdtempSync(join(tmpdir(), 'toolchains-'));
const inFolder = (name) => join(folder, name);
const QUIET = ['--prefix', folder, '--no-audit', '--no-fund'];

/** Starts a program of the examples in its folder. */
function start(name, program, ...args) {
  const PATH = `${inFolder('node_modules/.bin')}:${process.env.PATH}`;
  const env = { ...process.env, PATH, NEXT_TELEMETRY_DISABLED: '1', ASTRO_TELEMETRY_DISABLED: '1' };
  return spawn(program, args, { cwd: inFolder(name), env, stdio: 'inherit' });
}

async function install(...args) {
  if (!(await run('npm', ['install', '--no-save', ...QUIET, ...args])))
    throw new Stop('The package could not be installed.');
}

async function installPacked() {
  const packages = mkdtempSync(inFolder('package-'));
  await run('npm', ['pack', '--silent', './dist/embed', '--pack-destination', packages]);
  await install(join(packages, readdirSync(packages)[0]));
}

/** npm clones the last commit, and compiles its engine. */
async function installFromGit() {
  const url = `git+${pathToFileURL('.').href}`;
  rmSync(inFolder('node_modules/raft-playground'), { recursive: true });
  await run('npm', ['pkg', 'set', '--json', '--prefix', folder, `allowScripts={"${url}":true}`]);
  await install('--allow-git=root', url);
}

async function build(name, program, ...args) {
  say(name);
  const [code] = await once(start(name, program, ...args), 'close');
  if (code !== 0) throw new Stop(`${name} could not build the page.`);
}

async function solvePuzzle(page) {
  const text = readFileSync('examples/puzzle.raft', 'utf8');
  await page.evaluate((textContent) => {
    const element = Object.assign(document.createElement('raft-playground'), { id: 'puzzle', textContent });
    document.body.prepend(element);
  }, text);
  const puzzle = page.locator('#puzzle');
  for (const name of ['Run for leader…', 'Select C', 'All of them', 'Replicate…', 'All of them'])
    await puzzle.getByRole('button', { name, exact: true }).click();
  await puzzle.getByText('Solved in 2 moves').waitFor();
}

async function usePage(browser, name, address) {
  const page = await browser.newPage();
  const errors = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  for (let tries = 0; ; tries++) {
    const answer = await page.goto(address).catch(() => null);
    if (answer?.ok()) break;
    if (tries === 60) throw new Stop(`${name} does not answer.`);
    await new Promise((resolve) => setTimeout(resolve, 500)); // the server starts
  }
  await page.getByRole('button', { name: 'Play', disabled: false }).waitFor();
  // This view needs the parts that load on demand.
  await page.locator('raft-playground').evaluate((element) => element.setAttribute('view', 'cluster'));
  await page.getByRole('button', { name: /^S1, / }).click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await page.getByRole('button', { name: /^S1, .*crashed/ }).waitFor();
  await solvePuzzle(page);
  await page.close();
  if (errors.length > 0) throw new Stop(`${name}: ${errors.join('\n')}`);
  console.log(`✓ ${name}: a server crashed, and a puzzle was solved`);
}

const started = [];
const browser = await chromium.launch({ executablePath: await requireBrowser() });
try {
  cpSync('examples/toolchains', folder, { recursive: true });
  say('Installing the toolchains');
  if (!(await run('npm', ['ci', ...QUIET]))) throw new Stop('The toolchains could not be installed.');
  await installPacked();

  await build('vite', 'vite', 'build', '--base', './');
  await build('webpack', 'webpack', '--mode', 'production', '--entry', './main.js', '--output-path', '.');
  await build('next', 'next', 'build');
  await build('eleventy', 'eleventy');
  await build('astro', 'astro', 'build');
  await build('react-router', 'react-router', 'build');

  for (const [name, built] of [
    ['vite', 'vite/dist'],
    ['webpack', 'webpack'],
    ['eleventy', 'eleventy/_site'],
    ['astro', 'astro/dist'],
    ['react-router', 'react-router/build/client'],
  ]) {
    const { address, close } = await serve(inFolder(built), '0');
    started.push(close);
    await usePage(browser, name, address);
  }
  await installFromGit();
  await build('eleventy', 'eleventy', '--output=_again');
  const { address, close } = await serve(inFolder('eleventy/_again'), '0');
  started.push(close);
  await usePage(browser, 'eleventy, package from a git URL', address);

  const next = start('next', 'next', 'start', '--hostname', 'localhost', '--port', NEXT_PORT);
  started.push(() => next.kill());
  await usePage(browser, 'next', `http://localhost:${NEXT_PORT}/`);
  const vite = start('vite', 'vite', '--port', VITE_PORT);
  started.push(() => vite.kill());
  await usePage(browser, 'vite, development', `http://localhost:${VITE_PORT}/`);
} catch (error) {
  console.error(error instanceof Stop ? `\n${error.message}` : error);
  process.exitCode = 1;
} finally {
  await browser.close();
  for (const end of started) end();
  rmSync(folder, { recursive: true, force: true });
}
