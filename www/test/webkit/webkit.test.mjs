// The stage, links and embeds in WebKitGTK. It has the engine of Safari, but it is not Safari.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, describe, test } from 'node:test';
import { findWebKit } from '../../../scripts/tasks/browser.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { strict } from '../browser/policy.mjs';
import { loseWriteMoveByMove, STAGE_WITH_LEADER, useFiveControls } from '../cross-browser.mjs';
import { WebKit } from './driver.mjs';

const BINARY = findWebKit();
const app = new WebKit();
let server;

/**
 * A test that opens a page. An uncaught error fails it, but only after the page has loaded, because WebDriver has no console.
 *
 * @type {(title: string, path: string, steps: () => Promise<void>) => void}
 */
const pageTest = (title, path, steps) =>
  test(title, async () => {
    await app.open(server.address + path);
    await app.evaluate(() => {
      window.problems = [];
      for (const type of ['error', 'unhandledrejection', 'securitypolicyviolation'])
        addEventListener(type, (event) =>
          window.problems.push(`${type}: ${event.message ?? event.reason ?? event.violatedDirective}`),
        );
    });
    await steps();
    assert.deepEqual(await app.evaluate(() => window.problems), []);
  });

describe('WebKitGTK', { skip: BINARY === undefined && 'WebKitGTK is not installed' }, () => {
  before(async () => {
    server = await serve(SITE, '0', strict);
    await app.start(BINARY);
  });
  after(() => {
    server.close();
    app.stop();
  });

  pageTest('each of the five controls takes one click or key', STAGE_WITH_LEADER, async () => {
    await useFiveControls(app, (name) => app.click('button', name));
    await useFiveControls(app, (_, key) => app.press(key));
  });

  pageTest(
    'Your own case loses a write, with the same fingerprint as on the command line',
    OWN_CASE_URL,
    () => loseWriteMoveByMove(app, (inPage) => app.until(inPage)),
  );

  pageTest(
    'the cells of Compare reads fill their rows, its lists have the page’s style, and a cell plays',
    `${STAGE_WITH_LEADER}/panel=reads`,
    async () => {
      const [row, cell] = [await app.box('.read-table tbody tr'), await app.box('.read-cell.stale')];
      assert.ok(
        Math.abs(row.bottom - cell.bottom) < 2,
        `the cell ends at ${cell.bottom}, and its row at ${row.bottom}`,
      );
      const list = await app.find('list', /^Server$/);
      assert.equal(await app.evaluate((select) => getComputedStyle(select).appearance, list), 'none');
      await app.click('button', /^stale /);
      await app.box('.read-cell[aria-pressed=true]');
    },
  );

  pageTest(
    'a link has the same fingerprint as on the command line',
    '#raft+1/seed+7/0ms+load+C1+put+every+50ms/1s+crash+leader/3s+end/view=stage/flow=1/at=900ms',
    async () => {
      await app.box('.analysis-line'); // the bottom bar has its final place once the stage's other parts have loaded
      await app.click('button', /^Timeouts$/); // after any change, the URL of a paused run gets its fingerprint
      const link = await app.until(() => location.hash.includes('/is=') && location.href);
      const { fingerprint } = JSON.parse(execFileSync(cargoTarget('debug/raft'), ['run', '--json', link]));
      assert.ok(link.includes(`/is=${fingerprint.slice(0, 8)}/`), `${link} must have ${fingerprint}`);
    },
  );

  pageTest('a click on a server opens its card inside the window', STAGE_WITH_LEADER, async () => {
    await app.click('button', /^S1, /);
    await app.box('.inspect-card .inspect-table');
    const card = await app.box('.inspect-card');
    const [width, height] = await app.evaluate(() => [innerWidth, innerHeight]);
    assert.ok(
      card.left >= 0 && card.top >= 0 && card.right <= width && card.bottom <= height,
      JSON.stringify(card),
    );
    await app.click('button', /^Crash(?! S)/);
    await app.find('button', /^S1, .*crashed/);
  });

  pageTest('each figure of the article is drawn, and plays if it has a play button', 'start/', async () => {
    await app.until(() => customElements.get('raft-playground') !== undefined);
    const figures = await app.evaluate(() => [...document.querySelectorAll('raft-playground')]);
    assert.ok(figures.length > 0);
    for (const [n, figure] of figures.entries())
      await assert.doesNotReject(checkFigure(figure), `figure ${n + 1}`);
  });
});

/** @param {object} figure WebDriver's reference to a `raft-playground` */
async function checkFigure(figure) {
  await app.evaluate((element) => {
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    return element.pause(); // resolves once the engine has opened the run
  }, figure);
  const isDrawn = ({ shadowRoot }) =>
    [...shadowRoot.querySelectorAll('svg text, td')].some((text) => text.getBoundingClientRect().width > 0);
  await app.until(isDrawn, figure);
  const canPlay = ({ shadowRoot }) =>
    shadowRoot.querySelector('[aria-label^=Play], [aria-label^=Pause]') !== null;
  if (await app.evaluate(canPlay, figure)) {
    const plays = (element) =>
      new Promise((done) => {
        const before = element.currentTime;
        const look = () =>
          element.currentTime === before ? requestAnimationFrame(look) : done(element.pause());
        element.play().then(look);
      });
    await app.evaluate(plays, figure);
  }
  const problem = ({ shadowRoot }) => shadowRoot.querySelector('.figure-problem')?.textContent ?? null;
  assert.equal(await app.evaluate(problem, figure), null);
}
