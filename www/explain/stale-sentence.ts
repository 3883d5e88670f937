// Puts a stale read and its cause into words.

import type { Statement } from './claims.ts';
import { readClaims } from './claims.ts';
import type { StaleAnswer } from './stale-answer.ts';

const STALE_ANSWERS = { behind: 'stale-read', replaced: 'read-round', lease: 'lease-drift' } as const;

/** What a stale read answered, and in a second sentence why. A server that has stopped since then is told in the past tense. */
export function staleSentence(
  answer: StaleAnswer,
  hasStopped = false,
): Statement & { readonly aside: string } {
  const { server, key, way, value, current, cause } = answer;
  const [finds, returns] = hasStopped ? ['found', 'answered'] : ['finds', 'answers'];
  const answers = value === null ? `${finds} no ${key}` : `${returns} ${value}`;
  const truth = `${key} ${cause === null ? 'should be' : 'is already'} ${current ?? 'deleted'}`;
  return {
    text: `${server} ${answers}, but ${truth}.`,
    aside: causeSentence(hasStopped ? { ...answer, cause: null } : answer),
    actors: hasStopped ? [] : [server],
    claims: readClaims(key, cause?.kind === 'lease'),
    way,
    explainedIn: STALE_ANSWERS[cause?.kind ?? 'behind'],
  };
}

function causeSentence({ client, server, key, current, cause }: StaleAnswer): string {
  switch (cause?.kind) {
    case undefined:
      return `A client was told that ${key} is ${current ?? 'deleted'} before ${client} asked.`;
    case 'behind':
      return cause.leader === null
        ? `${server} answers from its own copy, which lacks the newest write.`
        : `${server} is cut off from the leader ${cause.leader} and answers from its own stale copy.`;
    case 'replaced':
      return `${server} ${cause.isCutOff ? 'is cut off and ' : ''}does not know that ${replacement(cause.successor)}.`;
    case 'lease':
      return cause.isClockBehind
        ? `${server}’s clock is behind, so it still trusts its lease after ${replacement(cause.successor)}.`
        : `${server} still trusts its lease after ${replacement(cause.successor)}.`;
  }
}

const replacement = (successor: string | null): string =>
  successor === null ? 'it has been replaced' : `${successor} has replaced it`;
