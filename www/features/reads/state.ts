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
import type { RehearsedMove } from './rehearsal.ts';

export type CaseName = NonNullable<ModeOf<'play'>['readCase']>;

/** A column of *Compare reads*: one question, asked in five copies of one moment. */
export interface ReadColumn {
  /** What leads from the visitor's moment to this one. */
  readonly moves: readonly RehearsedMove[];
  readonly atUs: number;
  readonly question: ReadQuestion;
  /** Whether the client joins the run for this read. */
  readonly hasNewClient: boolean;
  /** Empty if the question cannot be asked. */
  readonly rows: readonly ReadRow[];
}

export interface ReadCase extends ReadColumn {
  /** The leader that commits a write without the asked server, and that write, such as `x=2`. */
  readonly writer: string;
  readonly written: string;
}

/** Why a case cannot be played. */
export type CaseObstacle = 'size' | 'noLeader' | 'notReplaced' | 'noWrite' | 'limit';

/** A cell of the table. Without a case, it is in the column *Now*. */
export interface ReadCell {
  readonly way: Way;
  readonly readCase: CaseName | null;
}

/** The table of *Compare reads*. Its own column is the present moment. */
export interface FiveReads extends ReadColumn {
  /** The number of the next event at that moment. */
  readonly seq: number;
  /** The clients that could ask at that moment, and the keys that were in use. */
  readonly clients: readonly string[];
  readonly keys: readonly string[];
  /** What the answers show, or why there are none. */
  readonly comparison: Comparison;
  /** Whether a row is stale. The stage asks this without loading the code that judges rows. */
  readonly hasStale: boolean;
  /** The other columns, as far as they have been played. */
  readonly cases: Readonly<Partial<Record<CaseName, ReadCase | CaseObstacle>>>;
  /** Whether all of them have been played from this moment. Until then, those of an earlier moment stand in for them. */
  readonly areCasesCurrent: boolean;
  /** The cell that the run plays. As long as it does, the table stays that of the earlier moment. */
  readonly played: ReadCell | null;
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
  | ({ readonly type: 'readPlayed' } & ReadCell)
  /** Chooses the column whose messages the table shows. */
  | { readonly type: 'readCaseChosen'; readonly readCase: CaseName | null };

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
    case 'readPlayed':
    case 'readCaseChosen':
      return { scene: inPlay(scene, { readCase: action.readCase }) };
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
