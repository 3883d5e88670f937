// How faithful a preset is to its real system. Shown wherever a preset can be chosen.

import { html, type TemplateResult } from 'lit-html';
import { systemNotes } from '../scenario/system-notes.ts';
import type { SystemPreset } from '../scenario/system-presets.ts';
import { t } from '../translations/t.ts';

export function presetNotes(system: SystemPreset): TemplateResult {
  const { summary, notes } = systemNotes(system);
  return html`<details class="soft preset-notes"><summary>${t(summary)} <u>${t('What is left out?')}</u></summary>
    ${notes.map((paragraph) => html`<p lang="en">${paragraph}</p>`)}
  </details>`;
}
