import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serve } from '../tasks/server.mjs';

let folder;
let server;

beforeAll(async () => {
  const outer = mkdtempSync(join(tmpdir(), 'served-'));
  folder = join(outer, 'dist');
  mkdirSync(folder);
  writeFileSync(join(outer, 'secret.txt'), 'not for the web');
  writeFileSync(join(folder, 'index.html'), '<h1>here</h1>');
  writeFileSync(join(folder, 'engine.wasm'), 'wasm');
  server = await serve(folder, '0');
});

afterAll(() => server.close());

/** Requests a path unchanged. `fetch` would normalize it first. */
function get(path) {
  return new Promise((resolve, reject) => {
    request(server.address, { path }, (response) => {
      response.resume().on('end', () => resolve([response.statusCode, response.headers['content-type']]));
    })
      .on('error', reject)
      .end();
  });
}

test('the address of a folder returns its index.html', async () => {
  expect(await get('/')).toEqual([200, 'text/html; charset=utf-8']);
});

test('WebAssembly has the media type that browsers need to compile it during the download', async () => {
  expect(await get('/engine.wasm')).toEqual([200, 'application/wasm']);
});

test.each([
  '/../secret.txt',
  '/%2e%2e/secret.txt',
  '/..%2fsecret.txt',
  '//../secret.txt',
  '/%00',
  '/%',
  '/none',
])('%s is not found', async (path) => {
  expect((await get(path))[0]).toBe(404);
});

test('if the requested port is busy, the error message names it', async () => {
  const { port } = new URL(server.address);
  await expect(serve('.', port)).rejects.toThrow(`Port ${port} is busy: choose another with PORT=….`);
});

test('if the requested port is invalid, the error message names it', async () => {
  await expect(serve('.', '80a')).rejects.toThrow('PORT=80a is not a valid port');
});

test('a file that is being built is sent when it is ready, and HEAD says that it is not', async () => {
  let finish;
  const step = new Promise((resolve) => {
    finish = resolve;
  });
  const { address, close } = await serve(folder, '0', {}, (path) => (path === '/late.js' ? step : undefined));
  const status = async (path) => (await fetch(address + path, { method: 'HEAD' })).status;
  const waiting = fetch(`${address}late.js?v=1`);
  expect([await status('late.js'), await status('engine.wasm')]).toEqual([202, 200]);
  writeFileSync(join(folder, 'late.js'), 'built');
  finish();
  expect(await (await waiting).text()).toBe('built');
  expect(await status('late.js')).toBe(200);
  close();
});

test('nobody waits for a file whose build has failed', async () => {
  const { address, close } = await serve(folder, '0', {}, () => Promise.reject(new Error('broken')));
  const answer = await fetch(`${address}late.js`);
  expect([answer.status, await answer.text()]).toEqual([500, 'The build failed: see the terminal.']);
  close();
});
