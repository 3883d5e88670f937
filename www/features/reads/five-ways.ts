// Asks one question in five copies of the present moment, one for each way to read.

import { clusterState, stateWithMessages } from '../../base/engine/cluster-state.ts';
import { isRefusal, type SessionView } from '../../base/engine/engine.ts';
import type { Frame } from '../../generated/engine.ts';
import { comparisonOf, hasStale, type ReadRow, whyNoWays } from '../../run/explain/five-reads.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { type ReadQuestion, reasonOf, valueOn } from '../../run/explain/read-reasons.ts';
import { WAYS, type Way } from '../../run/explain/ways-to-read.ts';
import {
  askers,
  isNewClient,
  keysOf,
  questionAt,
  readCommands,
  wordedQuestion,
} from '../../run/scenario/read-question.ts';
import type { FiveReads } from './state.ts';

/** The five answers to a question at the playhead. The session does not change. */
export function askFiveWays(
  session: SessionView,
  wish: Partial<ReadQuestion>,
): Omit<FiveReads, 'played' | 'cases' | 'areCasesCurrent'> {
  const frame = stateWithMessages(session);
  const question = questionAt(frame, wish);
  const asked = {
    atUs: frame.atUs,
    seq: frame.seq,
    question,
    clients: askers(frame),
    keys: keysOf(frame),
    moves: [],
    hasNewClient: isNewClient(frame, question.client),
  };
  const none = (text: string) => ({
    ...asked,
    rows: [],
    comparison: { text, aside: null },
    hasStale: false,
  });
  const why = whyNoWays(session.scenario()) ?? frame.limit;
  if (why !== null) return none(why);
  try {
    // The copy finds the moment in the history once for all five.
    const rows = inCopy(session, (moment) => WAYS.map((way) => ask(moment, frame, question, way)));
    const newest = newestValue(session, frame, question.key);
    const comparison = comparisonOf(rows, wordedQuestion(frame, question), newest);
    return { ...asked, rows, comparison, hasStale: hasStale(rows) };
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return none(thrown.message);
  }
}

/** The leader's value. It includes all commits only if nobody has a later term, and the leader has applied an entry of its own term. */
function newestValue(session: SessionView, frame: Frame, key: string): string | null | undefined {
  const leader = leaderOf(frame);
  if (!leader || frame.servers.some(({ term }) => term > leader.term)) return undefined;
  const [applied] = session.logAt(frame.seq, serverNumber(leader.id), leader.lastApplied, 1);
  return applied?.index === leader.lastApplied && applied.term === leader.term
    ? valueOn(leader, key)
    : undefined;
}

function ask(moment: SessionView, frame: Frame, question: ReadQuestion, way: Way): ReadRow {
  const commands = readCommands(frame, question, way);
  const read = moment.tryRead(commands);
  const frameAt = (atUs: number) =>
    inCopy(moment, (copy) => {
      copy.branchWith(commands);
      copy.seek(atUs);
      return clusterState(copy);
    });
  let reason = reasonOf({ way, read, question, frame, frameAt });
  const wait = commands.find((command) => command.type === 'wait');
  if (wait && read.outcome?.type === 'Ok') reason = { ...reason, delayUs: wait.us };
  return { way, commands, read, reason };
}

/** Does something with a copy of the present moment, and frees the copy. */
export function inCopy<Result>(session: SessionView, use: (copy: SessionView) => Result): Result {
  const copy = session.copy();
  try {
    return use(copy);
  } finally {
    copy.free();
  }
}
