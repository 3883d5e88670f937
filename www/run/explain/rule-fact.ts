// The rule of Raft behind an outcome, with the values to which it was applied. `diagrams/trace-queries/rule-at.ts` finds it, and
// rule-behind.ts puts it into words.

import type { Phrase, Refusal } from '../../generated/engine.ts';

/** How many of a set of voters are a majority. Joint consensus has two sets, the new one first. */
export interface VoterSet {
  readonly voters: readonly string[];
  readonly needed: number;
}

export interface NamedEntry {
  readonly index: number;
  readonly term: number;
  /** `x=1`, or else `entry 2`. */
  readonly name: Phrase;
}

/** `server` is the one that applies the rule. */
export type RuleFact = { readonly server: string } & (
  | {
      readonly kind: 'vote-refused';
      readonly candidate: string;
      readonly because: Refusal;
      /** The term of `server`. */
      readonly term: number;
      readonly isPreVote: boolean;
    }
  | {
      readonly kind: 'won';
      readonly term: number;
      readonly sets: readonly VoterSet[];
      readonly voters: readonly string[];
    }
  | { readonly kind: 'timed-out'; readonly term: number }
  | { readonly kind: 'pre-vote'; readonly sets: readonly VoterSet[] }
  /** `server` is the first of the candidates. */
  | {
      readonly kind: 'split-vote';
      readonly term: number;
      readonly sets: readonly VoterSet[];
      readonly candidates: readonly { readonly name: string; readonly votes: number }[];
    }
  | { readonly kind: 'transfer-waits'; readonly successor: string }
  | { readonly kind: 'lost-forward'; readonly leader: string; readonly client: string }
  | { readonly kind: 'append-refused'; readonly leader: string; readonly because: Refusal }
  | {
      readonly kind: 'committed';
      readonly entry: NamedEntry;
      readonly sets: readonly VoterSet[];
      readonly learners: readonly string[];
    }
  | {
      readonly kind: 'too-few-copies';
      readonly entry: NamedEntry;
      readonly sets: readonly VoterSet[];
      readonly learners: readonly string[];
      /** The servers that have the entry. */
      readonly holders: readonly string[];
    }
  /** `committedWith` is `null` while the entry waits for one of the leader's own term. */
  | {
      readonly kind: 'old-term';
      readonly entry: NamedEntry;
      readonly leaderTerm: number;
      readonly committedWith: number | null;
    }
  | { readonly kind: 'higher-term'; readonly led: number; readonly sender: string; readonly term: number }
  | { readonly kind: 'check-quorum'; readonly sets: readonly VoterSet[] }
  | {
      readonly kind: 'overwritten';
      readonly leader: string;
      readonly index: number;
      readonly ours: number;
      readonly theirs: number;
      /** Whether it is known that no server had committed the deleted entry. */
      readonly isUncommitted: boolean;
    }
  /** The entry at `appliedAt` has the same request, or a later one of the same client. */
  | {
      readonly kind: 'skipped-retry';
      readonly client: string;
      readonly entry: NamedEntry;
      readonly appliedAt: number;
      readonly isSameRequest: boolean;
    }
  | { readonly kind: 'snapshot'; readonly follower: string; readonly through: number }
  | { readonly kind: 'read-needs-majority'; readonly sets: readonly VoterSet[]; readonly hasNoLease: boolean }
  | { readonly kind: 'read-needs-commit'; readonly term: number }
  | { readonly kind: 'read-needs-index'; readonly index: number }
  | { readonly kind: 'stale-copy' }
  | { readonly kind: 'stale-leader' | 'stale-lease'; readonly successor: string | null }
);
