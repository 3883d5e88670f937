// The reader's lesson results as a file: the fallback if the browser does not store them. *Learn* opens it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download } from '../../../base/browser/download.ts';
import { t } from '../../../base/translations/t.ts';
import type { LessonProgress } from '../progress.ts';

export function unsavedNotice(progress: LessonProgress | null): TemplateResult | typeof nothing {
  if (!progress?.unsaved) return nothing;
  const { completed, scores, unsaved } = progress;
  const file = () => new Blob([JSON.stringify({ completed, scores })], { type: 'application/json' });
  return html`<p class="aside bad" role="alert">${t(unsaved)}
    <button type="button" class="link" @click=${() => download('raft-lesson-results.json', file())}>${t('Download them')}</button></p>`;
}
