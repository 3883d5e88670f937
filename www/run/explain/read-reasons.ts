// Finds out why a way to read gave its answer, or none. A reason is data first, so that a test can hold it against the run.

import { settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { Frame, ReadMessage, ServerFrame, TriedRead } from '../../generated/engine.ts';
import { duration } from './format.ts';
import { tList } from './in-language.ts';
import { hasMajority, isMajority, leaderOf, leadersOf, majorities, reachedBy } from './quorum.ts';
import { rulesOffIn } from './rules-off.ts';
import { type StaleCause, staleCause } from './stale-answer.ts';
import type { Way } from './ways-to-read.ts';

/** A client asks a server for the value of a key. */
export interface ReadQuestion {
  readonly client: string;
  readonly server: string;
  readonly key: string;
}

/** Why the asked server has refused. `refuses` has no known cause, as when the server relays a refusal. */
type Refusal = 'not-leader' | 'stepped-down' | 'hands-over' | 'refuses';

/** Why the asked server did not answer. `asks-leader`: it has passed the read on, and got no answer in time. */
export type Silence = 'down' | 'paused' | 'apart' | 'asks-leader' | 'silent' | Refusal;

/** What a server without a majority also lacks for this way to read. */
type Lack = 'no leader' | 'leases off' | 'no lease' | 'lease expired' | null;

/** `server` is the one that answered, or else the one that should have. */
export type Reason = {
  readonly server: string;
  /** How much later than the others an answered read began, so that the leader could get its first lease. */
  readonly delayUs?: number;
} & (
  | { readonly kind: 'stale'; readonly cause: StaleCause | null }
  /** It answered from its own data. */
  | { readonly kind: 'alone' }
  /** The same, with a write that it applied while the read was on its way. */
  | { readonly kind: 'overtaken' }
  /** It answered alone without a majority. The answer is right only because nobody has a newer value. */
  | { readonly kind: 'lucky' }
  /** A majority confirmed the leader, or stored the read. `isRelayed`: the server asked its leader for that. */
  | { readonly kind: 'majority'; readonly isRelayed: boolean }
  /** It asked others, but a rule is off, so they may be too few. */
  | { readonly kind: 'rule-off' }
  /** Nobody led when the client asked. */
  | { readonly kind: 'election' }
  /** The client went on to another server. */
  | { readonly kind: 'detour'; readonly silence: Silence }
  /** The follower `via` forwarded the read, and relayed the answer. */
  | { readonly kind: 'forwarded'; readonly via: string }
  | NoAnswer
);

type NoAnswer =
  /** The client never began the read. */
  | { readonly kind: 'busy' }
  /** The client reaches no running server. */
  | { readonly kind: 'no-server' }
  /** No server that the client asks has a majority. `reached` are the other running servers that `server` reaches. */
  | { readonly kind: 'no-majority'; readonly reached: readonly string[]; readonly lack: Lack }
  /** `hasRetried`: the client went on to other servers, and got no value from them either. */
  | { readonly kind: 'unheard'; readonly silence: Silence; readonly hasRetried: boolean };

/** A read that was tried at a moment. */
export interface Trial {
  readonly way: Way;
  readonly read: TriedRead;
  readonly question: ReadQuestion;
  readonly frame: Frame;
  /** The frame of the copy at a later time. It takes a simulation. */
  frameAt(atUs: number): Frame;
}

/** The message that brought the client its answer. */
export const answerOf = ({ messages, endedUs }: TriedRead, client: string): ReadMessage | undefined =>
  messages.find(
    ({ to, success, lost, arrivesUs }) => to === client && success && !lost && arrivesUs <= endedUs,
  );

/** The value that a server has for a key. */
export const valueOn = ({ state }: ServerFrame, key: string): string | null =>
  state.find((pair) => pair.key === key)?.value ?? null;

export function reasonOf(trial: Trial): Reason {
  const { way, read, question, frame } = trial;
  const answer = answerOf(read, question.client);
  if (!answer || read.outcome?.type !== 'Ok') return whyNoAnswer(trial);
  const relayed = read.messages.findLast(
    ({ to, kind, success, arrivesUs }) =>
      to === answer.from && kind === 'Response' && success && arrivesUs <= answer.sentUs,
  );
  const { from: server, sentUs } = relayed ?? answer;
  const isConfirmed = read.messages.some(({ to, kind }) => to === server && kind === 'AppendEntriesReply');
  const isAlone = way === 'lease' ? !isConfirmed : way === 'stale' || way === 'leader-local';
  if (read.missed !== null) {
    const then = isAlone ? trial.frameAt(sentUs) : null;
    const self = then?.servers.find(({ id }) => id === server);
    const isItsMajority = (ids: readonly string[]) =>
      !!self?.up && isMajority(majorities(self.configuration, ids));
    return {
      kind: 'stale',
      server,
      cause: then && staleCause(server, way, then, isItsMajority, then.servers),
    };
  }
  if (way !== 'stale' && !leaderOf(frame)) return { kind: 'election', server };
  if (relayed) return { kind: 'forwarded', server, via: answer.from };
  if (server !== question.server) return { kind: 'detour', server, silence: silenceOf(trial) };
  const shown = frame.servers.find(({ id }) => id === server);
  if (isAlone && way !== 'lease' && shown && valueOn(shown, question.key) !== read.outcome.value)
    return { kind: 'overtaken', server };
  if (isAlone)
    return { kind: way !== 'lease' && isLucky(trial, read.outcome.value) ? 'lucky' : 'alone', server };
  if (rulesOffIn(frame).size > 0) return { kind: 'rule-off', server };
  const isRelayed = read.messages.some(({ from, kind }) => from === server && kind === 'ReadIndex');
  return { kind: 'majority', server, isRelayed };
}

function isLucky({ frame, question: { server, key } }: Trial, value: string | null): boolean {
  const newest = frame.servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a));
  return !hasMajority(frame, server) && valueOn(newest, key) === value;
}

/** A client that joins for this read gets its side of the network only in the trial. */
function frameWithClient({ frame, frameAt, read, question: { client } }: Trial): Frame {
  const isNew = !frame.clients.some(({ id }) => id === client);
  return isNew ? frameAt(read.beganUs ?? frame.atUs) : frame;
}

function whyNoAnswer(trial: Trial): Reason {
  const { way, read, question, frame } = trial;
  const { client, server } = question;
  if (read.beganUs === null) return { kind: 'busy', server };
  const near = reachedBy(frameWithClient(trial), client);
  if (near.length === 0) return { kind: 'no-server', server };
  const asked = read.messages.filter(({ from }) => from === client).map(({ to }) => to);
  const hasRetried = asked.some((id) => id !== server);
  const silence = silenceOf(trial);
  const unheard: Reason = { kind: 'unheard', server, silence, hasRetried };
  const heard = asked.filter((id) => near.includes(id));
  const [named] = heard;
  if (named === undefined || way === 'stale' || heard.some((id) => hasMajority(frame, id))) return unheard;
  const reached = reachedBy(frame, named).filter((id) => id !== named);
  const lack = lackOf(named, trial);
  // A leader without a majority still answers a leader-local read, and its follower would refuse with a majority too.
  const needsMajority = way !== 'leader-local' && (hasRetried || silence !== 'not-leader');
  return lack === 'no leader' || needsMajority
    ? { kind: 'no-majority', server: named, reached, lack }
    : unheard;
}

function lackOf(server: string, { way, frame }: Trial): Lack {
  const leaders = leadersOf(frame);
  const leader = leaders.find(({ id }) => id === server);
  if (!leader) return leaders.length > 0 ? null : 'no leader';
  if (way !== 'lease') return null;
  if (settingValue(frame.settings, 'stickiness') === 'off') return 'leases off';
  // With stickiness, a leader gets a lease when a majority answers it.
  const answered = leader.progress.filter(({ matchIndex }) => matchIndex > 0).map((one) => one.server);
  const wasConfirmed = isMajority(majorities(leader.configuration, [server, ...answered]));
  return wasConfirmed ? 'lease expired' : 'no lease';
}

/** `null` unless the asked server has refused. Its reply gives no cause, so that comes from its state when it replied. */
function refusalOf({ read, question: { client, server }, frame, frameAt }: Trial): Refusal | null {
  const refusals = read.messages.filter(({ kind, success }) => kind === 'Response' && success === false);
  const own = refusals.find(({ from, to }) => from === server && to === client);
  if (!own || own.lost || own.arrivesUs > read.endedUs) return null;
  if (refusals.some(({ to, arrivesUs }) => to === server && arrivesUs <= own.sentUs)) return 'refuses';
  const then = frameAt(own.sentUs).servers.find(({ id }) => id === server);
  if (then?.role === 'leader') return then.transfer ? 'hands-over' : 'refuses';
  return leadersOf(frame).some(({ id }) => id === server) ? 'stepped-down' : 'not-leader';
}

function silenceOf(trial: Trial): Silence {
  const { frame, question, read } = trial;
  const refusal = refusalOf(trial);
  if (refusal) return refusal;
  const asked = frame.servers.find(({ id }) => id === question.server);
  if (!asked?.up) return 'down';
  if (asked.paused) return 'paused';
  const own = read.messages.filter(({ from }) => from === asked.id);
  const isPassedOn = own.some(({ kind }) => kind === 'ReadIndex' || kind === 'Request' || kind === 'Query');
  const hasHeard = read.messages.some(
    ({ to, success, lost, arrivesUs }) => to === asked.id && success && !lost && arrivesUs <= read.endedUs,
  );
  if (isPassedOn && !hasHeard) return 'asks-leader';
  const later = frameWithClient(trial);
  const hasStopped = later.servers.some(({ id, up, paused }) => id === asked.id && (!up || paused));
  return hasStopped || reachedBy(later, question.client).includes(asked.id) ? 'silent' : 'apart';
}

/** A reason in a few words. */
export function reasonText(reason: Reason, way: Way, question: ReadQuestion): string {
  if (reason.delayUs === undefined) return causeText(reason, way, question);
  const delay = duration(reason.delayUs);
  if (reason.kind === 'alone') return t('plus # to get the lease', delay);
  return t('sent # later: #', delay, causeText(reason, way, question));
}

function causeText(reason: Reason, way: Way, question: ReadQuestion): string {
  const { server } = reason;
  const { client, key } = question;
  switch (reason.kind) {
    case 'stale':
      return staleText(server, reason.cause);
    case 'alone':
      if (way === 'lease') return t('#’s lease is valid', server);
      return way === 'stale' ? t('# reads its own copy', server) : t('# asks nobody else', server);
    case 'overtaken':
      return t('# applies the write first', server);
    case 'lucky':
      return t('right by luck: # is unchanged', key);
    case 'majority':
      if (way === 'log') return t('a majority stored the read');
      if (way === 'lease') return t('no lease, so # asks first', server);
      return reason.isRelayed ? t('# asks its leader first', server) : t('a majority confirms #', server);
    case 'rule-off':
      return t('a Raft rule is off');
    case 'election':
      return t('# answers after an election', server);
    case 'detour':
      return t('#; # answers', silenceText(reason.silence, question), server);
    case 'forwarded':
      return t('# forwards it to #', reason.via, server);
    case 'busy':
      return t('# is still busy', client);
    case 'no-server':
      return t('# reaches no running server', client);
    case 'no-majority':
      return reason.lack === null
        ? reachText(server, reason.reached)
        : t('#: #', t(reason.lack), reachText(server, reason.reached));
    case 'unheard': {
      const silence = silenceText(reason.silence, question);
      return reason.hasRetried ? t('#; retries fail', silence) : silence;
    }
  }
}

function staleText(server: string, cause: StaleCause | null): string {
  if (cause?.kind === 'lease')
    return cause.isClockBehind ? t('#’s clock is behind', server) : t('#’s lease lasts too long', server);
  if (cause?.kind === 'replaced')
    return cause.successor === null
      ? t('# does not know it was replaced', server)
      : t('# does not know that # leads', server, cause.successor);
  return t('# has only the old value', server);
}

function silenceText(silence: Silence, { client, server }: ReadQuestion): string {
  switch (silence) {
    case 'apart':
      return t('# cannot reach #', client, server);
    case 'down':
      return t('# is down', server);
    case 'paused':
      return t('# is paused', server);
    case 'asks-leader':
      return t('# waits for its leader', server);
    case 'silent':
      return t('# is silent', server);
    case 'not-leader':
      return t('# is not leader', server);
    case 'stepped-down':
      return t('# has stepped down', server);
    case 'hands-over':
      return t('# is handing over', server);
    case 'refuses':
      return t('# refuses', server);
  }
}

/** More names than this are counted. */
const MOST_NAMED = 2;

export function reachText(server: string, reached: readonly string[]): string {
  if (reached.length === 0) return t('# reaches nobody', server);
  return reached.length > MOST_NAMED
    ? t('# reaches only # others', server, reached.length)
    : t('# reaches only #', server, tList(reached));
}
