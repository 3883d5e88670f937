// Puts the checks of Figure 2 into words. The engine has made each comparison, and reports its values and its result.

import type { Phrase } from '../../base/translations/phrase.ts';
import { t } from '../../base/translations/t.ts';
import type { CheckQuestion, Majority, RaftCheck, Role } from '../../generated/engine.ts';
import { duration } from './format.ts';
import { tList } from './in-language.ts';
import { phraseOf } from './phrases.ts';
import { neededText } from './tallies.ts';
import { entriesOf } from './wording.ts';

type Of<T extends CheckQuestion['type']> = Extract<CheckQuestion, { type: T }>;

/** `to` is the server that checks, and `from` is the sender of the message. */
export interface Parties {
  readonly from: string;
  readonly to: string;
}

export const roleName = (role: Role): string => t(role === 'preCandidate' ? 'pre-candidate' : role);

export function checkText(check: RaftCheck, { from, to }: Parties): [question: string, answer: string] {
  const { question: q, passed } = check;
  switch (q.type) {
    case 'member':
      return [t('Is # a member?', from), t('It is not in #’s configuration.', to)];
    case 'noLeader':
      return [t('Is # leaderless?', to), leaderAnswer(q, passed, to)];
    case 'term':
      return [t('Is the message’s term current?'), termAnswer(q, to)];
    case 'voteFree':
      return [t('Is #’s vote still free?', to), voteAnswer(q, passed, to)];
    case 'voter':
      return [t('Is # a voter?', to), t('Its own configuration does not list it as one.')];
    case 'upToDate':
      return [
        t('Is #’s log at least as up to date?', from),
        logEnds(q, check.rule === 'term-before-index', to),
      ];
    case 'role':
      return [
        t('Is # a #?', to, roleName(q.needed)),
        t(passed ? 'It is still a #.' : 'It is a #.', roleName(q.role)),
      ];
    case 'previousEntry':
      return [t('Does # have the previous entry?', to), previousAnswer(q, passed, from)];
    case 'noConflict':
      return [t('Is its log free of conflicts?'), t('It #.', logChange(q))];
    case 'leaderCommit':
      return [t('Are more entries committed?'), commitAnswer(q, passed)];
    case 'snapshotNeeded':
      return [
        t('Does # need the snapshot?', to),
        t(passed ? 'It lacks entry # of term #.' : 'It already has entry # of term #.', q.index, q.theirs),
      ];
    case 'granted':
      return [t('Did # say yes?', from), t('voteGranted is #.', String(passed))];
    case 'newVote':
      return [t('Is this a new vote?'), t('# has already counted #.', to, from)];
    case 'votes':
      return [t('Does # have enough votes?', to), tally(q.majorities)];
    case 'progress':
      return [
        t('Does # learn more about #’s log?', to, from),
        t(
          'matchIndex #, nextIndex #.',
          change(q.matchBefore, q.matchAfter),
          change(q.nextBefore, q.nextAfter),
        ),
      ];
    default:
      return commitCheckText(q, passed, to);
  }
}

/** What a leader checks before it commits an entry. */
function commitCheckText(
  q: Of<'leaderHas' | 'copies' | 'ownTerm' | 'laterEntry'>,
  passed: boolean,
  to: string,
): [question: string, answer: string] {
  switch (q.type) {
    case 'leaderHas':
      return [t('Does the leader have it?'), t('# has no entry # of term #.', to, q.index, q.term)];
    case 'copies':
      return [t('Have enough voters confirmed it?'), t('Confirmed by #', tally(q.majorities))];
    case 'ownTerm':
      return [
        t('Is it from the leader’s own term?'),
        t(
          passed ? 'It is from term #, and # leads term #.' : 'It is from term #, but # leads term #.',
          q.term,
          to,
          q.currentTerm,
        ),
      ];
    case 'laterEntry':
      return [
        t('Does a later entry commit it?'),
        q.index === null
          ? t('# has no entry of its own term yet.', to)
          : t('Entry # is confirmed by #', q.index, tally(q.majorities)),
      ];
  }
}

const change = (before: number, after: number): string =>
  before === after ? t('stays #', before) : `${before} → ${after}`;

function tally(sets: readonly Majority[]): string {
  const counts = sets.map(({ counted, voters }, i) => {
    let share = t('# of #', counted.length, voters.length);
    if (sets.length > 1) share = t(i === 0 ? '# new voters' : '# old voters', share);
    return counted.length > 0 ? t('# (#)', share, tList(counted)) : share;
  });
  return t('#; #.', tList(counts), neededText(sets));
}

function voteAnswer({ votedFor, term }: Of<'voteFree'>, passed: boolean, to: string): string {
  if (votedFor === null) return t('It has not voted in term #.', term);
  const candidate = votedFor === to ? t('itself') : votedFor;
  return t(
    passed ? 'It voted for # in term #, and can repeat that vote.' : 'It voted for # in term #.',
    candidate,
    term,
  );
}

function commitAnswer({ before, after, leaderCommit, lastNew }: Of<'leaderCommit'>, passed: boolean): string {
  if (passed) return t('commitIndex rises from # to #.', before, after);
  return lastNew < leaderCommit
    ? t(
        'leaderCommit is #, but the message ends at index #; commitIndex stays #.',
        leaderCommit,
        lastNew,
        before,
      )
    : t('leaderCommit is #; commitIndex stays #.', leaderCommit, before);
}

function leaderAnswer(
  { leader, heardUs, timeoutUs, timerLeftUs }: Of<'noLeader'>,
  passed: boolean,
  to: string,
): string {
  if (leader === to) return t('It is the leader itself.');
  if (heardUs === null)
    return passed ? t('It is not hearing from one.') : t('It may have heard from one recently.');
  const ago = duration(heardUs);
  const heard =
    leader === null ? t('It may have heard from one # ago', ago) : t('It heard from # # ago', leader, ago);
  if (timerLeftUs === null) return t('#; the minimum election timeout is #.', heard, duration(timeoutUs));
  return timerLeftUs > 0
    ? t(
        '#, and follows it until its own election timer fires, which is due in #.',
        heard,
        duration(timerLeftUs),
      )
    : t('#, and follows it until its own election timer fires, which is due now.', heard);
}

function termAnswer({ theirs, ours, adopts }: Of<'term'>, to: string): string {
  if (theirs === ours) return t('# is in term # too.', to, ours);
  if (theirs < ours) return t('It is for term #, but # is in term #.', theirs, to, ours);
  return adopts
    ? t('# is later than #, so # moves to term #.', theirs, ours, to, theirs)
    : t('It is for term #; # stays in term #.', theirs, to, ours);
}

function logEnds(q: Of<'upToDate'>, isByLength: boolean, to: string): string {
  if (q.ourIndex === 0) return q.theirIndex === 0 ? t('Both logs are empty.') : t('#’s log is empty.', to);
  if (q.theirIndex === 0) return t('It is empty, and #’s ends at index #.', to, q.ourIndex);
  if (q.theirTerm === q.ourTerm)
    return t('Both end in term #: its log at index #, #’s at #.', q.ourTerm, q.theirIndex, to, q.ourIndex);
  return isByLength && q.theirIndex !== q.ourIndex
    ? t('It ends at index #, and #’s at #.', q.theirIndex, to, q.ourIndex)
    : t('It ends in term #, and #’s in term #.', q.theirTerm, to, q.ourTerm);
}

function previousAnswer(q: Of<'previousEntry'>, passed: boolean, from: string): string {
  if (q.index === 0) return t('With no previous entry, any log matches.');
  if (q.ours !== null)
    return passed
      ? t('Its entry # has term #, like #’s.', q.index, q.ours, from)
      : t('Its entry # has term #, but #’s has term #.', q.index, q.ours, from, q.theirs);
  if (passed) return t('Its snapshot covers entry #.', q.index);
  return q.lastIndex === 0
    ? t('It needs entry #, but its log is empty.', q.index)
    : t('It needs entry #, but its log ends at #.', q.index, q.lastIndex);
}

/** What a follower does to its log: `removes entry 3 and appends entries 3–4`. */
export function logChange(q: Of<'noConflict'>): Phrase {
  const last = q.first + q.count - 1;
  const appended = entriesOf(last - q.appended + 1, last);
  if (q.removedFrom === null)
    return q.appended > 0
      ? phraseOf('appends #|follower', appended)
      : phraseOf('already has #', entriesOf(q.first, last));
  const removed = entriesOf(q.removedFrom, q.removedFrom + q.removed - 1);
  return q.appended > 0
    ? phraseOf('removes # and appends #', removed, appended)
    : phraseOf('removes #|follower', removed);
}
