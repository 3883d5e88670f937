// Decides which parts the stage's grid shows. stage/style/stage-grid.css gives them their places.

import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { drawerOf } from '../../scene/screen.ts';
import { hasEventColumn, selectedRound } from '../../state/column.ts';
import { isFlowOpen, showsAnalysis } from '../../state/flow.ts';
import { type Arrangement, arrangementOf, isSmall } from '../../state/page-shape.ts';
import { hasCard, type State, stagePanelOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';

/** What the user has opened. The menu of a group of servers counts as a card. */
type Detail = 'card' | 'timeouts' | 'reads' | 'more' | 'messages';

export interface GridPlan {
  readonly arrangement: Arrangement;
  /** Whether the page has room for only one picture next to the cluster. The column and the drawer then take the place of the logs. */
  readonly isCompact: boolean;
  /** A detail takes the column's place. */
  readonly detail: Detail | null;
  /** Whether the column is open, and nothing covers it. */
  readonly hasColumn: boolean;
  /** The picture next to the cluster. */
  readonly view: 'logs' | 'list' | 'analysis' | 'drawer' | null;
  /** `summary` and `headline` both have only the main line, but `summary` has room to offer the others. */
  readonly analysis: 'table' | 'summary' | 'headline' | null;
  /** Whether the moves are in view, or the events of a run without moves. A card that is about one of their rows leaves that row in view. */
  readonly hasList: boolean;
}

type Outline = Pick<GridPlan, 'arrangement' | 'isCompact' | 'detail' | 'hasColumn'>;

export function planGrid(props: PageProps): GridPlan {
  const { viewModel, state } = props;
  const isCompact = isSmall(state.page);
  const detail = detailOf(state);
  const isListOpen = isFlowOpen(viewModel, state) || hasEventColumn(viewModel.scenario, state);
  const isCovered = detail !== null || (isCompact && drawerOf(state) !== 'none');
  const hasColumn = !isCovered && (isListOpen || wantsTable(props));
  const outline = { arrangement: arrangementOf(state.page), isCompact, detail, hasColumn };
  const analysis = analysisOf(outline, props);
  const hasRoomForList = !isCompact || analysis !== 'table';
  const isAboutRow = detail === 'card' && selectedRound(state.scene) !== undefined;
  const hasList = isListOpen && (isAboutRow || (hasColumn && hasRoomForList));
  return {
    ...outline,
    analysis,
    hasList,
    view: viewOf(outline, hasList, viewModel.ui.regions !== undefined && !isListOpen, state),
  };
}

/** A link can have an open line without asking for the full analysis. */
const wantsTable = ({ viewModel, state }: PageProps): boolean =>
  showsAnalysis(viewModel, state) && (state.scene.analysis === 'all' || state.scene.openLine !== null);

function analysisOf({ isCompact, detail, hasColumn }: Outline, props: PageProps): GridPlan['analysis'] {
  const { viewModel, state } = props;
  if (!showsAnalysis(viewModel, state)) return null;
  if (hasColumn && wantsTable(props)) return 'table';
  if (hasColumn) return isCompact ? 'headline' : 'summary';
  // While time waits, the next move depends on both the logs and the analysis, and a small page cannot show the column beside the logs.
  const waits = isCompact && isMoveByMove(viewModel.scenario);
  // The lines of a shared link stand above the grid, and have taken this room.
  const hasRoom = detail === null && drawerOf(state) === 'none' && !state.scene.answers?.length;
  return waits && hasRoom ? 'headline' : null;
}

function detailOf(state: State): Detail | null {
  if (hasCard(state)) return 'card';
  const panel = stagePanelOf(state);
  if (panel !== 'reads' && state.scene.messagesOf !== null) return 'messages';
  if (panel === 'regions') return 'more'; // it is laid out in the same way
  return panel ?? (state.site === null ? null : 'card');
}

function viewOf(outline: Outline, hasList: boolean, hasMap: boolean, state: State): GridPlan['view'] {
  const { arrangement, isCompact, detail, hasColumn } = outline;
  if (detail === 'reads' || (detail === 'messages' && arrangement !== 'wide')) return null;
  // A card leaves in view the entries that it points at.
  const { selection } = state.scene;
  const pointsAtEntries = selection?.type === 'entry' || selection?.type === 'message';
  // Beside a map, a card or a panel takes the place of the logs, so that the map need not move.
  const keepsMap = arrangement === 'wide' && hasMap && detail !== null && !pointsAtEntries;
  if (!isCompact) return keepsMap ? null : 'logs';
  if (hasList) return 'list';
  if (hasColumn) return 'analysis';
  if (detail === null) return drawerOf(state) === 'none' ? 'logs' : 'drawer';
  if (detail !== 'card') return null;
  return pointsAtEntries || arrangement === 'sideways' ? 'logs' : null;
}
