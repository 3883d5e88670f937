// Finds the sequence diagram and the compared reads for the stage and for lessons, and keeps them while they are valid.

import type { ComparedReads } from '../diagrams/compare.ts';
import { type Sequence, type SequenceRequest, sequenceOf } from '../diagrams/sequence/model.ts';
import type { SessionView } from '../engine/engine.ts';
import type { ReadRow } from '../explain/five-reads.ts';
import type { Frame } from '../generated/engine.ts';
import { askFiveWays, inCopy } from './five-ways.ts';
import { shownScreen } from './lesson-screen.ts';
import type { FiveReads } from './stage-panels.ts';
import type { State } from './state.ts';

/** The run is simulated this far ahead, so that the diagram has its final size. It is more than the default client timeout. */
const AHEAD_US = 3_000_000;
const LOOK_AHEAD_MS = 100;

const ofRuns = new WeakMap<SessionView, { key: string; untilUs: number; sequence: Sequence }>();
const comparisons = new WeakMap<SessionView, { key: string; reads: ComparedReads }>();
const ofRows = new WeakMap<ReadRow, Sequence | null>();

/** The messages that the scene names. If it names none, those of the latest operation, or else of the whole run. `text` is the scenario. */
export function shownSequence(
  session: SessionView,
  state: State,
  frame: Frame,
  text: string,
): Sequence | null {
  const { scene, stagePanels } = state;
  const { messagesOf } = scene;
  if (typeof messagesOf === 'string') {
    const reads = stagePanels.fiveReads;
    const row = reads?.rows.find(({ way }) => way === messagesOf);
    if (!reads || !row) return null;
    if (!ofRows.has(row)) ofRows.set(row, sequenceOfRow(session, reads, row));
    return ofRows.get(row) ?? null;
  }
  const ofLesson = shownScreen(state)?.screen.follow;
  const subject =
    messagesOf === null ? (scene.follow ?? ofLesson ?? latestOperation(frame)) : { seq: messagesOf };
  const key = JSON.stringify([subject, frame.branch, text]);
  const known = ofRuns.get(session);
  if (known?.key === key && (known.sequence.isComplete || frame.atUs <= known.untilUs)) return known.sequence;
  const untilUs = session.lookAhead(frame.atUs + AHEAD_US, LOOK_AHEAD_MS);
  const sequence = sequenceOf(
    session,
    subject && 'toUs' in subject
      ? { follow: null, range: subject }
      : { follow: subject, range: { fromUs: 0, toUs: untilUs } },
  );
  ofRuns.set(session, { key, untilUs, sequence });
  return sequence;
}

/** A read at the playhead in each mode. During playback the rows stay, because five simulations are too slow for each frame. */
export function shownReads(session: SessionView, { scene }: State): ComparedReads {
  const key = `${session.atUs()} ${session.seq()}`;
  const known = comparisons.get(session);
  if (known && (known.key === key || scene.playing)) return known.reads;
  const reads = { ...askFiveWays(session, {}), hasReasons: true, isCompact: true };
  comparisons.set(session, { key, reads });
  return reads;
}

function latestOperation({ clients }: Frame): SequenceRequest['follow'] {
  const seqs = clients.flatMap(({ current, last }) => (current ?? last)?.seq ?? []);
  return seqs.length > 0 ? { seq: Math.max(...seqs) } : null;
}

/** Runs a row of Compare reads in a copy.  */
function sequenceOfRow(session: SessionView, reads: FiveReads, { commands, read }: ReadRow): Sequence | null {
  const { beganUs, endedUs } = read;
  if (beganUs === null) return null;
  return atMomentOf(reads, session, (copy) => {
    copy.branchWith(commands);
    copy.seek(endedUs);
    const op = copy
      .lanes(beganUs, beganUs)
      .ops.findLast(({ client, invokedUs }) => client === reads.question.client && invokedUs === beganUs);
    return op
      ? sequenceOf(copy, { follow: { seq: op.seq }, range: { fromUs: beganUs, toUs: endedUs } })
      : null;
  });
}

/** Uses a copy of the moment of the rows, even if the run has since begun to play one of them. */
function atMomentOf<Result>(
  { atUs, seq, played }: FiveReads,
  session: SessionView,
  use: (copy: SessionView) => Result,
): Result {
  if (played === null && session.atUs() === atUs) return inCopy(session, use);
  return inCopy(session, (earlier) => {
    earlier.seek(atUs);
    // The commands of that row can have the same time. A second copy, made before them, does not have them.
    while (earlier.seq() > seq && earlier.stepBack());
    return inCopy(earlier, (copy) => {
      if (copy.atUs() < atUs) copy.seek(atUs);
      return use(copy);
    });
  });
}
