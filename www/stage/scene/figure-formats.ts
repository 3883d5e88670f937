// How the fields of a figure are written. What only the run can tell, such as whether a command is valid, is checked when the figure opens.

import { wordsOf } from '../../diagrams/show.ts';
import { serverId } from '../../run/scenario/server-names.ts';
import { type Format, withRangeDots } from './formats.ts';

/** The diagrams have room for a name of this many characters. */
export const LONGEST_NAME = 16;
/** Some labels are sentences. */
const LONGEST_LABEL = 120;
/** More than there are labels, and more than there are servers, clients and regions. */
const MAX_TEXTS = { labels: 1000, names: 500 };
/** Each button is checked again after every event. */
const MAX_BUTTONS = 50;
/** In characters. That is room for several commands with a sentence each. */
const LONGEST_BUTTON = 2000;

type Texts = Readonly<Record<string, string>>;

export function someOf<const Word extends string>(choices: readonly Word[]): Format<readonly Word[]> {
  return {
    expected: `any of ${choices.join(', ')}`,
    words: choices,
    separator: ' ',
    read(text) {
      const words = [...new Set(wordsOf(text))] as Word[];
      return words.every((word) => choices.includes(word)) ? words : undefined;
    },
    write: (words) => words.join(' '),
  };
}

const escaped = (text: string): string => text.replace(/[\\,，、;；=＝]/g, '\\$&');

/** The key of an item. The full-width equals sign can also be part of a name, so it counts only after an ASCII key. */
const KEY = /^[^\\=]*(?==)|^[\s!-[\]-~]+(?=＝)/;

/** The key of a label can have escapes too. In a list of names, such an item is a name without a key. */
const ESCAPED_KEY = /^(?:\\.|[^\\=])*(?==)/;

const unescaped = (text: string): string => text.trim().replace(/\\([\\,，、;；=＝])/g, '$1');

/** Commas always separate items. `、` and semicolons can also be part of a text, as in `S1=甲、乙` or `A;B, C`. */
function itemsOf(list: string): string[] {
  const items = list.match(/(?:\\.|[^,，、;；])+/g) ?? [];
  const withKeys = items.filter((item) => KEY.test(item)).length;
  if (withKeys === items.length || (withKeys === 0 && !list.includes(', '))) return items;
  return list.match(/(?:\\.|[^,，])+/g) ?? [];
}

/** Reads `key=text, key=text`. A backslash escapes the next character. `keyAt` gives the key of an item that has none. */
function readTexts(list: string, longest: number, keyAt?: (i: number) => string): Texts | undefined {
  const items = itemsOf(list.trim());
  if (items.length > (keyAt ? MAX_TEXTS.names : MAX_TEXTS.labels)) return undefined;
  const texts = new Map<string, string>();
  for (const item of items) {
    const stated = KEY.exec(item)?.[0] ?? (keyAt ? undefined : ESCAPED_KEY.exec(item)?.[0]);
    const key = stated ?? keyAt?.(texts.size);
    const written = stated === undefined ? item : item.slice(stated.length + 1);
    const text = unescaped(written);
    if (!key || text === '' || [...text].length > longest || texts.has(unescaped(key))) return undefined;
    texts.set(unescaped(key), text);
  }
  return Object.fromEntries(texts);
}

const TEXTS_IN_YAML = {
  separator: ', ',
  hasFreeText: true,
  // An item of a list can bring its own key, as in `[S1=leader]`.
  item: (text: string, key?: string) =>
    key ? `${escaped(key)}=${escaped(text)}` : escaped(text).replace('\\=', '='),
};

export const LABELS: Format<Texts> = {
  ...TEXTS_IN_YAML,
  expected: `up to ${MAX_TEXTS} labels of at most ${LONGEST_LABEL} characters, such as “leader=primary, follower=replica”`,
  read: (text) => readTexts(text, LONGEST_LABEL),
  write: (texts) =>
    Object.entries(texts)
      .map(([key, text]) => `${escaped(key)}=${escaped(text)}`)
      .join(', '),
};

export const NAMES: Format<Texts> = {
  ...TEXTS_IN_YAML,
  expected: `up to ${MAX_TEXTS} names of at most ${LONGEST_NAME} characters, such as “A, B, C” or “S1=leader, C1=client”`,
  read(text, names = []) {
    const texts = readTexts(text, LONGEST_NAME, (i) => `S${i + 1}`);
    return (
      texts && Object.fromEntries(Object.entries(texts).map(([key, name]) => [serverId(key, names), name]))
    );
  },
  write(names) {
    const isInOrder = Object.keys(names).every((id, i) => id === `S${i + 1}`);
    return isInOrder ? Object.values(names).map(escaped).join(', ') : LABELS.write(names);
  },
};

/** `nth` counts the client's operations from 1. */
export const FOLLOW: Format<{ readonly client: string; readonly nth: number }> = {
  expected: 'a client and the number of one of its operations, such as “C1 2”',
  separator: ' ',
  read(text) {
    const [, client, nth = 1] = /^(C\d)(?:[\s,，、]+([1-9]\d{0,5}))?$/.exec(text.trim()) ?? [];
    return client === undefined ? undefined : { client, nth: Number(nth) };
  },
  write: ({ client, nth }) => `${client} ${nth}`,
};

export interface FigureButton {
  readonly label: string;
  /** What follows the label, as in a lesson: `crash LEADER when not crashed 2+`. Or a preset: `preset etcd`. */
  readonly action: string;
}

const LABELLED_IN_YAML = {
  separator: '\n',
  hasFreeText: true,
  item: (text: string, label?: string) => (label ? `${label}: ${text}` : text),
};

export const BUTTONS: Format<readonly FigureButton[]> = {
  ...LABELLED_IN_YAML,
  expected: `a label and a command on each line, such as “Crash the leader: crash leader” (up to ${MAX_BUTTONS} lines of ${LONGEST_BUTTON} characters)`,
  read(text) {
    const buttons: FigureButton[] = [];
    for (const line of text.match(/\S.*/g) ?? []) {
      if (buttons.length === MAX_BUTTONS || line.length > LONGEST_BUTTON) return undefined;
      // The label ends at the last colon that is not quoted.
      const [, label, action] = /^(.{1,80})(?:: |：)((?:[^"]|"[^"]*")+)$/.exec(line.trim()) ?? [];
      if (!label || !action) return undefined;
      buttons.push({ label, action: action.trim() });
    }
    return buttons;
  },
  write: (buttons) => buttons.map(({ label, action }) => `${label}: ${action}`).join('\n'),
};

/** More versions of a run would not fit on a screen. */
const MAX_CASES = 5;

export const CASES: Format<readonly FigureButton[]> = {
  ...LABELLED_IN_YAML,
  expected: `2 to ${MAX_CASES} lines, each with a label and a change, such as “With PreVote: set pre-vote on”`,
  read(text) {
    const cases = BUTTONS.read(text);
    // A figure's text is read line by line, so only the plan can tell that a second case is missing.
    return cases && cases.length <= MAX_CASES ? cases : undefined;
  },
  write: BUTTONS.write,
};

export interface SliderRange {
  readonly label?: string;
  /** It can end with a server: `fsync S3`. */
  readonly setting: string;
  /** Whether the slider moves only the upper end of the setting's range. */
  readonly isMax?: boolean;
  /** The engine parses these, because it knows the unit of each setting. */
  readonly from: string;
  readonly to: string;
}

/** A single `max` is the slider's own word, even if a server has that name. */
const SLIDER_RANGE = /^([a-z-]+)(?: (\S+))??( max)?\s+(\S{1,20}) ?\.\. ?(\S{1,20})$/;

export const SLIDER: Format<SliderRange> = {
  ...LABELLED_IN_YAML,
  expected: 'a numeric setting and a range, such as “election-timeout 20ms..600ms” or “Size: servers 3..9”',
  read(text, names = []) {
    const [, label, range = ''] = /^(?:(.{1,80})(?:: |：))?(.*)$/s.exec(text.trim()) ?? [];
    const [, name, word, max, from, to] = SLIDER_RANGE.exec(withRangeDots(range.trim())) ?? [];
    const server = word && serverId(word, names);
    if (!name || !from || !to || (server && !/^S\d+$/.test(server))) return undefined;
    const setting = server ? `${name} ${server}` : name;
    return { ...(label && { label }), setting, ...(max && { isMax: true }), from, to };
  },
  write: ({ label, setting, isMax, from, to }) =>
    `${label ? `${label}: ` : ''}${setting}${isMax ? ' max' : ''} ${from}..${to}`,
};

const PARTS = [
  'timers',
  'term-numbers',
  'roles',
  'servers',
  'clients',
  'heartbeats',
  'changes',
  'legend',
  'arrows',
  'rules',
  'what-if',
  'heading',
  'footnotes',
];

export const HIDE: Format<readonly string[]> = {
  expected: `parts such as ${PARTS.slice(0, 8).join(', ')}, or servers and clients such as S3 and C1`,
  words: PARTS,
  separator: ' ',
  read(text, names = []) {
    const words = [
      ...new Set(wordsOf(text).map((word) => (PARTS.includes(word) ? word : serverId(word, names)))),
    ];
    const isPart = (word: string) => PARTS.includes(word) || /^[SC][1-9]\d{0,2}$/.test(word);
    return words.every(isPart) ? words : undefined;
  },
  write: (words) => words.join(' '),
};
