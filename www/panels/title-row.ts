// The row above the stage and above the workbench: the title of the scenario on the left, and the tools on the right.

import { html, nothing, type TemplateResult } from 'lit-html';
import { publicTitle } from '../scenario/public-title.ts';
import type { Overlay } from '../scene/scene.ts';
import { screenOf } from '../scene/screen.ts';
import { SHOW_LESSONS } from '../state/actions.ts';
import { isSolving, type State } from '../state/state.ts';
import { t, tIfLabel } from '../translations/t.ts';
import { backButton } from './ask-buttons.ts';
import type { PageProps } from './card.ts';
import { icons, lines } from './icons.ts';
import { PARTS } from './on-demand.ts';
import { shareButton } from './share-button.ts';

type Content = TemplateResult | typeof nothing;

const STAGE = lines('M3 13.5h10', [8, 3, 2], [3.5, 8.5, 2], [12.5, 8.5, 2]);
const WORKBENCH = lines('M2 2.5h12v11H2zM8 2.5v7M2 9.5h12');

export function titleRow(props: PageProps, title: TemplateResult, tools: Content): TemplateResult {
  if (props.state.isQuestionSet) return plainTitleRow(props, title, tools);
  return plainTitleRow(
    props,
    title,
    html`${tools}${withoutBar(props)}${screenOf(props.state).isWholePage ? nothing : viewSwitch(props)}`,
  );
}

/** The row without an embed's switch between the stage and the workbench. */
export function plainTitleRow(props: PageProps, title: TemplateResult, tools: Content): TemplateResult {
  const { isEmbedded } = props.state;
  return html`<div class="bar title-row" role=${isEmbedded ? nothing : 'region'} aria-label=${isEmbedded ? nothing : t('Tools')}>
    ${backButton(props)}
    ${title}
    ${tools}
  </div>`;
}

const heading = ({ isEmbedded }: State, title: TemplateResult | string): TemplateResult =>
  isEmbedded ? html`<div class="title">${title}</div>` : html`<h1 class="title">${title}</h1>`;

/** A title that opens a dialog with its alternatives. */
export const titleButton = (
  { state, dispatch }: PageProps,
  title: TemplateResult | string,
  overlay: Overlay,
  hint: string,
): TemplateResult =>
  heading(
    state,
    html`<button type="button" data-control=${overlay} title=${hint} aria-haspopup="dialog"
    @click=${() => dispatch({ type: 'overlayToggled', overlay })}><span>${title}</span>${icons.down}</button>`,
  );

export function runTitle({ viewModel, state }: PageProps): TemplateResult {
  const title =
    state.puzzle?.title ??
    PARTS.yourRun.value?.titleOf(viewModel, state) ??
    publicTitle(viewModel.frame.title);
  return heading(
    state,
    tIfLabel(title) || (state.isQuestionSet || state.scene.asked ? '' : t('Untitled scenario')),
  );
}

export const scenariosButton = ({ dispatch }: PageProps): TemplateResult =>
  html`<button type="button" data-control="scenarios" title=${t('Choose a scenario')} aria-haspopup="dialog"
    @click=${() => dispatch({ type: 'overlayToggled', overlay: 'scenarios' })}>${t('Scenarios')}${icons.down}</button>`;

/** The title of the scenario, and the button that opens the gallery. */
export function scenarioTitle(props: PageProps): TemplateResult {
  if (props.state.isQuestionSet || isSolving(props.state)) return runTitle(props);
  return html`<div class="scenario-title">${runTitle(props)}${scenariosButton(props)}</div>`;
}

/** Where the playground is no page of its own website, it has no bar. Then this row leads to the lessons and shares. */
function withoutBar(props: PageProps): Content {
  const { state, dispatch } = props;
  if (state.home !== '') return nothing;
  return html`<button type="button" class="tool" aria-label=${t('Lessons')} title=${t('Lessons (L)')} aria-haspopup="dialog"
      @click=${() => dispatch(SHOW_LESSONS)}>${icons.lessons}</button>
    ${shareButton(props)}`;
}

function viewSwitch({ state, dispatch }: PageProps): TemplateResult {
  const option = (view: 'stage' | 'workbench', icon: TemplateResult, label: string, hint: string) => {
    const choose = () => {
      if (view === 'stage') dispatch({ type: 'selectionCleared' }); // its menu would cover the cluster
      dispatch({ type: 'viewChosen', view });
    };
    return html`<button type="button" aria-label=${label} title="${label}: ${hint}" aria-pressed=${(screenOf(state).look === 'simple') === (view === 'stage')}
      @click=${choose}>${icon}<span>${label}</span></button>`;
  };
  return html`<div class="view-switch" role="group" aria-label=${t('View')}>
    ${option('stage', STAGE, t('Stage'), t('the cluster, with narration'))}${option('workbench', WORKBENCH, t('Workbench'), t('all views and controls'))}</div>`;
}
