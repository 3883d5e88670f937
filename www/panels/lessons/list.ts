// The dialog with all lessons: the short path, and the lessons of each topic.

import { html, nothing, type TemplateResult } from 'lit-html';
import { list } from '../../explain/format.ts';
import { SHORT_PATH } from '../../lessons/course.ts';
import { LESSON_GROUPS, LESSONS, type LessonSummary } from '../../lessons/lesson.ts';
import type { LessonCommand, LessonScore } from '../../lessons/progress.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { topicLink } from '../topic-link.ts';
import { importButton, unsavedNotice } from './results-file.ts';

export function lessonList({ state, dispatch }: PageProps): TemplateResult {
  const { completed = [], scores = {}, error = null } = state.lessonProgress ?? {};
  const { mode } = state.scene;
  const act = (command: LessonCommand) => dispatch({ type: 'lessonCommanded', command });
  // Each lesson is a link, so that readers can copy its address.
  const item = (lesson: LessonSummary) => {
    const { name, title, minutes } = lesson;
    const open = (event: MouseEvent) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      act({ type: 'open', name });
      act({ type: 'focus' });
    };
    return html`<li><a href="${state.playgroundUrl}?lesson=${name}" aria-current=${mode.type === 'lesson' && name === mode.name} @click=${open}>
      <span class="soft" aria-hidden="true">${LESSONS.indexOf(lesson) + 1}</span><span>${title}${scoreText(scores[name])}</span>
      ${completed.includes(name) ? html`<span role="img" aria-label="done">${icons.good}</span>` : html`<span class="soft">${minutes} min</span>`}</a></li>`;
  };
  return html`<div class="lesson-list">
    ${error === null ? nothing : html`<p role="alert">${error}</p>`}
    ${unsavedNotice(state.lessonProgress)}
    ${mode.type !== 'lesson' ? nothing : html`<button type="button" class="button" @click=${() => dispatch({ type: 'modeLeft' })}>Leave the lesson</button>`}
    ${shortPath(completed, act)}
    <div class="lesson-topics">${LESSON_GROUPS.map(
      (topic) =>
        html`<section><h3>${topicLink(state, topic)}</h3><ol>${topic.items.map(item)}</ol></section>`,
    )}</div>
    ${importButton(act)}
  </div>`;
}

function shortPath(
  completed: readonly string[],
  act: (command: LessonCommand) => void,
): TemplateResult | typeof nothing {
  const next = SHORT_PATH.find(({ name }) => !completed.includes(name));
  if (!next) return nothing;
  const minutes = SHORT_PATH.reduce((sum, lesson) => sum + lesson.minutes, 0);
  const numbers = SHORT_PATH.map((lesson) => String(LESSONS.indexOf(lesson) + 1));
  const open = () => {
    act({ type: 'open', name: next.name, isOnShortPath: true });
    act({ type: 'focus' });
  };
  return html`<div class="short-path">
    <p><b>Raft in ${minutes} minutes</b> Lessons ${list(numbers)}: the log, elections, commits, who may lead, and partitions.</p>
    <button type="button" class="button primary" @click=${open}>${next === SHORT_PATH[0] ? 'Start' : 'Continue'} the short path ▸</button>
  </div>`;
}

function scoreText(score: LessonScore | undefined): TemplateResult | typeof nothing {
  if (!score) return nothing;
  const { unaided, questions } = score;
  return html` <small class="lesson-score ${unaided === questions ? 'full' : ''}">${unaided} of ${questions} answered without help</small>`;
}
