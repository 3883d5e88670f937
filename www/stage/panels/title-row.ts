// The row above the stage: the title of the scenario on the left, and the tools on the right.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tIfLabel } from '../../base/translations/t.ts';
import { publicTitle } from '../../run/scenario/public-title.ts';
import type { Overlay } from '../scene/scene.ts';
import { SHOW_LESSONS } from '../state/actions.ts';
import { slots } from '../state/slots.ts';
import type { State } from '../state/state.ts';
import { backButton } from './ask-buttons.ts';
import type { PageProps } from './card.ts';
import { icons } from './icons.ts';
import { PARTS } from './on-demand.ts';
import { shareButton } from './share-button.ts';

type Content = TemplateResult | typeof nothing;

export function titleRow(props: PageProps, title: TemplateResult, tools: Content): TemplateResult {
  if (props.state.isPinned) return plainTitleRow(props, title, tools);
  return plainTitleRow(props, title, html`${tools}${withoutBar(props)}`);
}

/** The row without the buttons of {@link withoutBar}. */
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
    slots.task?.(state)?.title ??
    PARTS.yourRun.value?.titleOf(viewModel, state) ??
    publicTitle(viewModel.frame.title);
  return heading(
    state,
    tIfLabel(title) || (state.isPinned || state.scene.asked ? '' : t('Untitled scenario')),
  );
}

export const scenariosButton = ({ dispatch }: PageProps): TemplateResult =>
  html`<button type="button" data-control="scenarios" title=${t('Choose a scenario')} aria-haspopup="dialog"
    @click=${() => dispatch({ type: 'overlayToggled', overlay: 'scenarios' })}>${t('Scenarios')}${icons.down}</button>`;

/** The title of the scenario, and the button that opens the gallery. */
export function scenarioTitle(props: PageProps): TemplateResult {
  if (props.state.isPinned) return runTitle(props);
  return html`<div class="scenario-title">${runTitle(props)}${scenariosButton(props)}${PARTS.tools.value?.runTopic(props)}</div>`;
}

/** Where the playground is no page of its own website, it has no bar. Then this row leads to the lessons and shares. */
function withoutBar(props: PageProps): Content {
  const { state, dispatch } = props;
  if (state.home !== '') return nothing;
  return html`<button type="button" class="tool" aria-label=${t('Lessons')} title=${t('Lessons (L)')} aria-haspopup="dialog"
      @click=${() => dispatch(SHOW_LESSONS)}>${icons.lessons}</button>
    ${shareButton(props)}`;
}
