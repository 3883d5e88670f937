// The clicker's way through a talk. It has the stops of the stage, and before each move one more, which announces that move. Beyond
// the last stop of a variation, it leads to whatever else is prepared.

import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { SEQUELS } from '../../../run/scenario/sequels.ts';
import { momentAfter, momentBefore, numberAt } from '../../moves/moments.ts';
import { movesOf, type RunMove } from '../../moves/run-moves.ts';
import type { Action } from '../actions.ts';
import type { Variation } from '../history/history.ts';
import { scenarioOf } from '../history/scenarios.ts';
import type { StopRoute } from '../narration.ts';
import type { State } from '../state.ts';
import { detourStart, lastSharedMoment, preparedVariations } from './prepared.ts';

const currentScenario = ({ history }: State) => scenarioOf(history.present.current.text);

const isAnnouncing = ({ talk, scene }: State): boolean => talk.announcedUs === scene.atUs && !scene.playing;

/** `null` beyond the first or the last stop. */
function stopUs(stops: StopRoute, by: 1 | -1): number | null {
  const action = stops.toStop(by);
  return action.type === 'stepChosen' ? action.atUs : null;
}

/** The moves that the next press will play. An author's scenario can have several between two captions. */
export function announcedMoves(state: State, stops: StopRoute): RunMove[] {
  if (!isAnnouncing(state)) return [];
  const untilUs = stopUs(stops, 1) ?? 0;
  return movesOf(currentScenario(state)).moves.filter(
    ({ atUs }) => state.scene.atUs < atUs && atUs <= untilUs,
  );
}

const pauseAt = (atUs: number): Action => ({ type: 'stepChosen', atUs, playing: false, inTalk: 'stop' });

/** Announces the first move after `fromUs`. `null` if there is none until `toUs`. */
function announcement(state: State, fromUs: number, toUs: number): Action | null {
  const scenario = currentScenario(state);
  const number = numberAt(fromUs, scenario) + 1;
  if (number > numberAt(toUs, scenario)) return null;
  return { type: 'stepChosen', atUs: momentBefore(number, scenario), playing: false, inTalk: 'announcement' };
}

/** The prepared variation before or after the current one. */
function neighbour({ history }: State, by: 1 | -1): Variation | undefined {
  const prepared = preparedVariations(history);
  const at = prepared.findIndex(({ text }) => text === history.present.current.text);
  return at < 0 ? undefined : prepared[at + by];
}

/** Where the talk enters the current variation, after the previous one has ended. `null` in the first one. */
export function entryUs(state: State): number | null {
  const previous = neighbour(state, -1);
  return previous ? lastSharedMoment(scenarioOf(previous.text), currentScenario(state)) : null;
}

/** `null` unless the current variation is a detour. */
export function backToPrepared({ history }: State): Action | null {
  const place = detourStart(history);
  return place && { type: 'preparedChosen', ...place };
}

/** The next prepared variation, from where it leaves the current one. */
export function toNextEnding(state: State): Action | null {
  const next = neighbour(state, 1);
  if (!next) return null;
  const atUs = lastSharedMoment(currentScenario(state), scenarioOf(next.text));
  return { type: 'preparedChosen', id: next.id, atUs };
}

/** The next case of a scenario that does not have its cases as variations, or the built-in scenario that continues it. */
export function toNextPart(state: State): Action | null {
  const { cases } = currentScenario(state);
  if (cases && cases.shown + 1 < cases.labels.length)
    return { type: 'caseChosen', position: cases.shown + 1 };
  const sequel = SEQUELS[state.preset ?? ''];
  return sequel ? { type: 'presetChosen', name: sequel[0] } : null;
}

function forward(state: State, stops: StopRoute): Action {
  const nextUs = stopUs(stops, 1);
  if (nextUs !== null) {
    if (isAnnouncing(state)) return pauseAt(nextUs);
    return announcement(state, state.scene.atUs, nextUs) ?? pauseAt(nextUs);
  }
  // Page Up cannot take these two back, so one press only says what comes next.
  const isWarned = state.lastStopAtRevision === state.revision;
  const lastStop: Action = { type: 'lastStopPassed' };
  const back = backToPrepared(state);
  if (back) return isWarned ? back : lastStop;
  return toNextEnding(state) ?? (isWarned ? toNextPart(state) : null) ?? lastStop;
}

function backward(state: State, stops: StopRoute): Action {
  const nowUs = state.scene.atUs;
  const enteredUs = entryUs(state);
  const isAtEntry = enteredUs === nowUs;
  if (isAnnouncing(state) && (stops.isAtStop || isAtEntry)) return pauseAt(nowUs);
  const previous = neighbour(state, -1);
  if (previous && isAtEntry) return { type: 'preparedChosen', id: previous.id, atUs: lastSeenUs(previous) };

  let toUs = stopUs(stops, -1);
  const detour = detourStart(state.history);
  if (detour && (toUs ?? 0) <= detour.atUs && detour.atUs <= nowUs)
    return { type: 'preparedChosen', ...detour };
  if (toUs === null) return { type: 'paused' };
  if (enteredUs !== null && enteredUs < nowUs) toUs = Math.max(toUs, enteredUs);
  return announcement(state, toUs, nowUs) ?? pauseAt(toUs);
}

function lastSeenUs({ text, seenUs }: Variation): number {
  const scenario = scenarioOf(text);
  const lastMoveUs = momentAfter(movesOf(scenario).moves.length, scenario);
  return isMoveByMove(scenario) ? lastMoveUs : Math.max(lastMoveUs, seenUs);
}

export const talkRoute = (state: State, stops: StopRoute): StopRoute => ({
  ...stops,
  toStop: (by) => (by > 0 ? forward(state, stops) : backward(state, stops)),
});
