// What a deploy keeps of the website that it replaces. www/test/website/deploy.spec.ts opens such a website in a browser.

import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { KEPT_BUILDS, prepareDeploy } from '../lib/deploy.mjs';
import { projectAddress } from '../lib/project-address.mjs';
import { writeReleaseCopy } from '../lib/release-copy.mjs';
import { buildOrDownload } from '../lib/releases.mjs';
import { serve } from '../lib/server.mjs';
import { Stop } from '../lib/shell.mjs';

let root;
const at = (path) => join(root, path);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'deploy-'));
  mkdirSync(at('host/raft'), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

/** A build whose files contain their own names. */
function build(folder, n) {
  rmSync(at(folder), { recursive: true, force: true });
  for (const file of [
    `page-${n}.html`,
    'assets/shared.js',
    `assets/page-${n}.js`,
    `embed/assets/part-${n}.js`,
  ]) {
    mkdirSync(dirname(at(`${folder}/${file}`)), { recursive: true });
    writeFileSync(at(`${folder}/${file}`), file);
  }
}

/** Replaces all files of the website, as a static host does. */
async function deploy(n, published = at('host/raft')) {
  build('dist', n);
  await prepareDeploy(at('dist'), published, at('next'));
  rmSync(at('host/raft'), { recursive: true, force: true });
  cpSync(at('next'), at('host/raft'), { recursive: true });
}

const buildsIn = (folder) =>
  readdirSync(at(`host/raft/${folder}`))
    .flatMap((name) => /\d+/.exec(name)?.map(Number) ?? [])
    .sort((a, b) => a - b);

test('deploys in quick succession keep the hashed files of all, and nothing else', async () => {
  const { address, close } = await serve(at('host'), '0');
  try {
    for (const n of [1, 2, 3]) await deploy(n, `${address}raft`);
  } finally {
    close();
  }
  expect([buildsIn('assets'), buildsIn('embed/assets'), buildsIn('.')]).toEqual([[1, 2, 3], [1, 2, 3], [3]]);
  expect(readFileSync(at('host/raft/embed/assets/part-1.js'), 'utf8')).toBe('embed/assets/part-1.js');
});

test('the oldest build goes, and a deploy that changes no hashed file does not count', async () => {
  for (let n = 1; n <= KEPT_BUILDS + 3; n += 1) await deploy(n);
  await deploy(KEPT_BUILDS + 3);
  const kept = Array.from({ length: KEPT_BUILDS + 1 }, (_, n) => n + 3);
  expect(buildsIn('assets')).toEqual(kept);
  await deploy(5); // a rollback
  expect(buildsIn('embed/assets')).toEqual(kept);
});

test('a directory that was copied by hand needs no list', async () => {
  build('host/raft', 1);
  await deploy(2);
  expect(buildsIn('assets')).toEqual([1, 2]);
});

test('a listed file that is gone is forgotten', async () => {
  await deploy(1);
  rmSync(at('host/raft/assets/page-1.js'));
  await deploy(2);
  expect(readFileSync(at('host/raft/hashed-files.json'), 'utf8')).not.toContain('page-1');
});

test.each(['<!doctype html>', '{}', '[["assets/../index.html"]]'])(
  '%s is refused as a list',
  async (list) => {
    await deploy(1);
    writeFileSync(at('host/raft/hashed-files.json'), list);
    await expect(deploy(2)).rejects.toThrow('is not a list of hashed files');
  },
);

test.each(['{"message":"Not Found","status":"404"}', 'null', 'ann.example/raft', 'package.json'])(
  '%s is refused as the published website',
  async (published) => {
    await expect(deploy(1, published)).rejects.toThrow('Expected the URL or the directory');
  },
);

test('a hosted playground without a list stops the deploy', async () => {
  build('host/raft', 1);
  writeFileSync(at('host/raft/embed/raft-playground.js'), '');
  const { address, close } = await serve(at('host'), '0');
  onTestFinished(close);
  await expect(deploy(2, `${address}raft`)).rejects.toThrow('its files would be lost');
});

test('a page in place of a script is not kept', async () => {
  await deploy(1);
  const headers = (path) => (path.endsWith('page-1.js') ? { 'Content-Type': 'text/html' } : {});
  const { address, close } = await serve(at('host'), '0', headers);
  onTestFinished(close);
  await deploy(2, `${address}raft`);
  expect([buildsIn('assets'), buildsIn('embed/assets')]).toEqual([[2], [1, 2]]);
});

test('a host that fails stops the deploy', async () => {
  const server = createServer((_, response) => response.writeHead(503).end());
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    await expect(deploy(1, `http://127.0.0.1:${server.address().port}/`)).rejects.toThrow('status 503');
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

const COPY = 'host/raft/releases/0.1.0';

/** Publishes a release. Returns a function that gets it again, although it no longer builds. */
async function publishRelease() {
  build('old', 1);
  writeFileSync(at('old/index.html'), '<title>Old</title><link rel="canonical" href="/" />');
  writeFileSync(at('old/.stamp'), '');
  writeReleaseCopy(at('old'), at(COPY), 'abc');
  rmSync(at(`${COPY}/.stamp`)); // as GitHub Pages does
  const { address, close } = await serve(at('host'), '0');
  onTestFinished(close);
  const fail = () => Promise.reject(new Stop('It does not build.'));
  return () => buildOrDownload({ name: '0.1.0', commit: 'abc' }, at('again'), `${address}raft/`, fail);
}

test('a release that no longer builds comes from the website, and stays out of search engines', async () => {
  const getRelease = await publishRelease();
  await getRelease();
  writeReleaseCopy(at('again'), at('next'), 'abc');
  expect(readFileSync(at('next/index.html'), 'utf8')).toBe(
    '<meta name="robots" content="noindex" /><title>Old</title>',
  );
  for (const file of ['index.html', 'release-files.json', 'embed/assets/part-1.js'])
    expect(readFileSync(at(`next/${file}`))).toEqual(readFileSync(at(`${COPY}/${file}`)));
});

test.each([
  [{ commit: 'abc', files: ['index.html', 'gone.js'] }, 'lacks gone.js'],
  [{ commit: 'abc', files: ['index.html', '../index.html'] }, 'no valid'],
  [{ commit: 'other', files: ['index.html'] }, 'no valid'],
  [null, 'no valid'],
])('the published copy %j of a release is refused', async (list, reason) => {
  const getRelease = await publishRelease();
  writeFileSync(at(`${COPY}/release-files.json`), JSON.stringify(list));
  await expect(getRelease()).rejects.toThrow(reason);
});

test('a release that does not build is left out with a warning, unless the website may have it', async () => {
  mkdirSync(at('clone'));
  cpSync('scripts', at('clone/scripts'), { recursive: true }); // without the history, no release builds
  cpSync('package.json', at('clone/package.json'));
  const { address, close } = await serve(at('host'), '0');
  onTestFinished(close);
  const buildEarlier = () =>
    promisify(execFile)(process.execPath, ['scripts/run.mjs', 'earlier-release', '0.1.0'], {
      cwd: at('clone'),
      env: { ...process.env, WEBSITE_URL: `${address}raft/` },
    });
  expect((await buildEarlier()).stderr).toContain('Release 0.1.0 is left out');
  close();
  await expect(buildEarlier()).rejects.toThrow('could not be downloaded');
});

test.each([
  ['git@github.com:Ann/raft.git', 'https://ann.github.io/raft/'],
  ['https://github.com/Ann/Ann.github.io.git', 'https://ann.github.io/'],
  ['https://github.com/ann/bob.github.io', 'https://ann.github.io/bob.github.io/'],
])('%s is published at %s', (remote, homepage) => {
  expect(projectAddress(remote, '').homepage).toBe(homepage);
});

test('a website can have its own address, with or without GitHub', () => {
  expect(projectAddress('git@github.com:ann/raft.git', 'https://raft.example')).toEqual({
    repository: 'https://github.com/ann/raft',
    homepage: 'https://raft.example/',
  });
  expect(projectAddress('/srv/raft', 'https://ann.example/raft/')).toEqual({
    repository: null,
    homepage: 'https://ann.example/raft/',
  });
  expect(() => projectAddress('', 'raft.example')).toThrow('WEBSITE_URL must be a URL');
});
