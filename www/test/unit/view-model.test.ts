// @vitest-environment happy-dom

// What each frame of an embedded workbench requests from the engine and updates during playback.

import { readFileSync } from 'node:fs';
import { render } from 'lit-html';
import { expect, test } from 'vitest';
import { clusterWithFlights } from '../../diagrams/cluster/moving-messages.ts';
import type { Ui } from '../../diagrams/types.ts';
import { PARTS } from '../../panels/on-demand.ts';
import { LAYOUTS, page } from '../../panels/page.ts';
import { GRID } from '../../panels/stage/grid-code.ts';
import { initSync, Session } from '../../pkg/raft_wasm.js';
import type { Scene } from '../../scene/scene.ts';
import { SPEEDS } from '../../scene/speed.ts';
import { INITIAL_STATE, type State } from '../../state/state.ts';
import type { UpdatedPart } from '../../state/update-schedule.ts';
import { type ViewModel, ViewModelBuilder } from '../../state/view-model.ts';
import { aUi, flightsOf } from '../frames.ts';
import { states } from '../gallery/states.ts';
import { withScene } from '../unrendered-page.ts';

initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
await Promise.all(
  [GRID, LAYOUTS.stage, LAYOUTS.workbench, ...Object.values(PARTS)].map((part) => part.load()),
);

const BUSY = `raft 1
servers 9
clients 9
set latency 180ms..220ms
@0ms timeout S1
${Array.from({ length: 9 }, (_, n) => `@500ms load C${n + 1} put every 20ms`).join('\n')}`;
const size = {
  cluster: { width: 600, height: 420 },
  logs: { width: 560, height: 330 },
  'space-time': { width: 920, height: 400 },
  drawer: { width: 0, height: 0 },
  flow: { width: 0, height: 0 },
  timeline: { width: 1000, height: 28 },
};

/** Plays frame by frame. `each` receives the view model of a frame and the names of the engine's methods that it called. */
function play(
  frames: number,
  each: (viewModel: ViewModel, calls: readonly string[], state: State) => void,
  speed = INITIAL_STATE.scene.speed,
  given: Partial<Scene> = {},
): void {
  const engine = Session.open(BUSY);
  let calls: string[] = [];
  const session = new Proxy(engine, {
    get: (target, name: Exclude<keyof Session, symbol>) =>
      typeof target[name] !== 'function'
        ? target[name]
        : (...given: unknown[]) => {
            calls.push(name);
            return (target[name] as (...given: unknown[]) => unknown).apply(target, given);
          },
  });
  const builder = new ViewModelBuilder(session);
  let state: State = {
    ...withScene({ playing: true, speed, ...given }),
    phase: 'ready',
    size,
    isEmbedded: true,
  };
  engine.playTo(2_000_000, 1e6);
  for (let n = 0; n < frames; n += 1) {
    const atUs = engine.playTo(2_000_000 + n * 16_667, 1e6);
    state = withScene({ atUs, window: { fromUs: atUs - 300_000, toUs: atUs + 100_000 } }, state);
    calls = [];
    each(builder.build(state, null), calls, state);
  }
}

test('each frame requests the messages in flight and at most one other slow item', () => {
  const often = new Map<string, number>();
  play(161, (_, calls, { scene: { atUs } }) => {
    if (atUs === 2_000_000) return; // the first frame requests everything
    expect(calls).toContain('flights');
    const long = calls.filter((name) => ['frame', 'events'].includes(name));
    expect(new Set(long).size, calls.join()).toBeLessThanOrEqual(1);
    expect(calls.includes('arrows') && calls.includes('frame'), calls.join()).toBe(false);
    for (const name of calls) often.set(name, (often.get(name) ?? 0) + 1);
  });
  expect(often.get('flights')).toBe(160);
  expect(often.get('frame')).toBe(40);
  expect(often.get('arrows')).toBe(40);
  expect(often.get('lanes')).toBe(40);
});

test('during playback, each frame updates at most one part, and every part in turn', () => {
  const turns = new Map<UpdatedPart, number>();
  let before: ViewModel['revisions'] | null = null;
  play(65, (viewModel) => {
    if (before !== null) {
      const due = (Object.keys(before) as UpdatedPart[]).filter(
        (part) => before?.[part] !== viewModel.revisions[part],
      );
      expect(due.length, due.join()).toBeLessThanOrEqual(1);
      for (const part of due) turns.set(part, (turns.get(part) ?? 0) + 1);
    }
    before = viewModel.revisions;
  });
  expect(Object.fromEntries(turns)).toEqual({
    ...{ cluster: 16, 'space-time': 16, logs: 16 },
    ...{ events: 2, inspector: 4, controls: 2 },
  });
});

test('at real-time speed, the logs of many servers are updated a quarter as often', () => {
  const turns = new Set<number>();
  play(65, ({ revisions: { logs } }) => turns.add(logs), SPEEDS.indexOf(1));
  expect(turns.size).toBe(5); // the first frame draws everything
});

test('at a very high speed, the space-time diagram is updated half as often, and its playhead only with it', () => {
  const seen = new Map<number, number>();
  play(
    65,
    ({ revisions, spaceTime }) => seen.set(revisions['space-time'], spaceTime.atUs ?? -1),
    SPEEDS.indexOf(10),
  );
  expect(seen.size).toBe(9);
  expect([...seen.values()].slice(1).every((atUs) => atUs > 0)).toBe(true);
});

test('the space-time diagram draws the data that were requested one frame earlier', () => {
  const drawn: [number, number][] = [];
  let before = 0;
  let turn = 0;
  play(20, ({ revisions, spaceTime }, calls, { scene: { atUs } }) => {
    if (turn > 0 && revisions['space-time'] !== turn) drawn.push([spaceTime.frame.endUs, before]);
    if (calls.includes('lanes')) before = Math.max(before, atUs);
    turn = revisions['space-time'];
  });
  expect(drawn.length).toBeGreaterThan(3);
  for (const [endUs, requestedUs] of drawn) expect(endUs).toBe(requestedUs);
});

test('the latest events are found in several frames, and none is left out', () => {
  const lists = new Set<string>();
  play(
    70,
    ({ past, trace }, calls, { scene: { atUs } }) => {
      if (atUs > 2_000_000) expect(calls.filter((name) => name === 'events').length).toBeLessThanOrEqual(1);
      const seqs = (events: typeof past) => events.map(({ seq }) => seq).join();
      lists.add(seqs(past));
      expect(seqs(past)).toBe(seqs(trace.before((past.at(-1)?.seq ?? 0) + 1, 'story', 14)));
    },
    SPEEDS.indexOf(1),
  );
  expect(lists.size).toBeGreaterThan(2);
});

test('during playback, a frame has no messages unless one is selected', () => {
  const of = (given: Partial<Scene>): number[] => {
    const known: number[] = [];
    play(12, ({ frame }) => known.push(frame.messages.length), undefined, given);
    return known.slice(6);
  };
  expect(Math.max(...of({}))).toBe(0);
  expect(Math.min(...of({ playing: false }))).toBeGreaterThan(50);
  expect(Math.min(...of({ selection: { type: 'message', id: 1, seq: 1 } }))).toBeGreaterThan(50);
});

test('messages and playheads move with every frame', () => {
  const container = document.createElement('div');
  let before = '';
  play(4, (viewModel, _, state) => {
    render(
      page(viewModel, { ...state, layout: 'wide', page: { width: 1440, height: 900 } }, () => {}),
      container,
    );
    const tail = container.querySelector('.moving .tail')?.getAttribute('d');
    const [spaceTime, timeline] = ['.space-time .playhead', '.run-timeline > .now'].map((moves) =>
      container.querySelector(moves)?.getAttribute('transform'),
    );
    const now = [tail, spaceTime, timeline, container.querySelector('.clock')?.textContent].join('|');
    expect(tail && spaceTime && timeline).toBeTruthy();
    expect(now.split('|').filter((part, i) => part === before.split('|')[i])).toEqual([]);
    before = now;
  });
});

test('messages look the same while time runs and while it is paused', () => {
  const steady = states.steady?.frame as ViewModel['frame'];
  const [first, second] = steady.messages;
  const marked = [
    { ...first, id: 901, copy: true },
    { ...second, id: 902, heldUs: steady.atUs },
  ] as ViewModel['frame']['messages'];
  const frame = { ...steady, messages: [...steady.messages, ...marked] };
  const container = document.createElement('div');
  /** The shapes of all messages, without their positions. */
  const shapes = (ui: Partial<Ui>): string[] => {
    render(
      clusterWithFlights(frame, aUi(500, 400, ui), () => {}),
      container,
    );
    const found = [...container.querySelectorAll('.glyph, .held-mark')].filter(
      (path) => path.closest('.legend') === null,
    );
    const ways = found.flatMap((path) => (path.getAttribute('d') ?? '').split('M').slice(1));
    return ways.map((way) => way.replace(/^\S+ -?[\d.]+/, '')).sort();
  };
  const still = shapes({});
  expect(still.length, 'one more shape for the copy, and one for the held message').toBe(
    frame.messages.length + 2,
  );
  expect(shapes({ atUs: frame.atUs, flights: flightsOf(frame) })).toEqual(still);
});

test('a paused page draws messages once the size of the diagram is known', () => {
  const engine = Session.open(BUSY);
  const builder = new ViewModelBuilder(engine);
  const atUs = engine.playTo(700_000, 1e6);
  const state: State = {
    ...withScene({ atUs, window: { fromUs: 400_000, toUs: 800_000 } }),
    phase: 'ready',
    isEmbedded: true,
  };
  expect(builder.build(state, null).spaceTime.arrows).toHaveLength(0);
  expect(builder.build({ ...state, size }, null).spaceTime.arrows.length).toBeGreaterThan(0);
});
