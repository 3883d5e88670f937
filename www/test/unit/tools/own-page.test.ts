// The state of the page "Write Raft".

import { describe, expect, test } from 'vitest';
import type { Call, Course, StageReport, StepNote, WrongStep } from '../../../generated/own.ts';
import { NO_HIGHLIGHT } from '../../../run/explain/violations.ts';
import type { StoryboardPanel } from '../../../tools/storyboard/storyboard.ts';
import {
  isOutdated,
  openStage,
  playedRun,
  shownCall,
  shownNotes,
  shownStage,
  shownWrongStep,
  verdictOf,
} from '../../../tools/write/selectors.ts';
import { INITIAL_STATE, type WriteAction, type WriteState } from '../../../tools/write/state.ts';
import { update } from '../../../tools/write/update.ts';
import { startEngine } from '../../engine.ts';

startEngine();

const SCENARIO = 'raft 1\nservers 3\n@1s end\n';
const COURSE: Course = {
  starter: 'function ElectionTimeout(me) {\n}\n',
  stages: [1, 2, 3].map((number) => ({
    number,
    title: `Stage ${number}`,
    goal: 'A goal.',
    section: '§5.2',
    scenario: SCENARIO,
    needs: [],
    solution: { program: '', added: [], parts: [] },
  })),
};
const passed = (stage: number): StageReport => ({
  stage,
  state: 'passed',
  attempts: 10,
  sentence: null,
  wrongStep: null,
  violation: null,
  violationFollows: false,
  notes: [],
  error: null,
  printed: [],
  run: null,
});
const broken = (stage: number): StageReport => ({
  ...passed(stage),
  state: 'failed',
  sentence: 'S3 voted twice.',
  violation: 'S3 voted twice.',
  run: {
    text: `${SCENARIO}program\nx`,
    harm: 'violation',
    isFigure8: false,
    property: 'OneVotePerTerm',
    commands: 0,
    fewest: true,
  },
});
const withError = (stage: number): StageReport => ({
  ...passed(stage),
  state: 'failed',
  sentence: 'ElectionTimeout, line 2: an error',
  error: {
    seq: 0,
    isError: true,
    text: 'ElectionTimeout, line 2: an error',
    line: 2,
    reason: 'an error',
    server: 1,
    atUs: 0,
  },
});

const given = (state: WriteState, ...actions: readonly WriteAction[]): WriteState =>
  actions.reduce(update, state);
const begun = given(INITIAL_STATE, {
  type: 'opened',
  course: COURSE,
  text: COURSE.starter,
  worked: 0,
  guest: null,
});
const ran = (state: WriteState, ...reports: readonly StageReport[]): WriteState =>
  given(
    state,
    { type: 'runBegan', byHand: false },
    ...reports.map((report): WriteAction => ({ type: 'reported', report })),
    { type: 'runEnded' },
  );
const typed = (state: WriteState, text: string): WriteState => given(state, { type: 'typed', text });

describe('a stage', () => {
  test('begins without blaming the program for what it cannot do yet', () => {
    expect(verdictOf(ran(begun, broken(1)))).toEqual({ type: 'begun' });
  });

  test('tells what broke after the reader has changed or run the program', () => {
    const first = ran(begun, broken(1));
    expect(verdictOf(ran(typed(first, 'other'), broken(1))).type).toBe('broken');
    const byHand = given(first, { type: 'runBegan', byHand: true }, { type: 'reported', report: broken(1) });
    expect(verdictOf(byHand).type).toBe('broken');
  });

  test('gives way to the next one when the program passes it', () => {
    const first = ran(begun, broken(1));
    const next = ran(typed(first, 'other'), passed(1), broken(2));
    expect(shownStage(next)).toBe(2);
    expect(verdictOf(next)).toEqual({ type: 'begun' });
    expect(verdictOf(ran(typed(next, 'third'), passed(1), broken(2))).type).toBe('broken');
  });

  test('blames a whole program at once, which passes several stages more than the one before', () => {
    const pasted = ran(typed(ran(begun, broken(1)), 'whole'), passed(1), passed(2), broken(3));
    expect(verdictOf(pasted).type).toBe('broken');
  });

  test('comes back when a change breaks it', () => {
    const third = ran(typed(ran(begun, broken(1)), 'other'), passed(1), passed(2), broken(3));
    const back = ran(typed(third, 'third'), broken(1));
    expect(shownStage(back)).toBe(1);
    expect(verdictOf(back).type).toBe('broken');
  });

  test('stays on the page until the next run says more', () => {
    const second = ran(typed(ran(begun, broken(1)), 'other'), passed(1), broken(2));
    const again = given(
      typed(second, 'third'),
      { type: 'runBegan', byHand: false },
      { type: 'reported', report: passed(1) },
    );
    expect(openStage(again)).toBe(2);
    expect(verdictOf(again).type).toBe('broken');
  });
});

test('after an error, the cluster goes on with the last program that ran', () => {
  const first = ran(begun, broken(1));
  const second = ran(typed(first, 'with an error'), withError(1));
  expect(verdictOf(second).type).toBe('error');
  expect(second.running).toBe(COURSE.starter);
});

test('after an error in a function, the cluster shows the run with that error', () => {
  const { error, ...report } = withError(1);
  const { run } = broken(1);
  const failed = { ...report, run, error: error && { ...error, atUs: 100 } };
  expect(playedRun(ran(typed(ran(begun, broken(1)), 'with an error'), failed))).toBe(run?.text);
});

test('a verdict is outdated from the first key until the changed program has its own', () => {
  const first = ran(begun, passed(1), broken(2));
  const changed = typed(first, 'other');
  const judging = given(
    changed,
    { type: 'runBegan', byHand: false },
    { type: 'reported', report: passed(1) },
  );
  const judged = given(judging, { type: 'reported', report: broken(2) });
  expect([first, changed, judging, judged].map(isOutdated)).toEqual([false, true, true, false]);
});

test('the notes of earlier stages stay on the page, one for each rule', () => {
  const note = (rule: StepNote['rule'], line: number): StepNote => ({
    rule,
    line,
    sentence: '',
    demand: '',
    section: '',
    reason: '',
    cost: '',
  });
  const first = { ...passed(1), notes: [note('vote-stands', 1), note('timer-runs-on', 2)] };
  const state = ran(begun, first, { ...broken(2), notes: [note('timer-runs-on', 3)] });
  expect(shownNotes(state).map(({ line }) => line)).toEqual([3, 1]);
});

test('a line that is half typed keeps the stage and the ticks', () => {
  const third = ran(typed(ran(begun, broken(1)), 'other'), passed(1), passed(2), broken(3));
  const halfway = ran(typed(third, 'other('), withError(1));
  expect([shownStage(halfway), halfway.ticks, verdictOf(halfway).type]).toEqual([3, 2, 'error']);
  expect(ran(typed(halfway, 'wrong'), passed(1), broken(2)).ticks).toBe(1);
});

test('nothing counts as passed while random runs are left to try', () => {
  const searching = (stage: number): StageReport => ({ ...passed(stage), state: 'searching' });
  const early = ran(begun, searching(1), searching(2), searching(3), passed(1));
  expect([verdictOf(early).type, early.ticks]).toEqual(['searching', 1]);
  const complete = ran(begun, passed(1), passed(2), passed(3));
  expect(verdictOf(ran(typed(complete, 'other'), searching(1), searching(2), searching(3))).type).toBe(
    'searching',
  );
});

test('all stages passed', () => {
  expect(verdictOf(ran(begun, passed(1), passed(2), passed(3)))).toEqual({ type: 'complete', attempts: 30 });
});

test('a picture leads to the call that caused it, even if another server was called later', () => {
  const run = broken(1).run;
  const text = run?.text ?? '';
  const call = (seq: number, server: number): Call => ({
    seq,
    atUs: 0,
    server,
    name: 'RequestVote',
    from: 1,
    argument: '',
    returned: '',
    firstLine: 1,
    lastLine: 1,
    lines: [1],
    asked: [],
    changes: [],
    sent: [],
    printed: [],
    error: null,
  });
  const panel = {
    seq: 9,
    frame: {},
    text: '',
    aside: null,
    highlight: NO_HIGHLIGHT,
    isHarm: true,
  } as StoryboardPanel;
  const told = given(
    ran(typed(ran(begun, broken(1)), 'other'), broken(1)),
    { type: 'storyboardMade', board: { text, panels: [panel], events: [[9, 6, 4]], first: 0 } },
    { type: 'called', calls: { text, list: [call(2, 1), call(4, 3), call(7, 2)] } },
  );
  expect(shownCall(told)?.server).toBe(3);
});

test('the line of a wrong step is known before the calls of its run have arrived', () => {
  const report = { ...broken(1), wrongStep: { seq: 9, server: 3, line: 7 } as WrongStep };
  const panel = {
    seq: 9,
    frame: {},
    text: '',
    aside: null,
    highlight: NO_HIGHLIGHT,
    isHarm: true,
  } as StoryboardPanel;
  const board = { text: report.run?.text ?? '', panels: [panel, panel], events: [[4], [9]], first: 1 };
  const told = given(ran(typed(ran(begun, report), 'other'), report), { type: 'storyboardMade', board });
  expect(shownWrongStep(told)?.line).toBe(7);
  expect(shownWrongStep(given(told, { type: 'pictureChosen', at: 0 }))).toBeNull();
});
