// The logs with which *Ask the logs* begins, and the address that leads to them again.

import type { DiskLogs } from '../../../generated/outlook.ts';
import { PROMPT_NAMES, type Prompt } from '../explain/prompts.ts';
import { isCut } from '../explain/table.ts';
import { FIGURES, PUZZLES } from '../logs/prepared.ts';
import { MOST_SERVERS, readLogs } from '../logs/read.ts';
import { logsInAddress } from '../logs/write.ts';
import type { Answered, Asking, Exercise, LogsAddress } from './asking.ts';
import { joinAddress, splitAddress } from './query.ts';

/** The questions of an address that names none. */
const THREE_QUESTIONS = ['win', 'safe', 'arise'] as const;

export const BLANK: Asking = {
  source: 'own',
  asked: { logs: [[], [], []], learners: [], term: 0 },
  gap: null,
  puzzle: 0,
  exercise: null,
  cursor: null,
  typing: 'cell',
  field: null,
  earlier: [],
  showsStory: false,
  notice: '',
};

export function exerciseOf([first, ...others]: readonly Prompt[]): Exercise | null {
  return first ? { prompts: [first, ...others], chosen: [], guess: null, phase: 'open' } : null;
}

/** A text that cannot be read stays in the field, with its error. */
function fromText(text: string): Asking {
  const read = readLogs(text);
  if ('error' in read) return { ...BLANK, field: { text, read, switched: [] } };
  // The page's own links have one digit for each term, so that needs no notice.
  const readings = read.readings.filter(({ about }) => about !== 'digits');
  const notice = readings.map(({ sentence }) => sentence).join(' ');
  const { logs, firstIndex, names } = read;
  return { ...BLANK, notice, asked: { ...BLANK.asked, logs, firstIndex, names } };
}

export const fromFigure = (figure: keyof typeof FIGURES): Asking => ({
  ...fromText(FIGURES[figure]),
  source: figure,
});

/** After the last puzzle comes the first. */
export function fromPuzzle(position: number): Asking {
  const puzzle = (position + PUZZLES.length) % PUZZLES.length;
  const { logs, prompt } = PUZZLES[puzzle] ?? PUZZLES[0];
  return { ...fromText(logs), source: 'puzzle', puzzle, exercise: exerciseOf([prompt]) };
}

export interface RunLogs extends DiskLogs {
  readonly names: readonly string[];
  readonly down: readonly number[];
}

export function fromRun({ question, indices, gap, names, down }: RunLogs): Asking {
  const { length } = question.logs;
  // The records of two-phase commit have no terms.
  const logs = question.logs.map((log) => (gap?.because === 'OtherProtocol' ? [] : log));
  if (length <= MOST_SERVERS)
    return { ...BLANK, source: 'run', asked: { ...question, logs, indices, names, down }, gap };
  const notice = `Your run has ${length} servers but only nine fit, so this is the paper’s Figure 7.`;
  return { ...fromFigure('figure-7'), notice };
}

export function fromAddress({ logs, ask }: LogsAddress, disks: () => RunLogs): Asking {
  const { names, down, ...parts } = splitAddress(logs);
  let asking = fromName(parts.logs.trim(), disks);
  if (down.length > 0) asking = withDown(asking, down);
  if (names.length > 0)
    asking = { ...asking, asked: { ...asking.asked, names: names.slice(0, asking.asked.logs.length) } };
  return ask === null || asking.field !== null ? asking : { ...asking, exercise: exerciseOf(promptsIn(ask)) };
}

/** Marks exactly these servers as down, as far as they exist. */
export function withDown(asking: Asking, servers: readonly number[] = []): Asking {
  const down = asking.asked.logs.map((_, row) => row + 1).filter((server) => servers.includes(server));
  return { ...asking, asked: { ...asking.asked, down } };
}

function fromName(logs: string, disks: () => RunLogs): Asking {
  const name = logs.toLowerCase();
  if (name === 'figure-7' || name === 'figure-8') return fromFigure(name);
  const puzzle = /^puzzle(?:-([1-9]\d*))?$/.exec(name);
  if (puzzle) return fromPuzzle(Number(puzzle[1] ?? 1) - 1);
  if (logs !== '') return fromText(logs);
  const run = fromRun(disks());
  if (run.gap !== null || run.asked.logs.some(({ length }) => length > 0)) return run;
  return {
    ...fromFigure('figure-7'),
    notice: 'Your run has no entries yet, so this is the paper’s Figure 7.',
  };
}

/** Unknown words ask all three questions, so that a slip of the pen gives no answer away. */
export function promptsIn(ask: string): Prompt[] {
  const named = PROMPT_NAMES.filter((name) => ask.toLowerCase().split(/\W+/).includes(name));
  return (named.length > 0 ? named : THREE_QUESTIONS).map((about) => ({ about }));
}

export function addressOf({ source, asked, gap, puzzle, exercise }: Asking): LogsAddress {
  if (source === 'puzzle') return { logs: joinAddress(`puzzle-${puzzle + 1}`, asked), ask: null };
  // The address of a run without entries would open Figure 7.
  const isEmpty = gap === null && asked.logs.every(({ length }) => length === 0);
  const logs = source === 'own' || isEmpty ? logsInAddress(asked) : source === 'run' ? '' : source;
  return {
    logs: joinAddress(logs, asked),
    ask: exercise?.prompts.map(({ about }) => about).join('-') ?? null,
  };
}

export const termsOf = (asked: Asking['asked']): string => joinAddress(logsInAddress(asked), asked);

/** The address for others. It needs the run only if the terms alone would get other answers, or other indexes. */
export function sharedAddress(
  { source, asked, gap, address }: Answered,
  ask: LogsAddress['ask'],
): LogsAddress {
  if (source === 'puzzle') return { logs: ask === null ? termsOf(asked) : address.logs, ask: null };
  const isPlain = gap === null && asked.learners.length === 0 && !isCut(asked);
  return { logs: source === 'run' && isPlain ? termsOf(asked) : address.logs, ask };
}
