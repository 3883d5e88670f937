// @vitest-environment happy-dom
// The links that release 0.11.0 made on the stage and in *Your own case*. `stored/record-visit.mjs` recorded them in that release.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { helpers } from '../../pages/run/helpers.ts';
import { openLink } from '../../scenario/links.ts';
import { drawnPage, loadPage } from '../drawn-page.ts';
import { ENGINE } from '../engine.ts';

beforeAll(loadPage);

const { visit } = JSON.parse(readFileSync('www/test/stored/aa6ae68.json', 'utf8'));

const labelsOf = (root: Element, selector: string): (string | null)[] =>
  Array.from(root.querySelectorAll(selector), (element) => element.getAttribute('aria-label'));

async function expectWholeAndSameRun(link: string): Promise<void> {
  const opened = await openLink(ENGINE, link);
  expect(opened).toMatchObject({ isWhole: true, notes: { rest: expect.any(String) } });
  const session = ENGINE.open(opened?.text ?? '');
  onTestFinished(() => session.free());
  session.seek(session.scenario().endUs);
  expect(session.fingerprint().slice(0, 8)).toBe(opened?.notes.is);
}

test.each(['healed', 'round', 'message'])(
  'a link of split, write and heal shows the same run: %s',
  async (name) => {
    const { link, servers } = visit.stage[name];
    await expectWholeAndSameRun(link);
    const page = await drawnPage(link);
    expect(page.notice()).toBeNull();
    expect(labelsOf(page.root, 'svg.cluster .server')).toEqual(servers);
    const place = /\/(at|select|watched)=[^/]+/g;
    expect((await page.url()).match(place)).toEqual(link.match(place));
  },
);

// Generated captions may be reworded, so only the pictures are compared.
test.each<{ link: string; panels: { picture: string }[] }>([...visit.ownCases, ...visit.variations])(
  'a link with moves shows the same pictures: %#',
  async ({ link, panels }) => {
    await expectWholeAndSameRun(link);
    const page = await drawnPage(link);
    do await page.settle();
    while (page.root.querySelector('[aria-busy]'));
    expect(page.notice()).toBeNull();
    const shown = Array.from(
      page.root.querySelectorAll('.story-panel'),
      (panel) => labelsOf(panel, '[role=img]')[0],
    );
    expect(shown).toEqual(panels.map(({ picture }) => picture));
  },
);

/** Opens a link, and returns where *Open the original run* leads. */
async function offeredUrl(link: string): Promise<string | null | undefined> {
  helpers.originalRun = async (release, url) => `releases/${release}/${url}`;
  onTestFinished(() => {
    delete helpers.originalRun;
  });
  const page = await drawnPage(link);
  await vi.waitUntil(page.notice, { timeout: 30_000 });
  await page.settle();
  const links = [...page.root.querySelectorAll('a')];
  return links.find((one) => one.textContent === 'Open the original run')?.getAttribute('href');
}

test('a link whose refusal of an old term has changed offers release 0.11.0', async () => {
  expect(await offeredUrl(visit.linkWithOldTerm)).toBe(`releases/0.11.0/${visit.linkWithOldTerm}`);
});

const OTHER_RUN = '#raft+1/by=0.11.0/is=00000000';

test.each([
  ['a selection in the flow', visit.stage.message.link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a case', visit.ownCases[0].link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a shared case', visit.ownCases[1].link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a built-in scenario', `${OTHER_RUN}/scenario=first-value/play=0`],
  ['a figure', `${OTHER_RUN}/servers+3/leader+S1/figure=1`],
  ['Ask the logs', `?logs${OTHER_RUN}/servers+3/leader+S1`],
])('a link to %s offers its release if the run differs', async (_, link) => {
  expect(await offeredUrl(link)).toBe(`releases/0.11.0/${link}`);
});
