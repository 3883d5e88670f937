// Decides whether the stage and the workbench call the servers by the names in their scenario.

import type { Styled } from '../diagrams/appearance.ts';
import { textWidth } from '../diagrams/text-size.ts';
import { Lazy } from '../engine/lazy.ts';
import { serverNames } from '../engine/scenario.ts';
import type { Scenario } from '../generated/engine.ts';
import { screenOf } from '../scene/screen.ts';
import type { State } from './state.ts';

/** The layouts that make room for long names. */
const APPEARANCE = new Lazy(() => import('../diagrams/appearance/build.ts'));

export function shownNames(state: State, scenario: Scenario): Pick<Styled, 'names' | 'appearance'> {
  if (scenario.names.length === 0 || state.scene.names) return {};
  const { layout } = screenOf(state);
  const names = serverNames(scenario);
  if (layout === 'workbench') {
    const appearance =
      state.figure?.plan.appearance ??
      APPEARANCE.request()?.appearanceOf({ names: Object.fromEntries(names) });
    return { names, appearance };
  }
  // The stage keeps its own layout, which has room only for short names.
  const fits = (name: string) => textWidth(name) <= textWidth('S10');
  return layout === 'stage' && !state.scene.pictures && scenario.names.every(fits) ? { names } : {};
}
