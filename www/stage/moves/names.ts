// Finds and replaces the servers and clients that a command names.

import { isLink } from '../../base/engine/settings.ts';
import type { Command, Setting } from '../../generated/engine.ts';

export type Rename = (name: string) => string;

/** False for clients, and for the word `leader`, which the engine resolves by itself. */
export const isServerId = (name: string): boolean => name.startsWith('S');

export function namesIn(command: Command): string[] {
  const names: string[] = [];
  renamed(command, (name) => {
    names.push(name);
    return name;
  });
  return names;
}

export function renamed(command: Command, rename: Rename): Command {
  const optional = (name: string | null | undefined): string | null => (name ? rename(name) : null);
  switch (command.type) {
    case 'fault':
    case 'recover':
    case 'isolate':
      return { ...command, servers: command.servers.map(rename) };
    case 'stall':
    case 'clockJump':
    case 'timeout':
    case 'snapshot':
      return { ...command, server: rename(command.server) };
    case 'transfer':
    case 'cut':
    case 'mend':
    case 'plan':
    case 'planAll':
      return { ...command, from: rename(command.from), to: rename(command.to) };
    case 'change':
      return { ...command, servers: command.servers.map(rename), via: optional(command.via) };
    case 'procedure':
    case 'cancel':
      return { ...command, procedure: { ...command.procedure, server: optional(command.procedure.server) } };
    case 'partition':
      return { ...command, groups: command.groups.map((group) => group.map(rename)) };
    case 'operation':
    case 'retry':
      return { ...command, client: rename(command.client), via: optional(command.via) };
    case 'load':
      return {
        ...command,
        client: rename(command.client),
        load: { ...command.load, via: optional(command.load.via) },
      };
    case 'stopLoad':
      return { ...command, client: rename(command.client) };
    case 'set':
      return { ...command, setting: renamedSetting(command.setting, rename) };
    case 'heal':
    case 'handle':
    case 'servers':
    case 'clients':
    case 'steer':
    case 'say':
    case 'note':
    case 'wait':
    case 'end':
      return command;
  }
}

function renamedSetting(setting: Setting, rename: Rename): Setting {
  const { name, scope } = setting;
  if (isLink(scope)) return { ...setting, scope: { from: rename(scope.from), to: rename(scope.to) } };
  return typeof scope === 'string' && name !== 'rule' ? { ...setting, scope: rename(scope) } : setting;
}
