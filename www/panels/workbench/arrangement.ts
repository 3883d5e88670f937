// Arranges several views on a wide or medium page, and renders the content of each view.

import { html, nothing, type TemplateResult } from 'lit-html';
import { diagramArea } from '../../diagrams/area.ts';
import { drawnCount } from '../../diagrams/large-clusters.ts';
import { minLogsHeight } from '../../diagrams/logs/layout.ts';
import { logsDiagram } from '../../diagrams/logs/logs.ts';
import { minSpaceTimeHeight } from '../../diagrams/space-time/layout.ts';
import { legend } from '../../diagrams/space-time/markers.ts';
import { spaceTimeDiagram } from '../../diagrams/space-time/space-time.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { hasReads } from '../../scenario/read-modes.ts';
import type { Tab, View } from '../../scene/scene.ts';
import { screenOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { readsFitBelowLogs } from '../../state/pane-sizes.ts';
import { hasCard, isInspecting, type State } from '../../state/state.ts';
import { showWholeRunAction } from '../../state/time-window.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { askButton } from '../ask-buttons.ts';
import { type PageProps, renderIfChanged, toolButton } from '../card.ts';
import { controlsPanel } from '../controls/controls.ts';
import { icons } from '../icons.ts';
import { openCard, PARTS, withPart } from '../on-demand.ts';
import { tabs } from '../tabs.ts';
import { clusterCard } from './cluster-card.ts';
import { events, levelList, levels } from './events.ts';
import { scenarioText } from './scenario-text.ts';
import { splitPane } from './split-pane.ts';

/** All views for which there is room. If `controls` is not `all`, only the diagrams. */
export const allViews = (parts: PageProps): TemplateResult =>
  screenOf(parts.state).bars !== 'all'
    ? diagrams(parts)
    : parts.state.layout === 'wide'
      ? wideLayout(parts)
      : mediumLayout(parts);

/** The heading, margin and borders of a diagram's card. */
const CARD_HEIGHT = 48;

/** The cluster and the logs above the space-time diagram. */
export function diagrams({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { frame } = viewModel.spaceTime;
  const needed = minSpaceTimeHeight(drawnCount(frame), frame.clients.length) + CARD_HEIGHT;
  const upper = splitPane(
    { name: 'cluster', direction: 'columns', label: 'Width of the cluster' },
    state,
    dispatch,
    clusterCard({ viewModel, state, dispatch }),
    logsAndReads({ viewModel, state, dispatch }),
  );
  return splitPane(
    { name: 'space-time', direction: 'rows', label: 'Height of the space-time diagram', needed },
    state,
    dispatch,
    upper,
    diagramCard(
      'space-time',
      viewContent('space-time', viewModel, state, dispatch),
      spaceTimeTools(viewModel, dispatch),
    ),
  );
}

function wideLayout(parts: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = parts;
  const { editing } = state.scene;
  const right = splitPane(
    {
      name: editing ? 'text' : 'lower',
      direction: 'rows',
      label: `Height of the ${editing ? 'scenario' : 'controls'}`,
    },
    state,
    dispatch,
    editing
      ? scenarioCard(parts)
      : isLowerCardTall(state)
        ? html``
        : html`<section class="card controls" aria-label="Controls">${viewContent('controls', viewModel, state, dispatch)}</section>`,
    lowerCard(parts),
  );
  return splitPane(
    {
      name: editing ? 'editor' : 'side',
      direction: 'columns',
      label: `Width of ${editing ? 'scenario' : 'controls'} and events`,
    },
    state,
    dispatch,
    diagrams(parts),
    right,
  );
}

/** Whether the page compares the read modes. A lesson shows the comparison only in the step that explains it. */
function comparesReads(scenario: Scenario, { scene, lessonProgress }: State): boolean {
  const learns = scene.mode.type === 'lesson' && lessonProgress?.isOriginalRun;
  const step = learns ? lessonProgress.lesson?.steps[lessonProgress.step] : undefined;
  return hasReads(scenario) && (step?.screens.some(({ pictures }) => pictures.includes('reads')) ?? true);
}

/** The logs. If the read modes are compared, the comparison is below them, or in a tab if there is no room for both. */
function logsAndReads({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const ownLogs = diagramCard(
    'logs',
    viewContent('logs', viewModel, state, dispatch, true),
    screenOf(state).bars === 'all' ? askButton({ state, dispatch }) : nothing,
  );
  if (!comparesReads(viewModel.scenario, state)) return ownLogs;
  if (!readsFitBelowLogs({ ...state, ...state.scene })) {
    const chosen = state.scene.tab === 'reads' ? 'reads' : 'logs';
    const items: { id: Tab; label: string }[] = [
      { id: 'logs', label: 'Logs' },
      { id: 'reads', label: 'Reads' },
    ];
    return html`<section class="card" aria-label="Logs and reads">
      <div class="card-head">${tabs('Logs or reads', items, chosen, 'upper', (tab) => dispatch({ type: 'tabChosen', tab }))}</div>
      <div class="fill" id="upper" role="tabpanel" aria-labelledby="upper-${chosen}">${viewContent(chosen, viewModel, state, dispatch)}</div>
    </section>`;
  }
  const below = html`<section class="card" aria-label="Reads">
    <div class="card-head"><h2>Read modes</h2><span class="soft aside">compared with the same seed and faults</span></div>${viewContent('reads', viewModel, state, dispatch)}
  </section>`;
  return splitPane(
    { name: 'reads', direction: 'rows', label: 'Height of the read modes' },
    state,
    dispatch,
    ownLogs,
    below,
  );
}

/** The scenario's text. On a wide page it replaces the controls. */
const scenarioCard = ({ viewModel, state, dispatch }: PageProps): TemplateResult =>
  html`<section class="card scenario" aria-label="Scenario">${scenarioText(viewModel, state, dispatch)}</section>`;

/** The card of a selection needs the height of the controls too, which then become a tab. */
function isLowerCardTall(state: State): boolean {
  const { editing, tab } = state.scene;
  return hasCard(state) && !editing && (tab === 'inspector' || tab === 'controls');
}

/** The card below the controls, with the events and the inspector. If the text replaces the controls, they are a tab here. */
function lowerCard({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const items: { id: Tab; label: string }[] = [{ id: 'events', label: 'Events' }];
  if (isInspecting(state)) items.push({ id: 'inspector', label: 'Inspector' });
  const isTall = isLowerCardTall(state);
  if (state.scene.editing || isTall) items.push({ id: 'controls', label: 'Controls' });
  const chosen = items.find(({ id }) => id === state.scene.tab)?.id ?? 'events';
  const choose = (tab: Tab) => dispatch({ type: 'tabChosen', tab });
  return html`<section class="card lower ${isTall ? 'tall' : ''}" aria-label=${items.map(({ label }) => label).join(', ')}>
    <div class="card-head">
      ${items.length > 1 ? tabs('Details', items, chosen, 'lower', choose) : html`<h2>Events</h2>`}
      ${chosen === 'events' ? levels(state, dispatch) : nothing}
    </div>
    <div class="fill" id="lower">${viewContent(chosen, viewModel, state, dispatch)}</div>
  </section>`;
}

function mediumLayout(parts: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = parts;
  const { editing } = state.scene;
  const clusterView = clusterCard({ viewModel, state, dispatch });
  const upper = editing
    ? clusterView
    : splitPane(
        { name: 'side', direction: 'columns', label: 'Width of the cluster' },
        state,
        dispatch,
        clusterView,
        detailsCard(parts),
      );
  const spaceTime = diagramCard('space-time', viewContent('space-time', viewModel, state, dispatch));
  // The card of a message or entry takes the tab of the logs, but points at entries in them.
  const movesLogs = !editing && state.scene.tab === 'inspector' && viewModel.ui.spotlight?.entries;
  const left = splitPane(
    { name: 'space-time', direction: 'rows', label: 'Height of the space-time diagram' },
    state,
    dispatch,
    upper,
    html`<div class="side-by-side">${spaceTime}${movesLogs ? diagramCard('logs', viewContent('logs', viewModel, state, dispatch, true)) : nothing}</div>`,
  );
  if (!editing) return left;
  const right = isInspecting(state)
    ? splitPane(
        { name: 'text', direction: 'rows', label: 'Height of the scenario' },
        state,
        dispatch,
        scenarioCard(parts),
        lowerCard(parts),
      )
    : scenarioCard(parts);
  return splitPane(
    { name: 'editor', direction: 'columns', label: 'Width of the scenario' },
    state,
    dispatch,
    left,
    right,
  );
}

/** The card next to the cluster on a medium page: all other views as tabs. */
function detailsCard({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const items: { id: Tab; label: string }[] = [
    { id: 'logs', label: 'Logs' },
    { id: 'controls', label: 'Controls' },
    { id: 'events', label: 'Events' },
  ];
  if (comparesReads(viewModel.scenario, state)) items.push({ id: 'reads', label: 'Reads' });
  if (isInspecting(state)) items.push({ id: 'inspector', label: 'Inspector' });
  const chosen = items.some(({ id }) => id === state.scene.tab) ? state.scene.tab : 'logs';
  return html`<section class="card side" aria-label="Details">
    <div class="card-head">${tabs('Details', items, chosen, 'side', (tab) => dispatch({ type: 'tabChosen', tab }))}
      ${chosen === 'events' ? levelList(state, dispatch) : nothing}</div>
    <div class="fill" id="side" role="tabpanel" aria-labelledby="side-${chosen}">${viewContent(chosen, viewModel, state, dispatch)}</div>
  </section>`;
}

/** The scenario's text on a page that shows one view. */
export const scenarioPage = (parts: PageProps): TemplateResult =>
  html`${scenarioCard(parts)}${inspectorDock(parts)}`;

/** The panel next to a single view or below it: the inspector or the controls. It never covers the view. */
export function dock({ viewModel, state, dispatch }: PageProps, view: View): TemplateResult | typeof nothing {
  const { sheet } = state.scene;
  if (sheet === 'inspector') return inspectorDock({ viewModel, state, dispatch });
  if (sheet !== 'controls' || view === 'controls') return nothing;
  return html`<section class="card dock controls" aria-label="Controls">${viewContent('controls', viewModel, state, dispatch)}</section>`;
}

const inspectorDock = ({ viewModel, state, dispatch }: PageProps): TemplateResult | typeof nothing =>
  state.scene.sheet === 'inspector' && isInspecting(state)
    ? html`<section class="card dock" aria-label="Selection">${html`${openCard({ viewModel, state, dispatch })}`}</section>`
    : nothing;

export function viewContent(
  tab: Tab,
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
  /** Whether the view's card has a head with its tools. */
  isHeaded = false,
): TemplateResult {
  const { frame, ui } = viewModel;
  switch (tab) {
    case 'logs':
      return html`${diagramArea('logs', ui, () =>
        renderIfChanged('logs', viewModel, () =>
          logsDiagram(frame, withMinimumHeight('logs', frame, ui), dispatch),
        ),
      )}${screenOf(state).bars === 'all' && !isHeaded ? html`<div class="below-logs">${askButton({ state, dispatch })}</div>` : nothing}`;
    case 'cluster':
      return clusterCard({ viewModel, state, dispatch });
    case 'space-time':
      return diagramArea('space-time', ui, () =>
        spaceTimeDiagram(
          viewModel.spaceTime,
          withMinimumHeight('space-time', viewModel.spaceTime.frame, ui),
          dispatch,
        ),
      );
    case 'controls':
      return renderIfChanged('controls', viewModel, () => controlsPanel(viewModel, state, dispatch));
    case 'events':
      return renderIfChanged('events', viewModel, () => events(viewModel, state, dispatch));
    case 'reads':
      return html`<div class="reads-card fill">${withPart(PARTS.reads, ({ reads }) => reads(viewModel, state, dispatch))}</div>`;
    case 'inspector':
      return renderIfChanged('inspector', viewModel, () => html`${openCard({ viewModel, state, dispatch })}`);
    case 'scenario':
      return scenarioCard({ viewModel, state, dispatch });
  }
}

const diagramCard = (
  name: 'logs' | 'space-time',
  content: TemplateResult,
  tools: TemplateResult | typeof nothing = nothing,
): TemplateResult =>
  html`<section class="card ${name}" aria-label=${VIEW_NAMES[name]}>
    <div class="card-head"><h2>${VIEW_NAMES[name]}</h2>${tools}</div>
    ${content}
  </section>`;

/** The legend of the space-time diagram, and buttons that move to notable events and show the whole run. */
function spaceTimeTools(viewModel: ViewModel, dispatch: Dispatch): TemplateResult {
  const { frame, ui, spaceTime } = viewModel;
  return html`${renderIfChanged('space-time', viewModel, () => legend(spaceTime, frame, ui))}<div class="row">
    ${toolButton('Previous notable event', 'P', icons.earlier, { type: 'storyBack' }, dispatch)}
    ${toolButton('Next notable event', 'N', icons.later, { type: 'storyForward' }, dispatch)}
    ${toolButton('Show the whole run', '0', icons.whole, showWholeRunAction(frame.endUs), dispatch)}
  </div>`;
}

/** Gives a diagram with many rows the height that it needs. If its area is lower, the diagram scrolls. */
function withMinimumHeight(name: 'logs' | 'space-time', frame: Frame, ui: Ui): Ui {
  const { width, height } = ui.size[name];
  const servers = drawnCount(frame);
  const least = name === 'logs' ? minLogsHeight(servers) : minSpaceTimeHeight(servers, frame.clients.length);
  return height >= least ? ui : { ...ui, size: { ...ui.size, [name]: { width, height: least } } };
}
