// Whether a leader waits for its own disk, and not for its followers.

import { settingValue } from '../../../base/engine/settings.ts';
import type { Claim } from '../claims.ts';
import { serverName } from '../format.ts';
import { isMajority } from '../quorum.ts';
import type { NarrationWriter } from './narration.ts';

interface LeadersEntry {
  readonly leader: number;
  readonly index: number;
  readonly term: number;
  /** Whether the leader sends it only from its disk, which does not have it yet. */
  readonly isUnsent: boolean;
}

/** Whether the leader's disk is what keeps it from committing an entry that these servers have on disk. */
export function waitsForOwnDisk(
  { cluster, script }: NarrationWriter,
  { leader, isUnsent }: LeadersEntry,
  onDisk: readonly string[],
  atUs: number,
): boolean {
  const name = serverName(leader);
  if (onDisk.includes(name) || !cluster.sideOf(name).canCommit) return false;
  if (isUnsent || settingValue(script.settingsAt(atUs), 'storage') === 'blocking') return true;
  return !isMajority(cluster.count(onDisk, name)) && isMajority(cluster.count([...onDisk, name], name));
}

export const unsynced = ({ leader, index, term }: LeadersEntry): Claim => ({
  type: 'unsynced',
  names: [serverName(leader)],
  entry: { index, term },
});
