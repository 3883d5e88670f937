// The toolbar of the stage. The opening shows only the scenarios, so the other controls load on demand.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { isFullStage, singleViewOf } from '../../scene/screen.ts';
import { showsOnlyOpening } from '../../state/opening.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { askButton } from '../ask-buttons.ts';
import type { PageProps } from '../card.ts';
import { PARTS } from '../on-demand.ts';
import { placeholder } from '../placeholder.ts';
import { plainTitleRow, scenarioTitle, titleRow } from '../title-row.ts';
import { undoButton } from '../undo-button.ts';
import { hasBottomBar } from './footer.ts';

function hasStageTools(viewModel: ViewModel, state: State): boolean {
  return isFullStage(state) && !showsOnlyOpening(viewModel, state);
}

export function bar(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const title = scenarioTitle(props);
  if (isFullStage(state)) return plainTitleRow(props, title, tools(props));
  const undo = viewModel.undoable === null || hasBottomBar(state) ? nothing : undoButton(props);
  return titleRow(
    props,
    title,
    html`<span class="spring"></span>${undo}${singleViewOf(state) ? wholeStageButton(props) : askButton(props)}`,
  );
}

const wholeStageButton = ({ dispatch }: PageProps): TemplateResult =>
  html`<button type="button" class="button quiet" aria-keyshortcuts="V" @click=${() => dispatch({ type: 'viewChosen', view: 'workbench' })}>${t('Show all')}</button>`;

function tools(props: PageProps): TemplateResult | typeof nothing {
  if (!hasStageTools(props.viewModel, props.state)) return nothing;
  return PARTS.tools.request()?.rowTools(props) ?? failure();
}

const failure = (): TemplateResult | typeof nothing =>
  PARTS.tools.failures > 0 ? placeholder(PARTS.tools) : nothing;
