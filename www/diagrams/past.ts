// What pictures show of the past. A frame does not have it.

import type { Majority, Role, WordedOperation } from '../generated/engine.ts';

/** The voters that were counted for a decision, in one set or in the two of joint consensus. */
export interface Quorum {
  readonly leader: string;
  readonly term: number;
  readonly sets: readonly Majority[];
  /** The event of the decision. */
  readonly seq: number;
}

export interface Quorums {
  /** For the latest write that was committed. */
  readonly commit: (Quorum & { readonly operation: WordedOperation }) | null;
  /** For the latest election that was won. */
  readonly election: Quorum | null;
}

/** More numbers would not fit between the servers. */
export const MOST_ROUNDS = 6;

/** Equal messages that one server or client has sent to others, or their replies. */
export interface Round {
  readonly text: string;
  /** A shorter text, such as a refusal without its reason. */
  readonly brief: string;
  /** `null` for the messages of clients. */
  readonly term: number | null;
  /** `granted` is a vote, and `refused` any "no" between servers. */
  readonly kind: 'request' | 'snapshot' | 'reply' | 'granted' | 'refused';
  readonly links: RoundLink[];
}

/** One direction between two servers or clients. */
export interface Link {
  readonly from: string;
  readonly to: string;
}

export interface RoundLink extends Link {
  fate: 'arrived' | 'lost' | 'flying';
  /** The first message on this link: its id, and the event that sent it. */
  readonly message?: { readonly id: number; readonly seq: number };
  /** The text of its round with the value that has decided its fate, the longest form first. */
  withValue?: readonly string[] | undefined;
}

/** An entry, and the leader that created it. */
export interface LogPosition {
  /** Those that stored it before it was acknowledged, the leader first. */
  readonly servers: string[];
  readonly index: number;
  readonly term: number;
}

/** A write that was acknowledged to its client, and then lost. */
export interface LostWrite {
  readonly position: LogPosition | null;
  readonly op: number;
  readonly operation: WordedOperation;
}

export type RoleChangeReason =
  | 'times out'
  | 'times out again'
  | 'wins a pre-vote'
  | 'is told to take over'
  | 'wins a majority'
  | 'finds a leader'
  | 'finds a higher term'
  | 'grants a vote'
  | 'loses its majority'
  | 'is removed'
  | 'restarts';

/** A change of role, or another election. A follower that only adopts a term does not move. */
export interface RoleChange {
  readonly server: string;
  readonly from: Role | 'down';
  readonly to: Role;
  /** The server's term afterwards. */
  readonly term: number;
  readonly reason: RoleChangeReason;
  readonly seq: number;
}

/** A follower's answer to the question whether it has the leader's entry at this index. */
export interface LogCheck {
  readonly leader: string;
  readonly follower: string;
  readonly term: number;
  readonly index: number;
  readonly isMatch: boolean;
  /** The event that sends the answer. */
  readonly seq: number;
}
