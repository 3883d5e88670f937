// Completes the values of a puzzle's fields: the conditions of its goal, its allowed moves, the steps of its solution, and its rule.

import { ALLOWED_KINDS, READ_MODES } from '../../features/puzzles/allowed.ts';
import { RULES } from '../../generated/rules.ts';
import type { ServerNames } from '../../run/scenario/server-names.ts';
import { FIELDS, type Field } from '../../stage/scene/fields.ts';
import { completionsAt, type ScenarioContext } from './grammar.ts';

interface PuzzleWord {
  readonly label: string;
  readonly detail?: string;
  readonly description?: string;
  readonly apply?: string;
}

export interface PuzzleWords {
  readonly options: readonly PuzzleWord[];
  readonly isRequired: boolean;
}

const BUILT_IN = Object.keys(import.meta.glob(['../../../puzzles/*.md', '!**/README.md'])).map((path) =>
  path.replace(/.*\/|\.md$/g, ''),
);

/** The conditions that `expect` lacks, each with an example of what follows it. */
const CONDITIONS: readonly (readonly [label: string, example: string, description: string])[] = [
  ['copies', 'x=1 3+', 'This many logs have the write. 3+ means at least three, and 0 that it is lost.'],
  ['leaders', '2', 'This many running servers act as leader.'],
  ['stuck', '', 'The cluster cannot commit a write, however long it runs.'],
  ['commits', '', 'The cluster can commit writes.'],
  ['crashed', '2', 'This many servers are down.'],
  ['down', 'on S1', 'These servers are down.'],
  ['up', 'on S1', 'These servers are running.'],
  ['some', 'state x=1', 'The condition holds on at least one server.'],
  ['not', 'leader S1', 'The condition does not hold.'],
  ['never', 'leaders 2', 'The condition must not hold at any moment.'],
];
const JOINERS: readonly PuzzleWord[] = [
  { label: 'and', apply: 'and ', description: 'Both conditions must hold after the same move.' },
  { label: 'then', apply: 'then ', description: 'The next condition must hold after a later move.' },
];
const ONCE = { label: 'once', description: 'The reader can make this move only once.' };

const plain = (words: readonly string[]): PuzzleWord[] => words.map((label) => ({ label }));
const wordsIn = (text: string): string[] => text.match(/\S+/g) ?? [];

/** `before` is the value up to the word that is being typed. `null` for a field that is not a puzzle's, or that takes a sentence. */
export function puzzleWords(
  field: Field<unknown>,
  before: string,
  context: ScenarioContext,
  names: ServerNames,
): PuzzleWords | null {
  const { goal, allow, solve, impossible, puzzleName } = FIELDS.puzzle;
  const servers = Array.from({ length: context.servers }, (_, n) => names[n] ?? `S${n + 1}`);
  function inScenario(line: string): PuzzleWords {
    const text = `servers ${names.join(' ') || context.servers}\nstart\n${line}`;
    const { options = [], isRequired = false } = completionsAt(text, text.length, context) ?? {};
    return { options, isRequired };
  }
  if (field === goal) return goalWords(before, servers, inScenario);
  if (field === allow) return allowWords(before, servers);
  if (field === solve) return inScenario(before.replace(/.*[;；]/, ''));
  const isRequired = before.trim() === '';
  if (field === puzzleName) return { options: isRequired ? plain(BUILT_IN) : [], isRequired };
  if (field !== impossible) return null;
  const rules = RULES.map(([label, detail, , description]) => ({ label, detail, description }));
  return { options: isRequired ? rules : [], isRequired };
}

function goalWords(
  before: string,
  servers: readonly string[],
  inScenario: (line: string) => PuzzleWords,
): PuzzleWords {
  const all = wordsIn(before);
  const words = all.slice(
    all.findLastIndex((word) => ['and', 'then', 'not', 'never', 'some'].includes(word)) + 1,
  );
  const expected = inScenario(`expect ${words.map((word) => `${word} `).join('')}`);
  if (words.length === 0) {
    const own = CONDITIONS.map(([label, detail, description]) => ({
      label,
      detail,
      description,
      ...(detail && { apply: `${label} ` }),
    }));
    const others = expected.options.filter(({ label }) => !own.some((one) => one.label === label));
    return { options: [...own, ...others], isRequired: true };
  }
  const [, example] = CONDITIONS.find(([label]) => label === words[0]) ?? [];
  if (example === undefined)
    return expected.isRequired ? expected : { options: [...expected.options, ...JOINERS], isRequired: false };
  const isComplete = words.length > wordsIn(example).length;
  let options: PuzzleWord[] = [];
  if (words.includes('on')) options = plain(servers.filter((id) => !words.includes(id)));
  else if (example.startsWith('on ')) options = [{ label: 'on', apply: 'on ' }];
  return { options: isComplete ? [...options, ...JOINERS] : options, isRequired: !isComplete };
}

function allowWords(before: string, servers: readonly string[]): PuzzleWords {
  const items = before.split(/[,，、]/).map(wordsIn);
  const words = items.at(-1) ?? [];
  if (words.length > 0) {
    const values = words[0] === 'wait' ? ['1s'] : [...servers, ...(words[0] === 'read' ? READ_MODES : [])];
    const options = [...plain(values), ONCE].filter(({ label }) => !words.includes(label));
    return { options, isRequired: false };
  }
  const unused = ALLOWED_KINDS.filter((kind) => !items.some(([first]) => first === kind));
  return { options: plain(unused), isRequired: true };
}
