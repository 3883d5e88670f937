// The dialog with all lessons.

import { html, nothing, type TemplateResult } from 'lit-html';
import { LESSONS, type LessonSummary } from '../../lessons/lesson.ts';
import type { LessonCommand, LessonScore } from '../../lessons/progress.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { importButton, unsavedNotice } from './results-file.ts';

export function lessonList({ state, dispatch }: PageProps): TemplateResult {
  const { completed = [], scores = {}, error = null } = state.lessonProgress ?? {};
  const { mode } = state.scene;
  const act = (command: LessonCommand) => dispatch({ type: 'lessonCommanded', command });
  // Each lesson is a link, so that readers can copy its address.
  const item = ({ name, title, minutes }: LessonSummary, i: number) => {
    const open = (event: MouseEvent) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      act({ type: 'open', name });
      act({ type: 'focus' });
    };
    return html`<li><a href="?lesson=${name}" aria-current=${mode.type === 'lesson' && name === mode.name} @click=${open}>
      <span class="soft" aria-hidden="true">${i + 1}</span><span>${title}${scoreText(scores[name])}</span>
      ${completed.includes(name) ? html`<span role="img" aria-label="done">${icons.good}</span>` : html`<span class="soft">${minutes} min</span>`}</a></li>`;
  };
  return html`<div class="lesson-list">
    ${error === null ? nothing : html`<p role="alert">${error}</p>`}
    ${unsavedNotice(state.lessonProgress)}
    ${mode.type !== 'lesson' ? nothing : html`<button type="button" class="button" @click=${() => dispatch({ type: 'modeLeft' })}>Leave the lesson</button>`}
    <ol>${LESSONS.map(item)}</ol>
    ${importButton(act)}
  </div>`;
}

function scoreText(score: LessonScore | undefined): TemplateResult | typeof nothing {
  if (!score) return nothing;
  const { unaided, questions } = score;
  return html` <small class="lesson-score ${unaided === questions ? 'full' : ''}">${unaided} of ${questions} answered without help</small>`;
}
