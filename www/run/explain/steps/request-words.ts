// The narrator's words for what a client wants, and for the answer that it gets. operations.ts words the value of a read.

import type { Phrase } from '../../../base/translations/phrase.ts';
import { translatable } from '../../../base/translations/t.ts';
import type { Outcome, WordedOperation } from '../../../generated/engine.ts';
import type { Statement } from '../claims.ts';
import { isRead, operationLabel, writtenValue } from '../operation.ts';
import { named, phraseOf, verbatim } from '../phrases.ts';
import { sentence } from '../wording.ts';

/** What an operation does, after "to": `write x=1`. */
export function wish(operation: WordedOperation): Phrase {
  if (operation.words) return phraseOf(isRead(operation) ? 'run #|request' : 'write #', labelOf(operation));
  if (isRead(operation)) return phraseOf('read #', verbatim(operation.key));
  if (writtenValue(operation) === null) return phraseOf('delete #', verbatim(operation.key));
  return phraseOf('write #', labelOf(operation));
}

export const labelOf = (operation: WordedOperation): Phrase => verbatim(operationLabel(operation));

/** What a client does when several of its writes end in the same way. */
export const SEVERAL_RESULTS: Readonly<Record<Outcome['type'], string>> = {
  Ok: translatable('# learns that # writes have succeeded'),
  Failed: translatable('# learns that # writes have failed'),
  Unknown: translatable('# stops waiting for # answers. It cannot know what will be written'),
};

/** If the client goes on at once, the picture no longer shows what it had asked for. So the sentence does not name that. */
export function answerSentence(
  client: string,
  operation: WordedOperation,
  outcome: Outcome['type'],
  goesOn: boolean,
): Statement {
  const isUnseen = goesOn && !isRead(operation);
  const who = named(client);
  if (outcome === 'Failed')
    return sentence(
      [client],
      isUnseen
        ? phraseOf('# learns that its write has failed', who)
        : phraseOf('# learns that it could not #', who, wish(operation)),
    );
  if (outcome === 'Unknown') {
    const doubt = phraseOf(
      'it cannot know whether # will be written',
      isUnseen ? phraseOf('its change') : labelOf(operation),
    );
    return sentence(
      [client],
      phraseOf('# stops waiting for an answer', who),
      isRead(operation) ? null : doubt,
    );
  }
  return sentence(
    [client],
    writtenValue(operation) === null && !operation.words
      ? phraseOf('# has its answer: # is deleted', who, verbatim(operation.key))
      : phraseOf('# has its answer: # is written', who, labelOf(operation)),
    operation.type === 'LeaderWrite' ? phraseOf('it did not wait for a majority') : null,
  );
}
