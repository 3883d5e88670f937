// A lesson on the stage.

import './styles.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { topicOf } from '../../../run/scenario/topics.ts';
import { openDrawer, openSingleView } from '../../../stage/panels/drawer/load.ts';
import { drawerButton } from '../../../stage/panels/drawer/opener.ts';
import { editRunButton } from '../../../stage/panels/edit-run.ts';
import { isRoomy, problemText, stagePage } from '../../../stage/panels/stage/parts.ts';
import { titleButton, titleRow } from '../../../stage/panels/title-row.ts';
import { topicLink } from '../../../stage/panels/topic-link.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import { LESSON_GROUPS } from '../lesson.ts';
import type { LessonProps } from '../state.ts';
import { stageControls, taskControls } from './buttons.ts';
import { hasOptions, options } from './options.ts';
import { lessonPictures } from './pictures.ts';
import { type LessonView, lessonView } from './view.ts';
import { words } from './words.ts';

export function lessonStage(props: LessonProps): TemplateResult {
  const view = lessonView(props);
  const refusal =
    props.state.problem === null
      ? null
      : html`<div class="lesson-words">${problemText(props.state.problem, props.dispatch)}</div>`;
  return stagePage(props, {
    look: `lesson lesson-${view?.phase ?? 'loading'} ${view && (hasOptions(view) || taskControls(view) !== nothing) ? 'asks' : ''}`,
    bar: screenOf(props.state).bars === 'all' ? bar(props, view) : nothing,
    picture: view && (openSingleView(props) ?? lessonPictures(view)),
    words: view
      ? html`<div class="guided-below">${refusal ?? words(view)}${options(view)}${taskControls(view)}</div>`
      : (refusal ?? html`<p class="soft pad" role="status">${t('Loading…')}</p>`),
    buttons: view && stageControls(view),
    drawer: view && openDrawer(props),
  });
}

function bar(props: LessonProps, view: LessonView | null): TemplateResult {
  const { state, dispatch } = props;
  const topic = topicOf(LESSON_GROUPS, view?.progress.name ?? null);
  // The Chinese of these words comes with the lesson.
  const name = view ? tIfLabel(view.lesson.title) : t('Loading…');
  const numbered = html`<span class="soft">${view ? t('Lesson #', view.number) : ''}</span> ${name}`;
  const title =
    state.home === ''
      ? titleButton(props, numbered, 'lessons', view ? t('All lessons (L)') : '')
      : html`<h1 class="title lesson-title">${topic ? html`<span class="soft">${topicLink(state, topic)} ›</span>` : nothing} ${name}</h1>`;
  const leave = html`<button type="button" class="button quiet" @click=${() => dispatch({ type: 'modeLeft' })}>${t('Leave the lesson')}</button>`;
  return titleRow(
    props,
    title,
    html`<span class="spring"></span>${drawerButton(props)}${editRunButton(props)}${view && isRoomy(state) ? leave : nothing}`,
  );
}
