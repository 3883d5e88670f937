// With cases, a step has other times in each run, and the playhead has its own. These functions match them by the step's position.

import type { FigurePlan } from '../../features/figures/state/plan.ts';
import type { Scenario } from '../../generated/engine.ts';

/** When the step that is under way in one run ends in another. */
function endOfSameStep(from: Scenario, to: Scenario, atUs: number): number {
  const index = from.steps.findLastIndex(({ result }) => result && result.fromUs <= atUs);
  return index < 0 ? 0 : (to.steps[index]?.result?.toUs ?? to.endUs);
}

/** The time in the text's own run that the playhead stands for. */
export function timeInText({ form }: FigurePlan, scenario: Scenario, playheadUs: number): number {
  if (form.kind !== 'lockstep' || !form.cases[0]) return playheadUs;
  if (scenario.cases) return form.lockstep.timeIn(scenario.cases.shown, playheadUs);
  return endOfSameStep(form.cases[0].scenario, scenario, form.lockstep.timeIn(0, playheadUs));
}

/** The reverse. Cases are in step only at their stops, so this is the first stop that includes the step. */
export function playheadAt({ form, stops }: FigurePlan, scenario: Scenario, atUs: number): number {
  if (form.kind !== 'lockstep' || !form.cases[0]) return atUs;
  const { lockstep } = form;
  if (scenario.cases) return lockstep.playheadAt(scenario.cases.shown, atUs);
  const inCaseUs = endOfSameStep(scenario, form.cases[0].scenario, atUs);
  if (inCaseUs <= lockstep.timeIn(0, 0)) return 0;
  return stops.find((stop) => lockstep.timeIn(0, stop.atUs) >= inCaseUs)?.atUs ?? scenario.endUs;
}
