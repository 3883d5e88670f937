// The workbench: the stage's bars, with notes and all views between them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { captionText } from '../../diagrams/appearance.ts';
import { hasSteps } from '../../engine/scenario.ts';
import { time } from '../../explain/format.ts';
import { stepCaptionAt } from '../../explain/steps/results.ts';
import { summary } from '../../explain/summary.ts';
import { captionOf, pastCaptionUs } from '../../scenario/shown-caption.ts';
import type { Sheet } from '../../scene/scene.ts';
import { screenOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { isLow } from '../../state/page-shape.ts';
import { noticeOf } from '../../state/problems.ts';
import { isEditing, isInspecting, type State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { bottomBar, mainControls } from '../bottom-bar.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { casesLine } from '../case-switch.ts';
import { helpLink } from '../help-link.ts';
import { problemButtons, recapButton } from '../notice.ts';
import { openDialog, openWithoutRule } from '../on-demand.ts';
import { eventSteps, playback, speedList } from '../playback.ts';
import { rulesOffLine } from '../rules-off.ts';
import { panelSentence, stagePanel } from '../stage/panel.ts';
import { tabs } from '../tabs.ts';
import { scenarioTitle, titleRow } from '../title-row.ts';
import { undoButton } from '../undo-button.ts';
import { violationNote } from '../violations.ts';
import { allViews, diagrams, dock, scenarioPage, viewContent } from './arrangement.ts';
import { clusterContent } from './cluster-card.ts';
import { levels } from './events.ts';
import { branchButton, checkResults, clock, editButton, helpButton, viewList } from './header.ts';

type Content = TemplateResult | typeof nothing;

/** In a lower page, the event list has room for only one reason. */
const SHORT = 720;

/** The views that a narrow page shows as tabs. */
const TABS = ['cluster', 'logs', 'space-time', 'events', 'reads'] as const;

export function workbench(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
  lessonLine: Content = nothing,
): TemplateResult {
  const { layout } = state;
  const { view } = state.scene;
  const parts = { viewModel: withCardInSpotlight(viewModel), state, dispatch };
  const isNarrow = layout === 'narrow';
  const { bars, isWholePage } = screenOf(state);
  const hasToolbar = bars === 'all';
  const showsAllViews = view === 'workbench' && !isNarrow;
  const panel = isInspecting(state) || isEditing(state) ? null : stagePanel(parts);
  const aside = panel && html`<div class="stage-aside ${panel.isWide ? 'broad' : ''}">${panel.content}</div>`;
  const views = !showsAllViews
    ? singleView(parts, aside)
    : aside
      ? html`${diagrams(parts)}${aside}`
      : allViews(parts);
  const caption = captionLine(parts);
  // There, it moves no view when it appears.
  const hasCaptionInTitle = hasToolbar && layout === 'wide';
  return html`<div class="page ${layout} ${view === 'workbench' ? '' : 'alone'} ${isWholePage ? 'whole' : ''} ${state.page.height < SHORT ? 'short' : ''} ${hasFive(state) ? 'with-controls' : ''}">
    ${hasToolbar ? header(parts, hasCaptionInTitle ? caption : nothing) : nothing}${bars !== 'none' ? footer(parts) : nothing}
    ${casesLine(parts)}${rulesOffLine(parts)}${lessonLine}${openWithoutRule(parts)}${notes(parts, hasCaptionInTitle ? nothing : caption)}
    <div class="main" role=${state.isEmbedded ? nothing : 'main'}>${views}</div>
    ${openDialog(parts)}
  </div>`;
}

/** A server often stays selected while the cluster runs, so the others do not fade for it. */
function withCardInSpotlight(viewModel: ViewModel): ViewModel {
  const { inspection, ui } = viewModel;
  if (!inspection || inspection.type === 'server') return viewModel;
  return { ...viewModel, ui: { ...ui, spotlight: inspection.spotlight } };
}

function header(props: PageProps, caption: Content): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const isSingle = state.layout === 'narrow' && state.scene.view !== 'workbench';
  const tools = () =>
    html`${branchButton(viewModel, state, dispatch)} ${isSingle ? nothing : editButton(state, dispatch)}
    ${checkResults(viewModel, state, dispatch)} ${viewList(state, dispatch)} ${helpButton(state, dispatch)}`;
  return titleRow(
    props,
    scenarioTitle(props),
    html`<div class="spring">${caption}</div>${renderIfChanged('cluster', viewModel, tools)}`,
  );
}

/** Below this width, the main controls need a row of their own. A low window cannot spare it. */
const ONE_ROW = 720;

const hasFive = (state: State): boolean =>
  screenOf(state).hasMainControls && (!isLow(state.page) || state.page.width >= ONE_ROW);

function footer(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const buttons = () =>
    playback({
      name: 'Playback',
      ...eventSteps(props),
      undo: screenOf(state).bars === 'all' ? undoButton(props) : nothing,
      speed: speedList(props),
    });
  // While time runs, only the timeline and the clock change in every frame.
  const bar = bottomBar(props, {
    playback: renderIfChanged('cluster', viewModel, buttons),
    controls: hasFive(state) ? renderIfChanged('cluster', viewModel, () => mainControls(props)) : nothing,
    hasTimeline: true,
    clock: clock(viewModel.ui),
  });
  return html`<div class="foot" role=${state.isEmbedded ? nothing : 'contentinfo'}>${bar}</div>`;
}

/** A single view, or all views as tabs. The inspector or the controls are next to it or below it. */
function singleView(parts: PageProps, panel: TemplateResult | null): TemplateResult {
  const { viewModel, state, dispatch } = parts;
  if (isEditing(state)) return scenarioPage(parts);
  const { view: chosen, activeView } = state.scene;
  const hasTabs = chosen === 'workbench' || chosen === 'stage';
  const view = hasTabs ? activeView : chosen;
  const docked = panel ?? dock(parts, view);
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
    view === 'controls' || screenOf(state).bars !== 'all' ? nothing : sheetButton('controls', 'Controls');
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

/** The notes above the views: the scenario's caption, a beginning that cannot arise, a limit of the engine, and a refusal or a violation. */
function notes({ viewModel, state, dispatch }: PageProps, caption: Content): Content {
  const { frame, violation } = viewModel;
  const limit = frame.live && frame.limit !== (state.problem && noticeOf(state.problem)) ? frame.limit : null;
  const note =
    state.problem !== null
      ? html`<div class="hint bad" role="alert"><p>${noticeOf(state.problem)}</p>${problemButtons(state.problem, dispatch)}</div>`
      : violation === null
        ? nothing
        : violationNote(viewModel, state, dispatch);
  const warnings = [state.beginningNote, limit].filter((text) => text !== null);
  if (caption === nothing && warnings.length === 0 && note === nothing) return nothing;
  return html`<section class="notes" aria-label="Notes">
    ${caption}${warnings.map((text) => html`<p class="said warn">${text}</p>`)}${note}
  </section>`;
}

function captionLine({ viewModel, state, dispatch }: PageProps): Content {
  const { frame } = viewModel;
  const inLesson = state.scene.mode.type === 'lesson'; // the lesson explains the run itself
  const help = inLesson || hasSteps(viewModel.scenario) ? nothing : helpLink(frame, state, dispatch);
  const recap = state.scene.sinceUs === null ? null : recapButton(dispatch);
  const compared = panelSentence({ viewModel, state, dispatch });
  const ofStep = stepCaptionAt(viewModel.scenario, frame.atUs);
  const text = captionOf(frame) ?? (help === nothing ? null : summary(frame));
  const isSilent = inLesson || state.scene.narration === 'none';
  const caption = isSilent ? null : (compared ?? ofStep ?? (text === null ? null : { text }));
  const pastUs =
    caption === null || compared || ofStep
      ? null
      : viewModel.query((session) => pastCaptionUs(frame, viewModel.scenario, session));
  if ((caption ?? recap) === null) return nothing;
  return html`<p class="said ${pastUs === null ? '' : 'past'}">${pastUs === null ? nothing : html`<b>At ${time(pastUs)}:</b> `}${caption && captionText(viewModel.ui, caption)}${recap ?? help}</p>`;
}
