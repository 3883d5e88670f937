// What a lesson says at present: a heading, one large text, and perhaps a smaller line.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { plainText, rendered } from '../../../base/translations/phrase.ts';
import { currentLabels, t, tIfLabel, translatable } from '../../../base/translations/t.ts';
import { movePhrase } from '../../../run/conditions/move-words.ts';
import type { Caption } from '../../../run/explain/caption.ts';
import { capitalized, verb } from '../../../run/explain/format.ts';
import { listOf, phraseOf } from '../../../run/explain/phrases.ts';
import { narratedSummary } from '../../../run/explain/summary.ts';
import { violationSentence } from '../../../run/explain/violation-sentence.ts';
import type { ShownViolation } from '../../../run/explain/violations.ts';
import { namesOf } from '../../../run/explain/wording.ts';
import { labelOf } from '../../../run/scenario/rules.ts';
import { answerLink } from '../../../stage/panels/answer-link.ts';
import { breakLink } from '../../../stage/panels/break-link.ts';
import { LESSONS } from '../lesson.ts';
import { isRewoundAfter, type QuestionSubject } from '../question.ts';
import { formatInline, lessonName } from './inline.ts';
import { unsavedNotice } from './results-file.ts';
import type { LessonView } from './view.ts';

interface Words {
  readonly heading: string;
  /** What the heading does with the reader's answer to a question. */
  readonly tone?: 'praises' | 'corrects';
  /** What the reader's move in a task did. It leads the text. */
  readonly result?: string | null | undefined;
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
    html`<p class=${isBad ? 'bad' : ''}>${lead}${formatInline(text, view.state.playgroundUrl ?? '')}</p>`,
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
  outcome: translatable('Choose one.'),
  servers: translatable('Choose one or more servers.'),
  entries: translatable('Choose one or more entries.'),
};

/** What the reader can do with the options of a question. */
function hint({ phase, step, progress }: LessonView): TemplateResult | typeof nothing {
  if (phase === 'verdict')
    return html`<span class="lesson-hint optional" aria-hidden="true">${t('Press any option to see why.')}</span>`;
  if (phase !== 'question' || !step.question) return nothing;
  if (progress.reminders > 0)
    return html`<span class="lesson-hint reminds">${t('Choose an answer first.')}</span>`;
  return html`<span class="lesson-hint">${t(INSTRUCTIONS[step.question.subject.kind])}</span>`;
}

function wordsOf(view: LessonView): Words {
  const { phase, step, screen, explained, progress, state, viewModel } = view;
  const { frame, violation } = viewModel;
  const goal = tIfLabel((step.goal ?? explained?.until)?.text ?? '');
  const [heading, text] = [tIfLabel(step.title), tIfLabel(screen.text)];
  switch (phase) {
    case 'text': {
      if (screen.supposed)
        return { heading, text, aside: t('This is only a what-if. The lesson’s run is unchanged.') };
      const isRewound =
        progress.screen === 0 && isRewoundAfter(view.lesson.steps[progress.step - 1]?.question);
      return { heading, text, aside: isRewound ? t('Rewound to the moment of the question.') : null };
    }
    case 'question':
      return { heading, text };
    case 'verdict':
      return { ...verdictHeading(view), text };
    case 'running': {
      const isNew = frame.said !== progress.captionAtStart && frame.saidHolds !== false;
      return {
        heading: t(state.scene.playing || progress.isSearching ? 'Watch|heading' : 'Paused|heading'),
        text: t('Running until #.', goal),
        aside: isNew && frame.said !== null ? tIfLabel(frame.said) : null,
      };
    }
    case 'task': {
      const [move] = progress.isHintShown ? progress.offered : [];
      if (move) return { heading, text: t('Hint: **#**.', move.label) };
      const standing =
        progress.isChanged && progress.controls.length === 0 ? t('You are done when #.', goal) : null;
      return {
        heading,
        result: progress.feedback?.result,
        text: progress.feedback?.reason ?? text,
        aside: frame.ended ? t('The run has ended.') : standing,
      };
    }
    case 'done': {
      const reached = t('#.', capitalized(goal));
      if (violation === null) return { heading: `✓ ${t('Done|task')}`, text: reached };
      const isEvidence = !violation.stale && !currentLabels();
      const aside = isEvidence ? violation.text : toldOf(violation);
      return { heading: `✓ ${t('You broke it')}`, text: reached, isBad: true, aside };
    }
    case 'own':
      return {
        heading: t('Your own run'),
        text: t('# The lesson waits for you at step #.', yourLastMove(view), progress.step + 1),
        aside: violation ? toldOf(violation) : inWords(narratedSummary(frame)),
      };
    case 'end':
      return lastWords(view);
  }
}

/** A link can open the last screen of a lesson that the reader has not done. */
function lastWords({ progress: { name, completed }, puzzleUrl, nextLesson }: LessonView): Words {
  const heading = t(
    completed.some((one) => one === name) ? '✓ The lesson is complete' : 'The end of the lesson',
  );
  if (puzzleUrl)
    return { heading, text: t('Now use what you have learned: in a puzzle, you make the moves.') };
  if (!nextLesson) return { heading, text: t('That was the last lesson.') };
  return { heading, text: t('Next: **#**', lessonName(nextLesson.name, tIfLabel(nextLesson.title))) };
}

/** Says how the reader did with the option that the page explains. */
function verdictHeading({
  step,
  progress: { verdict, chosen },
}: LessonView): Pick<Words, 'heading' | 'tone'> {
  if (!verdict || !step.question) return { heading: tIfLabel(step.title) };
  const { kind } = step.question.subject;
  const { result, right, about } = verdict;
  const [isRight, isChosen] = [right.includes(about), chosen.includes(about)];
  if (kind === 'outcome') {
    if (!isChosen) return { heading: t(isRight ? 'The answer' : 'Why not this one?') };
    if (isRight) return { heading: `✓ ${t('Right|answer')}`, tone: 'praises' };
    return { heading: `✗ ${t('Not quite')}`, tone: 'corrects' };
  }
  const named = (ids: readonly string[]) =>
    kind === 'servers' ? namesOf(ids) : phraseOf(verb(ids, 'entry #', 'entries #'), listOf(ids));
  if (result === 'right') return { heading: `✓ ${t('Right: #', named(right))}`, tone: 'praises' };
  if (result === 'told' || isRight === isChosen) return { heading: t('The answer: #', named(right)) };
  return { heading: `✗ ${t(isChosen ? 'Not #' : 'You missed #', named([about]))}`, tone: 'corrects' };
}

const toldOf = (violation: ShownViolation): string =>
  inWords(violationSentence(violation, [], currentLabels() !== undefined));

/** A statement of the narrator, in the reader's language. */
function inWords({ text, phrases }: Caption): string {
  if (!phrases) return text;
  const clauses = [...phrases.clauses, ...phrases.asides];
  return plainText(rendered(clauses, { labels: currentLabels() }, phrases.isFragment));
}

/** Why the page does not show what the lesson's text describes. */
function yourLastMove({ progress }: LessonView): string {
  if (!progress.isOriginalRun) return t('You opened another scenario.');
  if (!progress.isChanged) return t('You moved to another moment.');
  return progress.lastChange
    ? t('You #.', movePhrase(progress.lastChange.command))
    : t('You changed the run.');
}

/** Where a reader can go on after a lesson. */
function links({ lesson, number, state }: LessonView): TemplateResult {
  return html`<p class="aside links">
    ${lesson.answers.map(([question, slug]) => answerLink(state, slug, tIfLabel(question)))}
    ${lesson.reading.map(([label, address]) => html`<a class="link" href=${address} target="_blank" rel="noopener" hreflang="en">${t('#|english', t('Read #|source', tIfLabel(label)))}</a>`)}
    ${lesson.rulesOff.map((rule) => breakLink(state, t('#|english', t('Break “#”', t(labelOf(rule)))), { rule }))}
    ${number === LESSONS.length && state.home !== '' ? html`<a class="link" href="?own">${t('#|english', t('Write Raft yourself, and see what breaks it'))}</a>` : nothing}
  </p>`;
}
