// What the reader looks at in a recording, and how each action changes that.

import { clamp, clampWindow, followPlayhead, zoomWindow } from '../../diagrams/geometry.ts';
import type { DiagramAction, Selection, Ui } from '../../diagrams/types.ts';
import type { RecordedFinding } from '../../generated/recording.ts';
import { evidenceOf } from './explain.ts';
import { isViolation } from './gravity.ts';
import type { Replay } from './replay.ts';
import { faultSeq } from './world.ts';

export type Tab = 'cluster' | 'logs' | 'space-time' | 'lines' | 'checks';

export interface JudgeState {
  readonly atUs: number;
  readonly playing: boolean;
  /** How many lines playback shows in a second. */
  readonly speed: number;
  readonly window: Ui['window'];
  /** The first log index shown; `null` follows the end. */
  readonly logFrom: number | null;
  readonly selection: Selection | null;
  /** The violation or wrong step that the page explains. */
  readonly finding: RecordedFinding | null;
  readonly tab: Tab;
  /** Whether the list also has the lines that only tell of a message. */
  readonly listsMessages: boolean;
  /** Whether the built-in Raft continues from the playhead. */
  readonly continues: boolean;
}

export type Action =
  | DiagramAction
  | { readonly type: 'stepped' | 'changeFound' | 'evidenceFound' | 'zoomed'; readonly by: number }
  | { readonly type: 'ticked'; readonly atUs: number }
  | {
      readonly type: 'playToggled' | 'continueToggled' | 'messagesToggled' | 'wholeRunShown' | 'failureShown';
    }
  | { readonly type: 'findingShown'; readonly finding: RecordedFinding }
  /** Goes to a step and shows its explanation. */
  | { readonly type: 'lineShown'; readonly at: number }
  | { readonly type: 'tabChosen'; readonly tab: Tab }
  | { readonly type: 'speedChanged'; readonly speed: number };

export type Dispatch = (action: Action) => void;

export const SPEEDS = [2, 10, 50, 500] as const;

/** How many steps before the playhead the space-time diagram shows at first. */
const STEPS_SHOWN = { withMessages: 100, simulated: 60, without: 20 };
/** A simulated run shows at least so much time, because a burst of steps can be shorter than the way of one message. */
const LEAST_SIMULATED_US = 100_000;

/** A run opens at its first violation, otherwise where its test failed, at its first wrong step, or at its end. */
export function initialState(replay: Replay): JudgeState {
  const { findings, failedTest } = replay.run;
  const state: JudgeState = {
    ...ending(replay),
    speed: SPEEDS[1],
    selection: null,
    listsMessages: false,
  };
  const finding = findings.find(isViolation) ?? (failedTest ? undefined : findings[0]);
  return finding ? { ...showFinding(replay, state, finding), tab: tabFor(finding) } : state;
}

/** Shows the moment at which the test failed, with the place where the logs differ. A run without a failure shows its end. */
function ending(replay: Replay): Omit<JudgeState, 'speed' | 'selection' | 'listsMessages'> {
  const { failedTest, simulation } = replay.run;
  const last = replay.lastBeforeFailure();
  const atUs = simulation ? (simulation.stuckUs ?? replay.endUs) : replay.timeOf(last);
  const differs = failedTest ? replay.firstDifference(last) : undefined;
  return {
    atUs,
    playing: false,
    window: windowAround(replay, last, atUs),
    logFrom: differs === undefined ? null : Math.max(1, differs - 1),
    finding: null,
    tab: differs === undefined ? (failedTest ? 'checks' : 'cluster') : 'logs',
    continues: false,
  };
}

/** The view that shows a finding. No diagram has a read, so its lines do. */
function tabFor({ property, index }: RecordedFinding): Tab {
  if (property === 'ReadFreshness') return 'lines';
  return index === null ? 'cluster' : 'logs';
}

export function update(replay: Replay, state: JudgeState, action: Action): JudgeState {
  const at = replay.stepAt(state.atUs);
  const goTo = (step: number | undefined) =>
    step === undefined ? state : moveTo(replay, state, replay.timeOf(step));
  switch (action.type) {
    case 'scrubbed':
      return { ...moveTo(replay, state, action.atUs), logFrom: null };
    case 'stepped':
      return goTo(at + action.by);
    case 'eventSelected':
      return moveTo(replay, state, replay.faults[faultSeq(action.seq)]?.atUs ?? replay.timeOf(action.seq));
    case 'lineShown':
      return { ...goTo(action.at), tab: 'lines', selection: null };
    case 'changeFound':
      return goTo(neighbour(replay.changes, at, action.by));
    case 'evidenceFound': {
      const evidence = state.finding ? evidenceOf(replay, state.finding) : [];
      return goTo(neighbour(evidence, at, action.by) ?? evidence.at(action.by > 0 ? 0 : -1));
    }
    case 'findingShown':
      return showFinding(replay, state, action.finding);
    case 'failureShown':
      return { ...state, ...ending(replay), selection: null };
    case 'ticked':
      return state.playing ? play(replay, state, action.atUs) : state;
    case 'playToggled':
      return {
        ...moveTo(replay, state, state.atUs < replay.endUs ? state.atUs : 0),
        playing: !state.playing,
        logFrom: null,
      };
    case 'continueToggled':
      return { ...state, playing: false, continues: !state.continues };
    case 'messagesToggled':
      return { ...state, listsMessages: !state.listsMessages };
    case 'speedChanged':
      return { ...state, speed: action.speed };
    case 'tabChosen':
      return { ...state, tab: action.tab };
    case 'windowMoved':
      return { ...state, window: clampWindow(action.fromUs, action.toUs) };
    case 'zoomed':
      return { ...state, window: zoomWindow(state.window, action.by, state.atUs) };
    case 'wholeRunShown':
      return { ...state, window: clampWindow(0, replay.endUs * 1.02) };
    case 'logScrolled':
      return { ...state, logFrom: action.from };
    case 'serverSelected':
      return { ...state, selection: { ...action, type: 'server' } };
    case 'messageSelected':
      return { ...state, selection: { ...action, type: 'message' } };
    case 'entrySelected':
      return { ...state, selection: { ...action, type: 'entry' } };
    case 'selectionCleared':
      return { ...state, selection: null, continues: false };
    default:
      return state; // a recording takes no commands
  }
}

const neighbour = (steps: readonly number[], at: number, by: number): number | undefined =>
  by > 0 ? steps.find((step) => step > at) : steps.findLast((step) => step < at);

function moveTo(replay: Replay, state: JudgeState, wantedUs: number, playing = false): JudgeState {
  const atUs = clamp(wantedUs, 0, replay.endUs);
  return { ...state, atUs, playing, continues: false, window: followPlayhead(state.window, atUs, playing) };
}

/** Playback stops at a violation and at the end. */
function play(replay: Replay, state: JudgeState, toUs: number): JudgeState {
  const met = replay.run.findings.find(
    ({ step }) => replay.timeOf(step) > state.atUs && replay.timeOf(step) <= toUs,
  );
  return met ? showFinding(replay, state, met) : moveTo(replay, state, toUs, toUs < replay.endUs);
}

const showFinding = (replay: Replay, state: JudgeState, finding: RecordedFinding): JudgeState => ({
  ...moveTo(replay, state, replay.timeOf(finding.step)),
  finding,
  window: windowAround(replay, finding.step),
  logFrom: finding.index === null ? null : Math.max(1, finding.index - 2),
});

function windowAround(replay: Replay, at: number, atUs = replay.timeOf(at)): Ui['window'] {
  const { simulation, messages } = replay.run;
  const fromUs = replay.timeOf(
    at - STEPS_SHOWN[simulation ? 'simulated' : messages.length > 0 ? 'withMessages' : 'without'],
  );
  const startUs = simulation ? Math.max(0, Math.min(fromUs, atUs - LEAST_SIMULATED_US)) : fromUs;
  const leastUs = replay.run.lineAtStart === null ? 0 : STEPS_SHOWN.without * 1000; // the axis counts whole lines
  return clampWindow(startUs, startUs + Math.max(leastUs, 1.25 * (atUs - startUs)));
}

/** The keys of the playground that have a meaning in a recording. */
export const KEYS: Readonly<Record<string, Action>> = {
  ' ': { type: 'playToggled' },
  k: { type: 'playToggled' },
  ArrowRight: { type: 'stepped', by: 1 },
  ArrowLeft: { type: 'stepped', by: -1 },
  Home: { type: 'scrubbed', atUs: 0 },
  End: { type: 'scrubbed', atUs: Infinity },
  n: { type: 'changeFound', by: 1 },
  p: { type: 'changeFound', by: -1 },
  w: { type: 'evidenceFound', by: 1 },
  W: { type: 'evidenceFound', by: -1 },
  ']': { type: 'zoomed', by: 0.5 },
  '[': { type: 'zoomed', by: 2 },
  0: { type: 'wholeRunShown' },
  Escape: { type: 'selectionCleared' },
};
