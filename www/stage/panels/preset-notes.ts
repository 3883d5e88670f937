// How faithful a preset is to its real system. Shown wherever a preset can be chosen.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { systemNotes } from '../../run/scenario/system-notes.ts';
import type { SystemPreset } from '../../run/scenario/system-presets.ts';

export function presetNotes(system: SystemPreset): TemplateResult {
  const { summary, notes } = systemNotes(system);
  return html`<details class="soft preset-notes"><summary>${t(summary)} <u>${t('What is left out?')}</u></summary>
    ${notes.map((paragraph) => html`<p lang="en">${paragraph}</p>`)}
  </details>`;
}
