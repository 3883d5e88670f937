// Puts a stale read and its cause into words.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { Worded } from './caption.ts';
import { narrated } from './caption.ts';
import type { Statement } from './claims.ts';
import { readClaims } from './claims.ts';
import { named, phraseOf, verbatim } from './phrases.ts';
import type { StaleAnswer } from './stale-answer.ts';

const STALE_ANSWERS = { behind: 'stale-read', replaced: 'read-round', lease: 'lease-drift' } as const;

/** What a stale read answered, and in a second sentence why. A server that has stopped since then is told in the past tense. */
export function staleSentence(answer: StaleAnswer, hasStopped = false): Statement & Worded {
  const { server, key, way, value, current, cause } = answer;
  const answers =
    value === null
      ? phraseOf(hasStopped ? '# found no #' : '# finds no #', named(server), verbatim(key))
      : phraseOf(hasStopped ? '# answered #' : '# answers #', named(server), verbatim(value));
  const truth =
    current === null
      ? phraseOf(cause === null ? '# should be deleted' : '# is already deleted', verbatim(key))
      : phraseOf(cause === null ? '# should be #' : '# is already #', verbatim(key), verbatim(current));
  return {
    ...narrated(
      phraseOf('#, but #', answers, truth),
      causeOf(hasStopped ? { ...answer, cause: null } : answer),
    ),
    actors: hasStopped ? [] : [server],
    claims: readClaims(key, cause?.kind === 'lease'),
    way,
    explainedIn: STALE_ANSWERS[cause?.kind ?? 'behind'],
  };
}

function causeOf({ client, server, key, current, cause }: StaleAnswer): Phrase {
  const who = named(server);
  switch (cause?.kind) {
    case undefined:
      return current === null
        ? phraseOf('a client was told that # is deleted before # asked', verbatim(key), named(client))
        : phraseOf(
            'a client was told that # is # before # asked',
            verbatim(key),
            verbatim(current),
            named(client),
          );
    case 'behind':
      return cause.leader === null
        ? phraseOf('# answers from its own copy, which lacks the newest write', who)
        : phraseOf(
            '# is cut off from the leader # and answers from its own stale copy',
            who,
            named(cause.leader),
          );
    case 'replaced':
      return phraseOf(
        cause.isCutOff ? '# is cut off and does not know that #' : '# does not know that #',
        who,
        replacement(cause.successor),
      );
    case 'lease':
      return phraseOf(
        cause.isClockBehind
          ? '#’s clock is behind, so it still trusts its lease after #'
          : '# still trusts its lease after #',
        who,
        replacement(cause.successor),
      );
  }
}

const replacement = (successor: string | null): Phrase =>
  successor === null ? phraseOf('it has been replaced') : phraseOf('# has replaced it', named(successor));
