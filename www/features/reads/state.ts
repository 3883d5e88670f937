// What the comparisons of the read modes keep in the page's state, and the actions that change it.

import type { ReadTable, StaleRead } from '../../generated/engine.ts';
import type { Comparison, ReadRow } from '../../run/explain/five-reads.ts';
import type { ReadQuestion } from '../../run/explain/read-reasons.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';
import type { Store } from '../../stage/controller/store.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { ModeOf } from '../../stage/scene/scene.ts';
import type { Action, Report } from '../../stage/state/actions.ts';
import type { State } from '../../stage/state/state.ts';
import type { FeatureChanges } from '../../stage/state/update.ts';
import { inPlay } from '../../stage/state/update-scene.ts';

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
  /** Whether a row is stale. The stage asks this without loading the code that judges rows. */
  readonly hasStale: boolean;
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

/** The latencies of a whole run in each read mode. */
export interface ReadsState {
  /** The results so far; `null` before the first ones. */
  readonly table: ReadTable | null;
  /** Whether the runs for the comparison are still in progress. */
  readonly running: boolean;
  /** The latency that the reader points at on the axis. */
  readonly pointUs: number | null;
}

export interface StateWithReads extends State {
  readonly fiveReads: FiveReads | null;
  readonly reads: ReadsState;
}

export const INITIAL_READS: Omit<StateWithReads, keyof State> = {
  fiveReads: null,
  reads: { table: null, running: false, pointUs: null },
};

export type ReadsAction =
  | { readonly type: 'staleReadsListed'; readonly mode: string }
  | { readonly type: 'latencyPointed'; readonly us: number | null }
  /** Runs the scenario with a read mode. With a stale read, the playhead moves to the time at which that read returned. */
  | { readonly type: 'readModeChosen'; readonly mode: string; readonly stale: StaleRead | null }
  /** The reader or a link chooses who asks whom for what in Compare reads. */
  | { readonly type: 'readWished'; readonly wish: ModeOf<'play'>['read'] }
  | { readonly type: 'readPlayed'; readonly way: Way }
  /** Cuts a server off and writes on the other side, so that the ways to read differ. */
  | { readonly type: 'readsMadeToDiffer' }
  | { readonly type: 'leaseExperimentChosen'; readonly experiment: LeaseExperiment }
  /** Writes the key that Compare reads has not found. */
  | { readonly type: 'firstWriteRequested' }
  /** Opens a prepared case of Compare reads. `null` is the reader's own run. */
  | { readonly type: 'readCaseChosen'; readonly name: string | null };

export type ReadsReport =
  | { readonly type: 'fiveReadsAsked'; readonly fiveReads: FiveReads }
  | { readonly type: 'readsCompared'; readonly table: ReadTable; readonly running: boolean };

export type ReadsProps = PageProps<StateWithReads, ReadsAction>;
export type ReadsStore = Store<StateWithReads, ReadsAction, ReadsReport>;

export function updateReads(
  { scene, reads }: StateWithReads,
  action: Action | Report | ReadsAction | ReadsReport,
): FeatureChanges<StateWithReads> | undefined {
  switch (action.type) {
    case 'sceneEntered':
    case 'recapStarted':
    case 'stagePanelToggled':
      return { fiveReads: null };
    case 'fiveReadsAsked':
      return { fiveReads: action.fiveReads };
    case 'readWished':
      return { scene: inPlay(scene, { read: action.wish }) };
    case 'readsCompared':
      return { reads: { ...reads, table: action.table, running: action.running } };
    case 'latencyPointed':
      return { reads: { ...reads, pointUs: action.us } };
    case 'staleReadsListed':
      return { scene: { staleReadsOf: scene.staleReadsOf === action.mode ? null : action.mode } };
    default:
      return undefined;
  }
}
