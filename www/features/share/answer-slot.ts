// Loads the question and the answer of a shared stage, if its link has them.

import { nothing } from 'lit-html';
import { Lazy } from '../../base/engine/lazy.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { GridPlan } from '../../stage/panels/stage/grid-plan.ts';

export const STAGE_ANSWER = new Lazy(() => import('./stage-answer.ts'));

/** `detail` is the card or panel with which the answer has to share a small page. */
export function sharedAnswer(props: PageProps, detail: GridPlan['detail']): unknown {
  const { asked, answers, comment, isPointed } = props.state.scene;
  return asked || comment || answers?.length || isPointed
    ? STAGE_ANSWER.request()?.stageAnswer(props, detail)
    : nothing;
}
