// The panel that the stage shows beside the logs, or in their place. Its code and its styles load on demand.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clamp } from '../../../diagrams/geometry.ts';
import { type RunRows, runRows } from '../../../diagrams/timeline/run-rows.ts';
import { drawerOf, isFullStage, screenOf } from '../../scene/screen.ts';
import { hasPlacement } from '../../state/regions.ts';
import { stagePanelOf } from '../../state/state.ts';
import { laneCount, rowsBelow } from '../bottom-bar.ts';
import type { PageProps } from '../card.ts';
import { morePanel } from '../more/frame.ts';
import { PARTS, withPart } from '../on-demand.ts';
import { viewSlots } from '../slots.ts';
import { timelineRows } from './timeline-rows.ts';

const SMALLEST_FONT = 11;

export interface OpenPanel {
  readonly content: TemplateResult;
  /** Whether it needs the room of the logs. */
  readonly isWide: boolean;
  /** Draws another diagram in the area of the logs. */
  readonly drawBeside?: () => TemplateResult;
}

export function stagePanel(props: PageProps): OpenPanel | null {
  const { state } = props;
  const panel =
    screenOf(state).hasMainControls || stagePanelOf(state) === 'more' ? stagePanelOf(state) : null;
  const hasMessages = state.scene.messagesOf !== null;
  if (panel === null && !hasMessages) return null;
  // A panel stays in the page while the messages hide it, so that the focus can return to it.
  const content = html`${panel === 'reads' ? readsPanel(props) : nothing}
    ${panel === 'timeouts' ? withPart(PARTS.timeouts, ({ timeoutsPanel }) => timeoutsPanel(props)) : nothing}
    ${panel === 'regions' ? withPart(viewSlots.regions, (views) => views.panel(props)) : nothing}
    ${panel === 'more' ? morePanel(props) : nothing}
    ${hasMessages ? withPart(PARTS.messages, ({ messagesPanel }) => messagesPanel(props)) : nothing}`;
  const isWide = hasMessages || panel === 'reads';
  const lacksTimers =
    !hasMessages &&
    panel === 'timeouts' &&
    isFullStage(state) &&
    laneCount(props.viewModel.frame) > 0 &&
    drawerOf(state) !== 'timers' &&
    !rowsBelow(props).hasServerLanes;
  return { content, isWide, ...(lacksTimers && { drawBeside: () => timerLanes(props) }) };
}

function readsPanel(props: PageProps): unknown {
  if (!hasPlacement(props.state, props.viewModel)) return viewSlots.trials?.panel(props);
  return withPart(viewSlots.placement, (views) => views.panel(props));
}

/** The timers need a lane for each server. If the bottom bar has no room for them, they stand beside their sliders. */
function timerLanes(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const { ui, frame } = viewModel;
  const beside = { ...viewModel, ui: { ...ui, size: { ...ui.size, timeline: ui.size.logs } } };
  const { fontSize } = timelineRows(state.page, 0, 'large');
  const rows = lanesWithin(ui.size.logs.height, laneCount(frame), fontSize);
  return html`<div class="timer-lanes" inert>${PARTS.timeline.request()?.runTimeline({ ...props, viewModel: beside }, rows)}</div>`;
}

/** The largest lanes that fit. They lose their padding before their text shrinks. */
export function lanesWithin(height: number, count: number, largestFont: number): RunRows {
  let fontSize = largestFont;
  while (fontSize > SMALLEST_FONT && runRows(count, fontSize).height > height) fontSize -= 1;
  const spare = height - runRows(count, fontSize, 0).height;
  return runRows(count, fontSize, clamp(Math.floor(spare / count), 0, fontSize));
}
