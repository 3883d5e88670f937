// Knows which words can follow each other in a scenario, and what they mean. The editor's completion and help use it. The words, their
// limits and their descriptions come from the tables in scenario/; this file adds only their order, as in docs/scenario.ebnf. The engine's
// parser decides what is correct. This grammar may accept too much, but a test checks that it accepts every shipped scenario.

import { valueText } from '../../base/engine/engine.ts';
import { outlineOf, partOf } from '../../base/engine/outline.ts';
import { KINDS, type Protocol, type Statement } from '../../generated/engine.ts';
import { FAULTS } from '../../generated/faults.ts';
import { ALIASES, MEASURES, PROPERTIES } from '../../generated/language.ts';
import { RULES } from '../../generated/rules.ts';
import { propertiesOf } from '../../run/explain/properties.ts';
import { EXPECTATIONS } from '../../run/scenario/expectations.ts';
import {
  COMMANDS,
  canBeRare,
  EXPERIMENT_WORDS,
  HEADERS,
  OPERATIONS,
  SETTINGS,
} from '../../run/scenario/language.ts';
import { isAvailable, kindsOf } from '../../run/scenario/vocabulary.ts';
import { STEP_HELP, withIds } from './step-words.ts';

/** A word with its explanation. */
export interface WordHelp {
  readonly label: string;
  /** Example arguments, limits or the default. */
  readonly detail: string;
  readonly description: string;
  /** Whether it is the default value of a setting. */
  readonly isDefault?: boolean;
}

/** The words that can stand at a position in the text. */
export interface Completions {
  /** The offset at which the word at this position begins. */
  readonly from: number;
  readonly word: string;
  /** The words before it in the same statement. */
  readonly words: readonly string[];
  readonly options: readonly WordHelp[];
  /** Whether another word must follow. Otherwise the statement can end here. */
  readonly isRequired: boolean;
}

/** The facts about the current run that determine some of the completions. */
export interface ScenarioContext {
  readonly servers: number;
  readonly clients: number;
  readonly atUs: number;
}

/** Whether the values of a header are a kind with its limits, such as `number 1 9`, and not a list of words. */
const isLimited = ([first = '']: readonly string[]): boolean => /^(number|text)$/.test(first);

/**
 * The grammar of a statement, in the notation of docs/scenario.ebnf. A word in capitals is a variable, `<name>` refers to another rule,
 * `(a|b)` is a choice, `[a]` is optional, and `a+` repeats.
 */
const GRAMMAR: Readonly<Record<string, string>> = {
  line: 'raft 1 | <header> | <experiment> | set <setting> | (off|on) <rule> | AT <command> | expect <expected> [at TIME] | [try] <step> | case QUOTED [shown] | move-by-move | move',
  step: `(elect|leader) SERVER [(by <participants> | <until>)+] | (timeout SERVER+ | continue | <sending>) [<clause>+]
    | replicate [(<clause> | via SERVER | through NUMBER)+] | [CLIENT] retry [(<clause> | via SERVER | within TIME)+]
    | [CLIENT] <operation> [(<clause> | via SERVER | within TIME | <words>)+]
    | wait TIME [without elections] | start | <command>`,
  sending: `(add|learner|remove|voters) SERVER+ [via SERVER] | (join|retire) SERVER | transfer (LINK | [SERVER] to SERVER)
    | deliver (MESSAGE | <kind> LINK+ | <every>)`,
  clause: 'to <participants> | <until>',
  participants: 'SERVER+ | all | nobody',
  until: `until (received|stored|committed|${KINDS.join('|')})`,
  header: HEADERS.map(({ name, values }) =>
    isLimited(values) ? `${name} ${(values[0] ?? '').toUpperCase()}` : `${name} (${values.join('|')})`,
  ).join('|'),
  disks: 'SERVER+ (term NUMBER [voted-for (SERVER|nobody)] [log (empty|NUMBER+)] | log (empty|NUMBER+))',
  experiment: `vary ((servers|clients|voters|protocol) VALUE+ | rule <rule> VALUE+ | <variable>) | runs NUMBER | measure (${MEASURES.join('|')})`,
  variable: SETTINGS.map(({ name, scope }) => `${name} ${scope.toUpperCase()} VALUE+`).join('|'),
  setting: SETTINGS.map((setting) => {
    const { name, scope, kind, values } = setting;
    const words = kind === 'choice' ? values : [kind.toUpperCase(), ...values.slice(2)];
    const rare = canBeRare(setting) ? '[sometimes RANGE SHARE]' : '';
    const targets = scope.toUpperCase().replace(/\w+/, '$&+').replace('LINK+', 'LINK+|SERVER|CLIENT');
    return `${name} ${targets} (${words.join('|')}) ${rare}`;
  }).join('|'),
  rule: RULES.map(([name]) => name).join('|'),
  command: `(${FAULTS.map(([name]) => name).join('|')}|recover|isolate|timeout|snapshot) SERVER+ | stall SERVER+ TIME
    | clock-jump SERVER+ JUMP | transfer LINK | (cut|mend) LINK+
    | (add|learner|remove|${Object.keys(ALIASES).join('|')}) SERVER [via SERVER]
    | [cancel] ((join|retire) SERVER | failover)
    | voters SERVER+ [via SERVER] | partition <group> (BAR <group>)+ | heal
    | (drop|hold|deliver) <every>
    | (drop|hold|deliver|duplicate) (MESSAGE | <kind> LINK+) | (servers|clients) NUMBER | load CLIENT+ (stop | <load>) | [CLIENT] <operation> ([<words>] <how> | via SERVER <words> [within TIME] | <how> <words>)
    | set <setting> | (off|on) <rule> | say QUOTED [about <subject>+] [while <expected>]
    | note [SERVER | CLIENT | LINK | ENTRIES | entry INDEXES] QUOTED | end`,
  subject: 'SERVER | CLIENT | LINK | ENTRY | entry NUMBER',
  group: '(SERVER|CLIENT)+',
  kind: [...KINDS, 'message'].join('|'),
  every: 'all [<kind>] LINK+',
  operation: '(put PAIR | del KEY) [acknowledged-by leader] | get KEY [<mode>]',
  words: 'as QUOTED',
  mode: 'stale|leader-local|read-index|lease',
  load: `(put|del|get|mixed SHARE) (every TIME [queue NUMBER] | after TIME) [on KEY | of NUMBER keys]
    [acknowledged-by leader] <how>`,
  how: '[via SERVER] [within TIME]',
  expected: `violation <property> | no-violation | linearizable | not-linearizable | leader SERVER | no-leader
    | CLIENT (ok|failed|unknown|open|read KEY|read-nothing) | <fact> [on SERVER+]
    | can-win (SERVER+|nobody) | can-arise | cannot-arise`,
  property: PROPERTIES.join('|'),
  fact: `role (follower|pre-candidate|candidate|leader) | term NUMBER | voted-for (SERVER|nobody) | log (empty | NUMBER+)
    | committed NUMBER | state PAIR | no-state KEY | blocked | not-blocked
    | entry NUMBER (safe|can-be-lost|will-be-lost)`,
};

const TIME = String.raw`(?:\d+(?:\.\d+)?\s*(?:us|ms|s|m|min|h))+`;
const RANGE = `${TIME}(\\.\\.${TIME})?`;

/** The variables of the grammar: their form and their description. */
const VARIABLES: Record<string, readonly [RegExp, string]> = {
  AT: [
    new RegExp(`^@${RANGE}$`),
    'When the command is executed: @ and a number with us, ms, s, m or h. In a range, the seed decides when.',
  ],
  VALUE: [/^\S/, 'The values to try, separated by commas.'],
  SERVER: [
    /^(S\d+(\.\.S\d+)?|leader)$/,
    'A server, or a range of servers: S1..S50. Commands also accept leader: the leader at that time.',
  ],
  CLIENT: [/^C\d(\.\.C\d)?$/, 'A client, or a range of clients: C1..C3.'],
  LINK: [
    /^[\w.-]+<?->[\w.-]+$/,
    'A link between two servers, or a server and a client: -> is one direction, <-> both. An end can be a range or a region, as in europe<->us.',
  ],
  ENTRIES: [/^S\d+:\d+(\.\.\d+)?$/, 'A server and indexes in its log: S2:4 or S2:4..5.'],
  INDEXES: [/^\d+(\.\.\d+)?$/, 'An index or a range: 4 or 4..5.'],
  ENTRY: [/^S\d+:\d+$/, 'A server and an index in its log: S2:4.'],
  MESSAGE: [/^m\d+$/, 'The number of a message in flight.'],
  TIME: [new RegExp(`^${TIME}$`), 'A number with us, ms, s, m or h.'],
  JUMP: [new RegExp(`^[+-]${TIME}$`), 'The size of the jump: + or - and a number with us, ms, s, m or h.'],
  RANGE: [new RegExp(`^${RANGE}$`), 'A range such as 150ms..300ms. A single value sets both ends.'],
  NUMBER: [/^\d+$/, 'A whole number.'],
  SHARE: [/^\d+(\.\d+)?(%|ppm)$/, 'A number with % or ppm.'],
  DRIFT: [/^-?\d+(\.\d+)?(%|ppm)$/, 'A number with % or ppm. A negative number means slower.'],
  RATE: [/^\d+(\.\d+)?[kMG]?(B|bit)\/s$/, 'A number with a unit such as kB/s, MB/s or Mbit/s.'],
  KEY: [/^[\w.-]{1,32}$/, 'Up to 32 ASCII letters, digits, _ . or -.'],
  PAIR: [
    /^[\w.-]{1,32}=[\w.-]{1,32}$/,
    'A key, = and a value, each up to 32 ASCII letters, digits, _ . or -.',
  ],
  QUOTED: [/^"/, 'A quoted string.'],
  TEXT: [/./, 'Text up to the end of the line.'],
  BAR: [/^\|$/, 'Starts the next group.'],
};

/** The help for each word, by its scope and the word. The scope is needed because a setting and a rule can have the same name. */
const HELP = new Map<string, WordHelp>();
const addHelp = (scope: string, label: string, detail: string, description: string): void => {
  HELP.set(`${scope} ${label}`, { label, detail, description });
};
for (const { name, values, initial, description } of [...HEADERS, ...EXPERIMENT_WORDS]) {
  const [form, ...ends] = values;
  const limits = isLimited(values)
    ? `${ends.join('–')}${form === 'text' ? ' characters' : ''}`
    : values.filter((value) => !value.startsWith('<')).join(', ');
  addHelp('', name, initial === '' ? limits : `${limits}, default ${initial}`, description);
}
for (const { name, kind, values, initial, description } of SETTINGS)
  addHelp(
    'set',
    name,
    `${values.slice(0, kind === 'choice' ? 9 : 2).join(kind === 'choice' ? ', ' : '–')}, default ${initial}`,
    description,
  );
for (const [name, section, , description] of RULES)
  for (const word of ['off', 'on']) addHelp(word, name, section, description);
for (const { name, example, description } of COMMANDS) addHelp('@', name, example, description);
for (const [alias, name] of Object.entries(ALIASES)) addHelp('@', alias, 'S6', `Alias for “${name}”.`);
for (const { name, example, description } of OPERATIONS) addHelp('C', name, example, description);
for (const { name, example, description } of EXPECTATIONS) addHelp('expect', name, example, description);
for (const protocol of ['twoPhaseCommit', 'raft'] as const)
  for (const [name, description] of propertiesOf(protocol)) addHelp('violation', name, '', description);
for (const { name, example, description } of [...COMMANDS, ...OPERATIONS])
  addHelp('step', name, example, description);
for (const [name, [example, description]] of Object.entries(STEP_HELP))
  addHelp('step', name, example, description);
addHelp('step', 'move-by-move', '', 'From here on, the stage waits for the reader’s next move.');
addHelp('step', 'move', '', 'The steps up to the next “move” are one move in the stage’s list.');
addHelp(
  'clause',
  'as',
  '"Ann takes the lock"',
  'Pictures and results use these words for the operation, up to 30 characters. The run stays the same.',
);
addHelp('hold', 'all', 'S2->S1', 'Every such message is held, until “deliver all”. A kind can follow.');
addHelp('drop', 'all', 'S2->S1', 'Every such message is lost, until “deliver all”. A kind can follow.');
addHelp(
  'deliver',
  'all',
  'S2->S1',
  'Ends “hold all” and “drop all”, and delivers the held messages in order.',
);
addHelp('', 'raft', '1', 'The format and its version. This line comes first, and may be left out.');
addHelp(
  '',
  'case',
  '"Raft"',
  'Begins one of up to five endings. Each continues the lines above the first case.',
);
addHelp('"', 'shown', '', 'The stage plays this case, instead of the first one.');
addHelp('', 'set', 'loss 10%', 'Changes a setting from the start.');
addHelp('', 'off', 'own-term-commit', 'Switches a rule of the protocol off from the start.');
addHelp('', 'on', 'own-term-commit', 'Switches a rule of the protocol on. Every rule is on by default.');
addHelp(
  '',
  'expect',
  'no-violation',
  'A condition on the result of the run. It is checked at the end, or at a time.',
);

type Pattern =
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'sequence' | 'choice'; readonly parts: readonly Pattern[] }
  | { readonly kind: 'optional' | 'repeated'; readonly part: Pattern };

const patterns = new Map<string, Pattern>();

/** The pattern of a grammar rule. Each rule is parsed once. */
function ruleNamed(name: string): Pattern {
  const pattern =
    patterns.get(name) ?? parseAlternatives(GRAMMAR[name]?.match(/[^\s|()[\]+]+|[|()[\]+]/g) ?? []);
  patterns.set(name, pattern);
  return pattern;
}

/** Parses alternatives up to the closing bracket, and removes their tokens. */
function parseAlternatives(tokens: string[]): Pattern {
  const alternatives: Pattern[][] = [[]];
  let token = tokens.shift();
  for (; token !== undefined && token !== ')' && token !== ']'; token = tokens.shift()) {
    const sequence = alternatives[alternatives.length - 1] as Pattern[];
    if (token === '|') alternatives.push([]);
    else if (token === '+') sequence.push({ kind: 'repeated', part: sequence.pop() as Pattern });
    else if (token === '(') sequence.push(parseAlternatives(tokens));
    else if (token === '[') sequence.push({ kind: 'optional', part: parseAlternatives(tokens) });
    else sequence.push({ kind: 'word', word: token });
  }
  return { kind: 'choice', parts: alternatives.map((parts) => ({ kind: 'sequence', parts })) };
}

/**
 * Matches a pattern against the words from index `at` on, in all possible ways. Calls `onMatch` with the index after each match, and
 * `onEnd` with each word that the pattern expects after the last one.
 */
function match(
  pattern: Pattern,
  words: readonly string[],
  at: number,
  onEnd: (expected: string) => void,
  onMatch: (at: number) => void,
): void {
  const matchPart = (part: Pattern, from: number, then: (at: number) => void) =>
    match(part, words, from, onEnd, then);
  switch (pattern.kind) {
    case 'sequence': {
      const [first, ...parts] = pattern.parts;
      if (first === undefined) onMatch(at);
      else matchPart(first, at, (next) => matchPart({ kind: 'sequence', parts }, next, onMatch));
      break;
    }
    case 'choice':
      for (const part of pattern.parts) matchPart(part, at, onMatch);
      break;
    case 'optional':
      matchPart(pattern.part, at, onMatch);
      onMatch(at);
      break;
    case 'repeated':
      matchPart(pattern.part, at, (next) => {
        onMatch(next);
        matchPart(pattern, next, onMatch);
      });
      break;
    case 'word': {
      const { word } = pattern;
      const actual = words[at];
      if (word.startsWith('<')) matchPart(ruleNamed(word.slice(1, -1)), at, onMatch);
      else if (actual === undefined) onEnd(word);
      else if (VARIABLES[word]?.[0].test(actual) ?? word === actual)
        onMatch(word === 'TEXT' ? words.length : at + 1);
    }
  }
}

/** The words and variables that can follow these words of a statement. The set contains `null` if the statement can end there. */
export function nextWords(words: readonly string[]): Set<string | null> {
  const found = new Set<string | null>();
  match(
    ruleNamed('line'),
    words,
    0,
    (word) => found.add(word),
    (at) => at === words.length && found.add(null),
  );
  return found;
}

/** The completions at an offset of the text; `null` in a comment or a quoted text. */
export function completionsAt(text: string, at: number, context: ScenarioContext): Completions | null {
  const { names: ownNames, protocol, statements, comments } = outlineOf(text);
  if (comments.some(({ from, to }) => from < at && at <= to)) return null;
  const statement = statementAt(statements, at);
  const begun = statement?.words.filter(({ from }) => from < at) ?? [];
  const last = begun.at(-1);
  if (last?.kind === 'text' && (at < last.to || !CLOSED_QUOTATION.test(partOf(text, last)))) return null;
  const word = last && at <= last.to && partOf(text, last) !== '|' ? text.slice(last.from, at) : '';
  const count = begun.length - (word === '' ? 0 : 1);
  const words = statement ? grammarWords(text, statement, count).map((one) => withIds(one, ownNames)) : [];
  const expected = nextWords(words);
  const earlier = statements.filter(({ limit }) => limit < at);
  const isAllowed = contextFilter(earlier, words, protocol);
  const options = [...expected]
    .filter((name) => name !== null)
    .flatMap((name) => optionsFor(name, words, word, context))
    .filter(({ label }) => isAllowed(label))
    .map((option) => ({
      ...option,
      label: option.label.replace(/\bS(\d+)\b/g, (id, n) => ownNames[n - 1] ?? id),
    }));
  return { from: at - word.length, word, words, options, isRequired: !expected.has(null) };
}

/** Help for the word at an offset of the text. For a value, this is the help for the word that it belongs to. */
export function helpAt(text: string, at: number): WordHelp | null {
  const statement = statementAt(outlineOf(text).statements, at);
  if (!statement) return null;
  const words = grammarWords(text, statement, statement.words.filter(({ from }) => from <= at).length);
  for (let n = words.length - 1; n >= 0; n -= 1) {
    const help = helpFor(words[n] ?? '', words.slice(0, n));
    if (help) return help;
  }
  const [label = ''] = words;
  const [form, description = ''] = VARIABLES.AT ?? [];
  return words.length === 1 && form?.test(label) ? { label, detail: '', description } : null;
}

const CLOSED_QUOTATION = /.["'“”‘’«»」』]$/;

const statementAt = (statements: readonly Statement[], at: number): Statement | undefined =>
  statements.find(({ from, limit }) => from <= at && at <= limit);

/** The first words of a statement, spelled as in the grammar. */
export function grammarWords(text: string, { words, body, keyword }: Statement, count = Infinity): string[] {
  const main = words.find(({ kind }, n) => n >= body && kind === 'keyword');
  const spelled: string[] = [];
  for (const [n, word] of words.slice(0, count).entries()) {
    const typed = partOf(text, word);
    if (word.kind === 'time') spelled.push(typed.replace(/^@?\s*/, '@'));
    else if (word.kind === 'text') spelled.push('"');
    else if (word === main && keyword !== '') spelled.push(keyword);
    else if (words[n + 1]?.kind !== 'time') spelled.push(typed); // not the `at` of `at 1s`
  }
  return spelled;
}

function helpFor(word: string, before: readonly string[]): WordHelp | undefined {
  if (word === 'as') return nextWords(before).has(word) ? HELP.get('clause as') : undefined;
  const isInStep = before.length === 0 || beginsStep(before[0] ?? '');
  return HELP.get(`${helpScope(before)} ${word}`) ?? (isInStep ? HELP.get(`step ${word}`) : undefined);
}

/** Whether a statement with this first word is a step wherever it stands. */
const beginsStep = (word: string): boolean => !word.startsWith('@') && !HELP.has(` ${word}`);

/** The scope in `HELP` of a word that follows these words. */
function helpScope(words: readonly string[]): string {
  const last = words[words.length - 1] ?? '';
  if (words.length === 0) return '';
  if (/^(set|off|on)$/.test(last)) return last;
  if (words.length === 1) return last.startsWith('@') ? '@' : last;
  return words.length === 2 && /^C\d$/.test(last) ? 'C' : last;
}

/** The completions for a word or a variable of the grammar. Variables that the author invents, such as a key, have none. */
function optionsFor(
  expected: string,
  words: readonly string[],
  typed: string,
  { servers, clients, atUs }: ScenarioContext,
): WordHelp[] {
  const description = VARIABLES[expected]?.[1];
  const withHelp = (labels: readonly string[]) =>
    labels
      .filter((label) => !words.includes(label))
      .map((label) => ({ label, detail: '', description: description ?? '' }));
  const serverIds = [...names('S', servers), ...(canNameLeader(words) ? ['leader'] : [])];
  const clientIds = names('C', clients);
  switch (expected) {
    case 'AT':
      return [
        { label: `@${valueText('time', atUs)}`, detail: 'the playhead', description: description ?? '' },
      ];
    case 'SERVER':
      return withHelp(serverIds);
    case 'CLIENT':
      return withHelp(clientIds);
    case 'LINK': {
      const links = [...serverIds, ...clientIds].flatMap((from) => linksOf(from, serverIds, clientIds));
      const bothWays = typed.includes('<') && !words.includes('transfer') && !words.includes('vary');
      return withHelp(bothWays ? links.map((link) => link.replace('->', '<->')) : links);
    }
    case 'BAR':
      return [{ label: '|', detail: '', description: description ?? '' }];
  }
  const setting = SETTINGS.find(({ name }) => words.includes(name) && words.includes('set'));
  if (description !== undefined)
    return setting
      ? [{ label: setting.initial, detail: 'default', description: setting.description, isDefault: true }]
      : [];
  const help = helpFor(expected, words);
  return [help ?? { label: expected, detail: '', description: setting?.description ?? '' }];
}

/** Whether `leader` can stand for a server after these words: in a command that can concern a running leader, but not in an expectation. */
const canNameLeader = ([time = '', command = '', ...rest]: readonly string[]): boolean =>
  time.startsWith('@') && !/^(restart|power-on|resume)$/.test(command) && !rest.includes('while');

const names = (letter: string, count: number): string[] =>
  Array.from({ length: count }, (_, n) => `${letter}${n + 1}`);

/** The links from a server or client. There are none between clients. */
const linksOf = (from: string, servers: readonly string[], clients: readonly string[]): string[] =>
  [...servers, ...(from.startsWith('C') ? [] : clients)]
    .filter((to) => to !== from)
    .map((to) => `${from}->${to}`);

/** Lines that are offered again. A preset has a title, which a later one replaces. */
const REPEATED = /^(title|region|begin|set|off|on|vary)$/;

/**
 * Decides which completions fit the protocol and the lines before the statement. Header lines and settings come first, in any order
 * because they can follow a preset. Then come expectations, and either timed commands or steps.
 */
function contextFilter(
  earlier: readonly Statement[],
  words: readonly string[],
  protocol: Protocol,
): (label: string) => boolean {
  if (words.length > 0) {
    const unavailable = [...SETTINGS, ...COMMANDS]
      .filter((word) => !isAvailable(word, protocol))
      .map(({ name }) => name);
    const ownKinds = kindsOf(protocol);
    const foreignKinds: readonly string[] = KINDS.filter((kind) => !ownKinds.includes(kind));
    const last = words[words.length - 1] ?? '';
    const isName = last === 'set' || last.startsWith('@'); // elsewhere the same word can be something else
    const isForeign = (label: string) =>
      foreignKinds.includes(label) || (protocol !== 'raft' && /\bleader\b/.test(label));
    return (label) => !(isName && unavailable.includes(label)) && !isForeign(label);
  }
  const isForked = earlier.some(({ keyword }) => keyword === 'move-by-move');
  const hasTimes = !isForked && earlier.some(({ kind }) => kind === 'command');
  const hasCommands = hasTimes || earlier.some(({ kind }) => kind === 'expectation');
  const hasSteps = isForked || (!hasTimes && earlier.some(({ kind }) => kind === 'step' || kind === 'case'));
  return (label) => {
    if (label === 'raft') return earlier.length === 0;
    if (label === 'case') return !hasTimes && !isForked && protocol === 'raft';
    if (label === 'move') return isForked;
    if (label === 'move-by-move' && isForked) return false;
    if (beginsStep(label)) return !hasTimes && protocol === 'raft' && !/^(cancel|failover)$/.test(label);
    if (hasSteps) return /^(set|off|on|expect|voters|servers|clients)$/.test(label);
    if (label.startsWith('@') || label === 'expect') return true;
    return !hasCommands && (REPEATED.test(label) || earlier.every(({ keyword }) => keyword !== label));
  };
}
