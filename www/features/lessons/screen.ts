// What the stage shows at one time in a lesson: a short text, its pictures, and the log entries that the text is about.

import { isPictureName, type Picture, readFigurePictures, traitsOf } from '../../diagrams/show.ts';
import type { Mark } from '../../diagrams/spotlight.ts';
import { type ParsedCondition, parseCondition, parseTime } from '../../run/conditions/conditions.ts';
import { errorAt, hasContent, parseAt } from '../../run/conditions/lines.ts';
import type { Followed } from '../../stage/panels/stage/sequence-area.ts';
import { withoutMarkup } from './markup.ts';

const HIDEABLE = ['timers', 'term-numbers', 'roles', 'clients', 'heartbeats', 'legend'];

/** What a screen draws. The following screens inherit it. */
export interface ScreenLook {
  readonly pictures: readonly Picture[];
  /** Words of {@link HIDEABLE}, and names of servers and clients. */
  readonly hidden: readonly string[];
  /** The operation or the time range of the sequence diagram or the timeline; `null` for the latest. */
  readonly follow: Exclude<Followed, { readonly seq: number }>;
  /** Whether the same run under Raft is drawn beside a cluster of two-phase commit. */
  readonly isBesideRaft: boolean;
}

export const FIRST_LOOK: ScreenLook = {
  pictures: ['cluster'],
  hidden: [],
  follow: null,
  isBesideRaft: false,
};

/** A pattern for the first words of the lines that describe a screen. A sentence that begins with one of the last three is text. */
export const SCREEN_KEYWORDS =
  'show|mark next|mark|beside(?= raft$)|suppose(?= \\d+ms\\.\\.)|(?:hide|follow|claim)(?!.*[.,?!](?: |$))';

/** A variant of the lesson's run: with more commands at `fromUs`, and played to `toUs`. */
export interface Supposition {
  readonly fromUs: number;
  readonly toUs: number;
  /** One command per line. */
  readonly lines: string;
}

export interface Screen extends ScreenLook {
  readonly text: string;
  /** What the text says about the moment on the screen. Tests check it against the run and the picture. */
  readonly claim: (ParsedCondition & { readonly text: string }) | null;
  /** `null` if the text is about no entry in particular. */
  readonly mark: Mark | null;
  /** The servers whose nextIndex the text is about. */
  readonly nextIndexOf: readonly string[];
  /** What the pictures show instead of the lesson's run. */
  readonly supposed: Supposition | null;
}

/** More characters do not fit into two lines on a projector. */
const LONGEST_TEXT = 130;

/** Makes screens of paragraphs, and of the lines such as `show` and `mark` before them. */
export class ScreenReader {
  #look: ScreenLook;
  #claim: Screen['claim'] = null;
  #mark: Mark | null = null;
  #nextIndexOf: readonly string[] = [];
  #supposed: Supposition | null = null;

  /** `shown` is the screen before. */
  constructor(shown: ScreenLook) {
    this.#look = shown;
  }

  /** Reads a line that begins with one of {@link SCREEN_KEYWORDS}. */
  direct(number: number, word: string, rest: string): void {
    const look = this.#look;
    if (word === 'show')
      this.#look = {
        ...look,
        pictures: parseAt(number, parsePictures, rest),
        follow: null,
        isBesideRaft: false,
      };
    else if (word === 'beside') this.#look = { ...look, isBesideRaft: true };
    else if (word === 'hide') this.#look = { ...look, hidden: parseAt(number, parseHidden, rest) };
    else if (word === 'follow') this.#look = { ...look, follow: parseAt(number, parseFollow, rest) };
    else if (word === 'suppose') this.#supposed = parseAt(number, parseSupposition, rest);
    else if (word === 'claim') this.#claim = { text: rest, ...parseAt(number, parseCondition, rest) };
    else if (word === 'mark next') this.#nextIndexOf = parseAt(number, parseServers, rest);
    else this.#mark = parseAt(number, parseMark, rest);
  }

  screen(number: number, text: string): Screen {
    const { length } = withoutMarkup(text);
    if (length > LONGEST_TEXT)
      throw errorAt(
        number,
        `a paragraph can have at most ${LONGEST_TEXT} characters, but this one has ${length}`,
      );
    const screen = {
      ...this.#look,
      text,
      claim: this.#claim,
      mark: this.#mark,
      nextIndexOf: this.#nextIndexOf,
      supposed: this.#supposed,
    };
    [this.#claim, this.#mark, this.#nextIndexOf, this.#supposed] = [null, null, [], null];
    return screen;
  }
}

/** Parses the words after `show`. Throws an error message if they are wrong. */
function parsePictures(text: string): readonly Picture[] {
  const pictures = readFigurePictures(text) ?? [];
  const names = pictures.filter(isPictureName);
  const most = names.includes('cluster') && !names.some((name) => traitsOf(name).fillsStage) ? 2 : 1;
  if (names.length === 0 || names.length > most)
    throw new Error(`expected "cluster", one other picture such as "logs", or both, found "${text}"`);
  return pictures;
}

function parseHidden(text: string): ScreenLook['hidden'] {
  const words = text === 'nothing' ? [] : text.split(' ');
  if (!words.every((word) => HIDEABLE.includes(word) || /^[SC]\d+$/.test(word)))
    throw new Error(
      `expected "nothing", or any of ${HIDEABLE.join(', ')} and names such as S4, found "${text}"`,
    );
  return words;
}

function parseFollow(text: string): ScreenLook['follow'] {
  const [, client, nth = 1] = /^(C\d)(?: ([1-9]\d*))?$/.exec(text) ?? [];
  if (client) return { client, nth: Number(nth) };
  const [fromUs = 0, toUs = 0] = /^(\w+)\.\.(\w+)$/.exec(text)?.slice(1).map(parseTime) ?? [];
  if (fromUs < toUs) return { fromUs, toUs };
  throw new Error(`expected an operation such as "C1 2", or times such as "400ms..450ms", found "${text}"`);
}

function parseSupposition(text: string): Supposition {
  const [, from = '0ms', to = '0ms', commands = ''] = /^(\w+)\.\.(\w+) (.+)$/.exec(text) ?? [];
  const [fromUs, toUs] = [parseTime(from), parseTime(to)];
  if (fromUs < toUs) return { fromUs, toUs, lines: commands.replaceAll('; ', '\n') };
  throw new Error(`expected times and a command, such as "400ms..450ms crash S1", found "${text}"`);
}

/** Parses the words after `mark next`, such as `S4 S5`. Throws an error message if they are wrong. */
export function parseServers(text: string): readonly string[] {
  if (!/^S\d+( S\d+)*$/.test(text)) throw new Error(`expected servers such as "S1 S2", found "${text}"`);
  return text.split(' ');
}

/** Parses the words after `mark`, such as `x=1` or `S4 S5 11..12, S7`. Throws an error message if they are wrong. */
function parseMark(text: string): Mark {
  const marks = text.split(', ').map((part): Mark => {
    const found = /^((?:S\d+ ?)*)(?:(\d+)(?:\.\.(\d+))?|(no-op|\w+=\w+))?$/.exec(part);
    if (!found)
      throw new Error(`expected servers or entries such as "S1 S2", "2..4" or "S1 x=1", found "${part}"`);
    const [, servers, from, to = from, content] = found;
    return (server, entry) =>
      (!servers || servers.split(' ').includes(server)) &&
      (!from || (entry.index >= Number(from) && entry.index <= Number(to))) &&
      (!content || hasContent(entry, content));
  });
  return (server, entry) => marks.some((mark) => mark(server, entry));
}
