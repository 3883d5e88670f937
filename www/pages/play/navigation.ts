// Carries out the actions that need only the session: they move the playhead, or give commands to the run.

import type { Session } from '../../engine/engine.ts';
import { isShownAt, TraceReader } from '../../engine/trace-reader.ts';
import { violationAt } from '../../explain/violations.ts';
import { splitCommand } from '../../scenario/instructive.ts';
import type { Action } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import { longest } from '../../state/story.ts';
import { SEARCH_BUDGET_MS } from '../run/run.ts';

/** How much simulated time *Jump to the end* adds if the scenario has no end. */
const BEYOND_END_US = 1_000_000;
/** How many events *Previous event* looks at. */
const EVENTS_BACK = 80;
/** For how many election timeouts *Split* waits for a leader, and how often it looks within each. */
const ELECTIONS = 4;
const LOOKS_PER_ELECTION = 30;

/** Carries out an action that moves the playhead or gives a command. Returns false for all other actions. */
export function navigate(session: Session, action: Action, state: State): boolean {
  switch (action.type) {
    case 'scrubbed':
    case 'stepChosen':
      session.seek(Math.max(0, Math.round(action.atUs)));
      return true;
    case 'eventSelected':
    case 'evidenceShown':
      session.seek(session.events(action.seq, 1)[0]?.atUs ?? state.scene.atUs);
      return true;
    case 'playToggled':
      // At the end of a run, *Play* starts it from the beginning.
      if (!state.scene.playing || !session.isOver()) return false;
      session.toStart();
      return true;
    case 'steppedForward':
      session.stepForward();
      return true;
    case 'steppedBack':
      session.stepBack();
      return true;
    case 'storyForward':
      toNextNotableEvent(session);
      return true;
    case 'storyBack':
      toPreviousNotableEvent(session);
      return true;
    case 'jumpedToStart':
      session.toStart();
      return true;
    case 'jumpedToEnd':
      toEnd(session);
      return true;
    case 'commandGiven':
      if (action.replacesLast) session.undo();
      if (action.startsBranch) session.branchWith(action.commands);
      else session.give(action.commands);
      return true;
    case 'commandsWritten':
      session.command(action.lines);
      return true;
    case 'gestureDone':
    case 'partitionConfirmed':
      session.give(action.commands);
      return true;
    case 'splitAfterElection':
      toLeader(session);
      session.give(splitCommand(session.frame(0, 1, true)));
      return true;
    case 'branchChosen':
      session.switchBranch(action.id);
      return true;
    case 'branchRemoved':
      session.removeBranch(action.id);
      return true;
    default:
      return false;
  }
}

/** Moves to the next moment with a leader. If the next few elections have no winner, the playhead stays. */
function toLeader(session: Session): void {
  const frame = session.frame(0, 1, true);
  const stepUs = longest(frame, 'election-timeout') / LOOKS_PER_ELECTION;
  for (let look = 1; look <= ELECTIONS * LOOKS_PER_ELECTION; look += 1) {
    session.playTo(Math.ceil(frame.atUs + look * stepUs), SEARCH_BUDGET_MS);
    if (session.hasLeader()) return;
  }
  session.seek(frame.atUs);
}

/** Moves to the end of the known run; from there, plays to the end of the scenario. */
function toEnd(session: Session): void {
  const { live, atUs, scenarioEndUs } = session.frame(1, 0);
  if (live) session.playTo(scenarioEndUs ?? atUs + BEYOND_END_US, SEARCH_BUDGET_MS);
  else session.toEnd();
}

/** Moves to just after the next notable event, and simulates more of the run if necessary. */
function toNextNotableEvent(session: Session): void {
  const deadline = performance.now() + SEARCH_BUDGET_MS;
  let seq = session.seq();
  while (session.stepForward() && performance.now() < deadline) {
    const frame = session.frame(1, 0);
    const passed = session.events(seq, frame.seq - seq);
    if (passed.some(({ event }) => isShownAt(event, 'story'))) return;
    if ((violationAt(frame)?.seq ?? -1) >= seq) return;
    seq = frame.seq;
  }
}

/** Moves to the last notable event before the playhead. */
function toPreviousNotableEvent(session: Session): void {
  const [seq, atUs] = [session.seq(), session.atUs()];
  const earlier = new TraceReader(session)
    .before(seq, 'story', EVENTS_BACK)
    .filter((event) => event.atUs < atUs);
  const last = earlier.at(-1);
  if (last) session.seek(last.atUs);
  else session.toStart();
}
