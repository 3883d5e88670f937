// @vitest-environment happy-dom

// The article on the front page: its runs do what the text says, whenever a button is pressed.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { ownText } from '../../pages/play/element-content.ts';
import { element, opened } from '../drawn-figure.ts';
import { loadPage } from '../drawn-page.ts';
import { ENGINE } from '../engine.ts';

beforeAll(loadPage);

const ARTICLE = element(`<main>${readFileSync('www/start/article.md', 'utf8')}</main>`, 'main');
const tagOf = (id: string) => ARTICLE.querySelector(`#${id}`) as Element;
const ids = (selector: string) => Array.from(ARTICLE.querySelectorAll(selector), ({ id }) => id);

test.each(ids('raft-playground'))('the expectations of %s hold', (id) => {
  const text = ownText(tagOf(id));
  const session = ENGINE.open(text);
  const { endUs } = session.scenario();
  expect.hasAssertions();
  for (const [line, expectation = '', ms] of text.matchAll(/^expect (.+?)(?: at (\d+)ms)?$/gm)) {
    session.seek(ms ? 1000 * Number(ms) : endUs);
    expect(session.holds(expectation), line).toBe(true);
  }
});

test.each(ids('[buttons*=play]'))('each button of %s plays its part of the run, in any order', async (id) => {
  const page = await opened(tagOf(id));
  const text = page.session().text();
  const buttons = [...(tagOf(id).getAttribute('buttons') ?? '').matchAll(/(\w.*): play (\d+)ms\.\.(\d+)ms/g)];
  expect.hasAssertions();
  page.dispatch({ type: 'commandsWritten', lines: 'crash S2' });
  for (const [, label = '', from, to] of [...buttons.toReversed(), ...buttons]) {
    await page.click(label);
    expect(page.scene()).toMatchObject({ atUs: 1000 * Number(from), playing: true });
    page.dispatch({ type: 'ticked', atUs: 5_000_000, restUs: null });
    expect(page.scene()).toMatchObject({ atUs: 1000 * Number(to), playing: false });
    expect(page.session().text()).toBe(text);
  }
});

test('with reduced motion, a button shows its result at once', async () => {
  const page = await opened(tagOf('election'));
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  await page.click('Crash the leader');
  expect(page.scene()).toMatchObject({ atUs: 560_000, playing: false });
});

test('the first cluster recovers from every crash', async () => {
  const page = await opened(tagOf('cluster'));
  for (let ms = 2000; ms < 7000; ms += 1111) {
    await page.click('Crash the leader');
    expect(page.session().hasLeader()).toBe(false);
    await page.seek(ms);
    expect(page.session().hasLeader()).toBe(true);
    expect(page.view().frame.servers.every(({ up }) => up)).toBe(true);
  }
});

test.each([320, 337, 1234])('from %i ms, equal timeouts elect nobody, and random ones do', async (ms) => {
  const page = await opened(tagOf('timeouts'));
  for (let from = ms; from < 9000; from += 4013) {
    await page.seek(from);
    await page.click('Equal');
    await page.seek(from + 3000);
    expect(page.session().holds('role candidate')).toBe(true);
    await page.click('Random');
    await page.seek(from + 4000);
    expect(page.session().hasLeader()).toBe(true);
  }
});

test('the lease has expired when the figure says so', () => {
  const session = ENGINE.open(
    `${ownText(tagOf('lease'))}\nclients 2\n@300ms C1 get x via S1\n@430ms C2 get x via S1`,
  );
  session.seek(480_000);
  expect(['C1 ok', 'C2 ok'].map((one) => session.holds(one))).toEqual([true, false]);
});

test('a cluster of each size commits writes', async () => {
  const page = await opened(tagOf('size'));
  for (let servers = 9; servers >= 3; servers--) {
    await page.slide(String(servers));
    await page.seek(400);
    expect(page.view().frame.servers).toHaveLength(servers);
    expect(page.session().holds('C1 ok')).toBe(true);
  }
});

test.each(['etcd', 'Databend', 'Consul', 'TiKV'])('%s fails over as fast as the table says', async (name) => {
  const [, least, most] = new RegExp(`\\| ${name} \\|.*?\\| (\\d+)–(\\d+)`).exec(ARTICLE.textContent) ?? [];
  const page = await opened(tagOf('systems'));
  await page.click(name);
  expect(page.session().hasLeader()).toBe(true);
  await page.seek(41_000 + 1000 * Number(least));
  expect(page.session().hasLeader()).toBe(false);
  await page.seek(41_000 + 1000 * Number(most));
  expect(page.session().hasLeader()).toBe(true);
});
