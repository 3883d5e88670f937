// Decides which parts the stage's grid shows, and in which arrangement. style/stage-grid.css gives them their sizes.

import { drawnCount } from '../../diagrams/large-clusters.ts';
import type { Size } from '../../diagrams/types.ts';
import { showsAnalysis } from '../../state/analysis.ts';
import { hasRoomForFlow, isFlowOpen, selectedRound } from '../../state/flow.ts';
import { hasCard, type State, stagePanelOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { FEW } from './picture.ts';
import { isLow, isStacked } from './shapes.ts';

/** `upright` has everything below the cluster. `sideways` is for a low window, and has the controls in a third column. */
type Arrangement = 'three-columns' | 'two-columns' | 'upright' | 'sideways';

export type StageTab = 'logs' | 'moves' | 'analysis';

/** What the user has opened. The menu of a group of servers counts as a card. */
type Detail = 'card' | 'timeouts' | 'reads' | 'messages';

export interface GridPlan {
  readonly arrangement: Arrangement;
  /** Whether the page is too small for the logs and the whole analysis together. */
  readonly isCompact: boolean;
  /** Empty if the moves can have a column of their own. */
  readonly tabs: readonly StageTab[];
  readonly tab: StageTab;
  readonly detail: Detail | null;
  /** The picture next to the cluster. */
  readonly view: 'logs' | 'moves' | null;
  readonly analysis: 'table' | 'headline' | null;
}

type Outline = Omit<GridPlan, 'view' | 'analysis'>;

/** From this height on, the middle column holds the logs of many servers above a card. */
const TALL = 800;

/** The smallest pages that are not compact. */
const TABLET: Record<'upright' | 'wide', Size> = {
  upright: { width: 700, height: 860 },
  wide: { width: 960, height: 560 },
};

export function planGrid(props: PageProps): GridPlan {
  const { viewModel, state } = props;
  const arrangement = arrangementOf(props);
  const hasTabs = !hasRoomForFlow(state);
  const least = arrangement === 'upright' ? TABLET.upright : TABLET.wide;
  const isCompact = hasTabs && (state.page.width < least.width || state.page.height < least.height);
  const hasAnalysis = showsAnalysis(viewModel, state);

  const tabs: StageTab[] = hasTabs ? ['logs', 'moves'] : [];
  if (isCompact && hasAnalysis) tabs.push('analysis');
  let tab: StageTab = 'logs';
  if (hasTabs && isFlowOpen(viewModel, state)) tab = 'moves';
  else if (isCompact && hasAnalysis && wantsTable(state.scene)) tab = 'analysis';

  const plan = { arrangement, isCompact, tabs, tab, detail: detailOf(state) };
  return { ...plan, view: viewOf(plan, props), analysis: hasAnalysis ? analysisOf(plan, state) : null };
}

/** A link from a laptop can have an open line without asking for the full analysis. */
const wantsTable = ({ analysis, openLine }: State['scene']): boolean =>
  analysis === 'all' || openLine !== null;

function analysisOf({ isCompact, tab, detail }: Outline, { scene }: State): GridPlan['analysis'] {
  if (detail !== null || tab === 'moves') return 'headline';
  if (wantsTable(scene)) return 'table';
  // The lines of a shared link stand above the grid, and have taken this room.
  if (scene.answers?.length) return isCompact ? null : 'headline';
  return isCompact ? 'headline' : 'table';
}

function arrangementOf({ viewModel, state }: PageProps): Arrangement {
  if (isLow(state.page)) return 'sideways';
  if (isStacked(state.page)) return 'upright';
  return hasRoomForFlow(state) && isFlowOpen(viewModel, state) ? 'three-columns' : 'two-columns';
}

function detailOf(state: State): Detail | null {
  if (hasCard(state)) return 'card';
  const panel = stagePanelOf(state);
  if (panel !== 'reads' && state.scene.messagesOf !== null) return 'messages';
  return panel ?? (state.site === null ? null : 'card');
}

function viewOf(plan: Outline, props: PageProps): GridPlan['view'] {
  const { scene } = props.state;
  switch (plan.detail) {
    case null:
      return plan.tab === 'analysis' ? null : plan.tab;
    case 'card': {
      // A card leaves in view what it points at: its row of the flow, or entries.
      if (plan.tab === 'moves' && selectedRound(scene) !== undefined) return 'moves';
      const pointsAtEntries = scene.selection?.type === 'entry' || scene.selection?.type === 'message';
      return pointsAtEntries || fitsLogsWithCard(plan, props) ? 'logs' : null;
    }
    case 'timeouts':
      return plan.isCompact ? null : 'logs';
    case 'reads':
    case 'messages':
      return null;
  }
}

function fitsLogsWithCard({ arrangement, isCompact }: Outline, { viewModel, state }: PageProps): boolean {
  if (arrangement === 'three-columns') return drawnCount(viewModel.frame) <= FEW || state.page.height >= TALL;
  return arrangement === 'sideways' || !isCompact;
}
