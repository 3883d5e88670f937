// Tells a run as a list of steps: the moments that matter, each in one or two short sentences. These are the author's captions, and sentences
// that follow from the events, so they are true whatever the reader has done. Heartbeats and other repetition are no steps.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Frame } from '../../generated/engine.ts';
import type { Statement } from './claims.ts';
import { failoverOutcome } from './failover.ts';
import { isSound } from './rule-history.ts';
import { ScriptedNarrator, type TellerClass } from './scripted-narrator.ts';
import { Elections } from './steps/elections.ts';
import { Incidents } from './steps/incidents.ts';
import { Mishaps } from './steps/mishaps.ts';
import type { Flight, NarrationStep } from './steps/narration.ts';
import { Operations } from './steps/operations.ts';
import { Transactions } from './steps/transactions.ts';

export type { Flight, NarrationStep, StepKind } from './steps/narration.ts';

/** The narration of a run: its steps, and the messages that they are about. */
export interface Narration {
  readonly steps: readonly NarrationStep[];
  readonly flights: readonly Flight[];
}

/** Also tells the events that no step has decided. */
export class Narrator extends ScriptedNarrator implements Narration {
  protected override tellerClasses(omitsClients: boolean): TellerClass[] {
    return [Mishaps, Incidents, Elections, ...(omitsClients ? [] : [Operations]), Transactions];
  }

  /** The reasons hold only for the built-in Raft, and only if nothing breaks its promises. */
  override failoverIn(frame: Frame, session: SessionView): Statement | null {
    return this.trace.scenario().program === null && isSound(this.trace)
      ? failoverOutcome(frame, session)
      : null;
  }
}
