// What the parts of a figure's controller share.

import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import { casesOf } from '../state/forms.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { ChangeHistory } from './change-history.ts';
import type { UserChanges } from './changes.ts';
import type { FigureParts } from './parts.ts';

/** A figure whose parts have loaded. */
export interface OpenFigure extends FigureParts {
  readonly changes: UserChanges;
  readonly history: ChangeHistory;
  /** The plan of the author's run, and that with the user's changes. */
  readonly original: FigurePlan;
  plan: FigurePlan;
  /** The changes of that plan, as a link has them. */
  linkedChanges?: string;
}

export function* simulateCases({ form }: FigurePlan, untilUs: number): Sliced {
  for (const { session } of casesOf(form)) yield* simulate(session, untilUs);
}

export const isAtEnd = ({ plan, changes: { session } }: OpenFigure): boolean =>
  session.atUs() >= (plan.toUs ?? Infinity) || session.isOver();
