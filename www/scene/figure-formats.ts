// How the fields of a figure are written. What only the run can tell, such as whether a command is valid, is checked when the figure opens.

import { wordsOf } from '../diagrams/show.ts';
import { type Format, RANGE_SIGN } from './formats.ts';

/** The diagrams have room for a name of this many characters. */
export const LONGEST_NAME = 16;
/** Some labels are short phrases. */
const LONGEST_LABEL = 40;
/** More than there are labels, or servers, clients and regions. */
const MAX_TEXTS = 500;
/** Each button is checked again after every event. */
const MAX_BUTTONS = 50;
/** In characters. That is room for several commands with a sentence each. */
const LONGEST_BUTTON = 2000;

type Texts = Readonly<Record<string, string>>;

export function someOf<const Word extends string>(choices: readonly Word[]): Format<readonly Word[]> {
  return {
    expected: `any of ${choices.join(', ')}`,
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
  if (items.length > MAX_TEXTS) return undefined;
  const texts = new Map<string, string>();
  for (const item of items) {
    const stated = KEY.exec(item)?.[0];
    const key = stated ?? keyAt?.(texts.size);
    const written = stated === undefined ? item : item.slice(stated.length + 1);
    const text = written.trim().replace(/\\([\\,，、;；=＝])/g, '$1');
    if (!key || text === '' || [...text].length > longest || texts.has(key.trim())) return undefined;
    texts.set(key.trim(), text);
  }
  return Object.fromEntries(texts);
}

export const LABELS: Format<Texts> = {
  expected: `up to ${MAX_TEXTS} labels of at most ${LONGEST_LABEL} characters, such as “leader=primary, follower=replica”`,
  read: (text) => readTexts(text, LONGEST_LABEL),
  write: (texts) =>
    Object.entries(texts)
      .map(([key, text]) => `${key}=${escaped(text)}`)
      .join(', '),
};

export const NAMES: Format<Texts> = {
  expected: `up to ${MAX_TEXTS} names of at most ${LONGEST_NAME} characters, such as “A, B, C” or “S1=leader, C1=client”`,
  read: (text) => readTexts(text, LONGEST_NAME, (i) => `S${i + 1}`),
  write(names) {
    const isInOrder = Object.keys(names).every((id, i) => id === `S${i + 1}`);
    return isInOrder ? Object.values(names).map(escaped).join(', ') : LABELS.write(names);
  },
};

/** `nth` counts the client's operations from 1. */
export const FOLLOW: Format<{ readonly client: string; readonly nth: number }> = {
  expected: 'a client and the number of one of its operations, such as “C1 2”',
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

export const BUTTONS: Format<readonly FigureButton[]> = {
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

/** The engine parses `from` and `to`, because it knows the unit of each setting. `setting` can end with a server: `fsync S3`. */
export const SLIDER: Format<{ readonly setting: string; readonly from: string; readonly to: string }> = {
  expected: 'a numeric setting and a range, such as “election-timeout 20ms..600ms” or “servers 3..9”',
  read(text) {
    const [, setting, from, to] =
      /^([a-z-]+(?: S\d+)?)\s+(\S{1,20}) ?\.\. ?(\S{1,20})$/.exec(text.trim().replace(RANGE_SIGN, '..')) ??
      [];
    return setting && from && to ? { setting, from, to } : undefined;
  },
  write: ({ setting, from, to }) => `${setting} ${from}..${to}`,
};
