// Chooses the window of the space-time diagram so that the current move fills it. It depends only on the run up to the playhead, so the
// recipient of a link sees the same.

import type { SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { clampWindow, type Window } from '../../diagrams/geometry.ts';
import { APPEND_REPLY, arrowAt, arrowCount, isRoutine } from '../../diagrams/message-rows.ts';
import { type Frame, KINDS, type Scenario } from '../../generated/engine.ts';
import { movesOf } from '../moves/run-moves.ts';
import { longest } from './narration.ts';

/** A message needs this many pixels for its label. */
const LEAST_FLIGHT = 26;
/** The shortest window, the pause that ends a burst and how far to look back, as multiples of a message's delay. */
const FLIGHTS = { shortest: 5, pause: 2, back: 150 };
/** What a move causes is looked for during this many election timeouts. */
const AFTERMATH_TIMEOUTS = 4;
/** A window grows in steps of this factor, so that it holds still while a burst goes on. */
const GROWTH = 1.3;
/** The share of the window before the move, and after its last message. */
const MARGIN = { before: 0.1, after: 0.08 };

const REQUESTS = [KINDS.indexOf('Request'), KINDS.indexOf('Query')];

/** The periods with messages that tell something new. A heartbeat does not, nor does what a leader keeps sending to a silent follower. */
function burstsOf(rows: Float64Array, range: Window, pauseUs: number): Window[] {
  const bursts: Window[] = [];
  const known = new Set<string>();
  for (let row = 0; row < arrowCount(rows); row++) {
    const arrow = arrowAt(rows, row);
    const { from, to, kind, term, entries, refused, sentUs, endUs } = arrow;
    if (isRoutine(arrow) || sentUs < range.fromUs || sentUs > range.toUs) continue;
    const key = `${from} ${to} ${kind} ${term} ${entries} ${refused}`;
    if (REQUESTS.includes(kind)) known.clear();
    if (known.has(key)) continue;
    known.add(key);
    const last = bursts.at(-1);
    // A late “ok” answers the news of a commit, which is routine.
    if (kind === APPEND_REPLY && !refused && sentUs > (last?.toUs ?? 0) + pauseUs / 4) continue;
    if (last && sentUs <= last.toUs + pauseUs)
      bursts[bursts.length - 1] = { ...last, toUs: Math.max(last.toUs, endUs) };
    else bursts.push({ fromUs: sentUs, toUs: endUs });
  }
  return bursts;
}

export function moveWindow(session: SessionView, scenario: Scenario, frame: Frame, width: number): Window {
  const { atUs, settings } = frame;
  const { minUs, maxUs } = settingValue(settings, 'latency');
  const flightUs = Math.max(1000, (minUs + maxUs) / 2);
  const moveUs = movesOf(scenario).moves.findLast((move) => move.atUs <= atUs)?.atUs ?? 0;
  const burstsIn = (fromUs: number, toUs: number) =>
    burstsOf(session.arrows(fromUs, toUs + 1, atUs), { fromUs, toUs }, FLIGHTS.pause * flightUs);
  const backUs = FLIGHTS.back * flightUs;
  let bursts = burstsIn(Math.max(moveUs, atUs - backUs), atUs);
  if (bursts.length === 0 && atUs - backUs > moveUs) {
    // On a fast network, an election begins many flights after its cause.
    const aftermathUs = Math.max(backUs, AFTERMATH_TIMEOUTS * longest(frame, 'election-timeout'));
    bursts = burstsIn(moveUs, Math.min(atUs, moveUs + aftermathUs));
  }

  const used = 1 - MARGIN.before - MARGIN.after;
  const longestUs = flightUs * Math.max(FLIGHTS.shortest, width / LEAST_FLIGHT);
  const around = (fromUs: number, lengthUs: number) =>
    clampWindow(
      Math.round(fromUs - MARGIN.before * lengthUs),
      Math.round(fromUs + (1 - MARGIN.before) * lengthUs),
    );
  const last = bursts.at(-1);
  // Until something follows, the diagram shows the wait.
  if (!last) return around(moveUs, longestUs);
  const fromUs = [moveUs, ...bursts.map((burst) => burst.fromUs)].find(
    (us) => last.toUs - us <= used * longestUs,
  );
  if (fromUs === undefined) {
    // A burst that is too long, as under a load, is shown page by page.
    const pageUs = used * longestUs;
    return around(
      last.fromUs + Math.floor((Math.min(atUs, last.toUs - pageUs / 2) - last.fromUs) / pageUs) * pageUs,
      longestUs,
    );
  }
  let lengthUs = FLIGHTS.shortest * flightUs;
  while (used * lengthUs < last.toUs - fromUs) lengthUs *= GROWTH;
  return around(fromUs, Math.min(lengthUs, longestUs));
}
