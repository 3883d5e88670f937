// One message of a run, and the questions that pictures ask about it.

import type { Body, MessageFacts, Packet, TraceEvent } from '../generated/engine.ts';
import { isHidden, type Styled } from './appearance.ts';
import type { Name } from './types.ts';

/** One message on its way through the network. */
export interface Transmission extends Omit<MessageFacts, 'seq' | 'answers'> {
  readonly packet: Packet;
  readonly from: Name;
  readonly to: Name;
  /** `Sent`, or `Duplicated` for a copy that the network made. */
  readonly sent: TraceEvent;
  /** `Delivered` or `Lost`; `null` if it is still in flight when the excerpt ends. */
  end: TraceEvent | null;
  isHeld: boolean;
  /** For a reply: the message that it answers, which may have arrived before the excerpt. */
  readonly request: Transmission | null;
  /** The author's words for the operation that it carries, if that is only one. */
  words?: string | undefined;
  /** For a refusal of a client's request: whether its sender still leads, and is transferring its leadership. */
  isHandingOver?: boolean;
}

export const isClient = (name: Name): boolean => name.startsWith('C');

/** A packet without the envelope in which a follower forwards it. */
export const unwrapped = (packet: Packet): Exclude<Packet, { type: 'Forwarded' }> =>
  packet.type === 'Forwarded' ? unwrapped(packet.packet) : packet;

export const isReply = (packet: Packet): boolean =>
  unwrapped(packet).type === 'Response' ||
  (packet.type === 'Raft' && packet.message.body.type.endsWith('Reply'));

export const bodyOf = ({ packet }: Transmission): Body | null =>
  packet.type === 'Raft' ? packet.message.body : null;

export const hasType = (message: Transmission, ...types: Body['type'][]): boolean =>
  types.some((type) => bodyOf(message)?.type === type);

/** Whether it is the reply to a request for a vote or a pre-vote. */
export const isVote = (message: Transmission): boolean => 'granted' in (bodyOf(message) ?? {});

export function isRefusal(message: Transmission): boolean {
  const body = bodyOf(message);
  if (body?.type === 'InstallSnapshotReply') return body.index === 0;
  return body !== null && ('granted' in body ? !body.granted : 'success' in body && !body.success);
}

/** Whether a server turns a client's request away without naming a leader. A leader does that only during a transfer (thesis 3.10). */
export function namesNoLeader({ packet }: Transmission): boolean {
  const inner = unwrapped(packet);
  return inner.type === 'Response' && inner.reply.type === 'NotLeader' && inner.reply.leader === null;
}

export const termOf = ({ packet }: Transmission): number | null =>
  packet.type === 'Raft' ? packet.message.term : null;

/** The operation of a client's request, or of the reply to it. */
export function opOf({ packet }: Transmission): number | null {
  const inner = unwrapped(packet);
  return 'op' in inner ? inner.op : null;
}

/** The number of the event that delivered a message; infinite if none did. */
export const arrivalOf = ({ end }: Transmission): number =>
  end?.event.type === 'Delivered' ? end.seq : Infinity;

/** Whether a message has covered less than a third of its way. One that a step stops at is halfway. */
export const hasJustLeft = ({ sent, end, isHeld }: Transmission, atUs: number): boolean =>
  !isHeld &&
  'arrivesUs' in sent.event &&
  3 * (atUs - sent.atUs) < sent.event.arrivesUs - sent.atUs &&
  (end?.atUs ?? Infinity) > atUs;

/** Heartbeats, commits and the successful replies to them: what a leader's timer causes again and again. */
export const isRoutine = ({ isHeartbeat, purpose }: Transmission): boolean =>
  isHeartbeat || purpose === 'commit';

export const isEmpty = (message: Transmission): boolean => isRoutine(message) || message.purpose === 'probe';

export const isLost = ({ end }: Transmission): boolean => end?.event.type === 'Lost';

/** The fields in which repeats of a message may differ. Its ends are compared as lifelines. */
const VARYING_FIELDS = new Set(['from', 'to', 'round', 'leaderCommit']);

/** Equal for messages with the same content and fate. */
export function signature(message: Transmission | undefined): string {
  if (message === undefined) return '';
  const content = JSON.stringify(message.packet, (field, value) =>
    VARYING_FIELDS.has(field) ? undefined : value,
  );
  return [
    content,
    message.purpose === 'commit',
    message.sent.event.type,
    message.end?.event.type,
    message.isHeld,
    message.refusal?.type,
  ].join();
}

/** With a hidden heartbeat goes its reply, even a refusal. Both stay if that reply commits an entry. */
export function isShown(author: Styled, message: Transmission, reply?: Transmission): boolean {
  const isOfHeartbeat = message.purpose === 'heartbeat' || message.purpose === 'readRound';
  if (isHidden(author, 'heartbeats') && isOfHeartbeat && reply?.purpose !== 'entries') return false;
  return !isHidden(author, message.from) && !isHidden(author, message.to);
}
