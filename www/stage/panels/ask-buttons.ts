// The buttons that lead to *Ask the logs*, and back to it from a run that plays one of its answers.

import { html, nothing, type TemplateResult } from 'lit-html';
import { slots } from '../state/slots.ts';
import { playsAnswer, type State } from '../state/state.ts';
import type { PageProps } from './card.ts';
import { isRoomy } from './stage/parts.ts';

type Props = Omit<PageProps, 'viewModel'>;

const isCramped = (state: State): boolean => state.page.width < 480;

/** A page that has set a question offers no other. */
export const askButton = ({ state, dispatch }: Props): TemplateResult | typeof nothing =>
  state.isPinned
    ? nothing
    : html`<button type="button" class="button ask-logs" aria-label="Ask the logs" title="Who can win, what is safe, how did this arise? (Q)" @click=${() => dispatch(slots.exits.askLogs)}>${isCramped(state) ? 'Ask' : 'Ask the logs'}</button>`;

export const BACK_TO_QUESTION = 'Back to the question';

export const backButton = ({ state, dispatch }: Props): TemplateResult | typeof nothing =>
  playsAnswer(state)
    ? html`<button type="button" class="button ask-logs back" aria-label=${BACK_TO_QUESTION} @click=${() => dispatch(slots.exits.backToQuestion(state))}>‹ ${isRoomy(state) ? BACK_TO_QUESTION : 'Question'}</button>`
    : nothing;
