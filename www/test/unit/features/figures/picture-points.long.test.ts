// @vitest-environment happy-dom
// A picture shows the point of its story, and needs no key.

import { beforeAll, describe, expect, test } from 'vitest';
import { missingUs } from '../../../../diagrams/trace-queries/timeline.ts';
import { patternOf } from '../../../../embed/headless/selectors.ts';
import { startEngine } from '../../../engine.ts';
import { figure } from '../../../painted-figure.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(startEngine);

const WIDTHS = [358, 700, 1100];

/** The drawing at each `say`. */
function atStops(text: string, width: number, fields: Record<string, string> = {}) {
  const { draw, session } = figure(text, fields);
  const stops = session.scenario().script.filter(({ command }) => command.type === 'say');
  return stops.map(({ atUs }) => draw(atUs / 1000, width));
}

const textsIn = (root: Element | undefined, selector: string): string[] =>
  Array.from(root?.querySelectorAll(selector) ?? [], (one) => one.textContent.trim());

const numbersIn = (element: Element | null | undefined, attribute: string): number[] =>
  (element?.getAttribute(attribute)?.match(/-?[\d.]+/g) ?? []).map(Number);

describe('the logs of a storyboard', () => {
  const panelsOf = (text: string, width: number, show = 'logs') => [
    ...figure(text, { show, storyboard: 'true' }).draw(0, width).root.querySelectorAll('svg.logs'),
  ];

  test.each([2, 20])('show a new snapshot with its term, although %i entries follow it', (later) => {
    const text = `servers A B C; set no-op off; leader A; ${'put x=1; '.repeat(5)}${'put y=2 to nobody; '.repeat(later)}
      say "Before"; snapshot A; say "After"`;
    for (const width of WIDTHS) {
      const [before, after] = panelsOf(text, width, 'logs state');
      expect(textsIn(before, '.log-index')).toContain('5');
      expect(textsIn(after, '.snapshot text').join(' ')).toMatch(/^1 snapshot/);
      expect(textsIn(after, '.leader .before')).toEqual([]);
    }
  });

  const STEPS = ['put x=1 to B', 'put colour=magenta to B', 'put y=2 to B', 'put z=3 to nobody', 'replicate'];
  const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);

  test.each(sample(SEEDS, 20))('crop no entry that is new since the previous panel (seed %i)', (seed) => {
    const pick = picker(seed);
    const stop = (i: number) => `${pick(STEPS)}; ${pick(STEPS)}; ${pick(STEPS)}; say "Stop ${i}"`;
    const text = `servers A B C; leader A; ${[1, 2, 3].map(stop).join('; ')}; put x=9; say "All"`;
    const { series } = figure(text, { storyboard: 'true' }).plan;
    expect(series).toHaveLength(4);
    for (const width of WIDTHS)
      for (const [i, panel] of panelsOf(text, width, pick(['logs', 'logs state', 'cluster logs'])).entries())
        for (const [k, before] of series[i - 1]?.servers.entries() ?? [])
          for (const { index } of series[i]?.servers[k]?.log.slice(before.lastIndex) ?? [])
            expect(textsIn(panel, '.log-index'), `${text} at ${width}`).toContain(`${index}`);
  });
});

test.each([
  ['servers 4; leader S4; remove S1', 'voters 2,3,4'],
  ['servers Ann Bob Cy; leader Ann; remove Cy', 'voters Ann,Bob'],
  ['servers Frankfurt Singapore Stockholm Oslo; leader Frankfurt; remove Oslo', '3 voters'],
])('a configuration says that it lists voters: %s', (text, entry) => {
  for (const width of WIDTHS)
    expect(atStops(`${text}; say "Done"`, width, { show: 'logs' })[0]?.texts('.content')).toContain(entry);
});

test.each(['A', 'B', 'B:1'])('the logs stay in place when a note on %s goes', (target) => {
  const text = `servers A B C; leader A; note ${target} "here"; say "One"; put x=1; say "Two"`;
  const [noted, plain] = atStops(text, 700, { show: 'logs' }).map(({ root }) =>
    Array.from(root.querySelectorAll('svg.logs > g, .log-row'), (row) => numbersIn(row, 'transform')[1]),
  );
  expect(noted).toHaveLength(4);
  expect(plain).toEqual(noted);
});

describe('a split vote of four servers', () => {
  const TEXT = 'servers A B C D; timeout A to C; timeout B to D; say "Nobody wins."; timeout A';

  test('has no logs for the winner’s no-op, unless the story speaks of it', () => {
    expect(figure(TEXT).plan.pictures).toEqual(['cluster']);
    expect(figure(`${TEXT}; say "A appends a no-op."`).plan.pictures).toEqual(['cluster', 'logs']);
  });

  test.each(WIDTHS)('has an arrow that reaches the top server at %i px', (width) => {
    const root = atStops(TEXT, width)[0]?.root;
    const yOf = (element: Element) => numbersIn(element, 'transform')[1] ?? 0;
    const [a = 0, , c = 0] = Array.from(root?.querySelectorAll('.server') ?? [], yOf);
    const tips = Array.from(root?.querySelectorAll('.round .tip') ?? [], yOf);
    expect(tips).toHaveLength(4);
    expect(Math.min(...tips) - a).toBeCloseTo(c - Math.max(...tips), -1);
  });
});

describe('a timeline', () => {
  const drawn = (middle: string, width: number) =>
    atStops(`servers A B C D; leader B; wait 600ms; ${middle}; leader D; wait 600ms; say "End"`, width, {
      show: 'timeline leaders',
    })[0];

  test.each(WIDTHS)('numbers a short term, and a note at its end points into it, at %i px', (width) => {
    const picture = drawn('timeout A to B; timeout C to D; note A "split vote"', width);
    expect(picture?.texts('.of-term')).toEqual(['term 1', '2', 'term 3']);
    const [left = 0, , , length = 0] = numbersIn(picture?.root.querySelectorAll('.extent')[1], 'd');
    const [pointer] = numbersIn(picture?.root.querySelector('.annotation path'), 'd');
    expect(pointer).toBeGreaterThan(left);
    expect(pointer).toBeLessThan(left + length);
  });

  test('gives a range to terms that have no room for a number each', () => {
    const picture = drawn('timeout A to B; timeout A to B; timeout A to B', 358);
    expect(picture?.texts('.of-term')).toEqual(['term 1', '2–4', 'term 5']);
  });
});

test.each(['cluster', 'timeline', 'sequence', 'space-time'])(
  '%s does not call the read of a lost write stale',
  (show) => {
    const text =
      'servers A B C; leader A; put x=1 to B; crash A; off up-to-date-vote; elect C; get x; say "Lost"';
    const words = (fields = {}) => atStops(text, 1400, { show, ...fields })[0]?.root.textContent;
    expect(words()).toContain('write lost');
    expect(words()).not.toContain('stale');
    expect(words({ labels: 'stale=veraltet' })).toContain('veraltet');
  },
);

const LED = 'servers A B C; leader A';
const atEnd = (steps: string, fields: Record<string, string> = {}) =>
  atStops(`${LED}; ${steps}; say "End"`, 520, fields)[0];

test.each(['', 'snapshot A;'])('a lost write is struck out in a log that lost it: %s', (step) => {
  const { root } =
    atEnd(`put x=1 to C; ${step} crash A; off up-to-date-vote; elect B; get x`, { show: 'logs' }) ?? {};
  const struck = Array.from(root?.querySelectorAll('.log-row') ?? [], (row) => textsIn(row, '.removed'));
  expect(struck).toEqual([[], [], ['x=1']]);
});

test.each(['cut A<->C', 'cut A<->C; put x=1'])('a link that is cut both ways has one cross: %s', (steps) => {
  expect(atEnd(`start; ${steps}`)?.texts('.cut-mark, .round.is-lost')).toHaveLength(1);
});

test('a sequence draws a message that is held as the story ends', () => {
  const steps = 'start; hold all Heartbeat A->B; hold all Heartbeat A->C; get x read-index';
  expect(atEnd(steps, { show: 'sequence' })?.root.textContent).toContain('(held)');
});

test('in a still of steps, each message says what it is', () => {
  const still = atEnd('put x=1 until stored', { show: 'cluster', controls: 'none' });
  expect(still?.texts('.message .content')).toEqual(['ok', 'ok']);
});

test('three servers with disks share a row on a phone', () => {
  const [drawn] = atStops(`${LED}; say "End"`, 390, { show: 'cluster disks' });
  expect(drawn?.texts('.stores-legend .heading')).toEqual(['memory', 'disk']);
});

test('a read that is not linearizable does not look like a success', () => {
  const steps = 'off client-session; drop Response A->C1; put x=1; C2 get x; C2 put x=2; C1 retry; C2 get x';
  expect(atEnd(steps)?.texts('.client.stale .operation')).toEqual(['x=1 · stale']);
});

test('a frozen server is paused once', () => {
  expect(atEnd('freeze A; elect B', { show: 'sequence' })?.root.textContent.match(/paused/g)).toHaveLength(1);
});

test('a timeline prolongs the last state only if it is too short to see', () => {
  function addedUs(steps: string): number {
    const { session } = figure(`${LED}; ${steps}`, { show: 'timeline' });
    const { endUs } = session.scenario();
    return missingUs(session.timelineLanes(0, endUs, false), endUs, 100_000);
  }
  expect(addedUs('crash C; wait 1s')).toBe(0);
  expect(addedUs('wait 1s; crash C')).toBeGreaterThan(50_000);
});

test.each(['[class*="term-"]', '[class*=term-]'])(
  'a file gets its colours from a minified sheet too: %s',
  (selector) => {
    expect('/g.server.term-1./svg.').toMatch(patternOf(selector));
  },
);

test.each([
  ['remove C', 'voters A,B'],
  ['snapshot A; remove C', 'voters A,B'],
  ['learner E; promote D', 'voters A,B,C,D'],
  ['learner E', '2 learners'],
])('while D is a learner, the entry of “%s” reads “%s”', (steps, expected) => {
  const [drawn] = atStops(`servers A B C D E; voters 3; leader A; learner D; ${steps}; say "Done"`, 1100, {
    show: 'logs',
  });
  expect(drawn?.texts('.log-row.leader .entry .content').at(-1)).toBe(expected);
});

describe('a timeline', () => {
  const panelsOf = (text: string, show: string, fields = {}) => [
    ...figure(text, { show, storyboard: 'true', ...fields })
      .draw(0, 390)
      .root.querySelectorAll('svg.time-lanes'),
  ];

  test('lets a timer run down when the next wait begins', () => {
    const text = `servers A B C; set heartbeat 100ms; set election-timeout 350ms..400ms; set election-timeout C 300ms
      leader A; wait 220ms; crash A; wait 450ms; say "Elected"`;
    const path = panelsOf(text, 'timeline timers')[0]?.querySelector('.time-left')?.getAttribute('d') ?? '';
    const flatWidths = Array.from(
      path.matchAll(/L([\d.]+) [\d.]+H([\d.]+)/g),
      ([, from, to]) => Number(to) - Number(from),
    );
    expect(Math.max(...flatWidths)).toBeCloseTo(0, 0);
  });

  test.each([
    'remove A until stored; say "One"; continue; wait 400ms; say "Two"',
    'crash D; say "One"; crash A; wait 1s; say "Two"',
    'crash D; say "One"; case "Stays"; wait 1s; say "Two"; case "Goes"; crash A; wait 1s; say "Three"',
  ])('shows no leader for longer than a later panel does: %s', (steps) => {
    const widths = panelsOf(`servers A B C D; leader A; ${steps}`, 'timeline').flatMap((panel) =>
      numbersIn(panel.querySelector('.band.leader rect'), 'width'),
    );
    expect(widths.length).toBeGreaterThan(1);
    expect(widths[0]).toBe(Math.min(...widths));
  });

  test('keeps its axis when a reader adds long waits', () => {
    const story =
      'servers A B C; set stickiness on; set election-timeout 1s..2s; leader A; isolate A; elect B; say "Split"';
    const [own] = panelsOf(story, 'timeline leases');
    const [shared] = panelsOf(`${story}; say ""; heal; wait 10s; say`, 'timeline leases', {
      'what-if-after': '1',
    });
    expect(textsIn(own, 'text')).toContain('lease');
    expect(textsIn(shared, 'text')).toEqual(textsIn(own, 'text'));
  });

  test('says what several cuts in a row add up to', () => {
    const cuts = [1, 2, 4, 5].map((from, i) => `@${300 + i * 5}ms cut S${from}->S3`).join('; ');
    // With a control, the notes have a single row, as they do below the stage.
    const { draw } = figure(`raft 1; @0ms timeout S3; ${cuts}; @1s end`, {
      show: 'timeline',
      'server-click': 'crash',
    });
    expect(draw(1000, 700).texts('.words.warn')).toContain('S3 is cut off');
  });
});
