// @ts-check
// Operates WebKitGTK through WebDriver, on a virtual display. Playwright needs its own build of WebKit, and Puppeteer has none.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { findByName, SELECTORS, singleClick } from '../cross-browser.mjs';

/**
 * Repeats an attempt until it returns something.
 *
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} attempt
 */
async function retry(what, attempt) {
  let problem = 'not found';
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(100)) {
    try {
      const result = await attempt();
      if (result) return result;
    } catch (error) {
      problem = String(error);
    }
  }
  throw new Error(`Waited 60 s for ${what}: ${problem}`);
}

/** The driver cannot choose a port and report it. */
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}

/** One browser window. Its methods have the same meaning as those of `Playground` in ../firefox/playground.mjs. */
export class WebKit {
  #url = '';
  /** @type {number | undefined} */
  #processGroup;

  /** @param {string} binary MiniBrowser */
  async start(binary) {
    const port = await freePort();
    const driver = ['dbus-run-session', 'WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`];
    this.#processGroup = spawn(
      'xvfb-run',
      ['--auto-servernum', '--server-args=-screen 0 1280x900x24', ...driver],
      {
        detached: true, // xvfb-run passes no signal on, so `stop` ends the whole group
        stdio: 'ignore',
        env: { ...process.env, LIBGL_ALWAYS_SOFTWARE: '1' },
      },
    ).pid;
    process.once('exit', () => this.stop());
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
    this.#url = `http://127.0.0.1:${port}`;
    await retry('WebKitWebDriver', () => this.send('status'));
    const alwaysMatch = {
      'webkitgtk:browserOptions': { binary, args: ['--automation'] },
      timeouts: { script: 100_000 },
    };
    const { sessionId } = await this.send('session', { capabilities: { alwaysMatch } });
    this.#url += `/session/${sessionId}`;
  }

  stop() {
    const group = this.#processGroup;
    this.#processGroup = undefined;
    if (group) process.kill(-group);
  }

  /** @type {(command: string, body?: object) => Promise<any>} */
  async send(command, body) {
    const response = await fetch(`${this.#url}/${command}`, {
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(120_000),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${command}: ${value.error}: ${value.message}`);
    return value;
  }

  /** @param {string} url */
  async open(url) {
    await this.send('url', { url: 'about:blank' }); // another fragment alone would not reload the page
    await this.send('url', { url });
  }

  /** @type {(inPage: Function, ...args: unknown[]) => Promise<any>} */
  evaluate(inPage, ...args) {
    return this.send('execute/sync', { script: `return (${inPage})(...arguments)`, args });
  }

  /** @type {(inPage: Function, ...args: unknown[]) => Promise<any>} */
  until(inPage, ...args) {
    return retry(`${inPage.name || inPage} with ${JSON.stringify(args)}`, () =>
      this.evaluate(inPage, ...args),
    );
  }

  /** @type {(role: keyof typeof SELECTORS, name: RegExp) => Promise<object>} */
  find(role, name) {
    return this.until(findByName, SELECTORS[role], name.source);
  }

  /** @type {(selector: string) => Promise<DOMRect>} */
  box(selector) {
    /** @param {string} part */
    const boxOf = (part) =>
      document
        .querySelector('raft-playground')
        ?.shadowRoot?.querySelector(part)
        ?.getBoundingClientRect()
        .toJSON();
    return this.until(boxOf, selector);
  }

  /** @type {(role: keyof typeof SELECTORS, name: RegExp) => Promise<void>} */
  async click(role, name) {
    /**
     * A part that loads late can still move the element, and the click would then miss it.
     *
     * @param {Element} element
     */
    const restingBox = async (element) => {
      const before = JSON.stringify(element.getBoundingClientRect());
      await new Promise((done) => setTimeout(() => requestAnimationFrame(done), 250));
      const box = element.getBoundingClientRect();
      return element.isConnected && JSON.stringify(box) === before && box.toJSON();
    };
    const { x, y, width, height } = await retry(`${name}`, async () =>
      this.evaluate(restingBox, await this.find(role, name)),
    );
    const point = { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    await singleClick(point, () =>
      this.#act('pointer', [
        { type: 'pointerMove', ...point },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ]),
    );
  }

  /** @param {string} value */
  press(value) {
    return this.#act('key', [
      { type: 'keyDown', value },
      { type: 'keyUp', value },
    ]);
  }

  /** @type {(type: string, actions: object[]) => Promise<void>} */
  async #act(type, actions) {
    await this.send('actions', { actions: [{ type, id: type, actions }] });
    await this.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
  }
}
