// The reader's lesson results as a file: the fallback if the browser does not store them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { download } from '../../export/download.ts';
import type { LessonCommand, LessonProgress } from '../../lessons/progress.ts';

export function unsavedNotice(progress: LessonProgress | null): TemplateResult | typeof nothing {
  if (!progress?.unsaved) return nothing;
  const { completed, scores, unsaved } = progress;
  const file = () => new Blob([JSON.stringify({ completed, scores })], { type: 'application/json' });
  return html`<p class="aside bad" role="alert">${unsaved}
    <button type="button" class="link" @click=${() => download('raft-lesson-results.json', file())}>Download them</button></p>`;
}

export function importButton(act: (command: LessonCommand) => void): TemplateResult {
  const open = async ({ target }: { target: HTMLInputElement }) => {
    const [file] = target.files ?? [];
    if (file) act({ type: 'importResults', json: await file.text().catch(() => '') });
    target.value = '';
  };
  return html`<label class="button quiet lesson-import">Open downloaded results<input class="visually-hidden" type="file" accept=".json" @change=${open}></label>`;
}
