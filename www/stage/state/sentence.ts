// The sentence of a stage or a figure: what happens at the playhead.

import { plainText } from '../../base/translations/phrase.ts';
import { captionRuns, captionText, type Styled } from '../../diagrams/appearance.ts';
import type { ColouredRange } from '../../diagrams/coloured-text.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { Frame } from '../../generated/engine.ts';
import { isResult, withAside } from '../../run/explain/caption.ts';
import type { Statement } from '../../run/explain/claims.ts';
import type { StepKind } from '../../run/explain/steps.ts';
import type { ShownViolation } from '../../run/explain/violations.ts';
import { isLatest, type NarrationView } from './narration.ts';
import { coloursOf } from './sentence-colours.ts';
import { spotlightOf } from './spotlight.ts';
import { VIEW_DETAILS } from './view-details-code.ts';

export interface Sentence extends Statement {
  readonly isBad?: boolean;
  readonly kind?: StepKind;
  /** The beginning of a step's result. The rest are details. */
  readonly headline?: string;
  /** Within the text, a space and the aside. */
  readonly colours?: readonly ColouredRange[];
}

/** The part of a view model from which the sentence and its picture follow. */
export interface ToldMoment {
  readonly frame: Frame;
  readonly ui: Ui;
  readonly narration: NarrationView | null;
  readonly violation: ShownViolation | null;
}

/** The sentence at the playhead, or the given one, with the author's names. */
export const sentenceOf = (moment: ToldMoment, said = chooseSentence(moment)): Sentence =>
  worded(said, moment.frame, moment.ui);

/** A sentence about any frame, with the author's names and the colours of its terms. */
export function worded(said: Sentence, frame: ToldMoment['frame'], ui: Styled): Sentence {
  const { phrases, kind } = said;
  const [text, aside] = captionRuns(ui, said);
  const isStory = phrases?.isNarrated && kind === 'caption'; // it stays plain, like an author's words
  const runs = isStory ? [] : [...text, { text: ' ' }, ...aside];
  return {
    ...said,
    ...(!phrases && frame.saidAbout && said.text === frame.said && { about: frame.saidAbout }),
    ...(phrases &&
      isResult(said) && {
        headline: captionText(ui, {
          text: '',
          phrases: { ...phrases, clauses: phrases.clauses.slice(0, 1), asides: [] },
        }),
      }),
    text: plainText(text),
    aside: plainText(aside) || null,
    colours: coloursOf(runs, frame, phrases?.isNarrated ? (said.claims ?? []) : null),
  };
}

/** A step's result has its details on a new line. */
export function withHeadline(sentence: Sentence): string {
  const text = withAside(sentence);
  const { headline = text } = sentence;
  return headline === text ? text : `${headline}\n${text.slice(headline.length).trim()}`;
}

const OF_STEPS: readonly StepKind[] = ['running', 'waiting', 'result', 'stopped', 'caption'];

/** Why the run cannot go on, a new violation, or else the current step of the story. */
export function chooseSentence({
  narration,
  violation,
  frame,
  ui,
}: Omit<ToldMoment, 'ui'> & { readonly ui: Styled }): Sentence {
  if (frame.live && frame.limit !== null) return { text: frame.limit, isBad: true };
  // A figure's automatic narration is English, so within the steps another language keeps to their own sentences.
  const opening =
    narration?.isOwn || frame.atUs > (frame.scenarioEndUs ?? -1) ? undefined : ui.appearance?.opening;
  const step =
    opening === undefined
      ? narration?.steps[narration.at]
      : narration?.steps.findLast(({ kind }, i) => i <= narration.at && OF_STEPS.includes(kind));
  if (step?.kind === 'caption' && isResult(step)) return step;
  if (narration && opening !== undefined) {
    if (!step) return { text: opening };
    if (step.kind === 'caption') return frame.said === '' || frame.saidHolds === false ? { text: '' } : step;
    if (step.kind === 'waiting') return step;
  }
  if (step?.kind === 'stopped') return { ...step, isBad: true };
  if (step && (narration?.isOwn || step.kind === 'running')) return step;
  if (narration && step?.kind === 'result') {
    // A result names the violations of its step itself.
    const previous = narration.steps.findLast(
      ({ kind, atUs }) => (kind === 'result' || kind === 'outcome') && atUs < step.atUs,
    );
    return { ...step, isBad: violation !== null && violation.seq > (previous?.seq ?? 0) };
  }
  const isCaption = step?.kind === 'caption';
  if (violation !== null && !step?.isSteered && (narration === null || isLatest(violation.seq, narration))) {
    const ofTiming = isCaption ? null : VIEW_DETAILS.value?.timingViolation(violation, frame);
    if (ofTiming) return { ...ofTiming, kind: 'stalemate', isBad: true };
    const said = VIEW_DETAILS.value?.violationSentence(violation, frame.servers, !!ui.translations) ?? {
      text: violation.text,
    };
    const below = isCaption && { aside: step.text, phrases: said.phrases && { ...said.phrases, asides: [] } };
    return { ...said, ...below, isBad: true };
  }
  // A command may have ended the caption, and its condition may not hold here.
  if (isCaption && (frame.said === '' || frame.saidHolds === false))
    return VIEW_DETAILS.value?.outcome(frame) ?? { text: '' };
  return step ?? { text: '' };
}

/** The same view, with a picture that shows what this sentence says. */
export const showing = <View extends ToldMoment>(said: Sentence, viewModel: View): View => ({
  ...viewModel,
  ui: { ...viewModel.ui, spotlight: spotlightOf(said) },
});
