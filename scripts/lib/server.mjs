// A static file server that only this machine can reach.

import { spawn } from 'node:child_process';
import { createReadStream, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, resolve, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { notFoundPage } from './html.mjs';
import { Stop, which } from './shell.mjs';

const HOST = '127.0.0.1';
const FIRST_PORT = 4173;

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.gif': 'image/gif',
  '.png': 'image/png',
  '.bin': 'application/octet-stream',
  '.wasm': 'application/wasm', // with another type browsers do not compile it during the download
};

/**
 * Serves a folder and prints the address.
 *
 * @param {string} folder
 * @param {string | undefined} port "0" for any free port; `undefined` for the first free port from 4173 on
 * @param {Record<string, string> | ((path: string) => Record<string, string>)} headers additional headers of every response, or of the file at a path
 * @param {(path: string) => Promise<unknown> | undefined} builtBy the build step that writes the file at a path, if there is one.
 *   If the step's result is a string, the file is in that folder instead.
 * @returns {Promise<{ address: string, close: () => void }>}
 */
export async function serve(folder, port, headers = {}, builtBy = () => undefined) {
  const server = createServer(async (request, response) => {
    const step = builtBy(request.url.replace(/\?.*/, ''));
    if (step !== undefined && !(await waitFor(step, request, response))) return;
    const result = await step;
    answer(resolve(typeof result === 'string' ? result : folder), headers, request, response);
  });
  const address = await (port === undefined ? listenNear(server, FIRST_PORT) : listenAt(server, port));
  console.log(`\nRaft Playground is at ${address} (Ctrl-C to stop)`);
  return {
    address,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

/** Opens an address in the user's browser if there is a desktop. */
export function openInBrowser(address) {
  const desktop = process.platform === 'darwin' || process.env.DISPLAY || process.env.WAYLAND_DISPLAY;
  const opener = which(process.platform === 'darwin' ? 'open' : 'xdg-open');
  if (!desktop || !opener || process.env.CI) return;
  spawn(opener, [address], { stdio: 'ignore', detached: true }).unref();
}

/** What a tab shows in place of a page that is not built yet. It asks again each second. */
const NOT_READY = `<!doctype html><html lang="en"><title>Not ready yet</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><meta http-equiv="refresh" content="1">
<p style="margin: 40vh 1em 0; font: 1.2em system-ui; text-align: center">This page is still being built. It will open automatically when it is ready.`;

/**
 * Waits for a build step, and returns whether the file can be sent. A tab, and a script that asks with HEAD, do not wait: they get the status 202
 * while the step runs.
 */
async function waitFor(step, request, response) {
  const waits = request.method === 'GET' && request.headers['sec-fetch-mode'] !== 'navigate';
  const outcome = step.then(
    () => 'built',
    () => 'failed',
  );
  const state = await (waits ? outcome : Promise.race([outcome, setImmediate('building')]));
  if (state === 'building') response.writeHead(202, { 'Content-Type': TYPES['.html'] }).end(NOT_READY);
  if (state === 'failed')
    response.writeHead(500, { 'Content-Type': TYPES['.txt'] }).end('The build failed: see the terminal.');
  return state === 'built';
}

function answer(folder, headers, request, response) {
  const file = locate(folder, request.url);
  if (!file) {
    response.writeHead(404, { 'Content-Type': TYPES['.html'] }).end(notFoundPage());
    return;
  }
  const type = TYPES[extname(file)] ?? 'application/octet-stream';
  const more = typeof headers === 'function' ? headers(request.url) : headers;
  response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'no-cache', ...more });
  // A build can delete the file at any time.
  createReadStream(file)
    .on('error', () => response.destroy())
    .pipe(response);
}

function locate(folder, url) {
  try {
    const { pathname } = new URL(url, `http://${HOST}`);
    const path = join(folder, decodeURIComponent(pathname));
    const file = pathname.endsWith('/') ? join(path, 'index.html') : path;
    return file.startsWith(folder + sep) && statSync(file).isFile() ? file : undefined;
  } catch {
    return undefined; // no such file, or an invalid address
  }
}

async function listenAt(server, wish) {
  const port = Number(wish);
  if (!/^\d+$/.test(wish) || port > 65535)
    throw new Stop(`PORT=${wish} is not a valid port: choose a number from 1024 to 65535.`);
  return listen(server, port).catch((error) => {
    const why = error.code === 'EADDRINUSE' ? 'is busy' : `cannot be used (${error.code})`;
    throw new Stop(`Port ${wish} ${why}: choose another with PORT=….`);
  });
}

async function listenNear(server, first) {
  for (let port = first; port < first + 20; port++) {
    try {
      return await listen(server, port);
    } catch (error) {
      if (error.code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Stop(`Ports ${first} to ${first + 19} are all busy: choose another with PORT=….`);
}

function listen(server, port) {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, HOST, () => resolve(`http://${HOST}:${server.address().port}/`));
  });
}
