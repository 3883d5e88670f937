// @vitest-environment happy-dom

// The fields of a figure that run a scenario more than once, or add to its pictures: from `rerun` to `readouts`.

import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { openSession, type SessionView } from '../../../../base/engine/engine.ts';
import { settingValue } from '../../../../base/engine/settings.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { Session } from '../../../../pkg/raft_wasm.js';
import { ALL_FIELDS } from '../../../../stage/scene/scene.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';
import { recipe } from '../../../figure-files.ts';

beforeAll(loadPage);
afterEach(() => vi.useRealTimers());

const RUN = 'raft 1\nservers 3\n@0ms timeout S1\n@300ms crash S1\n@1s end';
const CALM = 'raft 1\nservers 3\n@0ms timeout S1\n@1s end';
const CASES = 'cases="Off: set pre-vote off\nOn: set pre-vote on"';
const TIMEOUT = 'slider="election-timeout max 150ms..400ms"';

const figure = (attributes: string, text = RUN) =>
  opened(element(`<raft-playground ${attributes}>${text}</raft-playground>`));
const example = (name: string) => figure('', recipe(name));

type Page = Awaited<ReturnType<typeof figure>>;

const textsOf = ({ root }: Page, selector: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.textContent);
const inCases = (page: Page, name: Parameters<typeof settingValue>[1]) =>
  page.cases().map(({ session }) => settingValue(session.scenario().settings, name));
const drag = ({ dispatch }: Page, position: number) =>
  dispatch({ type: 'figureSliderMoved', position, isReleased: false });

/** A scenario with more lines. Each goes to the header or the script. */
function withLines(text: string, ...lines: string[]): string {
  const all = [...text.split('\n'), ...lines];
  return [...all.filter((line) => line[0] !== '@'), ...all.filter((line) => line[0] === '@')].join('\n');
}

/** A session has the same first second as a scenario that is written out. */
function expectRun(session: SessionView | undefined, text: string, ...lines: string[]): void {
  const written = openSession(withLines(text, ...lines));
  const [shown, expected] = [session, written].map((one) => {
    one?.lookAhead(1_000_000, 60_000);
    return one?.events(0, one.eventCount()).filter(({ atUs }) => atUs <= 1_000_000);
  });
  expect(shown).toEqual(expected);
  written.free();
}

describe('rerun', () => {
  test('follows the handle from the start of the run, and keeps the playhead and the clip', async () => {
    const page = await figure(`rerun ${TIMEOUT} clip="100ms..900ms" at="600ms"`);
    drag(page, 20);
    await page.settle();
    expect(page.controls()).toEqual(['Play', 'Time', '150–170 ms', 'Reset']);
    expect([page.scene().atUs, page.plan().fromUs, page.plan().toUs]).toEqual([600_000, 100_000, 900_000]);
    expectRun(page.session(), RUN, 'set election-timeout 150ms..170ms');
  });

  test('keeps the user’s commands, the end and the axis', async () => {
    const page = await figure(`rerun ${TIMEOUT} show="timeline" at="500ms" buttons="Crash: crash S2"`, CALM);
    const axis = textsOf(page, '[data-figure] text').filter((text) => /^\d+.ms$/.test(text));
    await page.click('Crash');
    await page.slide('150–200');
    // After a command, the scenario has no `end`. The figure keeps it.
    const endless = CALM.replace('@1s end', '@500ms crash S2');
    expectRun(page.session(), endless, 'set election-timeout 150ms..200ms');
    expect(page.plan().toUs).toBe(1_000_000);
    expect(axis).not.toEqual([]);
    expect(textsOf(page, '[data-figure] text')).toEqual(expect.arrayContaining(axis));
  });

  test('hides plain sentences, until the handle is back', async () => {
    const says = '@100ms say "Plain."\n@200ms say "S1 leads." while leader S1';
    const page = await figure(`rerun ${TIMEOUT} narration="own" at="150ms"`, `${CALM}\n${says}`);
    await page.slide('150–200');
    expect(page.sentence()).toBe('');
    await page.seek(250);
    expect(page.sentence()).toBe('S1 leads.');
    await page.seek(150);
    await page.slide('150–300');
    expect([page.sentence(), page.controls().includes('Reset')]).toEqual(['Plain.', false]);
  });

  test('marks the chosen button, and a preset leaves nothing of the previous one', async () => {
    const buttons = 'Plain: set pre-vote off\netcd: preset etcd\nPaper: preset paper';
    const page = await figure(`rerun at="500ms" buttons="${buttons}"`);
    expect(textsOf(page, '[aria-pressed=true]')).toContain('Plain');
    await page.click('etcd');
    expect(textsOf(page, '[aria-pressed=true]')).toEqual(['etcd']);
    await page.click('Paper');
    expect(settingValue(page.frame().settings, 'check-quorum')).toBe('off');
    expect(page.scene()).toMatchObject({ atUs: 500_000, playing: false });
  });

  test('reseed takes the next seed', async () => {
    const page = await figure('rerun buttons="Again: reseed"', withLines(RUN, 'seed 7'));
    await page.click('Again');
    await page.click('Again');
    expectRun(page.session(), RUN, 'seed 9');
    await page.click('Reset');
    expectRun(page.session(), RUN, 'seed 7');
  });

  test('gives up a long run when the handle moves on', async () => {
    const page = await figure(`rerun ${TIMEOUT} show="timeline"`);
    const shown = new Set<number | undefined>();
    page.store.subscribe(() => shown.add(page.state().figure?.slider?.position));
    // Each step of the work seems to take a second.
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
    for (const position of [10, 20, 30]) drag(page, position);
    expect(page.effects.run.work).not.toBeNull();
    clock.mockRestore();
    await page.settle();
    expect([...shown]).toEqual([150, 30]);
    expectRun(page.session(), RUN, 'set election-timeout 150ms..180ms');
  });

  test('frees every run that it replaces', async () => {
    // The bindings make each session's object with this function.
    const created = vi.spyOn(Session as unknown as { __wrap(): { __wbg_ptr: number } }, '__wrap');
    const alive = () => created.mock.results.filter(({ value }) => value.__wbg_ptr !== 0).length;
    const page = await figure(`rerun ${TIMEOUT} ${CASES} show="timeline" buttons="Again: reseed"`);
    const before = alive();
    for (let position = 0; position < 10; position += 1) drag(page, position);
    await page.click('Again');
    await page.click('Reset');
    expect(created.mock.calls.length).toBeGreaterThan(before);
    expect(alive()).toBe(before);
    created.mockRestore();
  });
});

test('Reset moves a handle that was dragged away and back', async () => {
  const page = await figure('slider="heartbeat 10ms..90ms" at="100ms"', CALM);
  await page.slide('20');
  // A handle that is released where it was taken sends no `change` event.
  drag(page, 60);
  drag(page, 10);
  await page.click('Reset');
  expect(page.controls()).toContain('50 ms');
});

describe('cases', () => {
  test('each is the scenario with its change', async () => {
    const cases = 'Five: servers 5; @500ms crash S5\nSlow: set heartbeat 90ms; seed 4';
    const [five, slow] = (await figure(`cases="${cases}"`, withLines(RUN, 'set heartbeat 20ms'))).cases();
    expectRun(five?.session, RUN.replace('servers 3', 'servers 5'), 'set heartbeat 20ms', '@500ms crash S5');
    expectRun(slow?.session, RUN, 'set heartbeat 90ms', 'seed 4');
  });

  test('the slider overrides them', async () => {
    const cases = 'etcd: preset etcd\nSlow: set heartbeat 90ms';
    const page = await figure(`rerun slider="heartbeat 10ms..90ms" cases="${cases}"`);
    await page.slide('30');
    expect(inCases(page, 'heartbeat')).toEqual([30_000, 30_000]);
    expect(inCases(page, 'pre-vote')).toEqual(['on', 'off']);
  });

  test.each(['leader', 'LEADER'])('“crash %s” crashes the leader of each', async (word) => {
    const text = 'raft 1\nservers 3\nset election-timeout 5s\n@1s end';
    const page = await figure(
      `cases="A: timeout S2\nB: timeout S3" at="200ms" buttons="Go: crash ${word}"`,
      text,
    );
    await page.click('Go');
    await page.seek(300);
    const down = page.cases().map(({ session }) => session.frame(1, 0).servers.find(({ up }) => !up)?.id);
    expect(down).toEqual(['S2', 'S3']);
  });

  test('they share the playhead and the sentence, and a screen reader gets each', async () => {
    const page = await figure(
      'cases="Up: seed 1\nDown: @200ms crash S3" names="A, B, C"',
      `${CALM}\n@100ms say "S1 leads."`,
    );
    await page.seek(400);
    expect([textsOf(page, '.case-heading'), textsOf(page, '.figure-sentence')]).toEqual([
      ['Up', 'Down'],
      ['A leads.'],
    ]);
    expect(page.root.querySelector('[role=img]')?.getAttribute('aria-label')).toMatch(
      /^Up\. .*C: follower, term 1\. Down\. .*C: crashed$/,
    );
  });
});

describe('a storyboard', () => {
  test('has a still for each sentence, and no controls', async () => {
    const page = await example('figure-8');
    const logs = page
      .stills()
      .map(({ frame }) => frame.servers.map(({ log }) => log.map(({ term }) => term).join('')));
    expect(logs.map((still) => still.join(' '))).toEqual([
      '12 12 1 1 1',
      '12 12 1 1 13',
      '124 12 12 1 13',
      '13 13 13 13 13',
    ]);
    expect(textsOf(page, '.still-mark')).toEqual(['a', 'b', 'c', 'd']);
    expect(page.controls()).toEqual([]);
  });

  test('wraps on a phone', async () => {
    const page = await example('election-steps');
    const rows = (width: number) => {
      const captions = drawFigure(page.plan(), page.view(), width).pictures.filter(
        ({ name }) => name === 'caption',
      );
      for (const { box } of captions) expect(box.x + box.width).toBeLessThan(width);
      return new Set(captions.map(({ box }) => box.y)).size;
    };
    expect(rows(358)).toBeGreaterThan(rows(860));
  });
});

describe('server-click', () => {
  test('crashes and restarts', async () => {
    const page = await figure('server-click="crash" at="100ms" names="A, B, C"', CALM);
    await page.click('Crash B');
    await page.seek(200);
    expect(page.frame().servers.map(({ up }) => up)).toEqual([true, false, true]);
    await page.click('Restart B');
    expect(page.frame().servers.map(({ up }) => up)).toEqual([true, true, true]);
  });

  test('cuts off and reconnects each server by itself', async () => {
    const page = await figure('server-click="cut" at="100ms"', CALM.replace('servers 3', 'servers 5'));
    const sides = () =>
      page
        .frame()
        .groups?.map((group) => group.toSorted().join(' '))
        .sort();
    await page.click('Cut off S2');
    await page.click('Cut off S4');
    expect(sides()).toEqual(['S1 S3 S5', 'S2', 'S4']);
    await page.click('Reconnect S2');
    expect(sides()).toEqual(['S1 S2 S3 S5', 'S4']);
    await page.click('Reconnect S4');
    expect(sides()).toBeUndefined();
  });
});

describe('readouts', () => {
  test('count a majority, and two messages for each follower', async () => {
    const page = await example('cluster-size');
    for (let servers = 3; servers <= 9; servers += 1) {
      await page.slide(String(servers));
      const numbers = [Math.floor(servers / 2) + 1, Math.floor((servers - 1) / 2), 2 * (servers - 1)];
      expect(textsOf(page, '.readout-value')).toEqual(numbers.map(String));
    }
  });

  test('follow the playhead through a write', async () => {
    const settings = 'set latency 10ms\nset write 0ms\nset fsync 0ms\nset heartbeat 100ms';
    const page = await figure(
      'readouts="messages-per-write write-latency"',
      withLines(CALM, settings, '@130ms C1 put x=1 via S1'),
    );
    const seen = [];
    for (const ms of [100, 145, 155, 900]) {
      await page.seek(ms);
      seen.push(textsOf(page, '.readout-value').join(' '));
    }
    expect(seen).toEqual(['– –', '2 –', '4 –', '4 40 ms']);
  });
});

test.each([
  ['rerun', '“rerun” needs a slider'],
  ['cases="One: seed 2"', 'at least two cases'],
  ['cases="A: seed 2\nB: crash S9"', 'In “B”: found "S9"'],
  ['cases="A: seed x\nB: seed 2"', 'In “A”: '],
  ['cases="A: seed 2\nB: @soon heal"', 'In “B”: '],
  ['cases="A: seed 2\nB: preset mine"', 'the presets are '],
  ['storyboard', 'needs 1 to 12 “say” lines'],
  [`storyboard ${CASES}`, 'cannot have “cases”'],
  [`storyboard rerun ${TIMEOUT}`, 'cannot have buttons, a slider'],
  ['server-click="crash" show="logs"', '“server-click” needs'],
  ['readouts="write-latency"', 'needs a client that writes'],
  ['hide="S4"', '“hide” names S4'],
  ['hide="C9"', '“hide” names C9'],
  ['hide="S0"', '“hide” takes'],
  ['slider="heartbeat max 1ms..9ms"', '“max” needs a setting whose value is a range'],
  ['buttons="Go: reseed; heal"', 'must be the only command'],
])('%s gets a message', async (attributes, message) => {
  const { root } = await figure(attributes);
  expect(root.querySelector('[role=alert]')?.textContent).toContain(message);
});

test('`alt` replaces the description of the pictures', async () => {
  const { root } = await figure('show="cluster timeline" alt="S1 fails."');
  const spoken = [...root.querySelectorAll('.figure [role=img]')].filter((one) => !one.closest('[inert]'));
  expect(spoken.map((one) => one.getAttribute('aria-label'))).toEqual(['S1 fails.']);
});

test('a link restores the fields', async () => {
  const fields = `rerun slider="Spread: election-timeout max 150ms..400ms" ${CASES} server-click="cut" readouts="quorum" hide="S3 timers"`;
  const sender = await figure(fields);
  const reader = await drawnPage(await sender.url());
  expect({ ...reader.scene(), controls: 'play' }).toEqual(sender.scene());
  expect(reader.root.querySelector('.figure-slider .soft')?.textContent).toBe('Spread');
});

test('no field is named like a member of an element, which React would overwrite', () => {
  // `lang` is meant to be the element's own.
  const members = ALL_FIELDS.filter(({ name }) => name in document.createElement('span'));
  expect(members.map(({ name }) => name)).toEqual(['lang']);
});
