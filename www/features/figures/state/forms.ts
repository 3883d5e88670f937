// The four forms of a figure. panels.ts turns each into panels, and all drawing works on those.

import type { Appearance } from '../../../diagrams/appearance.ts';
import type { Scenario } from '../../../generated/engine.ts';
import type { OpenCase } from './cases.ts';
import type { Lockstep } from './lockstep.ts';
import type { NamedPainting } from './painters.ts';
import type { Still } from './storyboard.ts';

export type FigureForm = RunForm | CasesForm | LockstepForm | StillsForm;

/** The playhead's own run. */
export interface RunForm {
  readonly kind: 'run';
  readonly scenario: Scenario;
}

/** Several versions of the run, all at the playhead's time. */
export interface CasesForm {
  readonly kind: 'cases';
  readonly cases: readonly PaintedCase[];
}

/** Cases with steps, each at its own time. An author's clip ties them to one time instead. */
export interface LockstepForm {
  readonly kind: 'lockstep';
  readonly cases: readonly PaintedCase[];
  readonly lockstep: Lockstep;
}

/** A storyboard. The endings of its cases are among the stills. */
export interface StillsForm {
  readonly kind: 'stills';
  readonly stills: readonly PaintedStill[];
}

export interface PaintedCase extends OpenCase {
  readonly paintings: readonly NamedPainting[];
  readonly scenario: Scenario;
}

export interface PaintedStill extends Still {
  /** Only for a panel that a reader has added: it hides nothing. */
  readonly addedAppearance?: Appearance;
  readonly paintings: readonly NamedPainting[];
}

/** The runs that are drawn in place of the playhead's, and move with it. */
export const casesOf = (form: FigureForm): readonly PaintedCase[] => ('cases' in form ? form.cases : []);

/** The time in a case when the playhead is at `atUs`. */
export const timeInCase = (form: FigureForm, index: number, atUs: number): number =>
  form.kind === 'lockstep' ? form.lockstep.timeIn(index, atUs) : atUs;
