// The bar below the stage: the timeline, and below it the playback controls and the five main controls.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { type Styled, withNames } from '../../diagrams/appearance.ts';
import { diagramArea } from '../../diagrams/area.ts';
import type { RunRows } from '../../diagrams/timeline/run-rows.ts';
import type { Frame } from '../../generated/engine.ts';
import { drawerOf, hasMore, screenOf, singleViewOf } from '../scene/screen.ts';
import { hasGrid } from '../state/flow.ts';
import { holdsStill } from '../state/page-shape.ts';
import { hasTask } from '../state/slots.ts';
import { stagePanelOf } from '../state/state.ts';
import type { PageProps } from './card.ts';
import { drawerButton } from './drawer/opener.ts';
import { lines } from './icons.ts';
import { MORE } from './more/load.ts';
import { PARTS } from './on-demand.ts';
import { placeholder } from './placeholder.ts';
import { actionOf, type Item, isPossible, type MainAction, mainActions } from './selection-actions.ts';
import { hasRoomForLanes, timelineRows } from './stage/timeline-rows.ts';

type Content = TemplateResult | typeof nothing;

interface BarParts {
  readonly playback: Content;
  readonly controls: Content;
  readonly hasTimeline: boolean;
}

/** The main controls come first, for the Tab key. The timeline's area is always there, so that it is measured when it appears. */
export function bottomBar(props: PageProps, { playback, controls, hasTimeline }: BarParts): TemplateResult {
  const rows = rowsBelow(props);
  const draw = () => {
    if (!hasTimeline) return html``;
    const drawn = PARTS.timeline.request()?.runTimeline(props, rows);
    return drawn ?? (PARTS.timeline.failures > 0 ? placeholder(PARTS.timeline) : html``);
  };
  return html`<div class="stage-footer">${controls}${playback}
    <div class="timeline-row" .style=${hasTimeline ? `height:${rows.height}px` : nothing}>${diagramArea('timeline', props.viewModel.ui, draw)}${hasTimeline && !hasTask(props.state) ? drawerButton(props) : nothing}</div>
  </div>`;
}

/** More lanes than this would take too much from the cluster. */
const MOST_LANES = 7;
/** From this height on, a page that need not hold still makes room for the lanes while *Timeouts* is open. */
const TIMERS_FROM = 560;

/** How many lanes the timeline has if there is room. */
export const laneCount = ({ servers, protocol }: Frame): number =>
  servers.length <= MOST_LANES && protocol === 'raft' ? servers.length : 0;

/** Whether the timeline has a lane for each server. The grid of a wide page keeps their height for the cluster, and has them beside *Timeouts*. */
function needsLanes({ state }: PageProps): boolean {
  const { page, scene } = state;
  // An open drawer has taken their room.
  if (drawerOf(state) !== 'none') return false;
  const showsTimers = screenOf(state).hasMainControls && stagePanelOf(state) === 'timeouts';
  if (singleViewOf(state) || !holdsStill(page)) return showsTimers && page.height >= TIMERS_FROM;
  return hasRoomForLanes(page) && !hasGrid(state) && (showsTimers || !scene.pictures);
}

export function rowsBelow(props: PageProps): RunRows {
  const { viewModel, state } = props;
  return timelineRows(
    state.page,
    needsLanes(props) ? laneCount(viewModel.frame) : 0,
    screenOf(state).isFull ? 'large' : 'small',
  );
}

const ICONS: Readonly<Record<MainAction, TemplateResult>> = {
  write: lines('M8 3v10M3 8h10'),
  crash: lines('M9 1.5 3 9h4.2l-.7 5.5L13 6.8H8.6z'),
  restart: lines('M8 1.5v6M4.8 4a5.3 5.3 0 1 0 6.4 0'),
  split: lines('M9 1.5 6.5 5.5l3 3.5L7 14.5M1.5 8H4M12 8h2.5'),
  timeouts: lines('M8 3.5a5.5 5.5 0 1 0 .01 0M8 6v3l2 1.5M6.5 1.2h3'),
  reads: lines('M2.5 4h5M2.5 8h11M2.5 12h8'),
};

const SLIDERS = lines('M2 4.5h12M2 11.5h12', [10.5, 4.5, 2.3], [5.5, 11.5, 2.3]);

/** `invited` is the control that the story asks the user to press. */
export function mainControls(
  { viewModel, state, dispatch }: PageProps,
  invited?: MainAction,
): TemplateResult {
  const { ui } = viewModel;
  const control = ([name, item]: [string, Item]) => {
    if (name === 'restart' && !isPossible(item)) return nothing;
    const action = actionOf(item);
    const press = ({ currentTarget }: Event) => {
      // *Restart* is about to go, and would take the focus with it.
      if (name === 'restart') ((currentTarget as Element).previousElementSibling as HTMLElement).focus();
      if (isPossible(item)) dispatch(action);
    };
    const isOpen = action.type === 'stagePanelToggled' ? stagePanelOf(state) === action.panel : nothing;
    return html`<button type="button" class="control ${name === invited ? 'invited' : (item.kind ?? '')}" data-control=${name} data-repeats=${name === 'write' ? name : nothing} aria-label=${withNames(ui, item.label)} title="${withNames(ui, item.label)} (${item.key})"
      aria-expanded=${isOpen} aria-disabled=${isPossible(item) ? nothing : 'true'} @click=${press}>${ICONS[name as MainAction]}${label(name, item, ui)}</button>`;
  };
  const more = moreButton({ viewModel, state, dispatch }, 'control', SLIDERS);
  return html`<div class="main-controls" role="group" aria-label=${t('Main controls')}>${Object.entries(mainActions(viewModel.frame)).map(control)}${more}</div>`;
}

/** The last button of the bar, whether time runs or waits. */
export function moreButton(
  { state, dispatch }: PageProps,
  look: string,
  icon?: TemplateResult,
): TemplateResult | null {
  if (!hasMore(state)) return null;
  return html`<button type="button" class=${look} data-control="more" aria-expanded=${stagePanelOf(state) === 'more'}
    @pointerenter=${() => MORE.request()} @click=${() => dispatch({ type: 'stagePanelToggled', panel: 'more' })}>${icon}<span>${t('More…')}</span></button>`;
}

/** A label with the parts for which a small page has no room. */
function label(name: string, { label: text, parts }: Item, ui: Styled): TemplateResult {
  if (name === 'reads')
    return html`<span class="long">${text}</span><span class="short">${t('Reads')}</span>`;
  const [verb, detail] = (parts ?? [text]).map((part) => part && withNames(ui, part));
  return html`<span>${verb}${detail ? html`<span class="detail"> ${detail}</span>` : nothing}</span>`;
}
