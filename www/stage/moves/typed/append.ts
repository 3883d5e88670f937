// Appends typed moves to a run that is played move by move.

import {
  editScenario,
  openSession,
  parseScenario,
  type Session,
  valueText,
} from '../../../base/engine/engine.ts';
import { type Settings, settingValue } from '../../../base/engine/settings.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { lineOf, type Move, preparationOf } from './kinds.ts';

/** A session with the same past, which then is not simulated again. */
export type SharedPast = Pick<Session, 'reopen'>;

export const openAfter = (text: string, base?: SharedPast): Session =>
  base?.reopen(text) ?? openSession(text);

/** Offers look only at the ends of the logs. */
const LAST_ENTRIES = 9;

/** The moment after the last move. */
export function endOf(text: string, base?: SharedPast): { scenario: Scenario; frame: Frame } {
  const session = openAfter(text, base);
  try {
    const scenario = session.scenario();
    session.seek(scenario.endUs);
    return { scenario, frame: session.frame(0, LAST_ENTRIES) };
  } finally {
    session.free();
  }
}

/** None of these steps stops the run if it fails. `clients` is a number of clients that certainly exist. */
export function stepsOf(move: Move, frameOf: () => Frame, clients = 0): string[] {
  if (move[0] === 'run' || move[0] === 'runWithoutElections') return [lineOf(move)];
  return [...preparationOf(move, clients, frameOf), lineOf(move)].map((line) => `try ${line}`);
}

/** `text` has a fork, as from `Session.forkedText`. Throws a refusal. */
export function withTypedMoves(text: string, moves: readonly Move[], base?: SharedPast): string {
  const scenario = parseScenario(text);
  const steps = scenario.steps.filter(({ kind }) => kind !== 'end').map((step) => step.text);
  const frameOf = () => endOf(editScenario(text, { steps }), base).frame;
  for (const move of moves) steps.push(`move ${move.join(' ')}`, ...stepsOf(move, frameOf, scenario.clients));
  return editScenario(text, { steps });
}

/** Enough for a split vote or two, and for the winner to repair the logs. */
const TIMEOUTS_TO_RUN = 5;

export function letItRun(settings: Settings, servers: number): Move {
  let longestUs = 0;
  for (let n = 1; n <= servers; n++)
    longestUs = Math.max(longestUs, settingValue(settings, 'election-timeout', serverName(n)).maxUs);
  return ['run', valueText('time', TIMEOUTS_TO_RUN * longestUs)];
}
