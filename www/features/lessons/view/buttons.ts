// The buttons of a lesson. One large button always leads on. It stays the same element in the same place, so it keeps the focus.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { playButton } from '../../../stage/panels/play-button.ts';
import { playback } from '../../../stage/panels/playback.ts';
import { progressDots } from '../../../stage/panels/stage/parts.ts';
import { canRedo } from '../../../stage/panels/undo-button.ts';
import { SHOW_LESSONS } from '../../../stage/state/actions.ts';
import { hasDialog } from '../../../stage/state/slots.ts';
import { isTimeHeld } from '../phase.ts';
import type { OfferedCommand } from '../progress.ts';
import { lessonName } from './inline.ts';
import { takeFocus } from './take-focus.ts';
import type { LessonView } from './view.ts';

export function stageControls(view: LessonView): TemplateResult {
  const { lesson, step, screen, explained, phase, state, act } = view;
  const at = lesson.steps.indexOf(step);
  const dots = {
    // The title of a later step could answer a question.
    steps: lesson.steps.map(({ title }, i) => ({ text: i <= at ? tIfLabel(title) : t('still ahead') })),
    at,
    filled: explained ? 1 : (step.screens.indexOf(screen) + 1) / step.screens.length,
  };
  const choose = (_: unknown, index: number) => {
    act({ type: 'focus' });
    act({ type: 'goTo', step: index });
  };
  const help = helpButton(view);
  const canPlay = !isTimeHeld(state) && phase !== 'end';
  // The play button shares its place with the help, so that the large button stays in the middle.
  return playback({
    name: t('Lesson'),
    back: html`<div class="lesson-before">${canRedo(state) ? redoButton(view) : nothing}${backButton(view)}</div>`,
    forward: largeButton(view),
    rest: html`<div class="lesson-further">
      <div class="lesson-side">${help === nothing && canPlay ? playButton(view) : help}</div>
      ${progressDots(dots, choose)}
    </div>`,
  });
}

/** The commands that a task lets the reader choose from. A hint points at one of them, or adds one. */
export function taskControls({ phase, progress, act }: LessonView): TemplateResult | typeof nothing {
  if (phase !== 'task' || progress.controls.length === 0) return nothing;
  const hinted = progress.isHintShown ? progress.offered[0] : undefined;
  const moves = progress.controls.map((one) => (one.key === hinted?.key ? hinted : one));
  if (hinted && !moves.includes(hinted)) moves.push(hinted);
  const button = (offered: OfferedCommand) =>
    html`<button type="button" class="option ${offered === hinted ? 'chosen' : ''}" ${takeFocus(offered === hinted ? progress.reminders : 0, false)}
      @click=${() => act({ type: 'press', offered })}>${offered.label}</button>`;
  return html`<div class="lesson-options task-controls" role="group" aria-label=${t('Your moves')}>${moves.map(button)}</div>`;
}

/** *Back*, or *Undo* in the reader's own run. */
function backButton({ phase, progress, dispatch, act }: LessonView): TemplateResult {
  const undoes = phase === 'own' && progress.isChanged;
  const isFirst = (phase === 'text' || phase === 'question') && progress.step === 0 && progress.screen === 0;
  const press = () => (undoes ? dispatch({ type: 'undoRequested' }) : act({ type: 'back' }));
  return html`<button type="button" class="button lesson-back" title=${t(undoes ? 'Undo the last change (Z)' : 'Back (←)')} aria-disabled=${isFirst}
    @click=${press}>${t(undoes ? 'Undo' : '◂ Back')}</button>`;
}

const redoButton = ({ dispatch }: LessonView): TemplateResult =>
  html`<button type="button" class="button quiet" title=${t('Make the change again (Shift+Z)')} @click=${() => dispatch({ type: 'redoRequested' })}>${t('Redo')}</button>`;

/** Answers a question or does a task for the reader. A task with a single button and no controls needs no help. */
function helpButton({ phase, step, state, act }: LessonView): TemplateResult | typeof nothing {
  const isOnePress = step.goal?.buttons.length === 1 && step.goal.controls.length === 0;
  const canDoTask = phase === 'task' && !state.scene.playing && !isOnePress;
  if (phase !== 'question' && !canDoTask) return nothing;
  const press = () => {
    act({ type: 'focus' });
    act({ type: 'help' });
  };
  return html`<button type="button" class="button quiet lesson-help" @click=${press}>${t(canDoTask ? 'Do it for me' : 'Tell me')}</button>`;
}

function largeButton(view: LessonView): TemplateResult {
  const { state, progress, phase } = view;
  const [label, press, givesHint] = wayOn(view);
  const key = phase === 'task' || phase === 'end' ? 'Enter' : '→';
  // Neither a double click nor a held key skips a text.
  return html`<button type="button" class="button primary ${givesHint ? 'gives-hint' : ''}" title=${t('Key: #', key)} data-keys="enter"
    ${takeFocus(progress.focusRequests, !state.isEmbedded && !hasDialog(state) && state.scene.selection === null && state.site === null)}
    @keydown=${(event: KeyboardEvent) => event.repeat && event.key === 'Enter' && event.preventDefault()}
    @click=${(event: MouseEvent) => event.detail !== 2 && press()}>${label}</button>`;
}

function wayOn({
  lesson,
  screen,
  phase,
  progress,
  step,
  state,
  viewModel,
  puzzleUrl,
  nextLesson,
  dispatch,
  act,
}: LessonView): [label: string, press: () => void, givesHint?: boolean] {
  const next = () => act({ type: 'next' });
  const [offered] = progress.offered;
  if (phase === 'own') return [t('Back to the lesson'), next];
  if (phase === 'question') return [t('Check my answer'), next];
  const isLast = phase === 'text' && screen === lesson.steps.at(-1)?.screens.at(-1);
  if (isLast && lesson.endsInLogs !== null && !puzzleUrl) return [`${t('Ask the logs')} ▸`, next];
  if (phase === 'end' && puzzleUrl)
    return [`${t('On to the puzzles')}\u00a0▸`, () => location.assign(puzzleUrl)];
  if (phase === 'end' && nextLesson)
    return [
      `${lessonName(nextLesson.name, t('Next lesson'))}\u00a0▸`,
      () => act({ type: 'open', name: nextLesson.name }),
    ];
  if (phase === 'end') return [t('All lessons'), () => dispatch(SHOW_LESSONS)];
  if (phase === 'task' && viewModel.frame.ended) return [t('Try again'), () => act({ type: 'again' })];
  if (phase === 'task' && offered && step.goal?.controls.length)
    return [t('Show a hint'), () => act({ type: 'hint' }), true];
  if (phase === 'task' && offered) return [`${offered.label} ▸`, () => act({ type: 'press', offered })];
  if (state.scene.playing) return [`${t('Skip ahead')} ▸`, next];
  return [`${t(phase === 'task' ? 'Let time run|task' : 'Continue')} ▸`, next];
}
