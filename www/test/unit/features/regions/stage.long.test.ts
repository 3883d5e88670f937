// @vitest-environment happy-dom

// A cluster across regions, used through the controls of the stage.

import { beforeAll, expect, test } from 'vitest';
import { endsOf } from '../../../../diagrams/trace-queries/excerpt.ts';
import { newClusterText } from '../../../../features/regions/new-cluster.ts';
import { loadPage } from '../../../drawn-page.ts';
import { randomLayout, stageLink } from '../../../random-layouts.ts';
import { picker, sample } from '../../../sample.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);

type Page = Awaited<ReturnType<typeof usedPage>>;

const stage = (scenario: string) => usedPage(`?scenario=${scenario}&view=stage&flow=0`);
const regions = (page: Page) => page.texts('.region-card .title');
const sentence = (page: Page) => page.texts('.stage-text').join();

async function chosen(layout: string): Promise<Page> {
  const page = await stage('five-servers');
  await page.click('5 servers');
  await page.click(layout);
  await expect.poll(() => page.drawn.settle().then(() => regions(page).length)).toBeGreaterThan(1);
  await page.wait(1000);
  return page;
}

async function lose(page: Page, region: string): Promise<void> {
  await page.click(new RegExp(`^${region}`), '.region-card');
  await page.click(`Lose ${region}`);
  await page.wait(3000);
}

async function submit({ drawn }: Page): Promise<void> {
  drawn.root.querySelector('.regions-form form')?.dispatchEvent(new Event('submit'));
  await drawn.settle();
}

test('losing the larger of two data centres stops the cluster, and the sentence says why', async () => {
  const page = await chosen('Two data centres');
  await lose(page, 'Frankfurt');
  expect(page.drawn.frame().servers.filter(({ up, role }) => up && role === 'leader')).toEqual([]);
  expect(sentence(page)).toContain('With Frankfurt down, only two of five servers are up: not a majority.');
});

test.each(['Frankfurt', 'Dublin', 'Sweden'])(
  'with a tie-breaker, the cluster goes on without %s',
  async (region) => {
    const page = await chosen('Two and a tie-breaker');
    await lose(page, region);
    await page.click(/^Write/);
    await page.wait(1000);
    const running = page.drawn.frame().servers.filter(({ up }) => up);
    for (const { log, commitIndex } of running)
      expect(log.find(({ index }) => index === commitIndex)?.text).toBe('x=2');
    expect(running.length).toBeGreaterThan(2);
  },
);

test('Split cuts off the leader’s region, and a region can get the leader', async () => {
  const page = await chosen('Around the world');
  await page.click(/^Tokyo/, '.region-card');
  await page.click('Move the leader to Tokyo');
  await page.wait(1000);
  await page.click(/^Split/);
  expect(page.drawn.frame().groups).toContainEqual(['S3', 'C3']);
});

test('a mistake changes nothing, a new layout keeps the settings, and Undo returns', async () => {
  const page = await usedPage('#raft+1/set+pre-vote+on/view=stage/panel=regions');
  const before = page.scenario();
  await page.click('São Paulo');
  await page.click('Another place…');
  await page.fill('Name of the region', '上海', '.name ~ .name');
  await submit(page);
  expect(page.texts('.mistake')).toEqual(['Enter a round trip from 0.1 to 2000 ms.']);
  expect(page.scenario()).toBe(before);

  await page.fill('', '310', '.round-trips input');
  await submit(page);
  expect(regions(page)).toEqual(['São Paulo', '上海']);
  expect(page.scenario()).toContain('set pre-vote on');
  const reopened = await usedPage(await page.drawn.url());
  expect([regions(reopened), reopened.texts('.distance text')]).toEqual([['São Paulo', '上海'], ['310 ms']]);

  await page.click(/^Undo/);
  expect(page.scenario()).toBe(before);
});

/** Each opens a menu or a panel, or does something there. A name that the page does not have at that moment is skipped. */
const MOVES: readonly (readonly RegExp[])[] = [
  [/^Write/],
  [/^Write/, /^Write/, /^Write/],
  [/^Crash/],
  [/^Restart/],
  [/^Split/],
  [/^Heal/],
  [/ in \d regions$/, /^Add a server/],
  [/^Timeouts/, /^(Too|Default)/, /^Close/],
  [/^Timeouts/, /^Like etcd/, /^(etcd|Consul|Kafka|TiKV|openraft|Raft, the paper)/, /^Close/],
  [/^Compare reads/, /^Close/],
  [/: \d[\d.]*\sms/, /^(Lose|Cut off|Bring|Move the leader)/],
  [/^Move by move/],
];

const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1);

test.each(sample(SEEDS, 30))(
  'no message is faster than the distance between its regions, with seed %i',
  async (seed) => {
    const pick = picker(seed);
    const { layout } = randomLayout(seed);
    const page = await usedPage(stageLink(newClusterText(layout, [])));
    await page.wait(1500);
    for (let move = 0; move < 12; move++) {
      for (const wanted of pick(MOVES)) {
        const enabled = [...page.drawn.root.querySelectorAll('button, [role=button]')].filter(
          (one) =>
            wanted.test(one.getAttribute('aria-label') ?? one.textContent.trim()) &&
            !one.matches(':disabled, [aria-disabled=true]'),
        );
        if (enabled.length === 0) continue;
        pick(enabled).dispatchEvent(new MouseEvent('click', { bubbles: true }));
        await page.drawn.settle();
      }
      await page.wait(pick([0, 20, 400, 2500]));
    }

    const { regions: all = [], servers, clients, seq } = page.drawn.frame();
    const regionOf = (id: string) => all.find(({ members }) => members.includes(id))?.name ?? '';
    expect([...servers, ...clients].filter(({ id }) => regionOf(id) === '')).toEqual([]);
    const earliest = new Map<number, number>();
    let crossings = 0;
    for (const { atUs, event } of page.drawn.session().events(0, seq)) {
      if (event.type === 'Sent') {
        const [from = '', to = ''] = endsOf(event.packet).map(regionOf);
        if (from !== to) earliest.set(event.message, atUs + (0.98 * (layout.roundTripUs(from, to) ?? 0)) / 2);
      } else if (event.type === 'Delivered' && earliest.has(event.message)) {
        crossings += 1;
        if (atUs < (earliest.get(event.message) ?? 0))
          expect.fail(`m${event.message} is early in\n${page.scenario()}`);
      }
    }
    expect(crossings).toBeGreaterThan(10);
  },
);
