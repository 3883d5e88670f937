// Keeps the message flow of a run that goes on, and that its reader may change.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { firstSeqAt } from '../excerpt.ts';
import { FlowReader, type MoveTimes } from './reader.ts';

/** How long one frame may read. Only a jump or a link leaves more than a few events to read. */
const BUDGET_MS = 25;

interface Playhead {
  readonly frame: Frame;
  readonly scenario: Scenario;
  /** How far the reader has watched the run. */
  readonly reachedUs: number;
}

const readings = new WeakMap<SessionView, { reader: FlowReader; scenario: Scenario }>();

/** With `isBehind`, the caller must ask again. */
export function liveFlow(
  session: SessionView,
  { frame, scenario, reachedUs }: Playhead,
  moves: MoveTimes = [],
): { reader: FlowReader; isBehind: boolean } {
  const reader = readerOf(session, scenario);
  const count = session.eventCount();
  // A link can say that its sender has watched further than this session has simulated.
  if (reachedUs > frame.endUs) session.lookAhead(reachedUs, BUDGET_MS);
  const endSeq = reachedUs > frame.atUs ? firstSeqAt(session, reachedUs + 1) : frame.seq;
  const deadline = performance.now() + BUDGET_MS;
  while (reader.readChunk(endSeq, moves)) if (performance.now() > deadline) return { reader, isBehind: true };
  return { reader, isBehind: session.eventCount() > count };
}

/** Reads to the end at once, for a lesson's short run. */
export function wholeFlow(session: SessionView, playhead: Playhead, moves: MoveTimes = []): FlowReader {
  for (;;) {
    const { reader, isBehind } = liveFlow(session, playhead, moves);
    if (!isBehind) return reader;
  }
}

/** The reader that has followed a session so far, or a new one if the past has changed. */
export function readerOf(session: SessionView, scenario: Scenario): FlowReader {
  const known = readings.get(session);
  const isValid = known && hasSamePast(known.scenario, scenario, known.reader.atUs);
  const reader = isValid ? known.reader : new FlowReader(session);
  readings.set(session, { reader, scenario });
  return reader;
}

/** A command in the present changes the scenario and the branch, but none of the events that were read. */
function hasSamePast(a: Scenario, b: Scenario, untilUs: number): boolean {
  const pastOf = ({ settings, script }: Scenario) =>
    JSON.stringify([
      settings,
      script.filter(({ atUs, command }) => atUs <= untilUs && command.type !== 'end'),
    ]);
  return a === b || pastOf(a) === pastOf(b);
}
