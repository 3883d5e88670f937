// Says how things stand when a story has nothing more to tell: one state, with its cause. The stage keeps this sentence, so it follows from
// the frame alone.

import type { Frame, ServerFrame } from '../generated/engine.ts';
import { type Claim, hasRole, mentions, type Statement } from './claims.ts';
import { allServers, capitalized, list, verb } from './format.ts';
import {
  hasMajority,
  isMajority,
  leaderOf,
  leadersOf,
  majorities,
  reachedBy,
  reachOf,
  shareOf,
} from './quorum.ts';
import { summary } from './summary.ts';
import { badTiming } from './timing.ts';

const idsOf = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);

/** While the cluster is not settled, this leaves out what would come and go with each write. */
export function outcome(
  frame: Frame,
  isSettled = true,
): Required<Pick<Statement, 'text' | 'aside' | 'claims' | 'repeatsAnalysis'>> {
  const { servers, clients } = frame;
  if (!isAboutSides(frame)) return { text: summary(frame), aside: null, claims: [], repeatsAnalysis: false };
  const { claims = [], ...words } = problemOf(frame) ?? led(frame, isSettled);
  // Nothing fades once the story is told.
  return {
    aside: null,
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
      text: `${id} reaches only ${reached}, so it cannot commit ${entry.text}.`,
      aside: other ? `${other} leads the majority.` : null,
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
  if (running.length === 0) return { text: 'No server is running.', claims: [areDown(frame)] };
  const sets = majorities(frame.configuration, running);
  const voters = sets.flatMap(({ counted }) => counted);
  const leaders = idsOf(leadersOf(frame));
  const unreached = frame.groups
    ? 'No side of the split has a majority of running servers.'
    : 'No server reaches a majority.';
  return {
    text: isMajority(sets)
      ? unreached
      : `Only ${shareOf(sets, 'servers')} ${verb(voters, 'is', 'are')} up: not a majority.`,
    aside:
      leaders.length > 0
        ? `${list(leaders)} still ${verb(leaders, 'acts', 'act')} as leader, but can commit nothing.`
        : 'Nobody can be elected, and nothing can be committed.',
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
    return { text: 'There is no stable leader.', aside: timing.cause };
  if (leader) return null;
  const side = frame.groups === null ? 'There is' : 'The majority has';
  return {
    text: `${side} no leader yet.`,
    aside: timing?.cause ?? 'A server whose timer runs out starts an election.',
  };
}

function led(frame: Frame, isSettled: boolean): Statement {
  const { servers } = frame;
  const leader = ableLeader(frame) as ServerFrame; // otherwise `noLeader` has spoken
  const text = `${leader.id} is the leader in term ${leader.term}.`;
  const leads = hasRole([leader.id], 'leader', leader.term);
  const old = idsOf(leadersOf(frame).filter((one) => one !== leader));
  if (old.length > 0)
    return {
      text,
      aside: `${list(old)} still ${verb(old, 'thinks it is leader', 'think they are leaders')}.`,
      claims: [...leads, ...hasRole(old, 'leader')],
    };
  if (isSettled && servers.length > 1 && haveSameLog(servers))
    return {
      text,
      aside: `${allServers(servers.length)} have the same log.`,
      claims: [...leads, { type: 'sameLogs', names: idsOf(servers) }],
    };
  const reached = reachedBy(frame, leader.id);
  const sets = majorities(leader.configuration, reached);
  const isAll = sets.every(({ counted, voters }) => counted.length === voters.length);
  const aside = `${capitalized(shareOf(sets, 'servers'))} are still a majority.`;
  return {
    text,
    aside: !isAll && isMajority(sets) ? aside : null,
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
