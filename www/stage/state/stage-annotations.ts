// Loads the code for the author's notes when a run on the stage has any.

import { Lazy } from '../../base/engine/lazy.ts';
import { hasCommand } from '../../base/engine/scenario.ts';
import type { Annotator } from '../../diagrams/types.ts';
import type { Scenario } from '../../generated/engine.ts';
import { screenOf } from '../scene/screen.ts';
import type { State } from './state.ts';

export const ANNOTATOR = new Lazy(() => import('../../diagrams/annotations/annotator.ts'));

/** A figure's pictures have annotators of their own. */
export function stageAnnotations(state: State, scenario: Scenario): Annotator | undefined {
  const { layout } = screenOf(state);
  if (layout === 'file' || layout === 'figure' || !hasCommand(scenario, ({ type }) => type === 'note'))
    return undefined;
  return ANNOTATOR.request()?.stageAnnotator(scenario);
}
