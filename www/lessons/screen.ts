// What the stage shows at one time in a lesson: a short text, its pictures, and the log entries that the text is about.

import type { LogCell } from '../generated/engine.ts';
import { errorAt, hasContent, parseAt } from './lines.ts';
import { type Picture, readPictures } from './pictures.ts';

/** Whether a text is about this entry of a server's log. */
export type Mark = (server: string, entry: LogCell) => boolean;

export interface Screen {
  readonly text: string;
  readonly pictures: readonly Picture[];
  /** `null` if the text is about no entry in particular. */
  readonly mark: Mark | null;
  /** The servers whose nextIndex the text is about. */
  readonly nextIndexOf: readonly string[];
}

/** More characters do not fit into two lines on a projector. */
const LONGEST_TEXT = 130;

/** Makes screens of paragraphs, and of the lines `show` and `mark` before them. */
export class ScreenReader {
  #pictures: readonly Picture[];
  #mark: Mark | null = null;
  #nextIndexOf: readonly string[] = [];

  /** `shown` are the pictures of the screen before. */
  constructor(shown: readonly Picture[]) {
    this.#pictures = shown;
  }

  /** Reads a line that begins with `show`, `mark next` or `mark`. */
  direct(number: number, word: string, rest: string): void {
    if (word === 'show') this.#pictures = parseAt(number, parsePictures, rest);
    else if (word === 'mark next') this.#nextIndexOf = parseAt(number, parseServers, rest);
    else this.#mark = parseAt(number, parseMark, rest);
  }

  screen(number: number, text: string): Screen {
    const { length } = text.replace(/[*`]/g, '');
    if (length > LONGEST_TEXT)
      throw errorAt(number, `a paragraph can have ${LONGEST_TEXT} characters, this one has ${length}`);
    const screen = { text, pictures: this.#pictures, mark: this.#mark, nextIndexOf: this.#nextIndexOf };
    [this.#mark, this.#nextIndexOf] = [null, []];
    return screen;
  }
}

/** Parses the words after `show`. Throws an error message if they are wrong. */
function parsePictures(text: string): readonly Picture[] {
  const pictures = readPictures(text);
  if (pictures === undefined)
    throw new Error(
      `expected "cluster", one of "logs", "terms", "space-time" and "reads", or both, or "costs", found "${text}"`,
    );
  return pictures;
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
