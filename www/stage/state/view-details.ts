// The parts of the view model that the opening never needs: the narration of other runs, the list of events, overwritten entries, and the
// evidence of a violation. view-details-code.ts loads them.

export { outcome } from '../../run/explain/outcome.ts';
export { staleAnswerIn } from '../../run/explain/stale-answer.ts';
export { stepCaptionAt } from '../../run/explain/steps/results.ts';
export { highlightOf } from '../../run/explain/violation-highlight.ts';
export { timingViolation, violationSentence } from '../../run/explain/violation-sentence.ts';
export { captionOf } from '../../run/scenario/shown-caption.ts';
export { EventListBuilder } from './event-list.ts';
export { moveWindow } from './move-window.ts';
export { NarrationBuilder } from './narration-builder.ts';
export { OverwrittenEntries } from './overwritten.ts';
export { NO_NARRATION, needsNoNarration, shownNarration } from './own-narration.ts';
