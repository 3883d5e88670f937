// Makes several changes to one round add up. A change rewinds the run, which discards all later commands, and those include the reader's
// earlier changes. This file picks out the commands to keep, and gives them again together with the new ones.

import { commandText, type Session, type SessionView } from '../../../base/engine/engine.ts';
import { finish, simulate } from '../../../base/engine/sliced.ts';
import type { FlowRound, Trip } from '../../../diagrams/flow/types.ts';
import { endsOf, firstSeqAt } from '../../../diagrams/trace-queries/excerpt.ts';
import type { Command, Event, TimedCommand } from '../../../generated/engine.ts';
import type { PastChange } from './changes.ts';

/** Lines of a script that do nothing to the cluster. */
const INERT = new Set(['say', 'note', 'end', 'steer']);

const tripsOf = ({ marks }: FlowRound): Trip[] =>
  marks.flatMap(({ request, reply }) => (reply ? [request, reply] : [request]));

/** How far to look for a reply. A round of 101 servers takes about a thousand events. */
const MOST_EVENTS = 4000;

/** Adds the replies that the reader has not watched yet in this version of the run. An earlier change may refer to one of them. */
export function withUnseenReplies(
  session: SessionView,
  round: FlowRound,
  script: readonly TimedCommand[],
): FlowRound {
  const known = tripsOf(round).map(({ id }) => id);
  const last = script.findLast(
    ({ command }) => command.type === 'handle' && !known.includes(command.message),
  );
  if (!last || last.atUs < round.first.sent.atUs) return round;
  finish(simulate(session, last.atUs, () => session.eventCount() > round.id + MOST_EVENTS));
  const count = Math.min(MOST_EVENTS, firstSeqAt(session, last.atUs + 1) - round.id);
  const [events, facts] = [session.events(round.id, count), session.messages(round.id, count)];
  const marks = round.marks.map((mark) => {
    const arrival = events.find(
      ({ event }) => event.type === 'Delivered' && event.message === mark.request.id,
    );
    const answer = facts.find(({ answers }) => answers === arrival?.seq);
    const sent = answer && events[answer.seq - round.id];
    if (mark.reply || sent?.event.type !== 'Sent') return mark;
    const { seq, atUs, event } = sent;
    return {
      ...mark,
      reply: {
        id: event.message,
        seq,
        sentUs: atUs,
        endUs: event.arrivesUs,
        endSeq: Infinity,
        holds: [],
        isLost: false,
      },
    };
  });
  return { ...round, marks };
}

/** Sorts the commands after a change into those that it keeps and those that it discards. The ones that it overrides are in neither list. */
export function laterCommands(
  change: PastChange,
  round: FlowRound,
  script: readonly TimedCommand[],
): { kept: TimedCommand[]; discarded: TimedCommand[] } {
  const trips = tripsOf(round);
  const [kept, discarded]: [TimedCommand[], TimedCommand[]] = [[], []];
  const held = new Set<number>();
  for (const timed of script) {
    const { atUs, command } = timed;
    if (atUs <= change.atUs) {
      if (command.type === 'handle' && command.handling === 'hold') held.add(command.message);
      continue;
    }
    if (INERT.has(command.type) || change.commands.some((one) => overrides(one, command, round))) continue;
    let isKept = false;
    // A late message of an earlier round keeps its delivery, or it would be held for ever.
    if (command.type === 'handle')
      isKept = held.has(command.message) || trips.some(({ id }) => id === command.message);
    // The cards give their commands 1 µs after a message has left.
    if (command.type === 'plan' || command.type === 'fault')
      isKept = trips.some(({ sentUs }) => sentUs + 1 === atUs);
    (isKept ? kept : discarded).push(timed);
  }
  return { kept, discarded };
}

/** A new fate for a request also overrides that of its reply, which is now another message, or none. */
function overrides(given: Command, old: Command, { marks }: FlowRound): boolean {
  if (given.type === 'wait') return false;
  if (given.type !== 'handle' || old.type !== 'handle') return commandText(given) === commandText(old);
  const reply = marks.find(({ request }) => request.id === given.message)?.reply;
  return old.message === given.message || old.message === reply?.id;
}

/**
 * The commands that make a change and keep the earlier ones. A session takes commands for only two instants at once, so if the earlier
 * changes have other times, the result is the text of the whole new scenario.
 */
export function withEarlierChanges(
  session: Session,
  change: PastChange,
  round: FlowRound,
): readonly Command[] | string {
  const { kept } = laterCommands(change, round, session.scenario().script);
  const later = kept.filter(({ atUs }) => atUs > change.atUs + 1);
  const simultaneous = kept.filter((timed) => !later.includes(timed));
  const commands = [...simultaneous.map(({ command }) => command), ...change.commands];
  if (later.length === 0) return commands;
  const copy = session.copy();
  try {
    copy.seek(change.atUs);
    copy.branchWith(commands);
    for (const atUs of new Set(later.map((timed) => timed.atUs))) {
      // A command runs at the playhead, or 1 µs later if the playhead is at an event.
      copy.seek(atUs - 1);
      if (copy.events(copy.seq() - 1, 1)[0]?.atUs !== atUs - 1) copy.seek(atUs);
      const due = later
        .filter((timed) => timed.atUs === atUs)
        .flatMap(({ command }) =>
          command.type === 'handle' ? (renumbered(command, round, session, copy) ?? []) : command,
        );
      if (due.length > 0) copy.give(due);
    }
    return copy.text();
  } finally {
    copy.free();
  }
}

/** Messages are numbered in the order of sending, so one reply fewer shifts all later numbers. `null` if the new run lacks the message. */
function renumbered(
  command: Extract<Command, { type: 'handle' }>,
  round: FlowRound,
  before: Session,
  after: Session,
): Command | null {
  const trip = tripsOf(round).find(({ id }) => id === command.message);
  const original = trip && before.events(trip.seq, 1)[0]?.event;
  if (!trip || original?.type !== 'Sent') return command;
  const fromSeq = firstSeqAt(after, trip.sentUs);
  for (const { event } of after.events(fromSeq, firstSeqAt(after, trip.sentUs + 1) - fromSeq))
    if (event.type === 'Sent' && routeOf(event) === routeOf(original))
      return { ...command, message: event.message };
  return null;
}

/** Each link has its own random latencies, so a change on another link does not alter when a message is due. */
const routeOf = ({ packet, arrivesUs }: Extract<Event, { type: 'Sent' }>): string =>
  [...endsOf(packet), packet.type === 'Raft' ? packet.message.body.type : packet.type, arrivesUs].join();
