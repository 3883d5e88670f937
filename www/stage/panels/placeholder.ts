// Stands in for a part of the page while it loads, or says that it could not be loaded.

import { html, type TemplateResult } from 'lit-html';
import type { Lazy } from '../../base/engine/lazy.ts';
import { t, tParts } from '../../base/translations/t.ts';

export function placeholder(part: Pick<Lazy<unknown>, 'failures' | 'load'>): TemplateResult {
  if (part.failures === 0) return html`<p class="soft pad" role="status">${t('Loading…')}</p>`;
  // Chromium remembers a failed import until the page is reloaded.
  const retry =
    part.failures === 1
      ? html`<button type="button" class="link" @click=${() => part.load().catch(() => {})}>${t('Try again')}</button>`
      : html`<button type="button" class="link" @click=${() => location.reload()}>${t('Reload the page')}</button>`;
  return html`<p class="soft pad" role="alert">${tParts('This part of the page could not be loaded. Are you offline? #', retry)}</p>`;
}
