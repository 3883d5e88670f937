// Finds out whether a scenario reads.

import { hasCommand } from '../../base/engine/scenario.ts';
import type { Command, Scenario } from '../../generated/engine.ts';
import { isRead } from '../explain/operation.ts';

/** Whether a command makes a client read. */
export function makesClientRead(command: Command): boolean {
  if (command.type === 'load') return command.load.kind === 'get' || command.load.kind === 'mixed';
  return command.type === 'operation' && isRead(command.operation);
}

/** Whether a scenario has reads whose modes can be compared. */
export const hasReads = (scenario: Scenario): boolean =>
  scenario.protocol === 'raft' && hasCommand(scenario, makesClientRead);
