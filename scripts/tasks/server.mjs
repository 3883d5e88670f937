// A static file server that only this machine can reach.

import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { notFoundPage } from '../site/html.mjs';
import { Stop, which } from './shell.mjs';

const HOST = '127.0.0.1';
const FIRST_PORT = 4173;

const HTML = { 'Content-Type': 'text/html; charset=utf-8' };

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
  const { default: send } = await import('send'); // `npm start` imports this file before it installs the packages
  const server = createServer(async (request, response) => {
    const path = request.url.replace(/\?.*/, '');
    const step = builtBy(path);
    if (step !== undefined && !(await waitFor(step, request, response))) return;
    const result = await step;
    const more = typeof headers === 'function' ? headers(request.url) : headers;
    // A build can replace a file at any time, so browsers must not keep it.
    send(request, path, {
      root: typeof result === 'string' ? result : folder,
      etag: false,
      lastModified: false,
    })
      .on('headers', () => response.setHeaders(new Headers({ 'Cache-Control': 'no-cache', ...more })))
      .on('error', () =>
        response.headersSent ? response.destroy() : response.writeHead(404, HTML).end(notFoundPage()),
      )
      .pipe(response);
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
  if (state === 'building') response.writeHead(202, HTML).end(NOT_READY);
  if (state === 'failed')
    response.writeHead(500, { 'Content-Type': 'text/plain' }).end('The build failed: see the terminal.');
  return state === 'built';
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
