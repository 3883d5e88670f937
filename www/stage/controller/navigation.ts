// Carries out the actions that need only the session: they move the playhead, or give commands to the run.

import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { isWithoutEffect, startUsOf } from '../../base/engine/scenario.ts';
import type { Command, TimedCommand } from '../../generated/engine.ts';
import { OPENING } from '../../run/scenario/catalog.ts';
import { loadSettings } from '../../run/scenario/direct-write.ts';
import { movesOf } from '../moves/run-moves.ts';
import { isReadersRun, screenOf } from '../scene/screen.ts';
import type { Action } from '../state/actions.ts';
import { runsOn } from '../state/running.ts';
import type { State } from '../state/state.ts';
import { requestDirectly } from './direct-request.ts';

/** How much simulated time *Jump to the end* adds if the scenario has no end. */
const BEYOND_END_US = 1_000_000;

/** Carries out an action that moves the playhead or gives a command. Returns false for all other actions. */
export function navigate(session: Session, action: Action, state: State): boolean {
  switch (action.type) {
    case 'eventSelected':
    case 'evidenceShown':
      session.seek(session.events(action.seq, 1)[0]?.atUs ?? state.scene.atUs);
      return true;
    case 'playToggled':
      // At the end of a run, *Play* runs on if it can, and otherwise starts again.
      if (!state.scene.playing || !session.isOver()) return false;
      if (runsOn(state) && session.runPastEnd()) return true;
      if (state.startUs > 0 && state.startUs < session.atUs()) session.seek(state.startUs);
      else toStartOfPlayback(session, state);
      return true;
    case 'steppedForward':
      session.stepForward();
      return true;
    case 'steppedBack':
      session.stepBack();
      return true;
    case 'jumpedToStart':
      toStartOfStory(session);
      return true;
    case 'commandGiven':
      if (action.isRequest && hasDirectRequests(session, state))
        requestDirectly(session, action.commands, !state.scene.playing, (all) => give(session, all, state));
      else give(session, action.commands, state);
      return true;
    case 'commandsWritten':
      session.command(action.lines);
      return true;
    case 'gestureDone':
    case 'partitionConfirmed':
      give(session, action.commands, state);
      return true;
    default:
      return false;
  }
}

/** With *Move by move*, the stage plays only the typed moves again. */
function toStartOfPlayback(session: Session, state: State): void {
  const { fork } = session.scenario();
  if (fork && screenOf(state).layout === 'stage') session.seek(fork.atUs);
  else toStartOfStory(session);
}

/** Goes to the step `start`. From there, it goes to the beginning of the set-up. */
function toStartOfStory(session: Session): void {
  const startUs = startUsOf(session.scenario());
  if (startUs > 0 && startUs < session.atUs()) session.seek(startUs);
  else session.toStart();
}

/** Lessons and figures keep their authors' clients, and a challenge those of its solution. Two-phase commit has no leader to go to. */
const hasDirectRequests = (session: Session, state: State): boolean =>
  screenOf(state).isFreePlay && !state.drawTask && session.scenario().protocol === 'raft';

/** Whether the later commands of the script stay behind, even if nobody has watched them yet. */
function leavesScript(session: Session, commands: readonly Command[], state: State): boolean {
  // The user takes over from the opening: its later crashes would look like effects of their command.
  if (state.preset === OPENING && session.text() === state.written.canonicalAtOpening) return true;
  const nowUs = session.atUs();
  const setsUp = nowUs === 0 && commands.every(({ type }) => type === 'set');
  if (!isReadersRun(state) || setsUp) return false;
  return session.scenario().script.some(({ atUs, command }) => atUs > nowUs && !isWithoutEffect(command));
}

function give(session: Session, given: readonly Command[], state: State): void {
  const commands = [...loadSettings(given, session.scenario(), session.atUs()), ...given];
  const deliveries = screenOf(state).layout === 'stage' ? pendingDeliveries(session, given) : [];
  if (leavesScript(session, commands, state)) session.branchWith(commands);
  else session.give(commands);
  // A command in the past drops the rest of the script, which would hold a delayed message for ever.
  const lastUs = session.scenario().script.at(-1)?.atUs ?? 0;
  for (const { atUs, command } of deliveries) if (atUs > lastUs) session.schedule(atUs, [command]);
}

/** The later commands that deliver a message which is held now, unless the `given` ones decide its fate. */
function pendingDeliveries(session: Session, given: readonly Command[]): TimedCommand[] {
  const nowUs = session.atUs();
  const held = new Set<number>();
  const deliveries: TimedCommand[] = [];
  for (const { atUs, commands } of movesOf(session.scenario()).moves) {
    for (const command of commands) {
      if (command.type !== 'handle') continue;
      const { handling, message } = command;
      const isDecided = given.some((one) => one.type === 'handle' && one.message === message);
      if (atUs <= nowUs && handling === 'hold' && !isDecided) held.add(message);
      if (atUs > nowUs && handling === 'deliver' && held.has(message))
        deliveries.push({ atUs, latestUs: atUs, command });
    }
  }
  return deliveries;
}

/** Where *Jump to the end* goes: to the end of the known run, and from there to the end of the scenario. With `seenUs`, only what was watched counts as known. */
export function endOf(session: Session, seenUs?: number): number {
  const { live, atUs, endUs, scenarioEndUs } = stateWithMessages(session);
  const isAtEnd = seenUs === undefined ? live : atUs >= seenUs;
  return Math.max(atUs, isAtEnd ? (scenarioEndUs ?? atUs + BEYOND_END_US) : (seenUs ?? endUs));
}
