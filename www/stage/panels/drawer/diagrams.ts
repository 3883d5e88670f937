// The diagrams of the drawer. They are enlarged with the page, so that their fine print stays readable.

import { html, nothing, type TemplateResult } from 'lit-html';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { detailedColumns, firstIndexAtEnd, minLogsHeight } from '../../../diagrams/logs/layout.ts';
import { logsDiagram } from '../../../diagrams/logs/logs.ts';
import { tightSpaceTimeHeight } from '../../../diagrams/space-time/layout.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import { screenOf } from '../../scene/screen.ts';
import type { State } from '../../state/state.ts';
import { followsMove } from '../../state/time-window.ts';
import { laneCount } from '../bottom-bar.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { PARTS, withPart } from '../on-demand.ts';
import { hasBottomBar } from '../stage/footer.ts';
import { lanesWithin } from '../stage/panel.ts';
import { reduced } from '../stage/picture.ts';
import { wordsOfMessage } from './message-words.ts';
import { seenPart } from './seen.ts';

/** The small texts of the timers are a little smaller than this, and need 12 px. */
const TIMERS_FONT_SIZE = 14;

const zoomOn = ({ page }: State): number => clamp(Math.min(page.width / 1400, page.height / 780), 1, 2);

/** The size at which a diagram is drawn. One that needs more height than its area has scrolls. */
function sizeIn(area: Size, leastHeight: number, state: State): Size {
  const { width, height } = reduced(area, zoomOn(state));
  return { width, height: Math.max(height, leastHeight) };
}

/** The drawer's diagrams show all details, and take the author's names from an appearance. */
export function detailed(ui: Ui): Ui {
  const appearance = ui.appearance ?? (ui.names && appearanceOf({ names: Object.fromEntries(ui.names) }));
  return { ...ui, appearance, isOnStage: false };
}

/** The stage's own pictures have the areas `logs`, `space-time` and `timeline`, so the drawer's is measured under another name. */
function ownArea({ size: { drawer } }: State, draw: (area: Size) => unknown): TemplateResult {
  return html`<div class="drawing" data-picture="drawer">${drawer.width > 0 && drawer.height > 0 ? draw(drawer) : nothing}</div>`;
}

export function spaceTime(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { ui } = viewModel;
  const data = {
    ...seenPart(viewModel),
    wordsOf: (seq: number) => viewModel.query((session) => wordsOfMessage(session, seq, detailed(ui))),
    isOfMove: followsMove(state),
    hasClock: !hasBottomBar(state) || screenOf(state).bars === 'none',
  };
  const least = tightSpaceTimeHeight(drawnCount(data.frame), data.frame.clients.length);
  return ownArea(state, (area) => {
    const size = { ...ui.size, 'space-time': sizeIn(area, least, state) };
    return spaceTimeDiagram(data, detailed({ ...ui, size }), dispatch);
  });
}

export function logDetails({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const draw = (area: Size) => {
    const servers = drawnCount(viewModel.frame);
    const logs = sizeIn(area, minLogsHeight(servers), state);
    const logCount = detailedColumns(logs, servers);
    const end = firstIndexAtEnd(viewModel.frame, logCount);
    const logFrom = Math.min(state.scene.logFrom ?? end, end);
    // The stage's frame has fewer entries.
    const frame = viewModel.query((session) => session.frame(Math.floor(logFrom), logCount + 1, true));
    const { ui } = viewModel;
    return logsDiagram(frame, detailed({ ...ui, size: { ...ui.size, logs }, logFrom, logCount }), dispatch);
  };
  return ownArea(state, (area) => renderIfChanged('logs', viewModel, () => draw(area)));
}

export function timers(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const { ui, frame } = viewModel;
  return ownArea(state, (timeline) => {
    const rows = lanesWithin(
      timeline.height,
      laneCount(frame),
      Math.max(TIMERS_FONT_SIZE, Math.round(14 * zoomOn(state))),
    );
    const inDrawer = { ...viewModel, ui: { ...ui, size: { ...ui.size, timeline } } };
    return withPart(PARTS.timeline, ({ runTimeline }) =>
      runTimeline({ ...props, viewModel: inDrawer }, rows, true),
    );
  });
}
