// Decides which parts the stage's grid shows, and in which arrangement. stage/style/stage-grid.css gives them their sizes.

import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { drawerOf } from '../../scene/screen.ts';
import { showsAnalysis } from '../../state/analysis.ts';
import { hasRoomForFlow, isFlowOpen, offersFlow, selectedRound, showsBoard } from '../../state/flow.ts';
import { isLow, isSmall, isStacked } from '../../state/page-shape.ts';
import { hasCard, type State, stagePanelOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';

/** `upright` has everything below the cluster. `sideways` is for a low window, and has the controls in a third column. */
type Arrangement = 'board' | 'two-columns' | 'upright' | 'sideways';

export type StageTab = 'logs' | 'moves' | 'analysis' | 'drawer';

/** What the user has opened. The menu of a group of servers counts as a card. */
type Detail = 'card' | 'timeouts' | 'reads' | 'more' | 'messages';

export interface GridPlan {
  readonly arrangement: Arrangement;
  /** Whether the page is too small for the logs and the whole analysis together. The drawer is then a tab. */
  readonly isCompact: boolean;
  /** Empty if the moves can have a column of their own. */
  readonly tabs: readonly StageTab[];
  readonly tab: StageTab;
  readonly detail: Detail | null;
  /** The picture next to the cluster. */
  readonly view: 'logs' | 'moves' | 'drawer' | null;
  /** `summary` and `headline` both have only the main line, but `summary` has room to offer the others. */
  readonly analysis: 'table' | 'summary' | 'headline' | null;
  /** Whether the board's column has the moves, or the events of a run without moves. A card that is about one of their rows leaves that row in view. */
  readonly hasList: boolean;
}

type Outline = Omit<GridPlan, 'view' | 'analysis' | 'hasList'>;

export function planGrid(props: PageProps): GridPlan {
  const { viewModel, state } = props;
  const arrangement = arrangementOf(props);
  const hasTabs = !hasRoomForFlow(state);
  const isCompact = isSmall(state.page);
  const isDrawerOpen = drawerOf(state) !== 'none';
  const hasAnalysis = showsAnalysis(viewModel, state);

  const tabs: StageTab[] = [];
  if (hasTabs && offersFlow(viewModel, state)) tabs.push('logs', 'moves');
  else if (isCompact) tabs.push('logs');
  if (isCompact && hasAnalysis) tabs.push('analysis');
  if (isCompact) tabs.push('drawer');
  let tab: StageTab = 'logs';
  if (isCompact && isDrawerOpen) tab = 'drawer';
  else if (hasTabs && isFlowOpen(viewModel, state)) tab = 'moves';
  else if (isCompact && hasAnalysis && wantsTable(state.scene)) tab = 'analysis';

  const plan = { arrangement, isCompact, tabs, tab, detail: detailOf(state) };
  return {
    ...plan,
    view: viewOf(plan, state),
    analysis: hasAnalysis ? analysisOf(plan, props) : null,
    hasList: arrangement === 'board' && (plan.detail === null || isAboutRow(plan, state)),
  };
}

/** A link from a laptop can have an open line without asking for the full analysis. */
const wantsTable = ({ analysis, openLine }: State['scene']): boolean =>
  analysis === 'all' || openLine !== null;

function analysisOf(plan: Outline, { viewModel, state }: PageProps): GridPlan['analysis'] {
  const { scene } = state;
  if (plan.tab === 'drawer' && plan.detail === null) return null;
  if (plan.detail !== null || plan.tab === 'moves') return 'headline';
  if (wantsTable(scene)) return 'table';
  if (!plan.isCompact)
    return plan.arrangement === 'board' || drawerOf(state) === 'none' ? 'summary' : 'headline';
  // The lines of a shared link stand above the grid, and have taken this room.
  if (scene.answers?.length) return null;
  // An upright phone gives the room to its pictures, unless time waits and the next move depends on the analysis.
  return plan.arrangement === 'upright' && !isMoveByMove(viewModel.scenario) ? null : 'headline';
}

function arrangementOf({ viewModel, state }: PageProps): Arrangement {
  if (isLow(state.page)) return 'sideways';
  if (isStacked(state.page)) return 'upright';
  return showsBoard(viewModel, state) ? 'board' : 'two-columns';
}

function detailOf(state: State): Detail | null {
  if (hasCard(state)) return 'card';
  const panel = stagePanelOf(state);
  if (panel !== 'reads' && state.scene.messagesOf !== null) return 'messages';
  return panel ?? (state.site === null ? null : 'card');
}

const isAboutRow = ({ detail }: Outline, { scene }: State): boolean =>
  detail === 'card' && selectedRound(scene) !== undefined;

function viewOf(plan: Outline, state: State): GridPlan['view'] {
  const { arrangement, detail, tab, isCompact } = plan;
  if (arrangement === 'board') return detail === 'reads' ? null : 'logs';
  switch (detail) {
    case null:
      return tab === 'analysis' ? null : tab;
    case 'card': {
      // A card leaves in view what it points at: its row of the flow, or entries.
      if (tab === 'moves' && isAboutRow(plan, state)) return 'moves';
      const { selection } = state.scene;
      const pointsAtEntries = selection?.type === 'entry' || selection?.type === 'message';
      return pointsAtEntries || arrangement === 'sideways' || !isCompact ? 'logs' : null;
    }
    case 'timeouts':
    case 'more':
      return isCompact ? null : 'logs';
    case 'reads':
    case 'messages':
      return null;
  }
}
