// Computes the next state of the page from the current state and an action. A pure function: `write-page.ts` has the effects.

import type { StageReport } from '../../generated/own.ts';
import type { Storyboard } from '../storyboard/storyboard.ts';
import { shownStage, workStage } from './selectors.ts';
import { INITIAL_STATE, type WriteAction, type WriteState } from './state.ts';

export function update(state: WriteState, action: WriteAction): WriteState {
  switch (action.type) {
    case 'opened':
      return {
        ...INITIAL_STATE,
        course: action.course,
        text: action.text,
        worked: action.worked,
        guest: action.guest,
      };
    case 'restored':
      return { ...state, ...action.bookmark };
    case 'failed':
      return { ...state, failure: action.message, isJudging: false };
    case 'refused':
      return {
        ...atStage(state),
        refusal: action.message,
        isJudging: false,
        reports: new Map(),
        view: state.isByHand || state.watched ? 'run' : state.view,
      };
    case 'typed':
      return { ...state, text: action.text, notice: null };
    case 'replaced':
      return { ...atStage(state), text: action.text, showsFiles: false, guest: null, notice: null };
    case 'guestKept':
      return { ...state, guest: null };
    case 'runBegan':
      return runBegan(state, action.byHand);
    case 'reported':
      return reported(state, action.report);
    case 'runEnded':
      return { ...state, isJudging: false };
    case 'storyboardMade':
      return { ...state, board: action.board, picture: firstPicture(state, action.board) };
    case 'pictureChosen':
      return { ...state, picture: action.at, restoredPicture: null };
    case 'called':
      return { ...state, calls: action.calls };
    case 'watched':
      return { ...state, watched: action.watched, view: action.watched ? 'run' : state.view };
    case 'moved':
      return state.watched === null ? state : { ...state, seq: action.seq };
    case 'lineChosen':
      return { ...state, line: action.line };
    case 'stageChosen':
      return { ...atStage(state), chosen: action.stage, view: 'run' };
    case 'viewChosen':
      return { ...state, view: action.view };
    case 'solutionToggled':
      return { ...state, showsSolution: !state.showsSolution, removal: null, watched: null, view: 'run' };
    case 'partRemoved':
      return { ...state, removal: { first: action.first, report: null } };
    case 'removalReported':
      return state.removal === null
        ? state
        : { ...state, removal: { ...state.removal, report: action.report } };
    case 'filesToggled':
      return { ...state, showsFiles: !state.showsFiles };
    case 'kept':
      return { ...state, versions: action.versions, unsaved: action.unsaved };
    case 'noticed':
      return { ...state, notice: action.notice };
  }
}

const firstPicture = ({ restoredPicture }: WriteState, { panels, first }: Storyboard): number =>
  restoredPicture !== null && restoredPicture < panels.length ? restoredPicture : first;

/** Back to the stage: neither a run to watch nor a solution. */
const atStage = (state: WriteState): WriteState => ({
  ...state,
  watched: null,
  showsSolution: false,
  removal: null,
  chosen: null,
  restoredPicture: null,
  restoredWorked: null,
});

/** The program in the editor runs. The last results stay until there are new ones. */
function runBegan(state: WriteState, byHand: boolean): WriteState {
  const hasChanged = state.judged !== '' && state.text !== state.judged;
  const worked = byHand || hasChanged ? Math.max(state.worked, shownStage(state)) : state.worked;
  return {
    ...(byHand || hasChanged ? atStage(state) : state),
    refusal: null,
    judged: state.text,
    isJudging: true,
    isByHand: byHand,
    incoming: new Map(),
    worked,
    view: byHand ? 'run' : state.view,
  };
}

function reported(state: WriteState, report: StageReport): WriteState {
  const incoming = new Map(state.incoming).set(report.stage, report);
  const hasFailed = report.state === 'failed';
  // A random run of an early stage can fail after the scenarios of later ones have passed.
  for (const stage of incoming.keys()) if (hasFailed && stage > report.stage) incoming.delete(stage);
  // Until the program is as far as before, the last results stay.
  const isNews = hasFailed || report.stage >= workStage(state) || state.reports === state.incoming;
  if (!isNews) return { ...state, incoming };
  return {
    ...state,
    incoming,
    reports: incoming,
    ticks: ticksAfter(state.ticks, report),
    running: report.error === null ? state.judged : state.running,
  };
}

function ticksAfter(ticks: number, { state, stage, error }: StageReport): number {
  if (state === 'passed') return Math.max(ticks, stage);
  return state === 'failed' && error === null ? Math.min(ticks, stage - 1) : ticks;
}
