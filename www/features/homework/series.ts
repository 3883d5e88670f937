// Homework as a series of puzzles. Its code loads only for a student.

import { html } from 'lit-html';
import { Lazy } from '../../base/engine/lazy.ts';
import { t } from '../../base/translations/t.ts';
import type { Series } from '../puzzles/series.ts';

export const HOMEWORK: Series = {
  parameter: 'assignment',
  code: new Lazy(() => import('./student/keeper.ts')),
  button: () => html`<a class="button" href="?homework=new">${t('Set as homework')}</a>`,
};
