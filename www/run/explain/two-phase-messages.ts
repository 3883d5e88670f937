// Names the messages of two-phase commit.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { TransactionId, TwoPhaseMessage } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { serverName } from './format.ts';
import { phraseOf } from './phrases.ts';

/** The name of a transaction: `C1.7`. */
export const transactionName = ({ client, number }: TransactionId): string => `C${client}.${number}`;

/** The sender, the receiver and the name of a message, such as `decision to commit C1.7`. */
export function twoPhaseNoun({ from, to, transaction, body }: TwoPhaseMessage): {
  from: string;
  noun: Phrase;
  to: string;
} {
  const name: Phrase = { type: 'printed', words: transactionName(transaction) };
  const noun = (): Phrase => {
    switch (body.type) {
      case 'Prepare':
        return phraseOf('request to vote on #', name);
      case 'Vote':
        return phraseOf(body.refused === null ? 'vote for #|transaction' : 'vote against #', name);
      case 'Decided':
        return phraseOf(body.decision === 'commit' ? 'decision to commit #' : 'decision to abort #', name);
      case 'Acknowledged':
        return phraseOf('acknowledgement of #', name);
      case 'Inquiry':
        return phraseOf('request for the decision on #', name);
      case 'Uncertain':
        return phraseOf('reply that it does not know the decision on #', name);
      default:
        return undescribed(body);
    }
  };
  return { from: serverName(from), noun: noun(), to: serverName(to) };
}
