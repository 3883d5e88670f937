// Keeps the texts that the sender has typed into *Share*, so that closing the dialog does not lose them.

import type { PageProps } from '../../stage/panels/card.ts';
import type { AnswerOptions } from './answer-options.ts';

export type TypedTexts = Partial<Pick<AnswerOptions, 'question' | 'comment'>>;

export interface ShareDrafts {
  readonly typed: TypedTexts;
  keep(change: TypedTexts): void;
}

export function draftsOf({ state: { questionDraft, commentDraft }, dispatch }: PageProps): ShareDrafts {
  return {
    typed: {
      ...(questionDraft !== null && { question: questionDraft }),
      ...(commentDraft && { comment: commentDraft }),
    },
    keep({ question, comment }) {
      if (question !== undefined) dispatch({ type: 'remarksEdited', drafts: { questionDraft: question } });
      if (comment !== undefined) dispatch({ type: 'remarksEdited', drafts: { commentDraft: comment } });
    },
  };
}
