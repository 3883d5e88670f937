// What the stage shows at one time in a lesson: a short text, its pictures, and the log entries that the text is about.

import type { LogCell } from '../generated/engine.ts';

/** `terms` are logs whose entries show only their term. `indexes` adds the leader's nextIndex and matchIndex to the logs, `values` what each server stores. */
const PICTURES = ['cluster', 'logs', 'terms', 'space-time', 'reads', 'indexes', 'values'] as const;
export type Picture = (typeof PICTURES)[number];

/** Whether a text is about this entry of a server's log. */
export type Mark = (server: string, entry: Pick<LogCell, 'index' | 'text'>) => boolean;

export interface Screen {
  readonly text: string;
  readonly pictures: readonly Picture[];
  /** `null` if the text is about no entry in particular. */
  readonly mark: Mark | null;
}

/** More characters do not fit into two lines on a projector. */
export const LONGEST_TEXT = 130;

/** Parses the words after `show`. Throws an error message if they are wrong. */
export function parsePictures(text: string): readonly Picture[] {
  if (!/^(cluster|(cluster )?((logs|terms)( indexes)?|logs values|space-time|reads))$/.test(text))
    throw new Error(
      `expected "cluster", one of "logs", "terms", "space-time" and "reads", or both, found "${text}"`,
    );
  return PICTURES.filter((picture) => text.split(' ').includes(picture));
}

/** Parses the words after `mark`, such as `x=1` or `S4 S5 11..12, S7`. Throws an error message if they are wrong. */
export function parseMark(text: string): Mark {
  const marks = text.split(', ').map((part): Mark => {
    const found = /^((?:S\d+ ?)*)(?:(\d+)(?:\.\.(\d+))?|(no-op|\w+=\w+))?$/.exec(part);
    if (!found)
      throw new Error(`expected servers or entries such as "S1 S2", "2..4" or "S1 x=1", found "${part}"`);
    const [, servers, from, to = from, content] = found;
    return (server, entry) =>
      (!servers || servers.split(' ').includes(server)) &&
      (!from || (entry.index >= Number(from) && entry.index <= Number(to))) &&
      (!content || entry.text === content);
  });
  return (server, entry) => marks.some((mark) => mark(server, entry));
}
