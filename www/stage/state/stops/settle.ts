// Finds the moment at which every part of the stage shows what a step says.
//
// A sentence begins with the event that it tells. But the list of moves counts a leader only when a majority follows it, the analysis
// counts what is on disk, and a candidate counts the votes that have arrived. So some stops are a few milliseconds after their steps.

import type { SessionView } from '../../../base/engine/engine.ts';
import { campaignsOf, refusesAppend } from '../../../diagrams/trace-queries/stop-messages.ts';
import type { Event, Note, TraceEvent } from '../../../generated/engine.ts';
import { subjectsOf } from '../../../run/explain/claims.ts';
import { serverName } from '../../../run/explain/format.ts';
import { phraseOf } from '../../../run/explain/phrases.ts';
import { TOGETHER_US } from '../../../run/explain/steps/narration.ts';
import type { NarrationStep } from '../../../run/explain/steps.ts';
import { asidesOf, withNewAside } from '../../../run/explain/wording.ts';

/** What a step waits for is this close to it, among nine servers. */
const NEAR_EVENTS = 200;

/** An author's caption has no claims, so only its words say that it counts votes. */
const COUNTS_VOTES = /\b(has|have) (one|two|three|four|five|\d+) votes?\b/;

const NOT_FOLLOWED = phraseOf('no majority follows it yet');

/**
 * The stop of a step. It stays at the step's own time if it would have to wait until `limitUs`. A refused vote then has no stop, because
 * its "no" could not be drawn.
 */
export function settled(
  step: NarrationStep,
  limitUs: number,
  session: SessionView,
): { atUs: number; told: NarrationStep } | null {
  const winner = campaignsOf(step, session).findLast(({ hasWon }) => hasWon)?.name;
  const awaited = winner ? [followedUs(winner, step, session)] : awaitedTimes(step, session);
  const atUs = Math.max(step.atUs, ...awaited);
  if (atUs < Math.min(limitUs, step.expiresUs ?? Infinity)) return { atUs, told: step };
  if (step.kind === 'refused' && atUs > step.atUs) return null;
  if (step.kind !== 'elected') return { atUs: step.atUs, told: step };
  // The list still says that there is no working leader, so the sentence says why.
  return { atUs: step.atUs, told: withNewAside(step, [NOT_FOLLOWED, ...asidesOf(step)]) };
}

/** Up to and including the step's own event. */
const eventsUntil = ({ seq }: NarrationStep, session: SessionView): TraceEvent[] =>
  session.events(Math.max(0, seq + 1 - NEAR_EVENTS), Math.min(seq + 1, NEAR_EVENTS));

function followedUs(winner: string, { seq }: NarrationStep, session: SessionView): number {
  const leaderAt = (atUs: number) => session.timelineLanes(atUs, atUs, false).terms.at(-1)?.leader;
  const times = new Set(session.events(seq, NEAR_EVENTS).map(({ atUs }) => atUs));
  return [...times].find((atUs) => leaderAt(atUs) === winner) ?? Infinity;
}

function awaitedTimes(step: NarrationStep, session: SessionView): number[] {
  const { kind, text, claims } = step;
  if (kind === 'caption' && COUNTS_VOTES.test(text))
    return eventsUntil(step, session).flatMap(({ event }) =>
      event.type === 'Sent' && grantsVote(event) ? event.arrivesUs : [],
    );
  // The leader moves nextIndex back when the reply arrives.
  if (refusesAppend(step, session)) return refusalsOf(step, session).map(({ arrivesUs }) => arrivesUs);
  if (kind === 'refused' || (kind === 'steppedDown' && step.aside !== null)) {
    const sentTimes = refusalsOf(step, session).map(({ sentUs }) => sentUs);
    if (sentTimes.length > 0) return sentTimes;
  }
  if (kind === 'caption') {
    const candidacies = campaignsOf(step, session).flatMap((one) => syncTimes(one, session));
    if (candidacies.length > 0) return candidacies;
  }
  // A candidate asks for votes when its own is on disk. Until then, a removed entry would also return after a power failure.
  return kind === 'timeout' || claims.some(({ type }) => type === 'removed') ? syncTimes(step, session) : [];
}

/** The replies in which the actors of a step refuse. A server that has learned of a new term stores that before it replies. */
function refusalsOf({ seq, atUs, actors = [], claims }: NarrationStep, session: SessionView) {
  const named = subjectsOf(claims);
  const unsent = { sentUs: Infinity, arrivesUs: Infinity };
  const replies = new Map<string, typeof unsent>();
  for (const { event, atUs: eventUs } of session.events(Math.max(0, seq - NEAR_EVENTS), 2 * NEAR_EVENTS)) {
    if (eventUs < atUs - TOGETHER_US) continue;
    if (event.type === 'Noted' && eventUs <= atUs && actors.includes(serverName(event.server))) {
      const asker = refusedIn(event.note);
      // A step about one server does not always name the other.
      if (asker !== null && (named.length === 1 || named.includes(serverName(asker))))
        replies.set(`${event.server} ${asker}`, unsent);
    }
    if (event.type !== 'Sent' || event.packet.type !== 'Raft') continue;
    const { from, to, body } = event.packet.message;
    const isNo = ('granted' in body && !body.granted) || ('success' in body && !body.success);
    if (isNo && replies.get(`${from} ${to}`) === unsent)
      replies.set(`${from} ${to}`, { sentUs: eventUs, arrivesUs: event.arrivesUs });
  }
  return [...replies.values()];
}

function refusedIn(note: Note): number | null {
  if (note.type === 'VoteRefused') return note.candidate;
  return note.type === 'AppendRefused' ? note.leader : null;
}

/** When the disks have stored what was written in the instant of a step. */
function syncTimes({ seq, atUs }: Pick<NarrationStep, 'seq' | 'atUs'>, session: SessionView): number[] {
  const writers = new Set<number>();
  const times: number[] = [];
  for (const { event, atUs: eventUs } of session.events(seq, NEAR_EVENTS)) {
    if (event.type === 'Written' && eventUs === atUs) writers.add(event.server);
    if (event.type === 'Synced' && writers.delete(event.server)) times.push(eventUs);
  }
  return times;
}

function grantsVote({ packet }: Extract<Event, { type: 'Sent' }>): boolean {
  const body = packet.type === 'Raft' ? packet.message.body : null;
  return body?.type === 'RequestVoteReply' && body.granted;
}
