// The workbench: toolbar, timeline, notes and all views, in each layout.

import { html, nothing, type TemplateResult } from 'lit-html';
import { withNames } from '../diagrams/appearance.ts';
import { diagramArea } from '../diagrams/area.ts';
import { timeline } from '../diagrams/timeline.ts';
import { summary } from '../explain/summary.ts';
import { captionOf } from '../scenario/captions.ts';
import type { Sheet } from '../scene/scene.ts';
import type { Dispatch } from '../state/actions.ts';
import { VIEW_NAMES } from '../state/layout.ts';
import { noticeOf } from '../state/problems.ts';
import { isEditing, type State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { allViews, dock, scenarioPage, viewContent } from './arrangement.ts';
import { type PageProps, renderIfChanged } from './card.ts';
import { clusterContent } from './cluster-card.ts';
import { levels } from './events.ts';
import { branchButton, checkResults, editButton, helpButton, viewList } from './header.ts';
import { helpLink } from './help-link.ts';
import { hint } from './hints.ts';
import { problemButtons, replayButton } from './notice.ts';
import { openDialog, openWhatIf } from './on-demand.ts';
import { undoButton } from './shared-tools.ts';
import { tabs } from './tabs.ts';
import { scenarioTitle, titleRow } from './title-row.ts';
import { clock, playbackButtons, speedList, speedSlider } from './transport.ts';
import { violationNote } from './violations.ts';

/** The views that a narrow page shows as tabs. */
const TABS = ['cluster', 'logs', 'space-time', 'events', 'reads'] as const;

export function workbench(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
  lessonLine: TemplateResult | typeof nothing = nothing,
): TemplateResult {
  const { layout } = state;
  const { view, controls } = state.scene;
  const parts = { viewModel: withCardInSpotlight(viewModel), state, dispatch };
  const isNarrow = layout === 'narrow';
  const hasToolbar = controls === 'all';
  const showsAllViews = view === 'workbench' && !isNarrow;
  return html`<div class="page ${layout} ${view === 'workbench' ? '' : 'alone'}">
    ${hasToolbar ? header(parts) : nothing}${isNarrow || !hasToolbar ? nothing : layout === 'wide' ? timelineStrip(viewModel, dispatch) : timelineAndClock(viewModel, dispatch, isCrowded(state) ? transport(parts) : nothing)}${lessonLine}${openWhatIf(parts)}${notes(viewModel, state, dispatch)}
    <div class="main" role=${state.isEmbedded ? nothing : 'main'}>${showsAllViews ? allViews(parts) : singleView(parts)}</div>
    ${controls === 'time' || (isNarrow && hasToolbar) ? footer(parts) : nothing}${openDialog(parts)}
  </div>`;
}

/** A server often stays selected while the cluster runs, so the others do not fade for it. */
function withCardInSpotlight(viewModel: ViewModel): ViewModel {
  const { inspection, ui } = viewModel;
  if (!inspection || inspection.type === 'server') return viewModel;
  return { ...viewModel, ui: { ...ui, spotlight: inspection.spotlight } };
}

/** An embed and a single view have more tools. Below this width, their playback controls move next to the timeline. */
const ROOMY_TOOLBAR = 900;

const isCrowded = ({ isEmbedded, scene, page }: State): boolean =>
  (isEmbedded || scene.view !== 'workbench') && page.width < ROOMY_TOOLBAR;

const transport = ({ viewModel, state, dispatch }: PageProps): TemplateResult =>
  html`${playbackButtons(state, viewModel.frame, dispatch)} ${state.page.width < 1400 ? speedList(state, dispatch) : speedSlider(state, dispatch)}`;

function header(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { layout } = state;
  const isNarrow = layout === 'narrow';
  const left = () =>
    html`${isNarrow && state.scene.view !== 'workbench' ? nothing : editButton(state, dispatch)}
    ${isNarrow || isCrowded(state) ? nothing : transport(props)}`;
  const right = () =>
    html`${undoButton(viewModel, dispatch)} ${branchButton(viewModel, state, dispatch)}
    ${checkResults(viewModel, state, dispatch)} ${viewList(state, dispatch)} ${helpButton(state, dispatch)}`;
  // While time runs, only the clock changes in every frame.
  const tools = html`${renderIfChanged('cluster', viewModel, left)} ${layout === 'wide' ? clock(viewModel.ui.atUs) : nothing}
    <span class="spring"></span>
    ${renderIfChanged('cluster', viewModel, right)}`;
  return titleRow(props, scenarioTitle(props), tools);
}

/** The controls for time. On a narrow page they are at the bottom, within reach of the thumbs. */
function footer({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { frame } = viewModel;
  return html`<div class="foot" role=${state.isEmbedded ? nothing : 'contentinfo'}>
    ${timelineAndClock(viewModel, dispatch)}
    <div class="bar">${playbackButtons(state, frame, dispatch)} ${speedList(state, dispatch)}</div>
  </div>`;
}

/** The timeline with the current time, for layouts whose toolbar has no room for it. */
const timelineAndClock = (
  viewModel: ViewModel,
  dispatch: Dispatch,
  controls: TemplateResult | typeof nothing = nothing,
): TemplateResult =>
  html`<div class="where">${controls}${timelineStrip(viewModel, dispatch)} ${clock(viewModel.ui.atUs)}</div>`;

/** A single view, or all views as tabs. The inspector or the controls are next to it or below it. */
function singleView(parts: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = parts;
  if (isEditing(state)) return scenarioPage(parts);
  const { view: chosen, activeView } = state.scene;
  const hasTabs = chosen === 'workbench' || chosen === 'stage';
  const view = hasTabs ? activeView : chosen;
  const docked = dock(parts, view);
  const content =
    view === 'cluster'
      ? clusterContent(parts, state.layout === 'narrow' ? 'below' : 'corner')
      : viewContent(view, viewModel, state, dispatch);
  const levelButtons = view === 'events' ? levels(state, dispatch) : nothing;
  const items = TABS.map((id) => ({ id, label: VIEW_NAMES[id] }));
  const sheetButton = (
    sheet: Sheet,
    label: string,
  ) => html`<button type="button" class="button sheet-button" aria-expanded=${state.scene.sheet === sheet}
      @click=${() => dispatch({ type: 'sheetToggled', sheet })}>${label}</button>`;
  const controlsButton =
    view === 'controls' || state.scene.controls !== 'all' ? nothing : sheetButton('controls', 'Controls');
  const heading = hasTabs
    ? html`${tabs('Views', items, activeView, 'view', (id) => dispatch({ type: 'activeViewChosen', view: id }))}${controlsButton}`
    : html`<h2>${VIEW_NAMES[view]}</h2><span class="spring"></span>${levelButtons}${controlsButton}`;
  return html`<section class="card one" aria-label=${VIEW_NAMES[view]}>
      <div class="card-head">${heading}</div>
      <div class="fill ${view}" id="view" role=${hasTabs ? 'tabpanel' : nothing} aria-labelledby=${hasTabs ? `view-${view}` : nothing}>
        ${hasTabs && view === 'events' ? html`<div class="card-head">${levelButtons}</div>` : nothing}
        ${content}
      </div>
    </section>
    ${docked}`;
}

/** The notes above the views: the scenario's caption, a beginning that cannot arise, a limit of the engine, and one of a refusal, a violation or a hint. */
function notes(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult | typeof nothing {
  const { frame, violation } = viewModel;
  const limit = frame.live && frame.limit !== (state.problem && noticeOf(state.problem)) ? frame.limit : null;
  const note =
    state.problem !== null
      ? html`<div class="hint bad" role="alert"><p>${noticeOf(state.problem)}</p>${problemButtons(state.problem, dispatch)}</div>`
      : violation === null
        ? hint(frame, state, dispatch)
        : violationNote(viewModel, state, dispatch);
  const inLesson = state.scene.mode.type === 'lesson'; // the lesson explains the run itself
  const help = inLesson ? nothing : helpLink(frame, state, dispatch);
  const replay = state.scene.sinceUs === null ? null : replayButton(dispatch);
  const caption =
    inLesson || state.scene.narration === 'none'
      ? null
      : (captionOf(frame) ?? (help === nothing ? null : summary(frame)));
  const warnings = [state.beginningNote, limit].filter((text) => text !== null);
  if ((caption ?? replay) === null && warnings.length === 0 && note === nothing) return nothing;
  return html`<section class="notes" aria-label="Notes">
    ${(caption ?? replay) === null ? nothing : html`<p class="said">${withNames(viewModel.ui, caption ?? '')}${replay ?? help}</p>`}
    ${warnings.map((text) => html`<p class="said warn">${text}</p>`)}
    ${note}
  </section>`;
}

const timelineStrip = (viewModel: ViewModel, dispatch: Dispatch): TemplateResult =>
  html`<div class="strip">${diagramArea('timeline', viewModel.ui, () =>
    timeline({ frame: viewModel.frame, lanes: viewModel.outline }, viewModel.ui, dispatch),
  )}</div>`;
