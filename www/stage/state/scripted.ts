// Decides whether a figure can do without the automatic narration, which is a large download.

import { hasSteps, scenarioShape } from '../../base/engine/scenario.ts';
import type { Scenario } from '../../generated/engine.ts';
import type { Scene } from '../scene/scene.ts';

/** Whether the steps decide all that happens. Then only their results and the author's captions are told. */
export const isScripted = (scenario: Scenario): boolean =>
  hasSteps(scenario) &&
  !scenario.cases &&
  scenarioShape(scenario) !== 'timesThenMoves' &&
  scenario.steps.every(({ kind }) => kind !== 'wait');

/** A guess at {@link isScripted}, to start the download before the engine can read the text. */
export const looksScripted = (text: string): boolean => !/@|^\s*\d|\b(wait|case)\b/m.test(text);

/** Whether the figure can show other runs than that of its text. */
export const hasOtherRuns = ({ buttons, slider, cases, serverClick, story, isPlayable }: Scene): boolean =>
  Boolean(buttons || slider || cases || serverClick || story || isPlayable);
