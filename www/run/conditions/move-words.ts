// Says what the reader did by a command.

import { commandText } from '../../base/engine/engine.ts';
import { scopeText } from '../../base/engine/settings.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Command, Setting } from '../../generated/engine.ts';
import { duration, durationRange } from '../explain/format.ts';
import { isRead } from '../explain/operation.ts';
import { phraseOf } from '../explain/phrases.ts';
import { VERBS, type Verb } from '../explain/verbs.ts';
import { englishName, namesOf } from '../explain/wording.ts';

/** The other verbs that a command begins with add "ed". */
const IRREGULAR: Readonly<Record<string, string>> = {
  cut: 'cut',
  freeze: 'froze',
  let: 'let',
  set: 'set',
  split: 'split',
};

/** The label of a move in the past tense: `crashed #|past`. */
export const pastLabel = (verb: Verb): string =>
  `${VERBS[verb][0].replace(/^\w+/, (word) => IRREGULAR[word] ?? word.replace(/e?$/, 'ed'))}|past`;

const did = (verb: Verb, ...objects: Phrase[]): Phrase => [pastLabel(verb), objects];

/** The words after "You". A command without words of its own is quoted. */
export const movePhrase = (command: Command): Phrase =>
  inWords(command) ?? phraseOf('ran `#`', commandText(command));

export const moveInWords = (command: Command): string => englishName(movePhrase(command));

function inWords(command: Command): Phrase | undefined {
  switch (command.type) {
    case 'fault':
      return did(command.fault, namesOf(command.servers));
    case 'timeout':
      return did('timeout', command.server);
    case 'cut':
    case 'mend':
      return did(command.type, phraseOf('from # to #|link', command.from, command.to));
    case 'operation':
      return phraseOf(isRead(command.operation) ? 'let # read|past' : 'let # write|past', command.client);
    case 'partition':
      return phraseOf('split the network|past');
    case 'isolate':
      return did('splitOff', namesOf(command.servers));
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
      return phraseOf('told # to transfer leadership to #', command.from, command.to);
    case 'snapshot':
      return phraseOf('told # to take a snapshot', command.server);
    case 'change':
      return phraseOf('asked to #', [VERBS[command.change][0], [namesOf(command.servers)]]);
    case 'set':
      return settingInWords(command.setting);
    default:
      return undefined;
  }
}

const SETTING_NOUNS: Partial<Record<Setting['name'], string>> = {
  latency: translatable('the latency'),
  'election-timeout': translatable('the election timeout'),
  fsync: translatable('the fsync time'),
  'max-entries': translatable('the batch size'),
};

function settingInWords({ name, scope, value }: Setting): Phrase | undefined {
  if (name === 'pre-vote' && !scope)
    return phraseOf(value === 'on' ? 'switched PreVote on' : 'switched PreVote off');
  const noun = SETTING_NOUNS[name];
  const isTime = typeof value === 'object';
  if (!noun || (isTime && value.rare)) return undefined;
  const what = scope ? phraseOf('# of #|setting', phraseOf(noun), scopeText(scope)) : phraseOf(noun);
  return phraseOf(
    'set # to #|past',
    what,
    isTime ? durationRange([value.minUs, value.maxUs]) : String(value),
  );
}
