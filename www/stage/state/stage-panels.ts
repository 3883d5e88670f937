// What the panels Timeouts and Compare reads keep in the page's state.

import type { Setting } from '../../generated/engine.ts';
import type { Comparison, ReadRow } from '../../run/explain/five-reads.ts';
import type { ReadQuestion } from '../../run/explain/read-reasons.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';

/** Replay the run with leases, go back to when a leader without a majority still had its lease, or make a lease read stale. */
export type LeaseExperiment = 'replay' | 'rewind' | 'break';

/** One question, asked in five copies of one moment. */
export interface FiveReads {
  readonly atUs: number;
  /** The number of the next event at that moment. */
  readonly seq: number;
  readonly question: ReadQuestion;
  /** The clients that could ask at that moment, and the keys that were in use. */
  readonly clients: readonly string[];
  readonly keys: readonly string[];
  /** Empty if the question cannot be asked. */
  readonly rows: readonly ReadRow[];
  /** What the answers show, or why there are none. */
  readonly comparison: Comparison;
  /** Whether no answer is stale yet, and a split could make one so. */
  readonly canDiffer: boolean;
  /** A write to offer, such as `x=1`, if no way finds a value. */
  readonly firstWrite?: string;
  /** What the stage offers to do with leases at this moment. */
  readonly leaseExperiments?: readonly LeaseExperiment[];
  /** The row that the run plays. As long as it does, the rows stay those of the earlier moment. */
  readonly played: Way | null;
  /** The name of the prepared case, if this moment is one. */
  readonly readCase: string | null;
  /** Whether the reader has left a run for that case. */
  readonly canReturn: boolean;
}

/** What the engine has found for the panels. */
export interface PanelResults {
  readonly fiveReads: FiveReads | null;
  /** What the timeouts do. */
  readonly report: string;
}

export interface StagePanels extends PanelResults {
  /** The setting whose slider the reader holds, and its value there. */
  readonly draft: Setting | null;
}
