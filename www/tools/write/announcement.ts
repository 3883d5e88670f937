// What a screen reader says after a run. The focus stays in the program.

import { shownNotes, shownStage, stageNumbered, verdictOf } from './selectors.ts';
import type { WriteState } from './state.ts';
import { errorSentence } from './verdict-view.ts';

export function announcementAfter(state: WriteState): string {
  const verdict = aboutVerdict(state);
  const { length } = shownNotes(state);
  return verdict === '' || length === 0
    ? verdict
    : `${verdict} There ${length === 1 ? 'is a note' : `are ${length} notes`}.`;
}

function aboutVerdict(state: WriteState): string {
  const verdict = verdictOf(state);
  const number = shownStage(state);
  switch (verdict.type) {
    case 'complete':
      return 'Your Raft passes all stages.';
    case 'searching':
      return '';
    case 'error':
      return errorSentence(verdict.report);
    case 'broken':
    case 'missed':
      return `Stage ${number}: ${verdict.report.sentence}`;
    case 'begun':
    case 'passed': {
      const stage = stageNumbered(state, number);
      return `${state.reports.get(number - 1)?.state === 'passed' ? `Stage ${number - 1} passed. ` : ''}Stage ${number}: ${stage?.title}. ${stage?.goal}`;
    }
  }
}
