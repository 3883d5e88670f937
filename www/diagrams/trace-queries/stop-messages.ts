// Chooses the messages that the sentence at a timed stop is about. A fault and a lull have none. A caption has those of the links
// after its `about`, or else those of the election that it tells.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Frame } from '../../generated/engine.ts';
import { subjectsOf } from '../../run/explain/claims.ts';
import { serverName } from '../../run/explain/format.ts';
import { TOGETHER_US } from '../../run/explain/steps/narration.ts';
import type { NarrationStep } from '../../run/explain/steps.ts';
import { isAbout } from '../../run/explain/topics.ts';
import type { Link } from '../past.ts';
import {
  arrivalOf,
  bodyOf,
  hasJustLeft,
  hasType,
  isClient,
  isEmpty,
  isRefusal,
  isRoutine,
  isVote,
  type Transmission,
} from '../transmission.ts';
import { asksForVote, goesAlong, traceBefore } from './rounds.ts';

/** A caption's election is this close to it, among nine servers. */
const NEAR_EVENTS = 200;

/** A server has become a candidate, or has won. */
interface Campaign {
  readonly name: string;
  readonly hasWon: boolean;
  readonly seq: number;
  readonly atUs: number;
}

/** The elections that a step tells. A caption replaces the steps just before it. */
export function campaignsOf(step: NarrationStep, session: SessionView): Campaign[] {
  if (step.kind !== 'elected' && step.kind !== 'caption') return [];
  const first = Math.max(0, step.seq + 1 - NEAR_EVENTS);
  const campaigns = new Map<number, Campaign>();
  for (const { event, seq, atUs } of session.events(first, step.seq + 1 - first)) {
    if (step.atUs - atUs > TOGETHER_US || event.type !== 'Noted' || event.note.type !== 'Became') continue;
    const { role } = event.note;
    if (role === 'candidate' || role === 'leader')
      campaigns.set(event.server, { name: serverName(event.server), hasWon: role === 'leader', seq, atUs });
  }
  return [...campaigns.values()];
}

/** Whether a step tells that a follower refuses an AppendEntries. */
export function refusesAppend({ kind, seq }: NarrationStep, session: SessionView): boolean {
  const event = kind === 'incident' ? session.events(seq, 1)[0]?.event : undefined;
  return event?.type === 'Noted' && event.note.type === 'AppendRefused';
}

/** At most one for each direction of a link. */
export function messagesOfStop(step: NarrationStep, frame: Frame, session: SessionView): Transmission[] {
  const all = traceBefore(session, frame.seq, frame.atUs, {});
  let told = step.kind === 'caption' ? captionMessages(step, all, frame, session) : [];
  if (told.length === 0) told = toldMessages(step, all, frame, session.events(step.seq, 1)[0]?.cause ?? null);
  const isUp = (name: string) => !frame.servers.some(({ id, up }) => id === name && !up);
  return told.filter(
    (one, i) => isUp(one.from) && isUp(one.to) && !told.slice(i + 1).some((later) => goesAlong(one, later)),
  );
}

function captionMessages(
  step: NarrationStep,
  all: readonly Transmission[],
  frame: Frame,
  session: SessionView,
): Transmission[] {
  const links = frame.saidAbout?.links ?? [];
  if (links.length > 0) return links.flatMap((link) => latestOn(link, all, step) ?? []);
  return campaignsOf(step, session).flatMap(({ name, hasWon, atUs }) => {
    if (!hasWon) return all.filter((one) => asksForVote(one) && one.from === name && one.sent.atUs >= atUs);
    const votes = all.filter((one) => one.to === name && isVoteIn(one, frame) && !isRefusal(one));
    return votes.filter((one) => arrivalOf(one) <= step.seq && (one.end?.atUs ?? 0) <= atUs);
  });
}

/**
 * The message that has just arrived, or else the latest one. One that has only just left belongs to the next caption, unless it is a
 * refusal. Heartbeats count only if the caption names them, or if there is nothing else.
 */
function latestOn(link: Link, all: readonly Transmission[], step: NarrationStep): Transmission | undefined {
  const own = all.filter((one) => goesAlong(one, link) && (isRefusal(one) || !hasJustLeft(one, step.atUs)));
  const news = own.filter((one) => isAbout('heartbeats', step) || !isRoutine(one));
  const arrived = news.findLast(({ end }) => end !== null && step.atUs - end.atUs <= TOGETHER_US);
  return arrived ?? news.at(-1) ?? own.at(-1);
}

/** `cause` is the event that has led to the step's own. */
function toldMessages(
  step: NarrationStep,
  all: readonly Transmission[],
  frame: Frame,
  cause: number | null,
): Transmission[] {
  const { kind, seq, claims, actors = [] } = step;
  const named = subjectsOf(claims);
  const arrived = all.filter((one) => arrivalOf(one) <= seq);
  const removal = claims.flatMap((claim) => (claim.type === 'removed' ? claim : []));
  if (removal.length > 0)
    return removal.flatMap(({ names, entries: [first] }) =>
      names.flatMap((name) => overwriting(name, first?.index ?? 0, arrived) ?? []),
    );
  const entry = claims.find((claim) => claim.type === 'entry');
  const appends = all.filter((one) => entry && carries(one, entry.index));
  switch (kind) {
    case 'timeout':
    case 'votesRequested':
    case 'stalemate':
      return all.filter((one) => asksForVote(one) && actors.includes(one.from) && one.sent.atUs >= step.atUs);
    case 'votesGranted':
      return all.filter((one) => isVote(one) && actors.includes(one.from) && named.includes(one.to));
    case 'refused': {
      const own = arrived.find((one) => arrivalOf(one) === cause);
      if (own && isVote(own)) return [own]; // a candidate ignores an old vote
      const refusals = all.filter((one) => isVote(one) && isRefusal(one) && one.to === own?.from);
      return refusals.filter(({ from }) => actors.includes(from));
    }
    case 'elected':
      return arrived.filter((one) => isVoteIn(one, frame) && one.to === actors[0] && !isRefusal(one));
    case 'lost':
      return arrived.filter((one) => isVoteIn(one, frame) && actors.includes(one.to) && isRefusal(one));
    case 'requested':
    case 'readRequested':
      return all.filter((one) => isClient(one.from) && named.includes(one.from) && one.end === null);
    case 'appended':
    case 'written':
      return appends.filter(({ from }) => named.includes(from));
    case 'committed': {
      const oks = arrived.filter(
        ({ request, to }) => request && appends.includes(request) && to === entry?.names[0],
      );
      const answers = all.filter((one) => isClient(one.to) && one.sent.atUs === step.atUs);
      return [
        ...oks.filter((one) => !isRefusal(one)).flatMap((one) => [one.request ?? one, one]),
        ...answers,
      ];
    }
    case 'incident':
    case 'steppedDown':
    case 'learned':
    case 'answered':
    case 'violating':
      return causing(actors, arrived, cause, all);
    default:
      return [];
  }
}

function carries(message: Transmission, index: number): boolean {
  const body = bodyOf(message);
  return (
    body?.type === 'AppendEntries' &&
    body.prevLogIndex < index &&
    index <= body.prevLogIndex + body.entries.length
  );
}

/** The leader can send an entry again before it hears the answer. Only the first request changes the log. */
function overwriting(
  name: string,
  index: number,
  arrived: readonly Transmission[],
): Transmission | undefined {
  const requests = arrived.filter((one) => one.to === name && carries(one, index));
  return requests.findLast(({ hasEffect }) => hasEffect) ?? requests.at(-1);
}

/** Whether it answers the latest request of a server that is, or has just been, a candidate. */
function isVoteIn(message: Transmission, { servers }: Frame): boolean {
  const { packet, to } = message;
  const term = servers.find(({ id }) => id === to)?.term;
  return hasType(message, 'RequestVoteReply') && packet.type === 'Raft' && packet.message.term === term;
}

/** The message whose arrival has caused the step, the like ones to its other actors, and their refusals. */
function causing(
  actors: readonly string[],
  arrived: readonly Transmission[],
  cause: number | null,
  all: readonly Transmission[],
): Transmission[] {
  const own = arrived.find((one) => arrivalOf(one) === cause);
  if (!own) return [];
  const isAlike = (one: Transmission) => one.from === own.from && isEmpty(one) === isEmpty(own);
  const others = actors.flatMap((name) => arrived.findLast((one) => one.to === name && isAlike(one)) ?? []);
  const requests = [...others, own];
  const refusals = all.filter((one) => isRefusal(one) && requests.some((request) => one.request === request));
  return [...requests, ...refusals];
}
