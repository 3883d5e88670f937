// What follows from the state of the page.

import type { Call, Stage, StageReport, StepNote, WrongStep } from '../../generated/own.ts';
import { withBuiltIn, withProgram } from './programs.ts';
import type { WriteState } from './state.ts';

/** The first stage that the program has failed, or has not reached. After the last stage, it is the number behind it. */
export function openStage({ course, reports }: WriteState): number {
  const stages = course?.stages ?? [];
  const open = stages.find(({ number }) => (reports.get(number)?.state ?? 'failed') === 'failed');
  return open?.number ?? stages.length + 1;
}

/** How many stages the program has passed, with all their random runs. */
export const passedStages = ({ reports }: WriteState): number =>
  [...reports.values()].filter(({ state }) => state === 'passed').length;

/** The report with the error that has ended the program, if there is one. */
const withError = ({ reports }: WriteState): StageReport | undefined =>
  [...reports.values()].find(({ error }) => error !== null);

/** The stage on which the reader works. An error, such as a line that is half typed, does not lead back to an earlier one. */
export function workStage(state: WriteState): number {
  const stays = withError(state) !== undefined || state.reports.size === 0;
  const stage = Math.max(openStage(state), stays ? state.ticks + 1 : 1);
  return Math.min(stage, state.course?.stages.length ?? 1);
}

/** The stage on the page. */
export const shownStage = (state: WriteState): number => state.chosen ?? workStage(state);

export const stageNumbered = (state: WriteState, number: number): Stage | undefined =>
  state.course?.stages.find((stage) => stage.number === number);

/** What the page says about the program. */
export type StageVerdict =
  /** The reader has just come to this stage: what the program does not reach yet is no news. A whole program that was pasted gets further. */
  | { readonly type: 'begun' }
  /** Random runs are left to try, first in the stage of this report. */
  | { readonly type: 'searching'; readonly report: StageReport; readonly attempts: number }
  /** The program passes the stage that the reader has chosen. */
  | { readonly type: 'passed'; readonly report: StageReport }
  /** The program ended with an error. */
  | { readonly type: 'error'; readonly report: StageReport }
  /** A rule of Raft is broken. */
  | { readonly type: 'broken'; readonly report: StageReport }
  /** No rule is broken, but the goal is not reached. */
  | { readonly type: 'missed'; readonly report: StageReport }
  /** All stages are passed. */
  | { readonly type: 'complete'; readonly attempts: number };

export function verdictOf(state: WriteState): StageVerdict {
  const { course, chosen, reports } = state;
  const worked = state.restoredWorked ?? state.worked;
  const stage = shownStage(state);
  const attempts = [...reports.values()].reduce((sum, one) => sum + one.attempts, 0);
  const error = withError(state);
  if (error !== undefined && stage >= error.stage) return { type: 'error', report: error };
  if (chosen === null && passedStages(state) === course?.stages.length) return { type: 'complete', attempts };
  const report = reports.get(stage);
  if (report === undefined) return { type: 'begun' };
  if (report.state === 'passed') return { type: 'passed', report };
  if (report.state === 'failed' && stage !== worked + 1)
    return { type: report.wrongStep !== null || report.violation !== null ? 'broken' : 'missed', report };
  const searched = [...reports.values()].find((one) => one.state === 'searching');
  return searched === undefined ? { type: 'begun' } : { type: 'searching', report: searched, attempts };
}

/** Whether the verdict is about an earlier program than the one in the editor. */
export const isOutdated = ({ text, judged, reports, incoming, isJudging }: WriteState): boolean =>
  reports.size > 0 && (text !== judged || (isJudging && reports !== incoming));

/** One note for each rule, up to the stage on the page. Those of that stage come first, because they may explain its verdict. */
export function shownNotes(state: WriteState): readonly StepNote[] {
  const reports = [...state.reports.values()].filter(({ stage }) => stage <= shownStage(state));
  const broken = reports.map(({ wrongStep }) => wrongStep?.rule);
  const notes = reports.sort((a, b) => b.stage - a.stage).flatMap((report) => report.notes);
  return notes.filter(
    ({ rule }, at) => !broken.includes(rule) && notes.findIndex((one) => one.rule === rule) === at,
  );
}

/** The report on the page, if a function has ended with an error. A program that does not even load has no run to show. */
export function failedCall(state: WriteState): StageReport | null {
  const verdict = verdictOf(state);
  return verdict.type === 'error' && (verdict.report.error?.atUs ?? 0) > 0 ? verdict.report : null;
}

/** The wrong step, if the reader looks at its call. The calls of a long run take seconds to arrive, and until then its picture counts. */
export function shownWrongStep(state: WriteState): WrongStep | null {
  const [verdict, call] = [verdictOf(state), shownCall(state)];
  if (verdict.type !== 'broken' || shownRun(state) !== verdict.report.run?.text) return null;
  const step = verdict.report.wrongStep;
  const { calls, watched, board, picture } = state;
  if (step !== null && watched === null && calls?.text !== shownRun(state))
    return board?.text === shownRun(state) && picture === board.first ? step : null;
  return step !== null && call?.seq === step.seq && call.server === step.server ? step : null;
}

/** The run on the page, as a scenario with the program; `null` if there is none yet. */
export function shownRun(state: WriteState): string | null {
  if (state.watched !== null) return state.watched.text;
  const verdict = verdictOf(state);
  if (verdict.type === 'broken' && verdict.report.run) return verdict.report.run.text;
  return stageRun(state);
}

/** The run up to an error, or else the last program that ran, in the scenario of the stage. */
export function stageRun(state: WriteState): string | null {
  const failed = failedCall(state)?.run;
  if (failed) return failed.text;
  const stage = stageNumbered(state, shownStage(state));
  return stage === undefined || state.running === null
    ? null
    : withProgram(stage.scenario, state.running, stage.number);
}

/** The text that the cluster on the page runs. */
export function playedRun(state: WriteState): string | null {
  const { watched } = state;
  if (watched !== null) return watched.program === 'built-in' ? withBuiltIn(watched.text) : watched.text;
  return stageRun(state);
}

/** The call whose lines are marked; `null` if the reader looks at no single step. */
export function shownCall(state: WriteState): Call | null {
  const { calls, watched, board, picture, seq } = state;
  if (calls === null || calls.text !== shownRun(state)) return null;
  if (watched !== null) return watched.program !== 'mine' ? null : before(calls.list, seq);
  if (board === null || board.text !== calls.text || verdictOf(state).type !== 'broken') return null;
  const causes = board.events[picture] ?? [];
  const cause = causes.find((event) => calls.list.some((call) => call.seq === event));
  return calls.list.find((call) => call.seq === cause) ?? before(calls.list, (causes[0] ?? -1) + 1);
}

/** The last call before the event with this number. */
const before = (calls: readonly Call[], seq: number): Call | null =>
  calls.findLast((call) => call.seq < seq) ?? null;

/** The calls in which the line with the cursor ran. */
export const callsAt = ({ calls, line }: WriteState): readonly Call[] =>
  (calls?.list ?? []).filter(({ lines }) => lines.includes(line));

/** The fields of `me` that the world knows. */
const KNOWN = /^(?:id|peers|role|currentTerm|votedFor|log|commitIndex|votes|nextIndex|matchIndex)(?=$|[[.])/;

/** The other fields of `me` on the server of a call, after it. A start begins with none. */
export function ownFields(calls: readonly Call[], call: Call): readonly (readonly [string, string])[] {
  const fields = new Map<string, string>();
  for (const { server, name, seq, changes } of calls) {
    if (server !== call.server) continue;
    if (seq > call.seq) break;
    if (/^start$/i.test(name)) fields.clear();
    for (const change of changes)
      if (!KNOWN.test(change.name)) {
        if (change.now === 'undefined') fields.delete(change.name);
        else fields.set(change.name, change.now);
      }
  }
  return [...fields];
}
