// The names that the condition `seen` knows. A wrong name never occurs, so its `not` would always hold.

import SearchableMap from 'minisearch/SearchableMap';
import type { Body, Event, Note, Packet } from '../../generated/engine.ts';

type EventName = Exclude<
  (Event | Note | Body | Packet)['type'],
  'Raft' | 'TwoPhase' | 'TwoPhaseNoted' | 'ReminderSet' | 'ReminderFired' | 'ProtocolChosen'
>;

/** Compiles only if the list has every name. */
const allNames = <const Names extends readonly EventName[]>(
  names: EventName extends Names[number] ? Names : never,
): readonly string[] => names;

// biome-ignore format: a list of words
export const EVENT_NAMES = allNames([
  'Became', 'VoteGranted', 'PreVoteGranted', 'VoteRefused', 'VoteCounted', 'LeaderKnown', 'Truncated', 'ConfigurationChanged',
  'ChangeRefused', 'AppendRefused', 'Progress', 'QuorumLost', 'TransferStarted', 'TransferRefused', 'TransferAborted', 'Ignored',
  'RequestVote', 'RequestVoteReply', 'PreVote', 'PreVoteReply', 'TimeoutNow', 'AppendEntries', 'AppendEntriesReply', 'InstallSnapshot',
  'InstallSnapshotReply', 'ReadIndex', 'ReadIndexReply', 'Request', 'Query', 'Response', 'Forwarded',
  'Began', 'Crashed', 'PoweredOff', 'Restarted', 'Wiped', 'Recovered', 'Paused', 'Resumed', 'Frozen', 'ClockJumped', 'TimerSet',
  'TimerMoved', 'TimerStopped', 'TimerFired', 'Written', 'Synced', 'SyncClaimed', 'SyncPostponed', 'DiskFull', 'DiskStalled', 'Committed',
  'Restored', 'Applied', 'Noted', 'Sent', 'Duplicated', 'Delivered', 'Lost', 'Planned', 'Held', 'Hastened', 'Queued', 'Invoked',
  'Returned', 'Ordered', 'OrderLost', 'Partitioned', 'ClientsAdded', 'ServersAdded', 'Healed', 'LinkCut', 'LinkMended', 'SettingChanged',
  'Said', 'Ended', 'BackedUp', 'BackupRestored', 'BeganWith', 'Kept', 'Steered',
]);

const MOST_TYPOS = 3;

/** The name that an author probably meant. */
export function nearestEventName(name: string): string | undefined {
  const names = SearchableMap.from(
    EVENT_NAMES.map((known): [string, string] => [known.toLowerCase(), known]),
  );
  const found = [...names.fuzzyGet(name.toLowerCase(), MOST_TYPOS).values()];
  return found.sort(([, a], [, b]) => a - b)[0]?.[0];
}
