// Says what the reader did by a command.

import { commandText } from '../engine/engine.ts';
import { duration, list } from '../explain/format.ts';
import { isRead } from '../explain/operation.ts';
import type { Command, FaultName, Setting } from '../generated/engine.ts';

const FAULT_VERBS: Partial<Record<FaultName, string>> = {
  crash: 'crashed',
  restart: 'restarted',
  pause: 'paused',
  resume: 'resumed',
  'power-off': 'powered off',
  'power-on': 'powered on',
};

/** The words after "You". A command that only the workbench offers is quoted. */
export const deedOf = (command: Command): string => inWords(command) ?? `ran \`${commandText(command)}\``;

function inWords(command: Command): string | undefined {
  switch (command.type) {
    case 'fault': {
      const did = FAULT_VERBS[command.fault];
      return did && `${did} ${list(command.servers)}`;
    }
    case 'timeout':
      return `let ${command.server} time out`;
    case 'cut':
      return `cut the link from ${command.from} to ${command.to}`;
    case 'mend':
      return `repaired the link from ${command.from} to ${command.to}`;
    case 'operation':
      return `let ${command.client} ${isRead(command.operation) ? 'read' : 'write'}`;
    case 'partition':
      return 'split the network';
    case 'heal':
      return 'healed the network';
    case 'clockJump':
      return `set ${command.server}'s clock ${command.us < 0 ? 'back' : 'ahead'} by ${duration(Math.abs(command.us))}`;
    case 'transfer':
      return `told ${command.from} to hand over to ${command.to}`;
    case 'snapshot':
      return `told ${command.server} to take a snapshot`;
    case 'change': {
      const servers = list(command.servers);
      if (command.change === 'remove') return `asked to remove ${servers}`;
      const role = { add: 'a voter', learner: 'a learner', voters: 'the voters' }[command.change];
      return `asked to make ${servers} ${role}`;
    }
    case 'set':
      return settingInWords(command.setting);
    default:
      return undefined;
  }
}

function settingInWords(setting: Setting): string | undefined {
  switch (setting.name) {
    case 'latency': {
      const link = setting.link ? ` from ${setting.link.from} to ${setting.link.to}` : '';
      return `set the latency${link} to ${range(setting.value)}`;
    }
    case 'election-timeout':
      return `set the election timeout to ${range(setting.value)}`;
    case 'fsync':
      return `made fsync take ${range(setting.value)}`;
    case 'max-entries':
      return `set the batch size to ${setting.value}`;
    case 'pre-vote':
      return `switched PreVote ${setting.value}`;
    default:
      return undefined;
  }
}

const range = ({ minUs, maxUs }: { minUs: number; maxUs: number }): string =>
  minUs === maxUs ? duration(minUs) : `between ${duration(minUs)} and ${duration(maxUs)}`;
