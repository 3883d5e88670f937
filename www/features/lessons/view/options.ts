// The options of a question. Before the answer they are a form. After it, each is a button that shows why it is right or wrong.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import { withoutMarkup } from '../markup.ts';
import type { QuizVerdict } from '../progress.ts';
import type { QuestionOption } from '../question.ts';
import { formatInline } from './inline.ts';
import { takeFocus } from './take-focus.ts';
import type { LessonView } from './view.ts';

/** The options stay in their place from the question to its last explanation. */
export const hasOptions = ({ phase, progress }: LessonView): boolean =>
  phase === 'question' || (progress.verdict !== null && phase !== 'own');

export function options(view: LessonView): TemplateResult | typeof nothing {
  const { step, progress } = view;
  if (!step.question || !hasOptions(view)) return nothing;
  const { subject, options: all } = step.question;
  const { verdict } = progress;
  const asked = withoutMarkup(tIfLabel(step.screens.at(-1)?.text ?? ''));
  const role = subject.kind === 'outcome' && !verdict ? 'radiogroup' : 'group';
  return html`<div class="lesson-options" role=${role} aria-label=${asked}>
    ${all.map((option, i) => (verdict ? judged(option, verdict, view) : choice(option, i === 0, view)))}
  </div>`;
}

function choice(
  { id, label }: QuestionOption,
  isFirst: boolean,
  { step, progress, act }: LessonView,
): TemplateResult {
  const check = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.repeat) return;
    event.preventDefault(); // or the same key would press the button that gets the focus
    if (progress.chosen.length > 0) act({ type: 'focus' });
    act({ type: 'next' });
  };
  return html`<label class="option">
    <input type=${step.question?.subject.kind === 'outcome' ? 'radio' : 'checkbox'} name="option" .checked=${live(progress.chosen.includes(id))}
      ${takeFocus(isFirst ? progress.reminders : 0, false)} @change=${() => act({ type: 'choose', option: id })} @keydown=${check} />
    <span>${formatInline(tIfLabel(label))}</span></label>`;
}

const SIGNS = { right: '✓', wrong: '✗', missed: '→' };

/** A tick beside a right option that the reader has left out would look like praise. */
function lookOf(
  isRight: boolean,
  isChosen: boolean,
  { result }: QuizVerdict,
): keyof typeof SIGNS | undefined {
  if (!isRight) return isChosen ? 'wrong' : undefined;
  return isChosen || result === 'told' ? 'right' : 'missed';
}

/** While a trial is played, the options do not tell how it ends. */
function judged(
  { id, label }: QuestionOption,
  verdict: QuizVerdict,
  { phase, progress, act }: LessonView,
): TemplateResult {
  const isChosen = progress.chosen.includes(id);
  const isRight = verdict.right.includes(id);
  const look = phase === 'verdict' ? lookOf(isRight, isChosen, verdict) : undefined;
  const sign = look ? SIGNS[look] : '·';
  const spoken = [
    isChosen && t('your choice'),
    phase === 'verdict' && t(isRight ? 'right|answer' : 'wrong|answer'),
  ].filter(Boolean);
  return html`<button type="button" class=${classes('option', look, isChosen && 'chosen')} aria-current=${phase === 'verdict' && id === verdict.about}
    aria-label=${[withoutMarkup(tIfLabel(label)), ...spoken].join(', ')} @click=${() => act({ type: 'choose', option: id })}>
    <span class="sign" aria-hidden="true">${sign}</span><span>${formatInline(tIfLabel(label))}</span></button>`;
}

/** While the page asks for servers or entries, a click on one of them in the picture chooses it. */
export function choosingInPicture({ phase, step, dispatch, act }: LessonView): LessonView['dispatch'] {
  if (phase !== 'question' || !step.question || step.question.subject.kind === 'outcome') return dispatch;
  const { subject, options: all } = step.question;
  const choose = (id: string) =>
    all.some((option) => option.id === id) && act({ type: 'choose', option: id });
  return (action) => {
    // The menu of an entry would tell what becomes of it.
    if (action.type === 'entrySelected')
      choose(subject.kind === 'entries' ? String(action.index) : action.server);
    else if (action.type === 'serverSelected' && subject.kind === 'servers') choose(action.id);
    else dispatch(action);
  };
}

/** The chosen servers or entries stand out in the logs. */
export function chosenInPicture({ phase, step, progress: { chosen } }: LessonView): Spotlight {
  const subject = step.question?.subject;
  if (phase !== 'question' || !subject || subject.kind === 'outcome' || chosen.length === 0) return {};
  return {
    entries: (server, { index }) =>
      subject.kind === 'entries'
        ? server === subject.server && chosen.includes(String(index))
        : chosen.includes(server),
  };
}
