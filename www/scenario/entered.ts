// Makes commands from what a reader has entered into fields. The engine parses each text.

import { type Field, parseValue } from '../engine/engine.ts';
import type { Command } from '../generated/engine.ts';

/** Commands, or the sentence that says why a field gives none. */
export type Entered = readonly Command[] | string;

/** The number in a field. Only a field that `isSigned` takes a negative one. */
export type ReadNumber = (field: Field, text: string, isSigned?: boolean) => number;

const EXAMPLES: Readonly<Record<Field, string>> = {
  time: 'a time, such as 50ms',
  share: 'a percentage, such as 10%',
  rate: 'a bandwidth, such as 100kB/s',
  number: 'a whole number, such as 10',
  rare: 'a time and a percentage, such as 500ms 1%',
};

/** Says that a field cannot hold this text. */
export const refusalOf = (field: Field, text: string): string =>
  `Enter ${EXAMPLES[field]}, instead of “${text.trim().slice(0, 40)}”.`;

/** The commands that `make` builds, unless a field that it reads has no number. */
export function entered(make: (read: ReadNumber) => readonly Command[]): Entered {
  let refusal: string | undefined;
  const commands = make((field, text, isSigned = false) => {
    const value = parseValue(field, text);
    if (typeof value === 'number' && (isSigned || value >= 0)) return value;
    refusal ??= refusalOf(field, text);
    return 0;
  });
  return refusal ?? commands;
}
