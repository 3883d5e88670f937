// Says what became of the latest write after its leader crashed, and why. The write's fate comes from the engine's analysis.

import type { SessionView } from '../../base/engine/engine.ts';
import type { AnalysedWrite } from '../../generated/analysis.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { narrated } from './caption.ts';
import { type Claim, hasRole, mentions, type Statement } from './claims.ts';
import { serverNumber } from './format.ts';
import { operationLabel } from './operation.ts';
import { problemOf } from './outcome.ts';
import { named, phraseOf, verbatim } from './phrases.ts';
import { hasMajority, isMajority, leadersOf, majorities, reachedBy } from './quorum.ts';
import { entryName } from './wording.ts';

/** `null` unless a new leader has taken over, and has no write of its own yet. The reasons hold only in a run that `isSound`. */
export function failoverOutcome(frame: Frame, session: SessionView): Statement | null {
  const [leader, rival] = leadersOf(frame);
  if (frame.protocol !== 'raft' || !leader || rival || !hasTakenOver(leader, frame)) return null;
  // A stopped server has no role, but a leader has voted for itself.
  const crashed = frame.servers.filter(
    ({ id, up, removed, votedFor, term }) => !up && !removed && votedFor === id && term < leader.term,
  );
  if (crashed.length === 0) return null;
  const latest = latestEntry(session.analysisWhilePlaying()?.writes.listed ?? [], [leader, ...crashed]);
  const said = latest ? aboutWrite(latest, leader, crashed) : withoutData(leader, frame);
  if (said === null) return null;
  const everybody = mentions(...[...frame.servers, ...frame.clients].map(({ id }) => id));
  return { ...said, claims: [...hasRole([leader.id], 'leader'), ...(said.claims ?? []), everybody] };
}

/** Whether it has committed an entry of its own term, which decides the fate of all earlier ones. */
function hasTakenOver(leader: ServerFrame, frame: Frame): boolean {
  const { id, paused, term, lastTerm, lastIndex, commitIndex, log } = leader;
  if (paused || lastTerm !== term || commitIndex < lastIndex || log.at(-1)?.index !== lastIndex) return false;
  return hasMajority(frame, id) && problemOf(frame) === null;
}

type WrittenEntry = AnalysedWrite['entries'][number] & Pick<AnalysedWrite, 'write'>;

const holds = ({ id }: ServerFrame, { servers }: WrittenEntry): boolean => servers.includes(serverNumber(id));

function latestEntry(
  writes: readonly AnalysedWrite[],
  servers: readonly ServerFrame[],
): WrittenEntry | undefined {
  const all = writes.flatMap(({ write, entries }) => entries.map((entry) => ({ ...entry, write })));
  const held = all.filter((entry) => servers.some((server) => holds(server, entry)));
  return held.sort((a, b) => a.term - b.term || a.index - b.index).at(-1);
}

const shownOn = ({ id }: ServerFrame, index: number): Claim => ({
  type: 'entry',
  names: [id],
  index,
  is: 'present',
});

function aboutWrite(
  entry: WrittenEntry,
  leader: ServerFrame,
  crashed: readonly ServerFrame[],
): Statement | null {
  const { index, term, write } = entry;
  if (term === leader.term || index < (leader.log[0]?.index ?? 0)) return null;
  const [who, what] = [named(leader.id), verbatim(operationLabel(write.operation))];
  const holders = crashed.filter((server) => holds(server, entry));
  // A request that was sent twice can be safe in another entry.
  if (write.verdict.fate === 'Safe' && holds(leader, entry)) {
    // A power failure can take back the term in which a server learned of the commit.
    const wasCommitted = holders.some(
      ({ unpowered, committedAtStop = 0 }) => !unpowered && committedAtStop >= index,
    );
    return {
      ...narrated(
        phraseOf('# now leads, and # survives', who, what),
        wasCommitted
          ? phraseOf('it was committed, so no server could win without it')
          : phraseOf('it reached # before the election, and is now committed', who),
      ),
      claims: [shownOn(leader, index)],
      explainedIn: wasCommitted ? 'up-to-date-vote' : 'leader-dies-mid-write',
    };
  }
  if (write.verdict.fate !== 'WillBeLost' || holds(leader, entry)) return null;
  return {
    ...narrated(
      phraseOf('# now leads, and # is lost', who, what),
      phraseOf('it was never committed, so # could win without it', who),
    ),
    claims: holders.map((holder) => shownOn(holder, index)),
    explainedIn: 'leader-dies-mid-write',
  };
}

function withoutData({ id, log, lastIndex, configuration }: ServerFrame, frame: Frame): Statement | null {
  if (log.length < lastIndex || log.some(({ kind }) => kind !== 'noop')) return null;
  const others = reachedBy(frame, id).filter((other) => other !== id);
  const next = isMajority(majorities(configuration, others))
    ? phraseOf('write a value, then crash #', named(id))
    : null;
  return {
    ...narrated(
      phraseOf('# now leads, and has added a #', named(id), entryName('no-op')),
      phraseOf('there is no data to lose yet'),
      next,
    ),
    claims: [{ type: 'entry', names: [id], index: lastIndex, is: 'committed' }],
    explainedIn: 'no-op',
  };
}
