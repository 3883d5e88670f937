// What a lesson says at present: a heading, one large text, and perhaps a smaller line.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { list, verb } from '../../explain/format.ts';
import { summary } from '../../explain/summary.ts';
import { violationSentence } from '../../explain/violation-sentence.ts';
import type { ShownViolation } from '../../explain/violations.ts';
import { LESSONS } from '../../lessons/lesson.ts';
import { moveInWords } from '../../lessons/move-words.ts';
import { isRewoundAfter, type QuestionSubject } from '../../lessons/question.ts';
import { labelOf } from '../../scenario/rules.ts';
import { t } from '../../translations/t.ts';
import { answerLink } from '../answer-link.ts';
import { breakLink } from '../break-link.ts';
import { formatInline } from './inline.ts';
import { unsavedNotice } from './results-file.ts';
import type { LessonView } from './view.ts';

interface Words {
  readonly heading: string;
  /** What the heading does with the reader's answer to a question. */
  readonly tone?: 'praises' | 'corrects';
  /** What the reader's move in a task did. It leads the text. */
  readonly result?: string | undefined;
  readonly text: string;
  readonly aside?: string | null;
  /** Whether the text tells of a violation. */
  readonly isBad?: boolean;
}

export function words(view: LessonView): TemplateResult {
  const { heading, tone, result, text, aside, isBad } = wordsOf(view);
  const lead = result ? html`<strong>${formatInline(result)}</strong> ` : nothing;
  // Each text gets a new paragraph, because a browser that translates one also reorders its parts.
  const paragraph = keyed(
    `${result} ${text}`,
    html`<p class=${isBad ? 'bad' : ''}>${lead}${formatInline(text)}</p>`,
  );
  // The smaller line can change many times a second, which is too often to be read aloud.
  return html`<div class="lesson-words ${result ? 'has-result' : ''}">
    <div role="status"><h2 class=${tone ?? ''}>${heading}</h2> ${hint(view)} ${paragraph}</div>
    ${aside ? keyed(aside, html`<p class="aside">${formatInline(aside)}</p>`) : nothing}
    ${view.phase === 'end' ? links(view) : nothing}
    ${view.phase === 'end' || view.phase === 'verdict' ? unsavedNotice(view.progress) : nothing}
  </div>`;
}

const INSTRUCTIONS: Readonly<Record<QuestionSubject['kind'], string>> = {
  outcome: 'Choose one',
  servers: 'Choose one or more servers',
  entries: 'Choose one or more entries',
};

/** What the reader can do with the options of a question. */
function hint({ phase, step, progress }: LessonView): TemplateResult | typeof nothing {
  if (phase === 'verdict')
    return html`<span class="lesson-hint optional" aria-hidden="true">Press any option to see why.</span>`;
  if (phase !== 'question' || !step.question) return nothing;
  if (progress.reminders > 0) return html`<span class="lesson-hint reminds">Choose an answer first.</span>`;
  return html`<span class="lesson-hint">${INSTRUCTIONS[step.question.subject.kind]}.</span>`;
}

function wordsOf(view: LessonView): Words {
  const { phase, step, screen, explained, progress, number, state, viewModel } = view;
  const { frame, violation } = viewModel;
  const goal = (step.goal ?? explained?.until)?.text ?? '';
  switch (phase) {
    case 'text': {
      if (screen.supposed)
        return {
          heading: step.title,
          text: screen.text,
          aside: 'This is only a what-if. The lesson’s run is unchanged.',
        };
      const isRewound =
        progress.screen === 0 && isRewoundAfter(view.lesson.steps[progress.step - 1]?.question);
      return {
        heading: step.title,
        text: screen.text,
        aside: isRewound ? 'Rewound to the moment of the question.' : null,
      };
    }
    case 'question':
      return { heading: step.title, text: screen.text };
    case 'verdict':
      return { ...verdictHeading(view), text: screen.text };
    case 'running': {
      const isNew = frame.said !== progress.captionAtStart && frame.saidHolds !== false;
      const heading = state.scene.playing || progress.isSearching ? 'Watch' : 'Paused';
      return { heading, text: `Running until ${goal}.`, aside: isNew ? frame.said : null };
    }
    case 'task': {
      const [move] = progress.isHintShown ? progress.offered : [];
      if (move) return { heading: step.title, text: `Hint: **${move.label}**.` };
      const standing =
        progress.isChanged && progress.controls.length === 0 ? `You are done when ${goal}.` : null;
      return {
        heading: step.title,
        result: progress.feedback?.result,
        text: progress.feedback?.reason ?? screen.text,
        aside: frame.ended ? 'The run has ended.' : standing,
      };
    }
    case 'done': {
      const text = `${goal.charAt(0).toUpperCase()}${goal.slice(1)}.`;
      if (violation === null) return { heading: '✓ Done', text };
      return {
        heading: '✓ You broke it',
        text,
        isBad: true,
        aside: violation.stale ? toldOf(violation) : `${violation.names[0]}: ${violation.text}`,
      };
    }
    case 'own': {
      const text = `${yourLastMove(view)} The lesson waits for you at step ${progress.step + 1}.`;
      return { heading: 'Your own run', text, aside: violation ? toldOf(violation) : summary(frame) };
    }
    case 'end': {
      // On the website, a lesson is known by its topic and shows no number.
      const heading = state.home === '' ? `✓ Lesson ${number} is complete` : t('✓ The lesson is complete');
      if (view.puzzleUrl)
        return { heading, text: t('Now use what you have learned: in a puzzle, you make the moves.') };
      return {
        heading,
        text: view.nextLesson ? `Next: **${view.nextLesson.title}**` : 'That was the last lesson.',
      };
    }
  }
}

/** Says how the reader did with the option that the page explains. */
function verdictHeading({
  step,
  progress: { verdict, chosen },
}: LessonView): Pick<Words, 'heading' | 'tone'> {
  if (!verdict || !step.question) return { heading: step.title };
  const { kind } = step.question.subject;
  const { result, right, about } = verdict;
  const [isRight, isChosen] = [right.includes(about), chosen.includes(about)];
  if (kind === 'outcome') {
    if (!isChosen) return { heading: isRight ? 'The answer' : 'Why not this one?' };
    return isRight ? { heading: '✓ Right', tone: 'praises' } : { heading: '✗ Not quite', tone: 'corrects' };
  }
  const named = (ids: readonly string[]) =>
    kind === 'servers' ? list(ids) : `${verb(ids, 'entry', 'entries')} ${list(ids)}`;
  if (result === 'right') return { heading: `✓ Right: ${named(right)}`, tone: 'praises' };
  if (result === 'told' || isRight === isChosen) return { heading: `The answer: ${named(right)}` };
  return { heading: `✗ ${isChosen ? 'Not' : 'You missed'} ${named([about])}`, tone: 'corrects' };
}

function toldOf(violation: ShownViolation): string {
  const { text, aside } = violationSentence(violation);
  return aside ? `${text} ${aside}` : text;
}

/** Why the page does not show what the lesson's text describes. */
function yourLastMove({ progress }: LessonView): string {
  if (!progress.isOriginalRun) return 'You opened another scenario.';
  if (!progress.isChanged) return 'You moved to another moment.';
  return `You ${progress.lastChange ? moveInWords(progress.lastChange.command) : 'changed the run'}.`;
}

/** Where a reader can go on after a lesson. */
function links({ lesson, number, state }: LessonView): TemplateResult {
  return html`<p class="aside links">
    ${lesson.answers.map(([question, slug]) => answerLink(state, slug, question))}
    ${lesson.reading.map(([label, address]) => html`<a class="link" href=${address} target="_blank" rel="noopener">Read ${label}</a>`)}
    ${lesson.rulesOff.map((rule) => breakLink(state, `Break “${labelOf(rule)}”`, { rule }))}
    ${number === LESSONS.length && state.home !== '' ? html`<a class="link" href="?own">Write Raft yourself, and see what breaks it</a>` : nothing}
  </p>`;
}
