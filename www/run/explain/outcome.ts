// Says how things stand when a story has nothing more to tell: one state, with its cause. The stage keeps this sentence, so it follows from
// the frame alone.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { NO_CAPTION, narrated } from './caption.ts';
import { type Claim, hasRole, mentions, type Statement } from './claims.ts';
import { verb } from './format.ts';
import { operationLabel } from './operation.ts';
import { listOf, named, phraseOf, termOf } from './phrases.ts';
import { hasMajority, isMajority, leaderOf, leadersOf, majorities, reachedBy, reachOf } from './quorum.ts';
import { narratedSummary } from './summary.ts';
import { badTiming } from './timing.ts';
import { allServersOf, entryName, namesOf, shareOf } from './wording.ts';

const idsOf = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);

/** While the cluster is not settled, this leaves out what would come and go with each write. */
export function outcome(
  frame: Frame,
  isSettled = true,
): Required<Pick<Statement, 'text' | 'aside' | 'phrases' | 'claims' | 'repeatsAnalysis'>> {
  const { servers, clients } = frame;
  if (!isAboutSides(frame)) return { ...narratedSummary(frame), claims: [], repeatsAnalysis: false };
  const { claims = [], ...words } = problemOf(frame) ?? led(frame, isSettled);
  // Nothing fades once the story is told.
  return {
    ...NO_CAPTION,
    repeatsAnalysis: false,
    ...words,
    claims: [...claims, mentions(...idsOf([...servers, ...clients]))],
  };
}

/** Whether the sides of the network say who reaches whom. */
const isAboutSides = ({ protocol, servers, cuts }: Frame): boolean =>
  protocol === 'raft' && cuts.length === 0 && !servers.some(({ up, paused }) => up && paused);

/** The outcome, if it names a problem. */
export const problemOf = (frame: Frame): Statement | null =>
  isAboutSides(frame) ? (stuckWrite(frame) ?? noMajority(frame) ?? noLeader(frame)) : null;

/** The leader that can commit. */
const ableLeader = (frame: Frame): ServerFrame | undefined =>
  leaderOf({ ...frame, servers: frame.servers.filter(({ id }) => hasMajority(frame, id)) });

const areDown = ({ servers }: Frame): Claim => ({
  type: 'process',
  names: idsOf(servers.filter(({ up }) => !up)),
  is: 'down',
});

/** Begins a clause with the regions whose servers are all down. */
function withLostRegions({ regions = [], servers }: Frame, clause: Phrase): Phrase {
  const lost = regions.filter(({ members }) => {
    const own = servers.filter(({ id }) => members.includes(id));
    return own.length > 0 && own.every(({ up }) => !up);
  });
  return lost.length > 0
    ? phraseOf('with # down, #', listOf(lost.map(({ name }) => named(name))), clause)
    : clause;
}

/** A leader has a client's write, and too few servers for it. */
function stuckWrite(frame: Frame): Statement | null {
  // With such timeouts, the leader would be gone before the sentence is read.
  if (badTiming(frame.settings)?.doLeadersLast === false) return null;
  for (const server of leadersOf(frame)) {
    const { id, log, commitIndex, configuration } = server;
    const entry = log.findLast(({ index, kind }) => index > commitIndex && kind === 'command');
    if (!entry || hasMajority(frame, id)) continue;
    const reached = shareOf(majorities(configuration, reachedBy(frame, server.id)), 'servers');
    // A leader of an earlier term has been replaced, whomever it reaches.
    const able = ableLeader(frame);
    const other = able && able.term > server.term ? able.id : undefined;
    return {
      ...narrated(
        phraseOf('# reaches only #, so it cannot commit #', named(id), reached, entryName(entry.text)),
        other ? phraseOf('# leads the majority', named(other)) : null,
      ),
      claims: [
        ...hasRole(other ? [id, other] : [id], 'leader'),
        { type: 'entry', names: [id], index: entry.index, is: 'open' },
      ],
    };
  }
  return null;
}

/** Too few servers run, or too few on each side of a split. */
function noMajority(frame: Frame): Statement | null {
  const { servers } = frame;
  const running = idsOf(servers.filter(({ up }) => up));
  const canElect = (one: ServerFrame) => one.up && reachOf(frame.reach, one.id).canElect;
  if (ableLeader(frame) || servers.some(canElect)) return null;
  if (running.length === 0)
    return { ...narrated(phraseOf('no server is running')), claims: [areDown(frame)] };
  const sets = majorities(frame.configuration, running);
  const voters = sets.flatMap(({ counted }) => counted);
  const leaders = idsOf(leadersOf(frame));
  const clause = isMajority(sets)
    ? phraseOf(
        frame.groups
          ? 'no side of the split has a majority of running servers'
          : 'no server reaches a majority',
      )
    : withLostRegions(
        frame,
        phraseOf(
          verb(voters, 'only # is up: not a majority', 'only # are up: not a majority'),
          shareOf(sets, 'servers'),
        ),
      );
  const aside =
    leaders.length > 0
      ? phraseOf(
          verb(
            leaders,
            '# still acts as leader, but can commit nothing',
            '# still act as leader, but can commit nothing',
          ),
          namesOf(leaders),
        )
      : phraseOf('nobody can be elected, and nothing can be committed');
  return {
    ...narrated(clause, aside),
    repeatsAnalysis: leaders.length === 0,
    claims: [areDown(frame), ...hasRole(leaders, 'leader')],
  };
}

/** A majority could elect a leader, but has none, or none that lasts. */
function noLeader(frame: Frame): Statement | null {
  const timing = frame.servers.length > 1 ? badTiming(frame.settings) : null;
  const leader = ableLeader(frame);
  // The entries of a busy leader do the work of heartbeats.
  const isBusy = leader?.log.some(({ kind, term }) => kind === 'command' && term === leader.term);
  if (timing?.doLeadersLast === false && !isBusy)
    return narrated(phraseOf('there is no stable leader'), timing.cause);
  if (leader) return null;
  const lack = leaderOf(frame)
    ? phraseOf('there is no working leader yet')
    : phraseOf('there is no leader yet');
  return narrated(
    frame.groups === null ? lack : phraseOf('the majority has no leader yet'),
    timing?.cause ?? phraseOf('a server whose timer runs out starts an election'),
  );
}

/** Of leaders that have been replaced. */
export const stillLeading = (names: readonly string[]): Phrase =>
  phraseOf(verb(names, '# still thinks it is leader', '# still think they are leaders'), namesOf(names));

function led(frame: Frame, isSettled: boolean): Statement {
  const { servers } = frame;
  const leader = ableLeader(frame) as ServerFrame; // otherwise `noLeader` has spoken
  const clause = phraseOf('# is the leader in term #', named(leader.id), termOf(leader.term));
  const leads = hasRole([leader.id], 'leader', leader.term);
  const old = idsOf(leadersOf(frame).filter((one) => one !== leader));
  if (old.length > 0)
    return {
      ...narrated(clause, stillLeading(old)),
      claims: [...leads, ...hasRole(old, 'leader')],
    };
  if (isSettled && servers.length > 1 && haveSameLog(servers))
    return {
      ...narrated(clause, phraseOf('# have the same log', allServersOf(servers.length))),
      claims: [...leads, { type: 'sameLogs', names: idsOf(servers) }],
    };
  const reached = reachedBy(frame, leader.id);
  const sets = majorities(leader.configuration, reached);
  const isAll = sets.every(({ counted, voters }) => counted.length === voters.length);
  const aside = withLostRegions(frame, phraseOf('# are still a majority', shareOf(sets, 'servers')));
  return {
    ...narrated(clause, !isAll && isMajority(sets) ? aside : null),
    repeatsAnalysis: true,
    claims: [...leads, areDown(frame)],
  };
}

/** Whether all servers run and their logs are equal as far as the frame has them, which includes their ends. */
function haveSameLog(servers: readonly ServerFrame[]): boolean {
  const cells = ({ log }: ServerFrame) => log.map(({ index, term, text }) => [index, term, text]).join();
  const hasEnd = ({ up, log, lastIndex }: ServerFrame) => up && log.at(-1)?.index === lastIndex;
  return servers.every(hasEnd) && new Set(servers.map(cells)).size === 1;
}

/** The outcome of a run whose last command, at `commandedUs`, was a write that is now committed. `null` for any other run. */
export function writeOutcome(frame: Frame, commandedUs: number): Statement | null {
  const [leader, rival] = leadersOf(frame);
  if (!leader || rival || !isAboutSides(frame) || problemOf(frame) !== null) return null;
  const entry = leader.log.at(-1);
  if (entry?.kind !== 'command' || entry.index !== leader.lastIndex || entry.index > leader.commitIndex)
    return null;
  const isLastCommand = frame.clients.some(
    ({ last }) =>
      last?.outcome === 'ok' &&
      last.invokedUs === commandedUs &&
      operationLabel(last.operation) === entry.text,
  );
  if (!isLastCommand) return null;
  const { phrases, claims, repeatsAnalysis } = outcome(frame);
  return {
    ...narrated(phraseOf('# is committed', entryName(entry.text)), ...(phrases?.asides ?? [])),
    repeatsAnalysis,
    claims: [{ type: 'entry', names: [leader.id], index: entry.index, is: 'committed' }, ...claims],
  };
}
