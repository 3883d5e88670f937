// A lesson on the stage, and as one line above the workbench.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { PageProps } from '../card.ts';
import { isRoomy, refusalText, stageBar, stagePage } from '../stage/parts.ts';
import { backButton, helpButton, largeButton, stageControls } from './buttons.ts';
import { scene } from './scene.ts';
import { type LessonView, lessonView } from './view.ts';
import { words } from './words.ts';

export function lessonStage(props: PageProps): TemplateResult {
  const view = lessonView(props);
  const refusal =
    props.state.refusal === null ? null : html`<div class="lesson-words">${refusalText(props)}</div>`;
  return stagePage(props, {
    look: `lesson lesson-${view?.phase ?? 'loading'}`,
    bar: props.state.chrome === 'all' ? bar(props, view) : nothing,
    main: view
      ? html`${scene(view)}${refusal ?? words(view)}${stageControls(view)}`
      : (refusal ?? html`<p class="soft pad" role="status">Loading…</p>`),
  });
}

function bar(props: PageProps, view: LessonView | null): TemplateResult {
  const { state, dispatch } = props;
  const subject = html`<button type="button" class="button quiet lesson-name" title="All lessons (L)" aria-haspopup="dialog"
    @click=${() => dispatch({ type: 'lessonsToggled' })}><span><span class="soft">Lesson ${view?.number}</span> ${view?.lesson.title}</span><span aria-hidden="true">▾</span></button>`;
  const leave = html`<button type="button" class="button quiet" @click=${() => dispatch({ type: 'lessonCommanded', command: { type: 'leave' } })}>Leave the lesson</button>`;
  return stageBar(props, subject, isRoomy(state) ? leave : nothing);
}

export function lessonLine(props: PageProps): TemplateResult | typeof nothing {
  const view = lessonView(props);
  if (view === null) return nothing;
  const toStage = () => {
    props.dispatch({ type: 'selectionCleared' }); // its menu would cover the cluster
    props.dispatch({ type: 'viewChosen', view: 'stage' });
  };
  return html`<section class="lesson-line lesson-${view.phase}" aria-label="Lesson">
    ${words(view)}
    <div class="lesson-moves">${backButton(view)}${largeButton(view)}${helpButton(view)}
      <button type="button" class="button" @click=${toStage}>${isRoomy(props.state) ? 'Back to the stage' : 'Stage'}</button></div>
  </section>`;
}
