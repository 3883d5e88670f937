// The sentence of a stage: what happens at the playhead.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Statement } from '../../explain/claims.ts';
import { outcome } from '../../explain/outcome.ts';
import { violationSentence } from '../../explain/violations.ts';
import { spotlightOf } from '../../state/spotlight.ts';
import { isLatest } from '../../state/story.ts';
import type { ViewModel } from '../../state/view-model.ts';

export interface Sentence extends Statement {
  readonly isBad?: boolean;
}

/** Why the run cannot go on, a new violation, or else the current step of the story. */
export function sentenceOf({ story, violation, frame }: ViewModel): Sentence {
  if (frame.live && frame.limit !== null) return { text: frame.limit, isBad: true };
  const step = story?.steps[story.at];
  const isCaption = step?.kind === 'caption';
  if (violation !== null && (story === null || isLatest(violation.seq, story)))
    return { ...violationSentence(violation), ...(isCaption && { aside: step.text }), isBad: true };
  // A command may have ended the caption, and its condition may not hold here.
  if (isCaption && (frame.said === '' || frame.saidHolds === false)) return outcome(frame);
  return step ?? { text: '' };
}

/** The same view, with a picture that shows what this sentence says. */
export const showing = (said: Sentence, viewModel: ViewModel): ViewModel => ({
  ...viewModel,
  ui: { ...viewModel.ui, spotlight: spotlightOf(said) },
});

/** A text of more characters than this is set in smaller type, so that the picture keeps its room. */
const LONG = 150;

/** The sentence as a paragraph, with a link at its end. */
export const stageText = (
  { text, aside, isBad }: Sentence,
  link: TemplateResult | typeof nothing = nothing,
  long = LONG,
): TemplateResult =>
  html`<p class="stage-text ${isBad ? 'bad' : ''} ${text.length + (aside?.length ?? 0) > long ? 'long' : ''}">${text} ${aside || link !== nothing ? html`<span class="aside">${aside}${link}</span>` : nothing}</p>`;
