// Decides whether the stage draws a cluster by its regions, and what it calls them.

import type { Ui } from '../../diagrams/types.ts';
import { type Frame, ONE_BY_ONE, type Scenario } from '../../generated/engine.ts';
import { canReplay } from '../moves/run-moves.ts';
import { screenOf } from '../scene/screen.ts';
import { slots } from './slots.ts';
import type { State } from './state.ts';

type Naming = Pick<Ui, 'names' | 'appearance' | 'translations'>;

/** Adds the layer of the regions, and their titles, which sentences use like the names of servers. */
export function withRegions(
  ui: Naming,
  state: State,
  scenario: Scenario,
  frame: Frame,
): Naming & Pick<Ui, 'regions'> {
  const drawing = hasRegions(state, scenario, frame) ? slots.regions?.() : undefined;
  if (!drawing) return ui;
  const names = new Map(ui.names);
  for (const { name } of scenario.regions) names.set(name, drawing.titleOf(ui, name));
  return { ...ui, names, regions: drawing.layer };
}

/** In a larger cluster, similar servers are drawn as one. A figure has the layer `map` instead. */
export function hasRegions(state: State, { regions }: Scenario, { servers }: Frame): boolean {
  if (regions.length < 2 || servers.length > ONE_BY_ONE) return false;
  const { layout } = screenOf(state);
  return layout !== 'figure' && layout !== 'file' && !state.scene.pictures;
}

/** Whether *Compare reads* and *Timeouts* have numbers for each region. A program has its own read modes. */
export const hasPlacement = (
  state: State,
  { scenario, frame }: { readonly scenario: Scenario; readonly frame: Frame },
): boolean => hasRegions(state, scenario, frame) && canReplay(scenario);

/** The names that the stage has for the members and the regions, as the field `names` of a figure. */
export function namesForFigure(
  { scene }: Pick<State, 'scene'>,
  { scenario, ui }: { readonly scenario: Scenario; readonly ui: Naming },
): State['scene']['names'] {
  if (scene.names) return scene.names;
  const given = Object.entries((scene.mode.type === 'play' && scene.mode.clientNames) || {});
  const names = given.filter(([id]) => /^[SC]\d+$/.test(id));
  for (const { name } of scenario.regions) {
    const title = ui.names?.get(name) ?? name;
    if (title !== name) names.push([name, title]);
  }
  return names.length > 0 ? Object.fromEntries(names) : null;
}
