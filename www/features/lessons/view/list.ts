// A plain list of all lessons, for the single-file page and for embeds. The website has the page *Learn* instead.

import './styles.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { LESSON_GROUPS, LESSONS, type LessonSummary } from '../lesson.ts';
import type { LessonProps } from '../state.ts';

export function lessonList({ state, dispatch }: LessonProps): TemplateResult {
  const { mode } = state.scene;
  // Each lesson is a link, so that readers can copy its address.
  const item = (lesson: LessonSummary) => {
    const { name, title, minutes } = lesson;
    const open = (event: MouseEvent) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      dispatch({ type: 'lessonCommanded', command: { type: 'open', name } });
      dispatch({ type: 'lessonCommanded', command: { type: 'focus' } });
    };
    return html`<li><a href="${state.playgroundUrl}?lesson=${name}" aria-current=${mode.type === 'lesson' && name === mode.name} @click=${open}>
      <span class="soft" aria-hidden="true">${LESSONS.indexOf(lesson) + 1}</span><span>${title}</span><span class="soft">${minutes} min</span></a></li>`;
  };
  return html`<div class="lesson-list">
    ${mode.type !== 'lesson' ? nothing : html`<button type="button" class="button" @click=${() => dispatch({ type: 'modeLeft' })}>Leave the lesson</button>`}
    <div class="lesson-topics">${LESSON_GROUPS.map(
      ({ title, items }) => html`<section><h3>${title}</h3><ol>${items.map(item)}</ol></section>`,
    )}</div>
  </div>`;
}
