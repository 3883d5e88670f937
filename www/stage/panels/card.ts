// Building blocks that the views share.

import { html, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { Action, Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import type { UpdatedPart } from '../state/update-schedule.ts';
import type { ViewModel } from '../state/view-model.ts';
import { withServerNames } from './renamed.ts';

/** What each part of the page needs to render. A feature names its own state and actions. */
export interface PageProps<Whole extends State = State, Own = never> {
  readonly viewModel: ViewModel;
  readonly state: Whole;
  readonly dispatch: Dispatch<Own>;
}

/** Where the menu of a group of servers is: over the view to the right of the cluster, over a corner of the cluster, or below it. */
export type SitePlace = 'beside' | 'corner' | 'below';

/** Renders a part again only if its revision has changed since the last render. */
export const renderIfChanged = (
  part: UpdatedPart,
  { revisions, ui }: ViewModel,
  draw: () => TemplateResult,
): TemplateResult => html`${guard([revisions[part]], () => withServerNames(draw(), ui))}`;

export const toolButton = (
  words: string,
  key: string,
  icon: TemplateResult,
  action: Action,
  dispatch: Dispatch,
) =>
  html`<button type="button" class="tool small" aria-label=${words} title="${words} (${key})" @click=${() => dispatch(action)}>${icon}</button>`;
