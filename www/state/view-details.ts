// The parts of the view model that the opening never needs: an author's narration, the list of events, and the evidence of a violation.
// view-details-code.ts loads them.

export { staleAnswerIn } from '../explain/stale-answer.ts';
export { highlightOf } from '../explain/violation-highlight.ts';
export { EventListBuilder } from './event-list.ts';
export { NO_NARRATION, needsNoNarration, shownNarration } from './own-narration.ts';
