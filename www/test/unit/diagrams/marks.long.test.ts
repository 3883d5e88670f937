// @vitest-environment happy-dom

// What a figure with steps points out at each stop. The marks are read from the drawing, and held against the engine's frames.

import { beforeAll, expect, test } from 'vitest';
import { type Box, isInBox, type Point } from '../../../diagrams/geometry.ts';
import { drawElement, type HeadlessElement } from '../../../embed/headless/elements.ts';
import { allPainters, plannedFigure, toldMoment } from '../../../embed/headless/figure.ts';
import { panelInWords } from '../../../features/figures/layout/description.ts';
import { drawFigure } from '../../../features/figures/layout/draw.ts';
import type { Frame } from '../../../generated/engine.ts';
import { element, opened } from '../../drawn-figure.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { aUi } from '../../frames.ts';
import { figure } from '../../painted-figure.ts';
import { picker, sample } from '../../sample.ts';

beforeAll(startEngine);

const numbersIn = (text?: string | null): number[] => text?.match(/-?[\d.]+/g)?.map(Number) ?? [];
const all = (root: Element, selector: string) => [...root.querySelectorAll(selector)];
const labelOf = (element: Element) => element.getAttribute('aria-label') ?? '';

function nodeOf(drawn: HeadlessElement | string): Element | string {
  if (typeof drawn === 'string') return drawn;
  const element = document.createElement(drawn.localName);
  for (const [name, value] of drawn.attributes) element.setAttribute(name, value);
  element.append(...drawn.childNodes.map(nodeOf));
  return element;
}

function originOf(element: Element | null): Point {
  if (!element) return { x: 0, y: 0 };
  const [x = 0, y = 0] = numbersIn(element.getAttribute('transform'));
  const parent = originOf(element.parentElement);
  return { x: parent.x + x, y: parent.y + y };
}

function boxesOf(plate: Element): Box[] {
  const origin = originOf(plate);
  return [...(plate.getAttribute('d') ?? '').matchAll(/M(\S+) (\S+)h(\S+)q(\d+).*?v(\S+)q/g)].map((match) => {
    const [x = 0, y = 0, width = 0, r = 0, height = 0] = match.slice(1).map(Number);
    return { x: origin.x + x - r, y: origin.y + y, width: width + 2 * r, height: height + 2 * r };
  });
}

/** Such as `S1`, `C1`, or `S1:2` for an entry. */
const subjectOf = (element: Element): string =>
  /([SC]\d)(?:(?: has removed)? entry (\d+))?/.exec(labelOf(element))?.slice(1).filter(Boolean).join(':') ??
  '';

const markedIn = (root: Element): string[] =>
  all(root, 'svg.picture').flatMap((picture) => {
    const boxes = all(picture, '.change-plate').flatMap(boxesOf);
    const isOnPlate = ({ x, y }: Point) => boxes.some((box) => isInBox({ x: x + 6, y: y + 6 }, box));
    return all(picture, '.server, .client, .entry')
      .filter((one) => isOnPlate(originOf(one)))
      .map(subjectOf);
  });

function storyboard(lines: string, fields: Record<string, string> = {}, width = 640) {
  const session = ENGINE.open(lines);
  const { plan, scene } = plannedFigure(session, { storyboard: '', ...fields }, allPainters(null));
  const { pictures } = drawFigure(plan, toldMoment(session, scene, aUi(0, 0)), width);
  const panels = [...new Set(pictures.map(({ panel }) => panel))].map((panel) => {
    const own = pictures.filter((one) => one.panel === panel && one.name !== 'legend');
    const root = document.createElement('div');
    root.append(...own.map(({ svg }) => nodeOf(drawElement(svg))));
    return {
      ...panel,
      root,
      boxes: own.map(({ box }) => box),
      marked: markedIn(root),
      struck: all(root, '.removed').map(subjectOf),
      words: panelInWords(own),
      text: (selector: string) =>
        all(root, selector)
          .map((one) => one.textContent)
          .join(' '),
    };
  });
  plan.free();
  session.free();
  return panels;
}

const lastOf = (...story: Parameters<typeof storyboard>) => storyboard(...story).reduce((_, panel) => panel);

function stateOf({ servers, clients }: Frame, subject: string): unknown {
  const [id, index] = subject.split(':');
  const s = servers.find((one) => one.id === id);
  if (!s) return clients.find((one) => one.id === id);
  if (!index) return [s.up, s.role, s.term];
  return [s.log[Number(index) - 1], Number(index) <= (s.committedAtStop ?? s.commitIndex)];
}

/** Steps after which the run goes on. */
function randomSteps(start: string, seed: number, count: number): string {
  const pick = picker(seed);
  let steps = '';
  for (let i = 0; i < count; i++) {
    const [a, b] = [pick(['S1', 'S2', 'S3']), pick(['S1', 'S2', 'S3', 'nobody', 'nobody'])];
    const write = `put x=${i} to ${b}`;
    const step = pick([
      write,
      write,
      `put y=${i}`,
      `leader ${a}`,
      `elect ${a}`,
      `crash ${a}`,
      `restart ${a}`,
      `wipe ${a}`,
      'replicate',
      'get x',
    ]);
    const session = ENGINE.open(`${start}${steps}; ${step}`);
    if (!session.scenario().steps.some(({ result }) => result?.stopsRun)) steps += `; ${step}`;
    session.free();
  }
  return steps;
}

const DIVERGED = 'servers 3; set no-op off; leader S1; put x=1 to nobody; elect S2 by S3';
const SEEDS = Array.from({ length: 120 }, (_, i) => i + 1);

test.each(sample(SEEDS, 40))(
  'seed %i: only differences are marked, and each deletion is struck out',
  (seed) => {
    const shared = DIVERGED + randomSteps(DIVERGED, seed, 4);
    const endings = [1000, 2000].map((n) => `; case "${n}"${randomSteps(shared, seed + n, 5)}; wait 1ms`);
    const panels = storyboard(shared + endings.join(''), { show: 'cluster logs' }, seed % 3 ? 1200 : 358);
    const stories = [0, 1].map((i) => panels.filter(({ caseIndex }) => (caseIndex ?? i) === i));
    for (const [i, story] of stories.entries()) {
      expect(story.flatMap(({ marked }) => marked)).not.toEqual([]);
      expect(story.filter(({ words }) => words.startsWith('Unlike')).length).toBeLessThan(2);
      for (const [n, { frame, marked, struck, words, root, text }] of story.entries()) {
        const before = story[n - 1]?.frame ?? frame;
        const other = words.startsWith('Unlike') ? (stories[1 - i]?.[n]?.frame ?? frame) : before;
        for (const one of marked) expect(stateOf(frame, one), one).not.toEqual(stateOf(other, one));
        expect(new Set(marked.map((one) => (one.includes(':') ? 'entries' : one))).size).toBeLessThan(4);
        const [firstShown = 1] = numbersIn(text('.log-index'));
        const gone = before.servers.flatMap(({ id, log }, s) =>
          log
            .filter(
              (cell, k) =>
                cell.index >= firstShown && JSON.stringify(cell) !== JSON.stringify(frame.servers[s]?.log[k]),
            )
            .map(({ index }) => `${id}:${index}`),
        );
        expect(struck).toEqual(expect.arrayContaining(gone));
        expect(gone).toEqual(expect.arrayContaining(all(root, '.harmless').map(subjectOf)));
      }
    }
  },
);

test('a replaced entry is struck out in one panel, and moves nothing', () => {
  const story = `${DIVERGED}; put x=2; crash S3`;
  const [panels, plain] = [storyboard(story), storyboard(story, { hide: 'changes' })];
  expect(panels.map(({ struck }) => struck.join())).toEqual(['', '', '', 'S1:1', '']);
  expect(panels.at(-1)?.marked).toEqual(['S3']);
  expect(plain.flatMap(({ marked, struck }) => [...marked, ...struck])).toEqual([]);
  const places = (some: typeof panels) =>
    some.map(({ root, boxes }) => [boxes, all(root, '.entry').map(originOf)]);
  expect(places(panels)).toEqual(places(plain));
});

test('only an acknowledged write is struck out in red, even if other logs keep it', () => {
  const { text } = lastOf('servers 3; leader S1; put x=1; put y=2 to nobody; wipe S1');
  expect(text('.harmless .content')).toBe('no-op y=2');
  expect(text('.removed:not(.harmless) .content')).toBe('x=1');
});

test('in the player, an unacknowledged write is not red either, although the caption is about it', async () => {
  const steps =
    'leader S1; isolate S1; put x=1 via S1; elect S2; C2 put x=2 via S2; say "Two leaders."; heal; replicate';
  const text = `raft 1; servers 3; set no-op off; ${steps}; say "S1 steps down, and x=2 replaces its entry."`;
  const page = await opened(element(`<raft-playground figure>${text}</raft-playground>`));
  await page.seek((page.plan().stops.at(-1)?.atUs ?? 0) / 1000);
  expect(all(page.root, '.removed').map((one) => one.matches('.harmless'))).toEqual([true]);
});

test('a live figure has marks at its stops, and none while a step runs', () => {
  const { plan, draw } = figure('servers 3; leader S1; crash S1; elect S2');
  const [, crashMs = 0, electedMs = 0] = plan.stops.map(({ atUs }) => atUs / 1000);
  const marks = [crashMs, crashMs + 5, electedMs].map((ms) => markedIn(draw(ms).root).length);
  expect(marks).toEqual([1, 0, 2]);
});

test('of too many marks, those stay that a result names first', () => {
  const story = 'servers 9; set no-op off; leader S1; say "a"; crash S7; crash S8; elect S9; say "b"';
  expect(lastOf(story).marked).toEqual(['S7', 'S8', 'S9']);
});

const OLD_VOTE = 'servers 3; hold RequestVoteReply S2->S3; timeout S3 to S2; timeout S3 to nobody';

test.each([
  [
    'votes-of-this-term',
    OLD_VOTE,
    'deliver RequestVoteReply S2->S3 to nobody',
    'yes (term 1), ignored',
    'yes (term 1)',
  ],
  [
    'log-check',
    `${DIVERGED}; put x=2 to S3`,
    'replicate to S1 until AppendEntriesReply',
    'after 1 of term 2?',
    'after 1 of term 2?',
  ],
  [
    'up-to-date-vote',
    'servers 3; leader S1; put x=1 to S2',
    'timeout S3 to S2',
    '(last entry 1)',
    '(last entry 1)',
  ],
  [
    'count-voters-once',
    'servers 5; duplicate RequestVoteReply S2->S1',
    'timeout S1 to S2',
    'yes (duplicate), ignored',
    'yes, counted twice',
  ],
])('with and without %s, the arrow has the deciding value', (rule, setUp, step, withRule, without) => {
  const labels = (lines: string) => lastOf(`${setUp}; start; ${lines}`).text('.round-label');
  expect(labels(step)).toContain(withRule);
  expect(labels(`off ${rule}; ${step}`)).toContain(without);
});

test.each([
  ['elect S1', 'vote? vote? yes yes'],
  ['leader S1; start; put x=1 to S2; crash S2; say "a"', ''],
  ['leader S1; crash S1; start; leader S2; get x; say "a"', 'vote? yes'],
])('the arrows of “%s”', (steps, labels) => {
  expect(lastOf(`servers 3; ${steps}`).text('.round-label')).toBe(labels);
});

test('a client appears in a storyboard when it acts', () => {
  expect(storyboard('leader S1; get x').map(({ root }) => all(root, '.client').length)).toEqual([0, 1]);
});

test('cases count the copies of the same entry, and a caption keeps the entries of a removed leader', () => {
  const [raft, broken] = storyboard(
    `servers 4; leader S1; drop all S3->S1; drop all S4->S1; remove S1 to S3 S4; put x=1 to nobody; start
    case "a"; replicate to S2; say "a"; case "b"; off removed-does-not-count; replicate to S2; say "b"`,
    { show: 'cluster voters logs' },
  );
  expect([raft, broken].map((one) => one?.text('.voters text'))).toEqual([
    'voters: 1 of 3 confirmed',
    'voters: 1 of 3 have the entry',
  ]);
  expect(raft?.marked).toEqual(['S1', 'C1', 'S1:2', 'S1:3']);
  expect(broken?.marked).toEqual(raft?.marked);
});

test('a setting within a case gets no panel', () => {
  const panels = storyboard(
    'servers 3; case "a"; leader S1; put x=1; case "b"; leader S1; set fsync S2 1s; put x=1',
  );
  expect(panels.map(({ caseIndex }) => caseIndex)).toEqual([null, 0, 1]);
});

test.each(['S3 S4 S5', 'S1 S5', 'S3 S4'])('the voters %s have one outline in two rows', (voters) => {
  const { root } = lastOf(
    `servers 5; voters 3; leader S1; voters ${voters}`,
    { show: 'cluster voters' },
    340,
  );
  expect(new Set(all(root, '.server').map((one) => originOf(one).y)).size).toBe(2);
  expect(root.querySelector('.set')?.getAttribute('d')?.match(/M/g)).toHaveLength(1);
});

test('the cross of a cut link is on no other link', () => {
  const { root } = lastOf('servers 5; leader S1; isolate S5; cut S1<->S3', { show: 'cluster links' });
  const [, a, , b] = all(root, '.server').map(originOf) as [Point, Point, Point, Point];
  const { x, y } = originOf(root.querySelector('.broken .sign'));
  const distance =
    Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / Math.hypot(b.x - a.x, b.y - a.y);
  expect(distance).toBeGreaterThan(8);
  expect(distance).toBeLessThan(40);
});

test('an arrow ends at its own client', () => {
  const { root } = lastOf(
    'servers 5; leader S5; partition S1 S2 S3 | S4 S5; start; C1 get x leader-local via S5; C2 get x leader-local via S5',
    { show: 'cluster arrows' },
  );
  const [tip, client] = ['.answer .tip', '[aria-label^="Client C2"]'].map(
    (one) => originOf(all(root, one).at(-1) ?? null).y,
  ) as [number, number];
  expect(client).toBeGreaterThan(0);
  expect(Math.abs(tip - client)).toBeLessThan(10);
});

test('a timeline keeps a timer that a step suspends, and names a slow clock', () => {
  const story = 'servers 3; set stickiness on; set drift S1 -25%; leader S1; wait 100ms; put x=1';
  const { root, text } = lastOf(story, { show: 'timeline timers leases' });
  const [fromX = 0, , toX = 0] = numbersIn(
    root.querySelector('.time-left')?.getAttribute('d')?.split('L').at(-1),
  );
  expect(toX).toBeGreaterThan(fromX);
  expect(text('text')).toContain('lease (slow clock)');
});

test('a case names its own disabled rule, if the figure names another', () => {
  const panels = storyboard('off timer-on-vote; case "a"; elect S1; case "b"; off one-vote; elect S2');
  expect(panels.map(({ heading }) => heading?.label)).toEqual(['a', 'b · Raft rule off: one-vote']);
});

test('a count says that it waits for acknowledgements, if more copies are in sight', () => {
  const count = (step: string) => lastOf(`servers 3; leader S1; put x=1 ${step}`).text('.count');
  expect([count('to nobody'), count('to S2 until stored')]).toEqual(['1 of 3', '1 of 3 acked']);
});

test.each([
  ['on', 2],
  ['off', 1],
])('with fresh-rounds %s, a late reply and the heartbeat have %i rounds', (state, count) => {
  const { words } = lastOf(
    `servers 3; set reads read-index; set heartbeat 100ms; leader S1; hold all S2->S1; get x; start; ${state} fresh-rounds
    hold all S1->S2; get x to S2; deliver all S2->S1 to nobody; say "a"`,
    { show: 'sequence' },
  );
  expect(words).toMatch(/heartbeat \(round.*ok \(round/);
  expect(new Set(words.match(/round \d+/g)).size).toBe(count);
});

test('a description begins with the changes, and has all that the pictures show', () => {
  const { words } = lastOf(`${DIVERGED}; isolate S3; put x=2`, { show: 'cluster logs', hide: 'clients' });
  expect(words).toBe(
    'Changed: S1: follower, term 2, steps down; S1, S2: entry 1 (x=2, term 2, committed); S1: deleted entry 1 (x=1). S1: follower, term 2, steps down; S2: leader, term 2; S3: follower, term 2. partition: S3 | S1, S2. Log of S1, S2: entry 1 (x=2, term 2, committed). Log of S3: 0 entries',
  );
  expect(lastOf('servers 4; voters 3; leader S1; voters S2 S4 to nobody').words).toContain(
    'old voters: S1, S2, S3; new voters: S2, S4',
  );
  expect(lastOf('protocol two-phase-commit; @1ms say "a"; @2ms end').words).toContain(
    'S1: coordinator; S2: participant',
  );
});
