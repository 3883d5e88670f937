// Short forms of the commands that the page gives most often.

import type { SettingName } from '../../base/engine/settings.ts';
import type { Command, Operation, Scope } from '../../generated/engine.ts';
import type { FaultName } from '../../generated/faults.ts';
import type { SettingValues } from '../../generated/settings.ts';

type Names = readonly string[];

export const HEAL: Command = { type: 'heal' };

export const fault = (name: FaultName, servers: Names): Command => ({ type: 'fault', fault: name, servers });

export const partition = (...groups: readonly Names[]): Command => ({ type: 'partition', groups });

/** Changes a setting for one server, link or rule, or else for all. */
export const set = <N extends SettingName>(
  name: N,
  value: SettingValues[N],
  scope: Scope | null = null,
): Command => ({
  type: 'set',
  setting: { name, scope, value },
});

/** A client begins an operation, at the server `via` or else where it believes the leader to be. */
export const ask = (client: string, operation: Operation, via: string | null = null): Command => ({
  type: 'operation',
  client,
  operation,
  via,
});
