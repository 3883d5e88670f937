// Starts a new cluster with another layout of regions. It is one step of *Undo*.

import { openSession } from '../../base/engine/engine.ts';
import { scenarioText } from '../../run/scenario/catalog.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { Layout } from './layout-text.ts';
import { layoutIn, newClusterText } from './new-cluster.ts';

/** `titles` are for the regions whose names in the scenario are not what the user typed. */
export function startLayout(
  { viewModel, state, dispatch }: PageProps,
  layout: Layout,
  titles: Record<string, string> = {},
): void {
  const { mode } = state.scene;
  dispatch({ type: 'clusterStarted', text: newClusterText(layout, viewModel.frame.settings) });
  if (mode.type !== 'play') return;
  // The earlier titles stay, for *Undo*. A region without a title must not get that of an earlier one with its name.
  const kept = Object.entries(mode.clientNames ?? {}).filter(
    ([id]) => !/^[SC]\d+$/.test(id) && !layout.regions.some(({ name }) => name === id),
  );
  const names = { ...Object.fromEntries(kept), ...titles };
  const clientNames = Object.keys(names).length > 0 ? names : null;
  dispatch({
    type: 'sceneChanged',
    changes: { mode: { ...mode, panel: null, read: {}, question: null, clientNames } },
  });
}

/** Takes the regions of a built-in scenario, without its story. */
export async function startReadyMade(props: PageProps, scenario: string): Promise<void> {
  const session = openSession((await scenarioText(scenario)) ?? '');
  try {
    startLayout(props, layoutIn(session.frame(0, 0)));
  } finally {
    session.free();
  }
}
