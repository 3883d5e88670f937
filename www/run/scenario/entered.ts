// Makes commands from what a reader has entered into fields. The engine parses each text.

import {
  commandText,
  type Field,
  isParseError,
  isRefusal,
  parseCommands,
  parseValue,
} from '../../base/engine/engine.ts';
import { t, translatable } from '../../base/translations/t.ts';
import type { Command } from '../../generated/engine.ts';

/** Commands, or the sentence that says why a field gives none. */
export type Entered = readonly Command[] | string;

/** The number in a field. Only a field that `isSigned` takes a negative one. */
export type ReadNumber = (field: Field, text: string, isSigned?: boolean) => number;

const EXAMPLES: Readonly<Record<Field, string>> = {
  time: translatable('a time, such as 50ms'),
  share: translatable('a percentage, such as 10%'),
  rate: translatable('a bandwidth, such as 100kB/s'),
  number: translatable('a whole number, such as 10'),
  rare: translatable('a time and a percentage, such as 500ms 1%'),
};

/** Asks for `expected` in place of a text. */
export const askingFor = (expected: string, text: string): string =>
  text.trim() === ''
    ? t('Enter #.', expected)
    : t('Enter #, instead of “#”.', expected, text.trim().slice(0, 40));

/** Says that a field cannot hold this text. */
export const refusalOf = (field: Field, text: string): string => askingFor(t(EXAMPLES[field]), text);

/** Why the engine refuses this call; `null` if it does not. */
export function engineRefusal(call: () => unknown): string | null {
  try {
    call();
    return null;
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    if (!isParseError(thrown)) return thrown.message;
    return t(thrown.found ? 'Expected #, not “#”.' : 'Expected #.', thrown.expected, thrown.found);
  }
}

/** A scenario that has every server and client that a command can name. */
const LARGEST = 'raft 1;servers 101;clients 9';

/** Some commands exist in only one protocol, so a command is wrong only if both refuse it. */
function commandRefusal(command: Command): string | null {
  const refusalIn = (scenario: string) => engineRefusal(() => parseCommands(scenario, commandText(command)));
  const refusal = refusalIn(LARGEST);
  return refusal && refusalIn(`${LARGEST};protocol two-phase-commit`) && refusal;
}

/** The commands that `make` builds, unless a field that it reads has no number, or the engine would refuse a value. */
export function entered(make: (read: ReadNumber) => readonly Command[]): Entered {
  let refusal: string | undefined;
  const commands = make((field, text, isSigned = false) => {
    const value = parseValue(field, text);
    if (typeof value === 'number' && (isSigned || value >= 0)) return value;
    refusal ??= refusalOf(field, text);
    return 0;
  });
  // The commands of one form differ only in their servers.
  const [first] = commands;
  return refusal ?? (first && commandRefusal(first)) ?? commands;
}
