// Whether a run keeps to the Raft of the paper. The simulator also has what the thesis and real systems add.

import { hasCommand, timedSettings } from '../../base/engine/scenario.ts';
import type { SettingName } from '../../base/engine/settings.ts';
import type { Command, Scenario } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';

/** These change the protocol, and their defaults are the paper's. The other settings tune it, or describe networks, disks and clients. */
// biome-ignore format: a list
export const PROTOCOL_SETTINGS: readonly SettingName[] = [
  'rule', 'pre-vote', 'check-quorum', 'stickiness', 'follower-timer', 'no-op', 'membership', 'reads', 'forwarding', 'read-forwarding',
  'sync-every',
];

/** Thesis 4.1. The paper changes the voters only by joint consensus, as the command `voters` does. */
function isSingleServerChange(command: Command): boolean {
  if (command.type === 'procedure') return command.procedure.kind !== 'failover';
  return command.type === 'change' && (command.change === 'add' || command.change === 'remove');
}

function isExtension(command: Command): boolean {
  if ('operation' in command)
    return command.operation.type === 'Read' || command.operation.type === 'LeaderWrite';
  if (command.type === 'load') return command.load.acknowledgedByLeader === true;
  return command.type === 'transfer' || command.type === 'recover';
}

/** What a run does anywhere that the paper's Raft does not. */
export function departureFromPaper(scenario: Scenario): 'single-server-changes' | 'other' | null {
  const isChanged = timedSettings(scenario).some(
    ({ setting: { name, value } }) => PROTOCOL_SETTINGS.includes(name) && value !== DEFAULTS[name],
  );
  if (isChanged || scenario.program !== null || hasCommand(scenario, isExtension)) return 'other';
  return hasCommand(scenario, isSingleServerChange) ? 'single-server-changes' : null;
}
