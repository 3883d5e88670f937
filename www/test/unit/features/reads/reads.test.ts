// @vitest-environment happy-dom

// The comparison of read modes: when it runs, and what it shows.

import { readFileSync } from 'node:fs';
import { render } from 'lit-html';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import {
  type AppAction,
  type AppReport,
  type AppState,
  INITIAL_APP_STATE,
  update,
} from '../../../../app/state.ts';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { ReadComparison } from '../../../../features/reads/comparison.ts';
import { reads } from '../../../../features/reads/latencies.ts';
import { readComparisonPicture } from '../../../../features/reads/latency-diagram.ts';
import type { ReadTable } from '../../../../generated/engine.ts';
import { initSync, ReadModes } from '../../../../pkg/raft_wasm.js';
import { hasReads } from '../../../../run/scenario/read-modes.ts';
import type { ViewModel } from '../../../../stage/state/view-model.ts';
import { linesOf } from '../../../engine.ts';
import { aClient, aFrame, aServer } from '../../../frames.ts';

const FOUR_WAYS = readFileSync('scenarios/four-ways-to-read.raft', 'utf8');

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});
beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const titled = (title: string) => `raft 1\ntitle ${title}\n`;

/** A comparison that is complete after this number of slices, and the list of its callbacks. */
function fakeComparison(slices = 3) {
  const calls: string[] = [];
  let left = 0;
  const comparison = new ReadComparison({
    open: (text) => {
      left = slices;
      calls.push(`open ${parseScenario(text).title}`);
      return {
        runSome: () => --left > 0,
        table: () => ({}) as ReadTable,
        text: (mode) => mode,
        free: () => calls.push('free'),
      } as Partial<ReadModes> as ReadModes;
    },
    tell: (_, running) => calls.push(running ? 'some' : 'all'),
    broke: (thrown) => calls.push(String(thrown)),
  });
  return { comparison, calls };
}

test('a scenario is compared once, in slices', () => {
  const { comparison, calls } = fakeComparison();
  comparison.follow(titled('a'));
  vi.runAllTimers();
  expect(calls).toEqual(['open a', 'some', 'all']);
  comparison.follow(titled('a'));
  expect(vi.getTimerCount()).toBe(0);
});

test('the comparison stops while its view is hidden, and then continues', () => {
  const { comparison, calls } = fakeComparison();
  comparison.follow(titled('a'));
  vi.advanceTimersToNextTimer();
  comparison.follow(null);
  expect(vi.getTimerCount()).toBe(0);
  comparison.follow(titled('a'));
  vi.runAllTimers();
  expect(calls).toEqual(['open a', 'some', 'all']);
});

test('a changed scenario is compared again after a pause, but not if only its read mode changed', () => {
  const { comparison, calls } = fakeComparison(1);
  comparison.follow(titled('a'));
  vi.runAllTimers();
  for (const text of ['set reads lease', '@100ms set reads stale']) comparison.follow(titled('a') + text);
  expect(vi.getTimerCount()).toBe(0);
  comparison.follow(titled('b'));
  comparison.follow(titled('c'));
  vi.runAllTimers();
  expect(calls).toEqual(['open a', 'all', 'free', 'open c', 'all']);
});

test('a failure of the engine is reported', () => {
  const { comparison, calls } = fakeComparison(0);
  vi.spyOn(comparison, 'stop');
  const broken = new ReadComparison({
    open: () =>
      ({
        runSome: () => {
          throw new WebAssembly.RuntimeError('unreachable');
        },
        free: () => {},
      }) as Partial<ReadModes> as ReadModes,
    tell: () => {},
    broke: (thrown) => calls.push((thrown as Error).message),
  });
  broken.follow(titled('a'));
  vi.runAllTimers();
  expect(calls).toEqual(['unreachable']);
  expect(vi.getTimerCount()).toBe(0);
});

test('reads are recognized in a scenario', () => {
  expect(hasReads(parseScenario('raft 1\n@100ms  C1 put x=1\n'))).toBe(false);
  expect(hasReads(parseScenario('raft 1\n@100ms  say "C1 get x"\n'))).toBe(false);
  for (const line of [
    'C1 get x',
    'C2 get x lease via S1',
    'load C1 get every 20ms',
    'load C9 mixed 50% after 0ms',
  ]) {
    const scenario = parseScenario(`raft 1\nclients 9\n@100ms ${line}`);
    expect(hasReads(scenario)).toBe(true);
    expect(hasReads({ ...scenario, protocol: 'twoPhaseCommit' })).toBe(false);
  }
});

/** Renders the complete comparison for a scenario. Returns it with the actions that its controls dispatch. */
function renderReads(text: string) {
  const actions: (AppAction | AppReport)[] = [];
  let state: AppState = INITIAL_APP_STATE;
  const modes = ReadModes.open(text);
  while (modes.runSome(1000)) {}
  const container = document.createElement('div');
  const viewModel = {
    scenario: parseScenario(text),
    frame: aFrame([aServer(1)], { clients: [aClient(1)] }),
    ui: {},
  } as ViewModel;
  const send = (action: AppAction | AppReport) => {
    actions.push(action);
    state = update(state, action);
    draw();
  };
  const draw = () => render(reads(viewModel, state, send), container);
  send({ type: 'readsCompared', table: modes.table(), running: false });
  const rows = () =>
    [...container.querySelectorAll('.way')].map((row) =>
      [...row.querySelectorAll('[role=rowheader], [role=cell]:not(.took)')].map((cell) =>
        cell.textContent?.replace(/\s+/g, ' ').trim(),
      ),
    );
  return { container, actions, rows };
}

test('a picture exported before the comparison is complete states its progress', () => {
  const modes = ReadModes.open(FOUR_WAYS);
  const container = document.createElement('div');
  const corner = () => {
    render(readComparisonPicture(modes.table()), container);
    return container.querySelector('text')?.textContent;
  };
  expect(corner()).toBe('to 0.0 ms');
  while (modes.runSome(1000)) {}
  expect(corner()).toBe('reads');
});

test('the table shows the guarantee and the cost of each read mode', () => {
  const { rows, container } = renderReads(FOUR_WAYS);
  expect(rows()).toEqual([
    ['Any server', '99.5 %', '25.1', '29.4', '2.0', '✗ 82 stale'],
    ['Leader alone', '99.5 %', '25.2', '29.8', '2.0', '✗ 64 stale'],
    ['Lease', '98.6 %', '25.2', '50.4', '2.1', '✓ linearizable'],
    ['ReadIndex', '95.7 %', '76.7', '313', '11.1', '✓ linearizable'],
    ['Through the log', '96.2 %', '68.7', '366', '5.8', '✓ linearizable'],
  ]);
  expect(container.querySelector('.current')?.textContent).toContain('Leader alone');
});

test('a mode that promises nothing gets no tick for a run without a stale read', () => {
  const { rows } = renderReads('raft 1\n@0ms timeout S1\n@200ms C1 put x=1\n@600ms C1 get x\n@1s end\n');
  expect(rows().map((row) => row.at(-1))).toEqual([
    'no guarantee',
    'no guarantee',
    ...Array.from({ length: 3 }, () => '✓ linearizable'),
  ]);
});

test('a stale read is listed, and a click opens its run', () => {
  const { container, actions } = renderReads(FOUR_WAYS);
  container.querySelectorAll<HTMLElement>('.verdict button')[1]?.click();
  const first = container.querySelector<HTMLElement>('.stale-read');
  expect(first?.textContent?.replace(/\s+/g, ' ')).toContain(
    'C2 get z → 21; put z=24 was acknowledged 56.9 ms before',
  );
  first?.click();
  expect(actions.at(-1)).toMatchObject({
    type: 'readModeChosen',
    mode: 'leader-local',
    stale: { client: 'C2', atUs: 2_421_170 },
  });
});

test('the latency axis is a slider that shows the share of reads answered within a time', () => {
  const { container } = renderReads(FOUR_WAYS);
  const slider = container.querySelector('[role=slider]') as HTMLElement;
  slider.dispatchEvent(new FocusEvent('focus'));
  slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageUp' }));
  expect(slider.getAttribute('aria-valuetext')).toMatch(
    /^50\.1 ms: Any server 99\.\d %, Leader alone 9\d\.\d %, Lease 9\d\.\d %, ReadIndex 0 %, Through the log 0 %$/,
  );
  expect(container.querySelectorAll('.within')).toHaveLength(5);
  slider.dispatchEvent(new FocusEvent('blur'));
  expect(container.querySelectorAll('.within')).toHaveLength(0);
});

test('a scenario without reads offers to add some', () => {
  const { container, actions } = renderReads('raft 1\n');
  container.querySelector('button')?.click();
  expect(actions.map((action) => action.type === 'commandGiven' && linesOf(action.commands))).toContain(
    'load C1 mixed 80% every 20ms',
  );
});

test('a mode that has answered no read is not called linearizable', () => {
  const text = 'raft 1;@0ms timeout S1;@200ms partition S1 C1 | S2..S5;@600ms C1 get x via S1;@1s end';
  const verdicts = renderReads(text)
    .rows()
    .map((row) => row.at(-1));
  expect(verdicts).toEqual(['no guarantee', 'no guarantee', 'no answer', 'no answer', 'no answer']);
});
