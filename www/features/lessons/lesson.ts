// The guided course: the list of its lessons, and a parser for their texts. lessons/README.md describes the format.

import groups from 'virtual:topics/lessons';
import { type Condition, type ParsedCondition, parseCondition } from '../../run/conditions/conditions.ts';
import {
  errorAt,
  joinParagraphs,
  type NumberedLine,
  parseAt,
  splitAtColon,
  splitAtTime,
} from '../../run/conditions/lines.ts';
import { withoutMarkup } from './markup.ts';
import { ASK, type LessonQuestion, parseQuestion } from './question.ts';
import { FIRST_LOOK, SCREEN_KEYWORDS, type Screen, type ScreenLook, ScreenReader } from './screen.ts';

/** A lesson in the list. */
export interface LessonSummary {
  /** The name of its folder. */
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  readonly steps: number;
}

export const LESSON_GROUPS = groups;

/** All lessons, in order. */
export const LESSONS: readonly LessonSummary[] = groups.flatMap(({ items }) => items);

/** The condition that ends a step. */
export interface Goal extends ParsedCondition {
  /** A description of the condition, for the reader. */
  readonly text: string;
  /** Whether the reader has to make the condition true. Otherwise the run does. */
  readonly isTask: boolean;
  /** The buttons that a task shows. Pressed in this order, they make the condition true. */
  readonly buttons: readonly TaskButton[];
  /** Commands for the reader to choose from, useful or not. A task that has them shows its buttons only as hints. */
  readonly controls: readonly TaskButton[];
  /** Why a move has not completed the task. The first that applies is shown. */
  readonly reasons: readonly TaskReason[];
}

export interface TaskReason {
  /** `null` for always. */
  readonly when: ParsedCondition | null;
  readonly text: string;
}

/** A button with a command. Words in capitals, such as `LEADER`, stand for what the cluster has at that moment. */
export interface TaskButton {
  readonly label: string;
  /** One command per line. */
  readonly command: string;
  /** The button is shown while this condition holds; `null` for always. */
  readonly when: Condition | null;
  /** If the button replays the lesson's run: the time at which it gives the command. `null` for a command at the playhead. */
  readonly replayFromUs: number | null;
}

export interface LessonStep {
  readonly title: string;
  /** One for each paragraph. The last one tells the reader what to do in a task, or asks the question. */
  readonly screens: readonly Screen[];
  /** `null` for a step with a question, and for one that the reader only reads, such as the last one. */
  readonly goal: Goal | null;
  readonly question: LessonQuestion | null;
}

export interface Lesson {
  readonly title: string;
  readonly minutes: number;
  /** The simulated time at which the lesson opens. */
  readonly fromUs: number;
  /** Sources for further reading. */
  readonly reading: readonly (readonly [title: string, address: string])[];
  /** The answers on its subject. */
  readonly answers: readonly (readonly [question: string, slug: string])[];
  readonly steps: readonly LessonStep[];
  /** The logs with which the lesson ends in the view *Ask the logs*, such as `figure-7`; `null` if it does not. */
  readonly endsInLogs: string | null;
  /** The rules that its buttons switch off. */
  readonly rulesOff: readonly string[];
}

/** Splits a text into its head and its steps, which begin with `## `. */
function splitIntoParts(text: string): NumberedLine[][] {
  const parts: NumberedLine[][] = [[]];
  text.split('\n').forEach((line, i) => {
    if (line.startsWith('## ')) parts.push([]);
    parts[parts.length - 1]?.push([i + 1, line.trimEnd()]);
  });
  return parts;
}

/** Parses the text of a lesson. Throws an error message with the number of the wrong line. */
export function parseLesson(text: string): Lesson {
  const [head = [], ...steps] = splitIntoParts(text);
  let title = '';
  let minutes = 0;
  let fromUs = 0;
  let endsInLogs: string | null = null;
  const reading: [string, string][] = [];
  const answers: [string, string][] = [];
  for (const [number, line] of head) {
    const answer = /^see ([\w-]+): (.+)$/.exec(line);
    const link = /^read \[(.+)\]\((https:\S+)\)$/.exec(line);
    if (line.startsWith('# ')) title = line.slice(2);
    else if (/^\d+ min$/.test(line)) minutes = Number.parseInt(line, 10);
    else if (/^from \d+ms$/.test(line)) fromUs = Number.parseInt(line.slice(5), 10) * 1000;
    else if (/^logs \S+$/.test(line)) endsInLogs = line.slice(5);
    else if (link) reading.push([link[1] ?? '', link[2] ?? '']);
    else if (answer) answers.push([answer[2] ?? '', answer[1] ?? '']);
    else if (line !== '')
      throw errorAt(
        number,
        `expected "# TITLE", "N min", "from Nms", "logs NAME", "see SLUG: QUESTION" or "read [WORDS](https://…)"`,
      );
  }
  if (title === '' || minutes === 0 || reading.length === 0 || steps.length < 2)
    throw errorAt(
      1,
      'a lesson needs a title, a length, a source for further reading, and at least two steps',
    );
  const parsed: LessonStep[] = [];
  for (const part of steps) {
    const shown = parsed.at(-1)?.screens.at(-1) ?? FIRST_LOOK;
    const step = parseStep(part, shown, part === steps.at(-1));
    // After a task, the run is the reader's, and no explanation could describe it.
    if (step.question && parsed.some(({ goal }) => goal?.isTask))
      throw errorAt(part[0]?.[0] ?? 0, 'a question must come before the first task');
    parsed.push(step);
  }
  const commands = parsed.flatMap(
    ({ goal }) => goal?.buttons.flatMap(({ command }) => command.split('\n')) ?? [],
  );
  return {
    title,
    minutes,
    fromUs,
    reading,
    answers,
    steps: parsed,
    endsInLogs,
    rulesOff: commands.flatMap((command) => /^off (\S+)$/.exec(command.trim())?.[1] ?? []),
  };
}

const KEYWORD = new RegExp(
  `^(until|task|button|(?:control|explain)(?=.*: )|replay|${SCREEN_KEYWORDS}) (.*)$`,
);

/** The place of the line with which the question of a step begins; the number of lines if it has none. */
function questionStart(lines: readonly NumberedLine[]): number {
  const at = lines.findIndex(([, line], i) => ASK.test(line) && lines[i - 1]?.[1] === '');
  return at < 0 ? lines.length : at;
}

/** `shown` is the screen before this step. */
function parseStep(lines: NumberedLine[], shown: ScreenLook, isLast: boolean): LessonStep {
  const [[first, heading] = [0, '']] = lines;
  const asksAt = questionStart(lines);
  const reader = new ScreenReader(shown);
  let goal: Goal | null = null;
  const buttons: TaskButton[] = [];
  const controls: TaskButton[] = [];
  const reasons: TaskReason[] = [];
  const screens: Screen[] = [];
  for (const [number, line] of joinParagraphs(lines.slice(1, asksAt), KEYWORD)) {
    const [, word, rest = ''] = KEYWORD.exec(line) ?? [];
    if (word === undefined) screens.push(reader.screen(number, line));
    else if (word === 'button' || word === 'replay') buttons.push(parseButton(number, word, rest));
    else if (word === 'control') controls.push(parseButton(number, word, rest));
    else if (word === 'explain') reasons.push(parseReason(number, rest));
    else if (word === 'until' || word === 'task') {
      if (goal !== null) throw errorAt(number, 'a step can have only one "until" or "task"');
      goal = { ...parseGoal(number, rest), isTask: word === 'task', buttons, controls, reasons };
    } else reader.direct(number, word, rest);
  }
  if (goal !== null && isLast) throw errorAt(first, 'the last step cannot have "until" or "task"');
  if ((goal?.isTask ?? false) !== buttons.length > 0)
    throw errorAt(first, 'a task needs at least one "button" or "replay", and only a task has them');
  if (controls.length > 0 && !goal?.isTask) throw errorAt(first, 'only a task can have a "control"');
  if (reasons.length > 0 && !goal?.isTask) throw errorAt(first, 'only a task can have "explain"');
  const last = screens.at(-1);
  if (!last) throw errorAt(first, 'a step needs a paragraph');
  const question = asksAt < lines.length ? parseQuestion(lines.slice(asksAt), last) : null;
  if (question && isLast) throw errorAt(first, 'the last step cannot have a question');
  if (question && goal)
    throw errorAt(first, 'a step with "ask" has no "task", and its "until" follows "ask"');
  return { title: heading.slice(3), screens, goal, question };
}

function parseGoal(number: number, line: string): ParsedCondition & Pick<Goal, 'text'> {
  const [text, condition] = splitAtColon(number, line, 'WORDS: CONDITION');
  return { text, ...parseAt(number, parseCondition, condition) };
}

/** A reason shares two lines with the result of the move. */
const LONGEST_REASON = 110;

function parseReason(number: number, line: string): TaskReason {
  const [condition, text] = splitAtColon(number, line, 'CONDITION: TEXT');
  const { length } = withoutMarkup(text);
  if (length > LONGEST_REASON)
    throw errorAt(
      number,
      `a reason can have at most ${LONGEST_REASON} characters, but this one has ${length}`,
    );
  return { when: condition === 'otherwise' ? null : parseAt(number, parseCondition, condition), text };
}

/** Parses `LABEL: COMMAND when CONDITION` of a button, or `500ms LABEL: COMMAND` of a replay. A control can be either. */
function parseButton(number: number, word: 'button' | 'replay' | 'control', line: string): TaskButton {
  const [replayFromUs, rest] = splitAtTime(line);
  if (word !== 'control' && (replayFromUs === null) === (word === 'replay'))
    throw errorAt(number, 'expected "button LABEL: COMMAND" or "replay 500ms LABEL: COMMAND"');
  const [label, action] = splitAtColon(number, rest, 'LABEL: COMMAND');
  const [command = '', condition] = action.split(' when ');
  return {
    label,
    command: command.replaceAll('; ', '\n'),
    when: condition === undefined ? null : parseAt(number, parseCondition, condition).holds,
    replayFromUs,
  };
}

const TEXTS = import.meta.glob<string>(['../../../lessons/*/lesson.md', '../../../lessons/*/scenario.raft'], {
  query: '?raw',
  import: 'default',
});

/** Loads a lesson and the text of its scenario. Rejects if they cannot be fetched. */
export async function fetchLesson(name: string): Promise<{ lesson: Lesson; scenario: string }> {
  const text = (file: string) =>
    TEXTS[`../../../lessons/${name}/${file}`]?.() ??
    Promise.reject(new Error(`There is no lesson named "${name}".`));
  const [lesson, scenario] = await Promise.all([text('lesson.md'), text('scenario.raft')]);
  return { lesson: parseLesson(lesson), scenario };
}
