// Finds out whether a run begins with logs that no Raft reaches.

import type { DiskLogs } from '../../generated/outlook.ts';

/** A note about the logs with which a run begins. `null` if they can arise, or if that is not decided. */
export async function noteOnBeginning(
  { question, gap }: DiskLogs,
  signal: AbortSignal,
): Promise<string | null> {
  // One leader can have written logs that differ only in length. So most runs need not load the answers.
  const longest = question.logs.reduce((a, b) => (b.length > a.length ? b : a));
  if (gap !== null || question.logs.every((log) => log.every((term, i) => term === longest[i]))) return null;
  const { answers } = await import('../../base/engine/outlook.ts');
  const origin = await (await answers()).origin(question, signal);
  const note = 'Raft cannot produce this run’s initial logs';
  switch (origin.type) {
    case 'Story':
      return origin.needsLaterTerm ? `${note} by term ${question.term}.` : null;
    case 'NoRun':
      return `${note} by term ${origin.byTerm}.`;
    case 'NoVotes':
      return `${note}: the leader of term ${origin.term} cannot have had a majority.`;
    case 'Broken':
      return `${note}.`;
    case 'NotDecided':
      return null;
  }
}
