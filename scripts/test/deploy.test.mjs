// What a deploy keeps of the website that it replaces. www/test/website/deploy.spec.ts opens such a website in a browser.

import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { projectAddress } from '../site/project-address.mjs';
import { KEPT_BUILDS, prepareDeploy } from '../tasks/deploy.mjs';
import { serve } from '../tasks/server.mjs';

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

test('a website that outgrows its host is not left ready to upload', async () => {
  build('dist', 1);
  writeFileSync(at('dist/assets/large.js'), Buffer.alloc(1_500_000));
  await expect(prepareDeploy(at('dist'), at('host/raft'), at('next'), 1)).rejects.toThrow(
    'would have 2 MB, and GitHub Pages takes at most 1 MB',
  );
  expect(readdirSync(root)).not.toContain('next');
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
