// The words for the engine's reasons why an entry is committed. why-not.ts has those for an entry that is not.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { CommitReason, Majority } from '../../generated/engine.ts';
import { verb } from './format.ts';
import { listOf, named, phraseOf } from './phrases.ts';
import { shareOf } from './wording.ts';

export function committedClause(
  reason: CommitReason,
  leader: string,
  entries: readonly Phrase[],
  onDisk: readonly Majority[],
): Phrase {
  const all = listOf(entries);
  switch (reason) {
    case 'majority':
      return phraseOf(
        verb(
          entries,
          '# is committed: a majority has it on disk',
          '# are committed: a majority has them on disk',
        ),
        all,
      );
    case 'laterEntry':
      return phraseOf(
        verb(
          entries,
          '# is committed: an entry of the leader’s own term reached a majority',
          '# are committed: an entry of the leader’s own term reached a majority',
        ),
        all,
      );
    case 'earlierTermCounted':
      return phraseOf('# commits # without an entry of its own term', named(leader), all);
    case 'tooFewCopies':
      return phraseOf('# commits # with #', named(leader), all, shareOf(onDisk, 'copies'));
  }
}
