// How the values of a scene are written in links and attributes.

import { clampWindow } from '../../diagrams/geometry.ts';
import { type Picture, readFigurePictures } from '../../diagrams/show.ts';
import type { Selection, Ui } from '../../diagrams/types.ts';
import type { Cell } from '../../generated/outlook.ts';
import { PICTURE_LIST } from '../../generated/picture-words.ts';
import type { ReadQuestion } from '../../run/explain/read-reasons.ts';
import { type ServerNames, serverId } from '../../run/scenario/server-names.ts';
import { nearestSpeed, SPEEDS } from './speed.ts';

export interface Format<Value> {
  /** Completes "expected …" in the notice about a damaged field. */
  readonly expected: string;
  /** All valid texts, if they can be listed. */
  readonly choices?: readonly string[];
  /** The words of a list, for completion. */
  readonly words?: readonly string[];
  /** What stands between the items of a value. With it, a `#|` line can have a YAML list. */
  readonly separator?: string;
  /** Writes one item of a YAML list or map. Without it, the value cannot be a map. */
  item?(text: string, key?: string): string;
  /** Whether it can contain an author's words, in which `#` starts no comment. */
  readonly hasFreeText?: boolean;
  /** Returns `undefined` if the text is invalid. `names` can stand for servers, but a value always has `S1`. */
  read(text: string, names?: ServerNames): Value | undefined;
  write(value: Value): string;
}

/** Nobody reads a longer list in an error. */
const MAX_LISTED = 10;

export function oneOf<const Word extends string>(choices: readonly Word[]): Format<Word> {
  const listed = choices.slice(0, MAX_LISTED).join(', ');
  return {
    expected: choices.length > MAX_LISTED ? `a word such as ${listed}` : `one of ${listed}`,
    choices,
    read: (text) => choices.find((word) => word.toLowerCase() === text.trim().toLowerCase()),
    write: (word) => word.toLowerCase(),
  };
}

export function listOf<Item>(item: Format<Item>): Format<readonly Item[]> {
  return {
    expected: item.expected,
    separator: '_',
    read(text) {
      const items = [...new Set(text.split(/_|[,，、;；] ?/))].map((one) => item.read(one));
      return items.every((one) => one !== undefined) ? items : undefined;
    },
    write: (items) => items.map(item.write).join('_'),
  };
}

/** The name of something, such as a lesson. Whoever looks it up checks it. */
export const IDENTIFIER: Format<string> = { expected: 'text', read: (text) => text, write: (text) => text };

export const TEXT: Format<string> = { ...IDENTIFIER, hasFreeText: true };

/** A longer question would push its answer off a phone's first screen. */
export const LONGEST_QUESTION = 200;
export const LONGEST_COMMENT = 600;

/** One line of text, without the characters that XML forbids. */
const oneLine = (longest: number): Format<string> => ({
  ...TEXT,
  read(text) {
    const letters = [...text.replace(/[\s\p{Cc}\p{Cs}\ufffe\uffff]+/gu, ' ').trim()];
    if (letters.length > longest) letters.splice(longest - 1, Infinity, '…');
    return letters.join('');
  },
});

export const QUESTION = oneLine(LONGEST_QUESTION);
export const COMMENT = oneLine(LONGEST_COMMENT);

/** The name alone switches a flag on. */
export const FLAG: Format<boolean> = {
  expected: '1 or 0',
  read(text) {
    if (/^(1|true|)$/i.test(text)) return true;
    return /^(0|false)$/i.test(text) ? false : undefined;
  },
  write: (isOn) => (isOn ? '' : '0'),
};

/** The engine counts in 32 bits, so nine digits always fit. */
export const COUNT: Format<number> = {
  expected: 'a whole number',
  read: (text) => (/^\d{1,9}$/.test(text) ? Number(text) : undefined),
  write: (count) => String(Math.round(count)),
};

/** The variations of a talk, as `talkField` writes them. */
export const TALK: Format<string> = {
  ...IDENTIFIER,
  expected: 'numbers of variations, such as -1_0',
  read: (text) => (/^(?=.)(-?\d{1,9})?(_-?\d{1,9})*$/.test(text) ? text : undefined),
};

/** People count from 1, and arrays from 0. */
export const POSITION: Format<number> = {
  expected: 'a positive integer',
  read: (text) => (/^[1-9]\d{0,3}$/.test(text) ? Number(text) - 1 : undefined),
  write: (index) => String(index + 1),
};

/** In µs. A number without a unit means milliseconds. */
export const TIME: Format<number> = {
  expected: 'a time such as 600ms',
  read(text) {
    const [, number, unit] = /^\s*(\d{0,15}\.?\d{1,20})\s*(ms|s)?\s*$/.exec(text) ?? [];
    if (number === undefined) return undefined;
    return Math.round(Number(number) * (unit === 's' ? 1_000_000 : 1000));
  },
  write: (us) => `${us / 1000}ms`,
};

/** Stands for `at: end` until the scenario is known: see `withEndOf` in scene.ts. */
export const AT_END = Number.MAX_SAFE_INTEGER;

export const MOMENT: Format<number> = {
  expected: TIME.expected,
  read: (text) => (/^\s*end\s*$/i.test(text) ? AT_END : TIME.read(text)),
  write: (us) => (us === AT_END ? 'end' : TIME.write(us)),
};

/** `..`, and what a Chinese keyboard or a word processor makes of it. */
const RANGE_SIGN = /\.\.|。。|…+|[~～–]/;

/** Spells a range with `..`. A hyphen can also be a minus, so it counts only if there is no other sign. */
export const withRangeDots = (text: string): string =>
  text.replace(RANGE_SIGN.test(text) ? RANGE_SIGN : /-(?=[^-]*$)/, '..');

export const CLIP: Format<Ui['window']> = {
  expected: 'a range such as 100ms..500ms',
  separator: '..',
  read(text) {
    const [fromUs, toUs, ...rest] = withRangeDots(text)
      .split('..')
      .map((one) => TIME.read(one));
    if (fromUs === undefined || toUs === undefined || toUs <= fromUs || rest.length > 0) return undefined;
    return { fromUs, toUs };
  },
  write: ({ fromUs, toUs }) => `${TIME.write(fromUs)}..${TIME.write(toUs)}`,
};

/** A range that the space-time diagram can show. */
export const TIME_RANGE: Format<Ui['window']> = {
  ...CLIP,
  read(text) {
    const range = CLIP.read(text);
    return range && clampWindow(range.fromUs, range.toUs);
  },
};

/** A position in {@link SPEEDS}. */
export const SPEED: Format<number> = {
  expected: 'a speed such as 0.1',
  read(text) {
    const [, over, under = '1'] = /^\s*([\d.]+)(?:\s*\/\s*([\d.]+))?\s*[x×]?\s*$/.exec(text) ?? [];
    const speed = Number(over) / Number(under);
    return speed > 0 ? nearestSpeed(speed) : undefined;
  },
  write: (position) => String(SPEEDS[position]),
};

export const PICTURES: Format<readonly Picture[]> = {
  expected: `pictures (${PICTURE_LIST}), each followed by its layers as in “logs indexes”`,
  separator: ' ',
  read: readFigurePictures,
  write: (pictures) => pictures.join(' '),
};

/** Two names of 16 characters, even if each character is a surrogate pair. */
const LONGEST_LINK = 65;

/** A name can contain a dash, so each dash of a link is tried. */
function readLink(text: string, names: ServerNames): Selection | undefined {
  for (const { index } of text.matchAll(/-/g)) {
    const [from, to] = [serverId(text.slice(0, index), names), serverId(text.slice(index + 1), names)];
    if (/^[SC]\d+$/.test(from) && /^[SC]\d+$/.test(to)) return { type: 'link', from, to };
  }
  return undefined;
}

export const SELECTION: Format<Selection> = {
  expected: 'something in this run, such as S2, or S2.3 for an entry',
  read(text, names = []) {
    const [word = '', first, second, round] = text.split('.');
    if (/^round\.\d{1,9}$/.test(text)) return { type: 'round', seq: Number(first) };
    if (/^event\.\d{1,9}$/.test(text)) return { type: 'event', seq: Number(first) };
    if (/^message(\.\d{1,9}){2,3}$/.test(text))
      return {
        type: 'message',
        id: Number(first),
        seq: Number(second),
        ...(round && { round: Number(round) }),
      };
    const id = serverId(word, names);
    const withId = id + text.slice(word.length);
    if (/^S\d+$/.test(withId)) return { type: 'server', id };
    if (/^C\d+$/.test(withId)) return { type: 'client', id };
    if (/^S\d+\.[1-9]\d{0,8}$/.test(withId)) return { type: 'entry', server: id, index: Number(first) };
    return text.length > LONGEST_LINK ? undefined : readLink(text, names);
  },
  write(selection) {
    switch (selection.type) {
      case 'server':
      case 'client':
        return selection.id;
      case 'entry':
        return `${selection.server}.${selection.index}`;
      case 'link':
        return `${selection.from}-${selection.to}`;
      case 'event':
      case 'round':
        return `${selection.type}.${selection.seq}`;
      case 'message':
        return `message.${selection.id}.${selection.seq}${selection.round === undefined ? '' : `.${selection.round}`}`;
    }
  },
};

/** Index 0 stands for the server itself. */
export const CELL: Format<Cell> = {
  expected: 'a server or entry of these logs, such as S2 or S2.3',
  read(text) {
    const [, server, index = 0] = /^S([1-9]\d?)(?:\.(\d{1,3}))?$/.exec(text) ?? [];
    return server === undefined ? undefined : { server: Number(server), index: Number(index) };
  },
  write: ({ server, index }) => (index === 0 ? `S${server}` : `S${server}.${index}`),
};

export const READ: Format<Partial<ReadQuestion>> = {
  expected: 'a client, a server and a key, such as C1.S3.x',
  separator: '.',
  read(text, names = []) {
    const [, client, word, key] = /^(C\d+)(?:\.([^.]+)(?:\.(.+))?)?$/.exec(text) ?? [];
    const server = word && serverId(word, names);
    if (client === undefined || (server && !/^S\d+$/.test(server))) return undefined;
    return { client, ...(server && { server }), ...(key && { key }) };
  },
  write: ({ client = 'C1', server, key }) => [client, server, key].filter(Boolean).join('.'),
};
