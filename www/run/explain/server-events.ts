// Describes events of a server's process, clock and disk.

import type { Event, Write } from '../../generated/engine.ts';
import type { Explanation } from './explanation.ts';
import { entries, list, serverName } from './format.ts';
import { interventionText } from './interventions.ts';
import { ifOn } from './rule-sentences.ts';
import type { RulesOff } from './rules-off.ts';

type DiskEvent = Extract<
  Event,
  {
    type:
      | 'Written'
      | 'Synced'
      | 'SyncClaimed'
      | 'SyncPostponed'
      | 'DiskFull'
      | 'DiskStalled'
      | 'Wiped'
      | 'BackedUp'
      | 'BackupRestored'
      | 'BeganWith'
      | 'Kept';
  }
>;

type ProcessEvent = Extract<
  Event,
  { type: 'Crashed' | 'PoweredOff' | 'Restarted' | 'Frozen' | 'Paused' | 'Resumed' | 'ClockJumped' }
>;

/**
 * Describes what happens to a server: to its process, its machine, its clock or its disk. `isSound`: Raft keeps its promises in this run.
 * `isFreeze`: the event belongs to a machine that stands still.
 */
export function describeServerEvent(
  event: ProcessEvent | DiskEvent,
  off: RulesOff,
  isSound: boolean,
  isFreeze: boolean,
): Explanation {
  const server = serverName(event.server);
  switch (event.type) {
    case 'Crashed':
      return {
        what: `${server} crashed.`,
        why: `The contents of its memory are lost. The operating system still has everything that the server wrote. ${ifOn(off, ['durable-vote'], 'So its term, vote and log survive (Figure 2).')}`,
      };
    case 'PoweredOff':
      return {
        what: `${server} lost power${event.entries === 0 ? '' : ` during a write: ${event.entries === 1 ? 'one entry' : `${event.entries} entries`} of it reached the disk`}.`,
        why: `Data that was written but not synced can be lost. ${ifOn(
          off,
          ['durable-vote', 'synced-vote', 'synced-ack'],
          'This is why a server syncs its vote and its entries before it replies (Figure 2).',
        )}`,
      };
    case 'Restarted':
      return {
        what: `${server} restarted.`,
        why: 'It reads from its disk what is left of its term, vote and log, and starts as a follower. It first syncs what was written but not synced.',
      };
    case 'Frozen':
      return {
        what: `${server}’s machine freezes, and its clock with it.`,
        why: 'This happens when a virtual machine is migrated or suspended. Its timers do not run either.',
      };
    case 'Paused':
      return {
        what: `${server} is paused.`,
        why: isFreeze
          ? 'Its process is suspended without noticing.'
          : 'Its process is suspended without noticing, as in a long garbage collection pause. Its clock keeps running.',
      };
    case 'Resumed':
      return {
        what: `${server} resumed.`,
        why: 'It first handles the timers and disk operations that are due, then the messages that arrived. A leader that was paused may not know yet that it has been replaced.',
      };
    case 'ClockJumped':
      if (isFreeze)
        return {
          what: interventionText(event, true),
          why: 'It was frozen along with the machine. A leader with a lease cannot notice that the lease has expired (thesis 6.4.1).',
        };
      return {
        what: interventionText(event),
        why: `Its timers follow this clock.${isSound ? ' Raft stays safe with any clock error, except for lease reads (thesis 6.4.1).' : ''}`,
      };
    default:
      return describeDisk(event, off);
  }
}

/** Describes the writes and syncs of a server's disk, and the disk's faults. */
function describeDisk(event: DiskEvent, off: RulesOff): Explanation {
  const server = serverName(event.server);
  switch (event.type) {
    case 'Written':
      return {
        what: `${server} writes ${contentOf(event.write)} to its disk.`,
        why: ifOn(
          off,
          ['synced-vote', 'synced-ack'],
          'Replies that depend on this write wait until it is synced (Figure 2).',
        ),
      };
    case 'Synced':
      return {
        what: `${server}’s disk has synced write ${event.through} and all writes before it.`,
        why: off.has('sync-every')
          ? 'A power loss no longer erases them.'
          : 'The server can send the replies that were waiting for it.',
      };
    case 'SyncClaimed':
      return {
        what: `${server}’s disk falsely reports that it has synced write ${event.through} and all writes before it.`,
        why: 'The server believes it and sends the replies that were waiting. A power loss would erase the data that these replies promise.',
      };
    case 'SyncPostponed':
      return {
        what: `${server} relies on write ${event.through} and all writes before it, and syncs them later.`,
        why: 'It sends the replies that were waiting. A power loss would erase the data that these replies promise.',
      };
    case 'DiskFull':
      return {
        what: `${server}’s disk is full, so a write failed.`,
        why: 'A server must not promise what it cannot write, so it stops itself.',
      };
    case 'Wiped':
      return {
        what: `${server} gets an empty disk.`,
        why: 'It has forgotten its term, its vote and its log. Raft assumes that disks keep what they acknowledged (Figure 2): without that, a vote can be given twice, and a committed entry can be lost.',
      };
    case 'BackedUp':
      return {
        what: `${server}’s disk is backed up.`,
        why: 'The backup has everything that the disk has synced so far.',
      };
    case 'BackupRestored':
      return {
        what: `${server} gets an older copy of its disk, with ${contentOf(event.write)}.`,
        why: 'It has forgotten what it has written and promised since then. Raft assumes that disks keep what they acknowledged (Figure 2): without that, a vote can be given twice, and a committed entry can be lost.',
      };
    case 'BeganWith':
      return {
        what: `${server} begins with ${contentOf(event.write)} on its disk.`,
        why: 'The scenario says so. The server starts as if it had restarted: as a follower that does not know which entries are committed.',
      };
    case 'Kept': {
      const { first, entries: kept } = event.append;
      return {
        what:
          kept.length > 0
            ? `${server} has ${entries(first, first + kept.length - 1)} only in memory.`
            : `${server} removes its entries from ${first} onwards, but only in memory.`,
        why: 'Its program has not saved the log. After a crash, the server starts with what is on its disk.',
      };
    }
    case 'DiskStalled':
      return {
        what: interventionText(event),
        why: 'Its current operation, or else the next one, takes this much longer. Replies that depend on it are delayed.',
      };
  }
}

/** What a write contains: `term 2, its vote for S1 and entries 4–5`. */
function contentOf({ hardState, snapshot, append }: Write): string {
  const parts: string[] = [];
  if (hardState) {
    parts.push(`term ${hardState.term}`);
    if (hardState.votedFor !== null) parts.push(`its vote for ${serverName(hardState.votedFor)}`);
  }
  if (append && append.entries.length > 0)
    parts.push(entries(append.first, append.first + append.entries.length - 1));
  if (snapshot) parts.push(`a snapshot through entry ${snapshot.lastIndex}`);
  return list(parts) || 'nothing new';
}
