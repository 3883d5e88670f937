// @vitest-environment happy-dom

// No figure blocks its page. These tests count the events that one call to the engine handles, so the machine's speed does not matter.

import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { MAX_ROWS } from '../../../diagrams/trace-queries/sequence/fold.ts';
import { sequenceInSlices, sequenceOf } from '../../../diagrams/trace-queries/sequence/model.ts';
import { ALL_FIELDS } from '../../../stage/scene/scene.ts';
import { element, opened } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { LARGE_SCENES, largeValuesOf, summaryOf } from '../../field-values.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);

/** It has several times as many events as one call may handle. */
const LONG = 'raft 1;@0ms load C1 put every 100ms;@40s crash S1;@60s end';
const MAX_EVENTS = 10_000;
const MAX_BUDGET_MS = 100;

beforeEach(() => {
  const engine: Session = Object.getPrototypeOf(ENGINE.open('raft 1'));
  const { seek } = engine;
  let mostSimulated = 0;
  const seeks = vi.spyOn(engine, 'seek').mockImplementation(function (this: Session, atUs) {
    const before = this.eventCount();
    seek.call(this, atUs);
    mostSimulated = Math.max(mostSimulated, this.eventCount() - before);
  });
  const [reads, plays, looks] = [
    vi.spyOn(engine, 'events'),
    vi.spyOn(engine, 'playTo'),
    vi.spyOn(engine, 'lookAhead'),
  ];
  return () => {
    const longReads = reads.mock.calls.filter(([, count]) => count > MAX_EVENTS);
    const longBudgets = [...plays.mock.calls, ...looks.mock.calls].filter(([, ms]) => ms > MAX_BUDGET_MS);
    for (const spy of [seeks, reads, plays, looks]) spy.mockRestore();
    expect(mostSimulated).toBeLessThan(MAX_EVENTS);
    expect([...longReads, ...longBudgets]).toEqual([]);
  };
});

function figure(attributes: Record<string, string>, text = LONG) {
  const tag = element(`<raft-playground>${text}</raft-playground>`);
  for (const [name, value] of Object.entries(attributes)) tag.setAttribute(name, value);
  return opened(tag);
}

test('every field has a large valid value', () => {
  expect(ALL_FIELDS.filter((field) => largeValuesOf(field).length === 0).map(({ name }) => name)).toEqual([]);
});

// A lesson needs animation frames, and a question has no run. The browser tests open those.
const IN_FREE_PLAY = LARGE_SCENES.filter((scene) => !('lesson' in scene || 'logs' in scene));

test.each(sample(IN_FREE_PLAY, 24).map((scene) => [summaryOf(scene), scene] as const))(
  '%s',
  async (_, scene) => {
    const page = await figure(scene);
    expect(page.state()).toMatchObject({ phase: 'ready', progress: null });
  },
);

test('compare asks at the end of a long run', async () => {
  const page = await figure({ modes: 'log lease '.repeat(10_000) });
  expect(page.scene()).toMatchObject({ atUs: 59_999_999, modes: ['log', 'lease'] });
});

test.each([{ narration: 'none' }, { controls: 'all' }])(
  'a seek to infinity reaches the end: %o',
  async (scene) => {
    const page = await figure(scene);
    await page.seek(Infinity);
    expect(page.scene().atUs).toBe(60_000_000);
  },
);

test('a seek to infinity ends in a run where nothing happens any more', async () => {
  const page = await figure({ narration: 'none' }, 'raft 1;servers 1;@1s crash S1');
  await page.seek(Infinity);
  expect(page.scene().atUs).toBeGreaterThanOrEqual(1_000_000);
});

test('buttons read and replay a long run in slices', async () => {
  const page = await figure({ buttons: 'Late: play 50s..51s\nCrash: crash S2 when not seen Crashed' });
  await page.click('Late');
  expect(page.controls()).not.toContain('Crash');
  await page.seek(39_000);
  await page.click('Crash');
  expect(page.text()).toMatch(/@39\S+ +crash S2\n@40\S+ +crash S1/);
});

test('sliced work reports its progress, holds back actions, and ends with its run', async () => {
  const page = await figure({ narration: 'none' });
  const { run } = page.effects;
  function* endless() {
    for (;;) yield 0.5;
  }
  const work = run.inSlices(endless());
  page.dispatch({ type: 'scrubbed', atUs: 1000 });
  expect(page.state()).toMatchObject({ progress: 0.5, scene: { atUs: 0 } });
  run.open('raft 1');
  await work;
  expect(page.state()).toMatchObject({ progress: null, scene: { atUs: 1000 } });
});

test('a sequence diagram simulates and reads little of what it omits', () => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0); // the fastest machine simulates the most
  onTestFinished(() => clock.mockRestore());
  const session = ENGINE.open('raft 1;@0ms load C1 put every 100ms;@36000s end');
  const until = (toUs: number) => sequenceOf(session, { follow: null, range: { fromUs: 0, toUs } });
  const [short, long] = [until(60e6), until(36_000e6)];
  expect(long.arrows.length + long.notes.length).toBeLessThan(MAX_ROWS);
  expect(long.notes.at(-1)?.kind).toBe('omitted');
  expect([long.arrows, long.notes]).toEqual([short.arrows, short.notes]);
  expect(session.eventCount()).toBeLessThan(20_000);
});

test('a sequence diagram can pause after each retry of an operation', () => {
  const session = ENGINE.open(
    'raft 1;set client-timeout 20s;@0ms timeout S1;@500ms crash S2 S3 S4;@600ms C1 get x read-index',
  );
  const steps = [
    ...sequenceInSlices(session, { follow: { client: 'C1', nth: 1 }, range: { fromUs: 0, toUs: 30e6 } }),
  ];
  const queries = session
    .events(0, MAX_EVENTS)
    .filter(({ event }) => event.type === 'Sent' && event.packet.type === 'Query');
  expect(steps.length).toBeGreaterThan(2 * queries.length);
});

test('a sequence diagram that cannot pause omits the rest of a long operation', () => {
  const session = ENGINE.open(
    'raft 1;set client-timeout 600s;@0ms timeout S1;@500ms crash S2 S3 S4;@600ms C1 get x read-index',
  );
  const range = { fromUs: 0, toUs: 600e6 };
  const { notes } = sequenceOf(session, { follow: { client: 'C1', nth: 1 }, range });
  expect(notes.map(({ kind }) => kind)).toContain('omitted');
  expect(session.eventCount()).toBeLessThan(3 * MAX_EVENTS);
});
