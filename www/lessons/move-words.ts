// Says what the reader did by a command.

import { commandText } from '../engine/engine.ts';
import { scopeText } from '../engine/settings.ts';
import { duration, list } from '../explain/format.ts';
import { isRead } from '../explain/operation.ts';
import type { Command, Setting } from '../generated/engine.ts';
import { type Verb, verbText } from '../moves/verbs.ts';

/** The other verbs that a command begins with add "ed". */
const IRREGULAR: Readonly<Record<string, string>> = {
  cut: 'cut',
  freeze: 'froze',
  let: 'let',
  set: 'set',
  split: 'split',
};

const did = (verb: Verb, ...objects: string[]): string =>
  verbText(verb, ...objects).replace(/^\w+/, (word) => IRREGULAR[word] ?? word.replace(/e?$/, 'ed'));

/** The words after "You". A command without words of its own is quoted. */
export const moveInWords = (command: Command): string =>
  inWords(command) ?? `ran \`${commandText(command)}\``;

function inWords(command: Command): string | undefined {
  switch (command.type) {
    case 'fault':
      return did(command.fault, list(command.servers));
    case 'timeout':
      return did('timeout', command.server);
    case 'cut':
    case 'mend':
      return did(command.type, `from ${command.from} to ${command.to}`);
    case 'operation':
      return `let ${command.client} ${isRead(command.operation) ? 'read' : 'write'}`;
    case 'partition':
      return 'split the network';
    case 'isolate':
      return did('splitOff', list(command.servers));
    case 'heal':
      return did('heal');
    case 'clockJump':
      return did(
        command.us < 0 ? 'clockBack' : 'clockForward',
        command.server,
        duration(Math.abs(command.us)),
      );
    // A server can refuse the next three.
    case 'transfer':
      return `told ${command.from} to ${verbText('transfer', command.to)}`;
    case 'snapshot':
      return `told ${command.server} to take a snapshot`;
    case 'change':
      return `asked to ${verbText(command.change, list(command.servers))}`;
    case 'set':
      return settingInWords(command.setting);
    default:
      return undefined;
  }
}

const SETTING_NOUNS: Partial<Record<Setting['name'], string>> = {
  latency: 'the latency',
  'election-timeout': 'the election timeout',
  fsync: 'the fsync time',
  'max-entries': 'the batch size',
};

function settingInWords({ name, scope, value }: Setting): string | undefined {
  if (name === 'pre-vote' && !scope) return `switched PreVote ${value}`;
  const noun = SETTING_NOUNS[name];
  const isTime = typeof value === 'object';
  if (!noun || (isTime && (value.minUs !== value.maxUs || value.rare))) return undefined;
  return `set ${noun}${scope ? ` of ${scopeText(scope)}` : ''} to ${isTime ? duration(value.minUs) : value}`;
}
