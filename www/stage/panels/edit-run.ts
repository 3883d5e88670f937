// The button that opens the run in the page *Editor*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { screenOf } from '../scene/screen.ts';
import type { PageProps } from './card.ts';

export const EDIT_RUN = 'Edit this run';

export const editRunButton = ({ state, dispatch }: PageProps): TemplateResult | typeof nothing =>
  screenOf(state).isWholePage
    ? html`<button type="button" class="button edit-run" aria-label=${t(EDIT_RUN)} title=${t('Open it in the editor, as steps')} @click=${() => dispatch({ type: 'editorRequested' })}>${state.page.width < 720 ? t('Edit') : t(EDIT_RUN)}</button>`
    : nothing;
