// The exact simulated time.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { moving } from '../../diagrams/motion.ts';
import type { Ui } from '../../diagrams/types.ts';
import { time } from '../../run/explain/format.ts';

export const clock = (ui: Pick<Ui, 'atUs' | 'motion'>): TemplateResult =>
  html`<output class="clock" aria-label=${t('Simulated time')} title=${t('Simulated time')}><span>${moving(ui, time)}</span></output>`;
