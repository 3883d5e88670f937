// What the playground expects from the controller of a mode. Only the controllers of the current screen are called.

import type { Session } from '../../base/engine/engine.ts';
import type { Field } from '../scene/fields.ts';
import type { Scene, StatedScene } from '../scene/scene.ts';
import type { Action } from '../state/actions.ts';

/** How far playback came, and whether it stops there. */
export interface PlayResult {
  readonly atUs: number;
  readonly over: boolean;
  /** Whether playback continues whatever the run does, as at the end of a loop. The controller has then reported the playhead itself. */
  readonly goesOn?: boolean;
}

/** What a link needs from a mode, besides the mode's fields. */
export interface ModeLink {
  readonly needsRun: boolean;
  /** The values that the mode restores by itself. */
  readonly implied?: Partial<Scene>;
  readonly history?: StatedScene['history'];
}

/** `Own` are the actions of its feature. */
export interface Controller<Own = never> {
  /** Shows what a link says. `text` is its scenario. Returns the fields that name something which does not exist. */
  restore(stated: StatedScene, text: string | undefined): Promise<Field<unknown>[]>;
  /** `null` while the mode is loading. */
  link?(session: Session): ModeLink | null;
  /** Can replace an action before it changes the state. */
  guard?(action: Action | Own): Action | Own;
  /** Carries out an action in place of the run. Returns false to leave it to the run. */
  intercept?(action: Action | Own): boolean;
  /** Called after an action has been carried out. */
  handle?(action: Action | Own): void;
  /** Called after somebody else has moved the playhead or changed the run. */
  moved?(session: Session): void;
  /** Called when the state has stopped changing, for work that is too slow to repeat after each change. */
  settled?(): void;
  /** Plays in the mode's own way. `null` leaves playback to the run. */
  play?(session: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null;
  /** Called when a suspended run has a session again. */
  wake?(): Promise<void>;
  /** Called when another mode takes over. */
  leave?(): void;
}
