// What a sequence diagram shows. `trace-queries/sequence/` reads it from a run.

import type {
  ChangeRefusal,
  LogCell,
  Majority,
  TransferRefusal,
  WordedOperation,
} from '../../generated/engine.ts';
import type { Caption } from '../../run/explain/caption.ts';
import type { Annotation } from '../../run/scenario/annotations.ts';
import type { MemberChange, MemberStatus } from '../members.ts';
import type { Transmission } from '../transmission.ts';
import type { Name } from '../types.ts';

export interface Lifeline {
  readonly id: Name;
  /** The term in which it leads when the diagram begins. The notes tell what changes. */
  readonly ledTerm: number | null;
  readonly isUp: boolean;
}

export interface Sequence {
  readonly lifelines: readonly Lifeline[];
  /** In the order of sending. */
  readonly arrows: readonly SequenceArrow[];
  readonly notes: readonly SequenceNote[];
  /** Whether it follows one operation. Then times count from `fromUs`. */
  readonly isOperation: boolean;
  readonly hasSteps: boolean;
  /** Steps have an order, but their times mean nothing unless one of them waits. */
  readonly hasTimes: boolean;
  /** Whether simulating further would add nothing. */
  readonly isComplete: boolean;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The lifeline that stands for most servers of a large cluster. */
export const OTHERS = 'others';

export type NoteContent =
  | {
      readonly kind:
        | 'restarts'
        | 'pauses'
        | 'resumes'
        | 'loses-disk'
        | 'steps-down'
        | 'aborts-transfer'
        | 'healed'
        | 'blocked'
        | 'gives-up'
        | 'stale'
        | 'misses-lost-write'
        | 'local-read'
        | 'lease-read'
        | 'unsynced'
        | 'omitted'
        | 'no-messages';
    }
  | { readonly kind: 'crashes'; readonly isRemoved?: boolean; readonly isUnpowered?: boolean }
  | { readonly kind: 'starts-election' | 'elected'; readonly term: number }
  | { readonly kind: 'truncates' | 'learns-commit'; readonly index: number }
  | { readonly kind: 'snapshot'; readonly index: number; readonly isReceived: boolean }
  | { readonly kind: 'changes-members'; readonly change: MemberChange }
  | { readonly kind: 'status'; readonly status: MemberStatus }
  | {
      readonly kind: 'refuses';
      readonly what: 'change' | 'transfer';
      readonly because: ChangeRefusal | TransferRefusal;
    }
  | { readonly kind: 'transfers'; readonly to: Name }
  | { readonly kind: 'repeats'; readonly what: 'elections' | 'operations'; readonly times: number }
  | ({ readonly kind: 'banner' } & Caption)
  | { readonly kind: 'annotation'; readonly annotation: Annotation }
  | { readonly kind: 'recovers'; readonly voters: number[] }
  | { readonly kind: 'backs-up'; readonly follower: Name; readonly index: number }
  | { readonly kind: 'synced'; readonly afterUs: number }
  | { readonly kind: 'commits'; readonly index: number; readonly count: readonly Majority[] }
  /** `cell` is the last of the entries. */
  | {
      readonly kind: 'applies';
      readonly commits: boolean;
      readonly entries: number;
      readonly index: number;
      readonly cell: LogCell | undefined;
    }
  | { readonly kind: 'lease'; readonly isNew: boolean; readonly count: readonly Majority[] }
  | { readonly kind: 'write-lost'; readonly operation: WordedOperation }
  | { readonly kind: 'still-leader'; readonly count: readonly Majority[] }
  | { readonly kind: 'partition'; readonly groups: readonly (readonly Name[])[] }
  | { readonly kind: 'link-cut' | 'link-restored'; readonly from: Name; readonly to: Name }
  | { readonly kind: 'no-operation'; readonly client: Name; readonly nth: number };

export type SequenceNote = NoteContent & {
  /** Its lifeline; `null` if it spans the diagram. */
  readonly on: Name | null;
  /** Its place among the events. A fraction puts it between two of them. */
  readonly seq: number;
  readonly atUs: number;
};

export const isAuthors = ({ kind }: SequenceNote): boolean => kind === 'banner' || kind === 'annotation';

export interface SequenceArrow {
  readonly message: Transmission;
  /** Lifelines. In a large cluster, one of them may stand for many servers. */
  readonly from: Name;
  readonly to: Name;
  /** Whether a majority was complete without this message. */
  readonly isSurplus: boolean;
  /** Whether a step is about it. Then it is never folded away. */
  readonly isResult: boolean;
  /** Whether the diagram has a later message on the same link that arrives first. */
  isOvertaken: boolean;
  /** Whether it was sent before the operation began, like the old reply that confirms a read when a rule is off. */
  isEarlier: boolean;
  /** How often the same message was sent, with the same result. */
  count: number;
  /** If it stands for all rounds in which a follower catches up: their number. */
  readonly rounds?: number | undefined;
  /** Its text with the value that has decided its fate, the longest form first. */
  withValue?: readonly string[];
  /** If it stands for the reply too. */
  readonly reply?: Transmission;
}

export const bySeq = (a: { seq: number }, b: { seq: number }): number => a.seq - b.seq;
