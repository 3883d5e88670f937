// Says what becomes of an entry of a run, and why.

import type { FateLabel } from '../../base/translations/fates.ts';
import { t } from '../../base/translations/t.ts';
import type { EntryFate, FateReason } from '../../generated/outlook.ts';
import { serverName } from './format.ts';
import { tList } from './in-language.ts';

/** `#` stands for the answer's rule, or else for its servers. */
export const FATE_REASONS: Readonly<Record<FateReason, FateLabel>> = {
  Committed: 'It has reached a majority, and is committed.',
  AllWinnersHaveIt: 'Every server that can still win an election has it.',
  Rivals: '# can win an election without it.',
  SeveralElections: 'A server without it can win after a leader has truncated other logs.',
  PartialReplication:
    'The logs have it in different entries, so a server that receives only part of a leader’s log can win without it.',
  NotSynced: 'Too few disks have synced it, so it can be lost in a power failure.',
  NoWinnerHasIt: 'No server that has it can win an election any more.',
  InNoLog: 'No log has it any more.',
  Overtaken: 'It reached the log after a newer request from the same client, so the servers skip it.',
  NeverAppended: 'No leader has accepted it.',
  RequestInFlight: 'The request is still on its way.',
  UnsyncedWrites: 'A power failure could leave a log partly overwritten.',
  EntriesInFlight: 'Entries from # are still on their way, and may change who can win.',
  OldLeader: '# still leads an earlier term, and its entries may change who can win.',
  OldCandidate: 'Delayed votes may still make # the leader of an earlier term.',
  ChangingMembers: 'The servers may disagree on who votes, because of a membership change.',
  RuleOff: 'Raft’s guarantees need the rule #, which was switched off.',
  LyingDisk:
    'Servers here acknowledge data that is not synced, so a power failure can lose even a committed write.',
  ReplacedDisk: 'A disk was erased or replaced, and Raft’s guarantees assume that disks keep their data.',
  ImpossibleLogs: 'Raft cannot produce these logs.',
  OtherProtocol: 'These servers do not run the built-in Raft.',
};

/** For an entry's card, which says elsewhere why an entry is committed. `null` if the question does not apply. */
export function whatBecomesOf(answer: EntryFate | null): { verdict: string; why: string } | null {
  if (answer === null || answer.reason === 'OtherProtocol') return null;
  if (answer.reason === 'Committed') return { verdict: t('It is safe.'), why: '' };
  const why = t(FATE_REASONS[answer.reason], answer.rule ?? tList(answer.servers.map(serverName), 'or'));
  switch (answer.fate) {
    case 'Safe':
      return { verdict: t('It is safe.'), why: t('# Safe is not the same as committed.', why) };
    case 'CanBeLost':
      return { verdict: t('It can still go either way.'), why };
    case 'WillBeLost':
      return { verdict: t('It will be lost.'), why };
    case null:
      return { verdict: t('There is no verdict.'), why };
  }
}
