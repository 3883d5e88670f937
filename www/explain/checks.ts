// Puts the checks of Figure 2 into words. The engine has made each comparison, and reports its values and its result.

import type { CheckQuestion, Majority, RaftCheck, Role } from '../generated/engine.ts';
import { duration, entries, list } from './format.ts';
import { neededText } from './quorum.ts';

type Of<T extends CheckQuestion['type']> = Extract<CheckQuestion, { type: T }>;

/** `to` is the server that checks, and `from` is the sender of the message. */
export interface Parties {
  readonly from: string;
  readonly to: string;
}

export const roleName = (role: Role): string => (role === 'preCandidate' ? 'pre-candidate' : role);

export function checkText(check: RaftCheck, { from, to }: Parties): [question: string, answer: string] {
  const { question: q, passed } = check;
  switch (q.type) {
    case 'member':
      return [`Is ${from} a member?`, `It is not in ${to}’s configuration.`];
    case 'noLeader':
      return [`Is ${to} leaderless?`, leaderAnswer(q, passed, to)];
    case 'term':
      return ['Is the message’s term current?', termAnswer(q, to)];
    case 'voteFree':
      return [
        `Is ${to}’s vote still free?`,
        q.votedFor === null
          ? `It has not voted in term ${q.term}.`
          : `It voted for ${q.votedFor === to ? 'itself' : q.votedFor} in term ${q.term}${passed ? ', and can repeat that vote' : ''}.`,
      ];
    case 'voter':
      return [`Is ${to} a voter?`, 'Its own configuration does not list it as one.'];
    case 'upToDate':
      return [`Is ${from}’s log at least as up to date?`, logEnds(q, check.rule === 'term-before-index', to)];
    case 'role':
      return [`Is ${to} a ${roleName(q.needed)}?`, `It is ${passed ? 'still ' : ''}a ${roleName(q.role)}.`];
    case 'previousEntry':
      return [`Does ${to} have the previous entry?`, previousAnswer(q, passed, from)];
    case 'noConflict':
      return ['Is its log free of conflicts?', `It ${logChange(q)}.`];
    case 'leaderCommit':
      return [
        'Are more entries committed?',
        passed
          ? `commitIndex rises from ${q.before} to ${q.after}.`
          : `leaderCommit is ${q.leaderCommit}${q.lastNew < q.leaderCommit ? `, but the message ends at index ${q.lastNew}` : ''}; commitIndex stays ${q.before}.`,
      ];
    case 'snapshotNeeded':
      return [
        `Does ${to} need the snapshot?`,
        `It ${passed ? 'lacks' : 'already has'} entry ${q.index} of term ${q.theirs}.`,
      ];
    case 'granted':
      return [`Did ${from} say yes?`, `voteGranted is ${passed}.`];
    case 'newVote':
      return ['Is this a new vote?', `${to} has already counted ${from}.`];
    case 'votes':
      return [`Does ${to} have enough votes?`, tally(q.majorities)];
    case 'progress':
      return [
        `Does ${to} learn more about ${from}’s log?`,
        `matchIndex ${change(q.matchBefore, q.matchAfter)}, nextIndex ${change(q.nextBefore, q.nextAfter)}.`,
      ];
    case 'leaderHas':
      return ['Does the leader have it?', `${to} has no entry ${q.index} of term ${q.term}.`];
    case 'copies':
      return ['Have enough voters confirmed it?', `Confirmed by ${tally(q.majorities)}`];
    case 'ownTerm':
      return [
        'Is it from the leader’s own term?',
        `It is from term ${q.term}, ${passed ? 'and' : 'but'} ${to} leads term ${q.currentTerm}.`,
      ];
    case 'laterEntry':
      return [
        'Does a later entry commit it?',
        q.index === null
          ? `${to} has no entry of its own term yet.`
          : `Entry ${q.index} is confirmed by ${tally(q.majorities)}`,
      ];
  }
}

const change = (before: number, after: number): string =>
  before === after ? `stays ${before}` : `${before} → ${after}`;

function tally(sets: readonly Majority[]): string {
  const counts = sets.map(({ counted, voters }, i) => {
    const kind = sets.length > 1 ? ` ${i === 0 ? 'new' : 'old'} voters` : '';
    return `${counted.length} of ${voters.length}${kind}${counted.length > 0 ? ` (${list(counted)})` : ''}`;
  });
  return `${counts.join(' and ')}; ${neededText(sets)}.`;
}

function leaderAnswer(
  { leader, heardUs, timeoutUs, timerLeftUs }: Of<'noLeader'>,
  passed: boolean,
  to: string,
): string {
  if (leader === to) return 'It is the leader itself.';
  if (heardUs === null)
    return passed ? 'It is not hearing from one.' : 'It may have heard from one recently.';
  const heard = leader === null ? 'may have heard from one' : `heard from ${leader}`;
  if (timerLeftUs !== null) {
    const when = timerLeftUs > 0 ? `in ${duration(timerLeftUs)}` : 'now';
    return `It ${heard} ${duration(heardUs)} ago, and follows it until its own election timer fires, which is due ${when}.`;
  }
  return `It ${heard} ${duration(heardUs)} ago; the minimum election timeout is ${duration(timeoutUs)}.`;
}

function termAnswer({ theirs, ours, adopts }: Of<'term'>, to: string): string {
  if (theirs === ours) return `${to} is in term ${ours} too.`;
  if (theirs < ours) return `It is for term ${theirs}, but ${to} is in term ${ours}.`;
  return adopts
    ? `${theirs} is later than ${ours}, so ${to} moves to term ${theirs}.`
    : `It is for term ${theirs}; ${to} stays in term ${ours}.`;
}

function logEnds(q: Of<'upToDate'>, isByLength: boolean, to: string): string {
  if (q.ourIndex === 0) return q.theirIndex === 0 ? 'Both logs are empty.' : `${to}’s log is empty.`;
  if (q.theirIndex === 0) return `It is empty, and ${to}’s ends at index ${q.ourIndex}.`;
  if (q.theirTerm === q.ourTerm)
    return `Both end in term ${q.ourTerm}: its log at index ${q.theirIndex}, ${to}’s at ${q.ourIndex}.`;
  return isByLength && q.theirIndex !== q.ourIndex
    ? `It ends at index ${q.theirIndex}, and ${to}’s at ${q.ourIndex}.`
    : `It ends in term ${q.theirTerm}, and ${to}’s in term ${q.ourTerm}.`;
}

function previousAnswer(q: Of<'previousEntry'>, passed: boolean, from: string): string {
  if (q.index === 0) return 'With no previous entry, any log matches.';
  if (q.ours !== null)
    return `Its entry ${q.index} has term ${q.ours}, ${passed ? `like ${from}’s` : `but ${from}’s has term ${q.theirs}`}.`;
  if (passed) return `Its snapshot covers entry ${q.index}.`;
  return `It needs entry ${q.index}, but its log ${q.lastIndex === 0 ? 'is empty' : `ends at ${q.lastIndex}`}.`;
}

/** What a follower does to its log: `removes entry 3 and appends entries 3–4`. */
export function logChange(q: Of<'noConflict'>): string {
  const last = q.first + q.count - 1;
  const changes: string[] = [];
  if (q.removedFrom !== null)
    changes.push(`removes ${entries(q.removedFrom, q.removedFrom + q.removed - 1)}`);
  if (q.appended > 0) changes.push(`appends ${entries(last - q.appended + 1, last)}`);
  return list(changes) || `already has ${entries(q.first, last)}`;
}
