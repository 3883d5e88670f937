// What Timeouts, Compare reads and More… share: they take the focus when they open, and have a button that closes them.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { StagePanel } from '../../scene/scene.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { popup } from '../popup.ts';

export const panelFrame = (
  { state, dispatch }: PageProps,
  { panel, label, look, field = '' }: { panel: StagePanel; label: string; look: string; field?: string },
  content: TemplateResult,
): TemplateResult =>
  html`<section class="stage-panel closable ${look}" aria-label=${label} tabindex="-1" ${popup({ isEmbedded: state.isEmbedded, field })}>
    ${content}
    <button type="button" class="tool small close" aria-label=${t('Close')} title=${t('Close (Esc)')} @click=${() => dispatch({ type: 'stagePanelToggled', panel })}>${icons.close}</button>
  </section>`;
