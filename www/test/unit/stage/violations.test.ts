// Violations, their evidence, and the highlight in the diagrams.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { type AppState, INITIAL_APP_STATE, update } from '../../../app/state.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { highlightOf } from '../../../run/explain/violation-highlight.ts';
import { type ShownViolation, violationAt } from '../../../run/explain/violations.ts';
import { stepEvidence } from '../../../stage/state/evidence.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { aFrame } from '../../frames.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

const broken = (property: 'LogMatching' | 'ElectionSafety' | 'Linearizability', seq: number) => {
  return {
    property,
    seq,
    atUs: seq * 10,
    text: `${property} is violated: ${seq} did it.`,
    evidence: `${seq} did it.`,
  };
};

test('the latest violation is shown, with all properties that its event violated', () => {
  expect(violationAt(aFrame([]))).toBeNull();
  const violations = [broken('ElectionSafety', 3), broken('LogMatching', 5), broken('Linearizability', 5)];
  const frame = aFrame([], { violations });
  expect(violationAt(frame)).toEqual({
    seq: 5,
    atUs: 50,
    names: ['Log Matching', 'Linearizability'],
    text: '5 did it.',
  });
  expect(violationAt(frame, 3)).toMatchObject({ names: ['Election Safety'] });
  const linearizable = { verdict: 'no', seq: 5, atUs: 50, text: 'get x' } as const;
  expect(violationAt({ ...frame, linearizable })?.names, 'listed once').toHaveLength(2);
  expect(violationAt(aFrame([], { linearizable }))).toMatchObject({
    names: ['Linearizability'],
    text: 'get x',
  });
});

const open = (name: string): Session => Session.open(readFileSync(`scenarios/${name}.raft`, 'utf8'));

test('a stale read is highlighted together with the write that it missed', () => {
  const session = open('stale-read');
  session.playTo(1e7, 1e6, 0);
  const violation = violationAt(session.frame(1, 0));
  const context = session.violationContext(violation?.seq ?? 0);
  const highlight = highlightOf(context, new TraceReader(session));
  expect([...highlight.names]).toEqual(['C2']); // the client that wrote has done nothing wrong
  expect(highlight.ops.has(highlight.stale ?? -1)).toBe(true);
  expect(highlight.places.map(({ name }) => name)).toEqual(['C1', 'C1', 'C2']);
  expect(highlight.places.at(-1)).toMatchObject({ seq: violation?.seq, atUs: violation?.atUs });
});

test('the highlight ends before the violation and when the reader dismisses it, but stays while the reader steps through the evidence', () => {
  const session = open('broken/own-term-commit');
  session.playTo(1e7, 1e6, 0);
  const builder = new ViewModelBuilder(session);
  const build = (state: AppState) => builder.build(state, null);
  const { violation, ui } = build(INITIAL_APP_STATE);
  expect(violation).toMatchObject({ names: ['Leader Completeness'], isSteppedThrough: false });
  expect([...ui.highlight.entries]).toEqual(['S5 2', 'S1 2']);
  expect(
    build(update(INITIAL_APP_STATE, { type: 'violationDismissed', seq: violation?.seq ?? 0 })).ui.highlight
      .names.size,
  ).toBe(0);

  const looking = update(INITIAL_APP_STATE, stepEvidence(violation as ShownViolation, 1));
  session.seek(session.events(violation?.events[0] as number, 1)[0]?.atUs as number);
  const moved = update(looking, { type: 'playheadMoved', atUs: 0, over: false });
  expect(build(moved).violation).toMatchObject({ seq: violation?.seq, at: 0, isSteppedThrough: true });
  expect(build(moved).ui.highlight).toBe(ui.highlight);
  const on = update(moved, { type: 'playheadMoved', atUs: 1, over: false });
  expect(build(on).violation, 'there is none before its time').toBeNull();
  expect(build(on).ui.highlight.places).toEqual([]);
});

test('stepping through the evidence starts again after the last event', () => {
  const violation: ShownViolation = {
    seq: 9,
    atUs: 9,
    names: [],
    text: '',
    events: [2, 5, 9],
    at: 2,
    isSteppedThrough: false,
    stale: null,
  };
  expect(stepEvidence(violation, 1)).toMatchObject({ at: 0, seq: 2 });
  expect(stepEvidence(violation, -1)).toMatchObject({ at: 1, seq: 5 });
  expect(stepEvidence({ ...violation, at: 0 }, -1)).toMatchObject({ at: 2, seq: 9 });
});

test('logs that contradict each other are marked where they differ, wherever the playhead is', () => {
  const session = open('broken/log-check');
  session.playTo(1e7, 1e6, 0);
  const frame = session.frame(1, 8);
  const marked = () => session.violationContext(violationAt(frame)?.seq ?? 0).entries;
  const texts = () =>
    marked().map(({ server, index }) => frame.servers.find(({ id }) => id === server)?.log[index - 1]?.text);
  expect(texts()).toEqual(['x=1', 'no-op']);
  session.toStart();
  expect(texts()).toEqual(['x=1', 'no-op']);
});
