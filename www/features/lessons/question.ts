// A question that the reader answers before the page shows the answer. The lesson does not contain the answer: each option has a
// condition, and the engine checks it.

import { type ParsedCondition, parseCondition } from '../../run/conditions/conditions.ts';
import {
  errorAt,
  joinParagraphs,
  type NumberedLine,
  parseAt,
  splitAtColon,
  splitAtTime,
} from '../../run/conditions/lines.ts';
import { parseServers, SCREEN_KEYWORDS, type Screen, type ScreenLook, ScreenReader } from './screen.ts';

/** What the reader chooses: one outcome, or any number of servers, or of the entries of one server. */
export type QuestionSubject =
  { readonly kind: 'outcome' | 'servers' } | { readonly kind: 'entries'; readonly server: string };

/** Commands that a trial gives. */
export interface TriedCommands {
  /** `null` for the moment of the question. */
  readonly atUs: number | null;
  /** One command per line. */
  readonly lines: string;
}

export interface QuestionOption {
  /** The name of the server, the index of the entry, or the place of the outcome, from 1. */
  readonly id: string;
  /** The number in `id`. The key with this digit chooses the option. */
  readonly number: number;
  readonly label: string;
  /** The commands of its trial. Without any, the trial is the lesson's own run. */
  readonly tried: readonly TriedCommands[];
  /** Where its trial ends, with words for the reader. `null` if no time passes. */
  readonly until: (ParsedCondition & { readonly text: string }) | null;
  /** The option is right if this holds at the end of its trial. */
  readonly condition: ParsedCondition;
  readonly explanation: Screen;
  /** Equal for the options that share a paragraph. The first paragraph has 0. */
  readonly paragraph: number;
}

export interface LessonQuestion {
  readonly subject: QuestionSubject;
  /** In the order in which the page shows them. */
  readonly options: readonly QuestionOption[];
}

/** Whether the next step begins where the question was asked, because every trial leaves the lesson's run. */
export const isRewoundAfter = (question: LessonQuestion | null | undefined): boolean =>
  question?.options.every(({ tried }) => tried.length > 0) ?? false;

/** The line with which a question begins. Any other line that begins with `ask` is text. */
export const ASK = /^ask (?:outcome$|(servers|entries of (S\d+)): (.+)$)/;

const KEYWORD = new RegExp(`^(try|until|option|${SCREEN_KEYWORDS}) (.*)$`);
/** Longer labels do not fit side by side on a phone. */
const LONGEST_LABEL = 32;

/** Parses the lines of a step from its line `ask` on. `shown` is the screen with the question. */
export function parseQuestion(lines: readonly NumberedLine[], shown: ScreenLook): LessonQuestion {
  const [[first, ask] = [0, '']] = lines;
  const [, many, server, ofEach = ''] = ASK.exec(ask) ?? [];
  const subject: QuestionSubject = server
    ? { kind: 'entries', server }
    : { kind: many ? 'servers' : 'outcome' };
  const common: NumberedLine[] = [];
  const blocks: [head: NumberedLine, ...lines: NumberedLine[]][] = [];
  for (const [number, line] of joinParagraphs(lines.slice(1), KEYWORD))
    if (line.startsWith('option ')) blocks.push([[number, line.slice('option '.length)]]);
    else (blocks.at(-1) ?? common).push([number, line]);
  const options = blocks.flatMap(([[number, head], ...own], paragraph) => {
    const named =
      subject.kind === 'outcome'
        ? [parseOutcome(number, head, paragraph)]
        : parseAt(number, subject.kind === 'servers' ? parseServers : parseIndexes, head).map((id) => ({
            id,
            label: subject.kind === 'servers' ? id : `Entry ${id}`,
            condition: parseAt(first, parseCondition, withId(ofEach, id)),
          }));
    return named.map((option): QuestionOption => {
      const body = [...common, ...own].map(([at, line]): NumberedLine => [at, withId(line, option.id)]);
      return {
        ...option,
        ...parseBody(number, body, shown),
        number: Number(option.id.replace('S', '')),
        paragraph,
      };
    });
  });
  if (new Set(options.map(({ id }) => id)).size < Math.max(2, options.length))
    throw errorAt(first, 'a question needs at least two options, and each only once');
  return { subject, options: options.sort((a, b) => a.number - b.number) };
}

/** Parses the lines that hold for the option in line `first`. */
function parseBody(
  first: number,
  lines: readonly NumberedLine[],
  shown: ScreenLook,
): Pick<QuestionOption, 'tried' | 'until' | 'explanation'> {
  const reader = new ScreenReader(shown);
  const tried: TriedCommands[] = [];
  let until: QuestionOption['until'] = null;
  let explanation: Screen | null = null;
  for (const [number, line] of lines) {
    const [, word, rest = ''] = KEYWORD.exec(line) ?? [];
    if (explanation !== null || (word === undefined && number < first))
      throw errorAt(number, 'expected "option"');
    if (word === undefined) explanation = reader.screen(number, line);
    else if (word === 'try') tried.push(parseTried(rest));
    else if (word !== 'until') reader.direct(number, word, rest);
    else if (until === null && number < first) until = parseUntil(number, rest);
    else throw errorAt(number, 'a question can have only one "until", before its options');
  }
  if (explanation === null) throw errorAt(first, 'an option needs a paragraph that explains it');
  if (until === null && tried.length > 0) throw errorAt(first, 'a question with "try" needs "until"');
  return { tried, until, explanation };
}

/** `IT` stands for the server or the index of an option. */
const withId = (text: string, id: string): string => text.replace(/\bIT\b/g, id);

function parseOutcome(
  number: number,
  text: string,
  place: number,
): Pick<QuestionOption, 'id' | 'label' | 'condition'> {
  const [label, condition] = splitAtColon(number, text, 'LABEL: CONDITION');
  const { length } = label.replaceAll('`', '');
  if (length > LONGEST_LABEL)
    throw errorAt(number, `a label can have at most ${LONGEST_LABEL} characters, but this one has ${length}`);
  return { id: String(place + 1), label, condition: parseAt(number, parseCondition, condition) };
}

function parseIndexes(text: string): readonly string[] {
  if (!/^\d+( \d+)*$/.test(text)) throw new Error(`expected indexes such as "2 3", found "${text}"`);
  return text.split(' ');
}

function parseTried(line: string): TriedCommands {
  const [atUs, commands] = splitAtTime(line);
  return { atUs, lines: commands.replaceAll('; ', '\n') };
}

function parseUntil(number: number, line: string): QuestionOption['until'] {
  const [text, condition] = splitAtColon(number, line, 'WORDS: CONDITION');
  return { text, ...parseAt(number, parseCondition, condition) };
}
