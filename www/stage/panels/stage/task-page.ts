// A puzzle or a challenge in the guided layout: the picture, and below it the task with its buttons. The list of moves, the timeline and
// the drawer wait behind two buttons of the title row.

import '../../style/later-sheets.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { centredIn } from '../../../diagrams/cluster/layout.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { eightColumns } from '../../../diagrams/logs/eight-columns.ts';
import { minStageLogsHeight, ON_STAGE } from '../../../diagrams/logs/stage-logs.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { Size } from '../../../diagrams/types.ts';
import { isFlowOpen, offersFlow } from '../../state/flow.ts';
import { holdsStill, isStacked } from '../../state/page-shape.ts';
import { hasCard, stagePanelOf } from '../../state/state.ts';
import { taskPageSheet } from '../../style/sheets.ts';
import styles from '../../style/task-page.css?inline';
import { bottomBar } from '../bottom-bar.ts';
import type { PageProps } from '../card.ts';
import { openDrawer } from '../drawer/load.ts';
import { drawerButton } from '../drawer/opener.ts';
import { icons } from '../icons.ts';
import { openCard, PARTS, withPart } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { playback } from '../playback.ts';
import { type DrawSentence, taskViews } from '../slots.ts';
import { plainTitleRow, runTitle } from '../title-row.ts';
import { footer, stepButtons } from './footer.ts';
import type { OpenPanel } from './panel.ts';
import { stagePage } from './parts.ts';
import { aroundCluster, logsArea, reduced, stageUi } from './picture.ts';
import { endingOf, liveRegion } from './sentence.ts';

taskPageSheet.replaceSync(styles);

/** The smallest text of a diagram has 11 px. At this zoom it has 12 px. */
const LEAST_ZOOM = 1.1;
const LARGEST_ZOOM = 2.4;
/** The diagrams are enlarged as far as they keep these sizes. */
const CLUSTER: Size = { width: 338, height: 270 };
const LOGS: Size = { width: 385, height: 200 };
/** The greatest ratio of a ring's width to its height. */
const WIDEST_RING = 1.4;

export function taskPage(
  props: PageProps,
  { picture, sentence }: { picture: TemplateResult; sentence: DrawSentence },
): TemplateResult {
  const { viewModel, state } = props;
  const isListOpen = isFlowOpen(viewModel, state);
  const hasDetail = hasCard(state) || stagePanelOf(state) !== null || state.site !== null;
  const task = state.drawTask?.(viewModel, sentence()) ?? taskViews(state)?.card(props, sentence);
  // In a challenge time runs, and any command is allowed.
  let controls = state.drawTask ? footer(props) : nothing;
  if (!state.drawTask && isListOpen) controls = timeControls(props);
  const openers = html`${taskViews(state)?.links(props)}${listButton(props, isListOpen)}${drawerButton(props)}`;
  return stagePage(props, {
    look: classes('story task', isListOpen && 'with-list', hasDetail && 'with-detail'),
    bar: html`${plainTitleRow(props, runTitle(props), html`${PARTS.tools.request()?.rowTools(props, openers)}`)}${liveRegion(endingOf(props))}`,
    first: html`<div class="guided-below">${task}</div>${controls}`,
    picture,
    drawer: openDrawer(props),
  });
}

function listButton({ viewModel, state, dispatch }: PageProps, isOpen: boolean): unknown {
  if (!offersFlow(viewModel, state)) return nothing;
  return html`<button type="button" class="opens-drawer" title=${t('The moves, their messages and the timeline')} aria-expanded=${isOpen}
    @click=${() => dispatch({ type: 'flowToggled', isOpen: !isOpen })}>${t('Moves')}${icons.down}</button>`;
}

function timeControls(props: PageProps): TemplateResult | typeof nothing {
  const { narration } = props.viewModel;
  if (narration === null) return nothing;
  const buttons = playback(stepButtons(props, narration));
  return bottomBar(props, { playback: buttons, controls: nothing, hasTimeline: true });
}

/** The cluster and the logs. A card, a panel or the list of moves stands beside the logs, or takes their place on a small page. */
export function taskPicture(props: PageProps, panel: OpenPanel | null): TemplateResult {
  const { viewModel, state } = props;
  const { cluster, logs } = viewModel.ui.size;
  const zoomed = (area: Size, least: Size) =>
    reduced(area, clamp(centredIn(area, least).zoom, LEAST_ZOOM, LARGEST_ZOOM));
  // In a wide area, a ring of servers would become flat.
  const ring = { ...cluster, width: Math.min(cluster.width, WIDEST_RING * cluster.height) };
  const clusterArea = holdsStill(state.page) && viewModel.frame.groups === null ? ring : cluster;
  const ui = stageUi(props, { cluster: zoomed(clusterArea, CLUSTER), logs: zoomed(logs, LOGS) }, panel);
  const aside = asideOf(props, panel);
  const pointsAtEntries = state.scene.selection?.type === 'entry';
  const hasLogs = aside === null || pointsAtEntries || (holdsStill(state.page) && !panel?.isWide);
  // Half a row more is for the gap of a partition.
  const leastLogs = Math.ceil(LEAST_ZOOM * minStageLogsHeight(drawnCount(viewModel.frame) + 0.5));
  return aroundCluster(props, ui, {
    look: classes('stage-picture', isStacked(state.page) && 'stacked'),
    style: `--least-logs:${leastLogs}px`,
    parts: html`${hasLogs ? logsArea(props, ui, panel, { ...ON_STAGE, isGuided: true, narrowed: eightColumns }) : nothing}
      ${aside === null ? nothing : html`<div class=${classes('stage-aside', panel?.isWide && 'broad')}>${aside}</div>`}`,
  });
}

function asideOf(props: PageProps, panel: OpenPanel | null): unknown {
  const { viewModel, state } = props;
  if (hasCard(state)) return openCard(props);
  if (panel) return panel.content;
  if (state.site !== null) return openSite(props, 'below');
  if (!isFlowOpen(viewModel, state)) return null;
  return html`<div class="stage-flow">${withPart(PARTS.flow, ({ flowColumn }) => flowColumn(props))}</div>`;
}
