// @vitest-environment happy-dom

// Back and Next: where a figure stops, and how it gets there.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { shownOp } from '../../../diagrams/cluster/client.ts';
import { readFigure } from '../../../embed/headless/read-figure.ts';
import { directionOf, hasTurn, isInDeck } from '../../../embed/slides.ts';
import { drawFigure } from '../../../features/figures/layout/draw.ts';
import { panelsOf } from '../../../features/figures/layout/panels.ts';
import { advance } from '../../../stage/state/pace.ts';
import { element, opened } from '../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const STEPS = 'servers A B C\nleader A\nput x=1 to B\ncrash A';
const TOLD = 'servers A B C\nleader A\nsay "One."\nput x=1\nput x=2\nsay "Two."';
const TIMED = 'raft 1\nservers 3\n@10ms timeout S1\n@100ms say "One."\n@200ms crash S1\n@250ms say "Two."';

const figure = (text: string, attributes = '') =>
  opened(element(`<raft-playground figure ${attributes}>${text}</raft-playground>`));
type Figure = Awaited<ReturnType<typeof figure>>;

const counter = ({ root }: DrawnPage) => root.querySelector('.figure-stops span')?.textContent;
const shown = (page: DrawnPage) =>
  `${counter(page)}: ${page.root.querySelector('.figure-sentence')?.textContent}`;

async function playToStop(page: Figure) {
  await page.click('Next');
  await page.playTo(60_000);
}

describe('the stops', () => {
  test.each([
    [
      'are the steps',
      STEPS,
      '',
      [/^0 of 3/, /^1 of 3: A wins/, /^2 of 3: .*committed/, /^3 of 3: A crashes/],
    ],
    ['leave out the set-up', STEPS.replace('crash', 'start\ncrash'), '', [/^0 of 1/, /^1 of 1: A crashes/]],
    ['are the sentences', `${TOLD}\nexpect leader A`, '', [/^1 of 2: One/, /^2 of 2: Two/]],
    ['include the end', `${TOLD}\ncrash A\ncrash B`, '', [/One/, /Two/, /^3 of 3: B crashes/]],
    [
      'include a failure',
      `${TOLD}\nisolate C\nelect C\nsay "No."`,
      '',
      [/One/, /Two/, /^3 of 3: C cannot win.*The run stops/],
    ],
    [
      'can be the steps and the sentences',
      `#| stops: all\n${TOLD}\nnote A "Here"\nsay "Three."\ncrash B\ncrash C`,
      '',
      [/^1 of 6: One/, /^2 of 6: .*x=1/, /^3 of 6: Two/, /Three/, /B crashes/, /^6 of 6: C crashes/],
    ],
    ['are all steps by an attribute', TOLD, 'stops="all"', [/^1 of 3: One/, /x=1/, /^3 of 3: Two/]],
    ['work with times', `${TIMED}\n@900ms end`, 'controls="steps"', [/^1 of 3: One/, /Two/, /^3 of 3/]],
    ['count a last sentence once', `${TIMED}\n@250ms end`, 'controls="steps"', [/One/, /^2 of 2: Two/]],
    ['end an endless run', TIMED, 'controls="steps"', [/One/, /Two/, /^3 of 3/]],
    [
      'keep to the clip',
      TIMED,
      'controls="steps" clip="150ms..260ms"',
      [/^0 of 2/, /^1 of 2: Two/, /^2 of 2/],
    ],
  ])('%s', async (_, text, attributes, expected) => {
    const page = await figure(text, attributes);
    for (const pattern of expected) {
      expect(shown(page)).toMatch(pattern);
      await playToStop(page);
      const whatIf = text.includes(TIMED) ? [] : ['What if…?'];
      expect([page.scene().playing, page.controls()]).toEqual([false, ['Back', 'Next', ...whatIf]]);
    }
    for (const pattern of expected.toReversed()) {
      expect(shown(page)).toMatch(pattern);
      await page.press('PageUp');
    }
    expect(page.root.querySelector('[aria-disabled=true]')?.textContent).toBe('Back');
  });

  test('are the automatic sentences of a timed text without its own', async () => {
    const page = await opened(
      element('<raft-playground controls="steps">raft 1\n@600ms crash leader</raft-playground>'),
    );
    expect(page.plan().stops.length).toBeGreaterThan(3);
    for (const { text } of page.plan().stops) {
      await playToStop(page);
      expect(page.sentence()).toBe(text);
    }
  });

  test.each([STEPS, TOLD, `${TOLD}\ncrash A`, `#| stops: all\n${TOLD}`, STEPS.replace('put', 'start\nput')])(
    'are the stills of %j',
    async (text) => {
      const stills = (await figure(text, 'storyboard')).stills();
      const { stops } = (await figure(text)).plan();
      expect(stills.map(({ frame }) => frame.atUs)).toEqual(stops.map(({ atUs }) => atUs));
    },
  );
});

describe('Next', () => {
  test('removes the sentence while it plays, and skips when pressed again', async () => {
    const page = await figure(TOLD);
    await page.click('Next');
    await page.playTo(page.scene().atUs / 1000 + 60);
    expect([shown(page), page.scene().playing]).toEqual(['2 of 2: ', true]);
    await page.click('Next');
    expect([shown(page), page.scene().playing]).toEqual(['2 of 2: Two.', false]);
  });

  test('with all stops, shows neither an earlier sentence nor the result that a sentence replaces', async () => {
    const page = await figure(TOLD, 'stops="all"');
    await playToStop(page);
    await page.click('Next');
    await page.playTo(page.scene().atUs / 1000 + 10);
    expect(shown(page)).toBe('3 of 3: put x=2 …');
    const saidUs = page.plan().stops[2]?.atUs ?? 0;
    expect(advance(page.view().narration?.pace ?? [], saidUs - 1, 0.01)).toBeGreaterThanOrEqual(saidUs);
  });

  test('skips at once with reduced motion', async () => {
    const page = await figure(TOLD);
    page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
    await page.click('Next');
    expect(shown(page)).toBe('2 of 2: Two.');
  });

  test('does not hold up later playback once it is interrupted', async () => {
    const page = await figure(STEPS);
    await page.click('Next');
    page.dispatch({ type: 'paused' });
    page.dispatch({ type: 'playToggled' });
    await page.playTo(60_000);
    expect(counter(page)).toBe('3 of 3');
    await page.click('Back');
    expect(counter(page)).toBe('2 of 3');
  });
});

test.each([
  [STEPS, 'controls="play"', ['Play', 'Time']],
  [`#| controls: play\n${STEPS}`, '', ['Play', 'Time']],
  [STEPS, 'controls="none"', []],
  [STEPS, 'loop playing', ['Back', 'Next', 'Pause', 'What if…?']],
  [STEPS, 'lang="zh"', ['上一步', '下一步', '如果…？']],
  [TIMED, '', ['Play']],
])('the controls of %j with “%s”', async (text, attributes, controls) => {
  expect((await figure(text, attributes)).controls()).toEqual(controls);
});

test.each([STEPS, TOLD, `#| stops: all\n${TOLD}`, `#| controls: steps\n#| playing: true\n${TIMED}`])(
  'a link opens %j at its stop',
  async (text) => {
    const page = await figure(text);
    expect(await page.url()).not.toContain('seen=');
    await playToStop(page);
    const url = await page.url();
    const embedded = await opened(element(`<raft-playground playing link="${url}"></raft-playground>`));
    for (const other of [await drawnPage(url), embedded])
      expect([shown(other), other.scene().playing, await other.url()]).toEqual([shown(page), false, url]);
    const notes = [...url.matchAll(/\/(figure|seen)=([^/]*)/g)].map((match) => match.slice(1));
    expect(JSON.parse(readFigure(JSON.stringify({ text, notes }))).atUs).toBe(page.scene().atUs);
  },
);

test('at a fixed speed, each result stays long enough to be read', async () => {
  const page = await figure(STEPS, 'controls="play" speed="1"');
  const pace = page.plan().pace(page.scene()) ?? [];
  for (const { atUs } of page.plan().stops) expect(Math.floor(advance(pace, atUs, 1))).toBe(atUs);
  expect(advance(pace, 0, 0.01)).toBeCloseTo(10_000);
});

describe('cases', () => {
  const results = (page: Figure) =>
    panelsOf(page.plan(), page.view()).panels.map(({ caption }) => caption?.text);

  test('can have all the steps, and advance together', async () => {
    const page = await figure(
      'servers A B C',
      'cases="1: elect A; crash B\n2: crash C" buttons="Stop A: crash A"',
    );
    await playToStop(page);
    expect([counter(page), ...results(page)]).toEqual([
      '1 of 2',
      expect.stringMatching(/^A wins term 1 with/),
      'C crashes.',
    ]);
    await playToStop(page);
    expect(results(page)).toEqual(['B crashes.', 'C crashes.']);
    await page.click('Stop A');
    await page.playTo(60_000);
    expect(results(page)).toEqual(['A crashes.', 'A crashes.']);
  });

  test('can stop at each step as well as at the sentences', async () => {
    const page = await figure(TOLD, 'stops="all" cases="1: crash B\n2: crash C"');
    await playToStop(page);
    const written = expect.stringContaining('x=1');
    expect([counter(page), ...results(page)]).toEqual(['2 of 4', written, written]);
  });

  test('stay timed if their commands allow it', async () => {
    const page = await figure('servers 3', 'cases="1: crash S1\n2: timeout S2"');
    expect(page.plan()).toMatchObject({ form: { kind: 'cases' }, hasStopButtons: false, errors: [] });
  });

  test('have their own sentences, and no room for a common one', async () => {
    const page = await figure(`#| cases: 1: crash A; say "Left."\n#| cases: 2: crash B\n${TOLD}`, 'at="end"');
    expect([page.sentence(), ...results(page)]).toEqual([undefined, 'Left.', 'B crashes.']);
  });

  test('reach each sentence together', async () => {
    const page = await figure(TOLD, 'cases="Near: set latency 1ms\nFar: set latency 30ms"');
    expect([shown(page), page.plan().results]).toEqual(['1 of 2: One.', []]);
    await playToStop(page);
    expect(panelsOf(page.plan(), page.view()).panels.map(({ frame }) => frame.said)).toEqual([
      'Two.',
      'Two.',
    ]);
  });
});

describe('a storyboard', () => {
  test('shows the endings of its cases after the shared stops', async () => {
    const page = await figure(readFileSync('examples/figures/figure-8-both-endings.raft', 'utf8'));
    const { panels } = panelsOf(page.plan(), page.view());
    const logs = panels.map(({ frame }) =>
      frame.servers.map(({ log }) => log.map(({ term }) => term).join('')).join(' '),
    );
    expect(logs).toEqual([
      '12 12 1 1 1',
      '12 12 1 1 13',
      '124 12 12 1 13',
      '13 13 13 13 13',
      '124 124 124 1 13',
    ]);
    expect(panels[4]).toMatchObject({
      heading: { label: 'Or' },
      caption: { mark: 'e', text: expect.stringMatching(/^S1 first/) },
    });
  });

  test('keeps its servers and entries in place', async () => {
    const page = await figure('leader S1\ncrash S2\nput x=1\nput x=2 to nobody\nrestart S2', 'storyboard');
    const { pictures } = drawFigure(page.plan(), page.view(), 680);
    const places = pictures.flatMap(({ servers }) => (servers ? JSON.stringify(servers) : []));
    expect(places).toEqual(Array(5).fill(places[0]));
    const grids = Array.from(page.root.querySelectorAll('[data-figure=logs] .logs'), (logs) =>
      Array.from(logs.querySelectorAll('.logs > g, .log-row'), (row) => row.getAttribute('transform')),
    );
    expect(grids[0]).toHaveLength(6);
    expect(grids).toEqual(Array(5).fill(grids[0]));
  });
});

test.each([
  ['elect S1 by S2 S3', 0],
  ['leader S1\nput x=1 to S2 until AppendEntries', 1],
])('after %j, the picture has %i entries on their way, and no lost messages', async (text, count) => {
  const page = await figure(text, 'at="end"');
  const frame = panelsOf(page.plan(), page.view()).panels[0]?.frame;
  expect(frame?.messages.filter(({ entries, to }) => entries > 0 && to === 'S2')).toHaveLength(count);
  expect(frame?.lost).toEqual([]);
});

test('a client shows its latest write, although an older one is still open', async () => {
  const page = await figure('leader S1\nput x=1 to nobody\ncrash S1\nleader S2\nput x=2', 'at="end"');
  expect(page.frame().clients.map(shownOp)).toMatchObject([{ text: 'put x=2' }]);
});

test.each([
  ['<section class="present">@</section>', [true, true]],
  ['<section class="past">@</section>', [false, false]],
  ['<section class="stack present"><section class="future">@</section></section>', [false, false]],
  ['<section class="present"><p class="fragment"></p>@</section>', [false, true]],
  ['<section class="present">@<p class="fragment visible"></p></section>', [true, false]],
  ['<section class="present"><div class="fragment">@</div></section>', [false, false]],
  ['<section class="present">@<figure></figure></section>', [true, false]],
])('on the slide %s, the figure takes Next and Back: %j', (slide, expected) => {
  const deck = `<div class="reveal"><div class="slides">${slide.replace('@', '<figure id="it"></figure>')}</div></div>`;
  const one = element(deck, '#it');
  expect(isInDeck(one)).toBe(true);
  expect([hasTurn(one, 1, () => true), hasTurn(one, -1, () => true)]).toEqual(expected);
});

test.each([
  [{ key: 'ArrowDown' }, '', 1],
  [{ key: 'ArrowUp' }, '', -1],
  [{ key: ' ', shiftKey: true }, '', -1],
  [{ key: 'ArrowDown', shiftKey: true }, '', undefined],
  [{ key: 'PageDown', altKey: true }, '', undefined],
  [{ key: 'ArrowLeft' }, 'rtl', 1],
  [{ key: 'PageUp' }, 'rtl', -1],
])('the key %j in a deck with the class “%s” leads by %s', (key, look, by) => {
  const one = element(`<div class="reveal ${look}"><figure></figure></div>`, 'figure');
  expect(directionOf(new KeyboardEvent('keydown', key), one)).toBe(by);
});
