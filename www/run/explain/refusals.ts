// The words for the engine's reasons to refuse a vote or entries: in full for the list of events, and briefly for the stage.

import type { Phrase } from '../../base/translations/phrase.ts';
import { t } from '../../base/translations/t.ts';
import type { Refusal } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { serverName, verb } from './format.ts';
import { sentences } from './in-language.ts';
import { named, phraseOf, termOf } from './phrases.ts';
import type { RuleName, RulesOff } from './rules-off.ts';
import { entriesOf } from './wording.ts';

type Of<T extends Refusal['type']> = Extract<Refusal, { type: T }>;

/** Whether the last terms decided between two logs, and not their lengths. An empty log has no last term. */
const hasLaterTerm = (
  { ourTerm, theirTerm, ourIndex, theirIndex }: Of<'LogBehind'>,
  off: RulesOff,
): boolean =>
  off.has('term-before-index') ? ourIndex === theirIndex : ourTerm !== theirTerm && theirIndex > 0;

/** Why a server refused a vote, a pre-vote or an AppendEntries. The caller supplies `ruleOff`, so that a first visit need not load all rules. */
export function refusal(because: Refusal, off: RulesOff, ruleOff: (rule: RuleName) => string): string {
  switch (because.type) {
    case 'StaleTerm':
      return t(
        'The request is from term #, but this server is already in term # (§5.1).',
        because.theirs,
        because.ours,
      );
    case 'AlreadyVoted':
      return t(
        'It already voted for # in this term, and a server votes only once per term (§5.2).',
        serverName(because.candidate),
      );
    case 'LogBehind':
      return sentences(
        off.has('term-before-index')
          ? ruleOff('term-before-index')
          : t(
              hasLaterTerm(because, off)
                ? 'Its own log is more up to date: it ends in a later term (§5.4.1).'
                : 'Its own log is more up to date: it is longer (§5.4.1).',
            ),
        t(
          'When the request arrived, it ended at entry # of term #, the candidate’s log at entry # of term #.',
          because.ourIndex,
          because.ourTerm,
          because.theirIndex,
          because.theirTerm,
        ),
      );
    case 'NoVote':
      return t('It is not a voter in the configuration that it uses (thesis 4.2.1).');
    case 'HearsLeader':
      return because.leader === null
        ? t(
            'It heard from a leader recently, or may have done so just before it restarted. No election is needed (thesis 4.2.3, 9.6).',
          )
        : t(
            'As far as it knows, # is still the leader. No election is needed (thesis 4.2.3, 9.6).',
            serverName(because.leader),
          );
    case 'LogTooShort':
      return t(
        'It has no entry #: its log ends at entry #. The leader will retry from an earlier entry (§5.3).',
        because.prevLogIndex,
        because.lastIndex,
      );
    case 'TermMismatch':
      return t(
        'Its entry # has term #, but the leader’s has term #. The leader will retry from an earlier entry (§5.3).',
        because.prevLogIndex,
        because.ours,
        because.theirs,
      );
    default:
      return undescribed(because);
  }
}

/** A reason in a few words. Servers with the same kind of reason can share a sentence. */
export interface BriefRefusal {
  readonly kind: 'voted' | 'laterTerm' | 'longer' | 'mayHear' | 'hears';
  readonly ofOne: Phrase;
  readonly ofSeveral: Phrase;
}

const brief = (kind: BriefRefusal['kind'], ofOne: Phrase, ofSeveral = ofOne): BriefRefusal => ({
  kind,
  ofOne,
  ofSeveral,
});

/** Why servers in this term refuse to vote for a candidate; `null` if that is not worth a step of a story. */
export function briefRefusal(
  because: Refusal,
  off: RulesOff,
  candidate: string,
  term: number,
): BriefRefusal | null {
  switch (because.type) {
    case 'AlreadyVoted':
      return brief(
        'voted',
        phraseOf('it has already voted in term #', termOf(term)),
        phraseOf('they have already voted in term #', termOf(term)),
      );
    case 'LogBehind':
      return hasLaterTerm(because, off)
        ? brief(
            'laterTerm',
            phraseOf('its own log ends in a later term'),
            phraseOf('their logs end in a later term'),
          )
        : brief(
            'longer',
            phraseOf('#’s log lacks entries that it has', named(candidate)),
            phraseOf('#’s log lacks entries that they have', named(candidate)),
          );
    case 'HearsLeader':
      return because.leader === null
        ? brief('mayHear', phraseOf('there may still be a leader'))
        : brief(
            'hears',
            phraseOf('it believes the leader is alive'),
            phraseOf('they believe the leader is alive'),
          );
    case 'StaleTerm':
    case 'NoVote':
    case 'LogTooShort':
    case 'TermMismatch':
      return null;
  }
}

/** One sentence that is true of all these refusals; `null` if their reasons have nothing in common. */
export function sharedRefusal(reasons: readonly BriefRefusal[]): Phrase | null {
  const [first] = reasons;
  if (first && reasons.every(({ kind }) => kind === first.kind))
    return reasons.length === 1 ? first.ofOne : first.ofSeveral;
  return reasons.every(({ kind }) => kind === 'laterTerm' || kind === 'longer')
    ? phraseOf('their logs are more up to date')
    : null;
}

/** Why a server refuses a leader's message, as a clause. */
export function appendRefusal(
  because: Of<'StaleTerm' | 'LogTooShort' | 'TermMismatch'>,
  refusers: readonly string[] = [],
): Phrase {
  switch (because.type) {
    case 'StaleTerm':
      return phraseOf('it is from term #', termOf(because.theirs));
    case 'LogTooShort':
      return phraseOf(verb(refusers, 'it lacks #', 'they lack #'), entriesOf(because.prevLogIndex));
    case 'TermMismatch':
      return phraseOf(
        verb(refusers, 'its # is different', 'their # is different'),
        entriesOf(because.prevLogIndex),
      );
  }
}

/** What follows "refuses to vote for S1". */
export const CANDIDATE_CLAUSES: Readonly<Record<Refusal['type'], string>> = {
  LogBehind: ', whose log is less up to date (§5.4.1)',
  AlreadyVoted: ', because a server has one vote per term (§5.2)',
  StaleTerm: ', whose term is over (§5.1)',
  NoVote: ', because only voters vote (§6)',
  HearsLeader: ', because it believes that a leader is alive (§6)',
  // These refuse entries, not votes.
  LogTooShort: '',
  TermMismatch: '',
};
