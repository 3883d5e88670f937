// Writes down what a program does, as the words and the text that `wire.rs` reads.
//
// Rust checks the values and has the sentences about them. The host only stops a program at a value that cannot be right, so that the line is
// known.

import { fail, words } from '../common/bridge.js';
import { show } from './values.js';

// The same numbers as in `wire.rs`: words that are no numbers, and effects.
export const MISSING = -1;
export const NULL = -2;
export const FALSE = -3;
export const TRUE = -4;
export const EMPTY = -5;
export const IN_TEXT = -6;
export const IN_LOG = -7;

export const ROLE = 0;
export const TERM = 1;
export const VOTE = 2;
export const COMMIT = 3;
export const VOTES = 4;
export const PROGRESS = 5;
export const LOG = 6;
export const SNAPSHOT = 7;
export const SAVE = 8;
export const SEND = 9;
export const REPLY = 10;
export const RESET = 11;
export const ANSWER = 12;
export const IGNORE = 13;
export const PRINT = 14;
export const OWN_FIELDS = 15;

/** The answer to the call that runs. `at` is the next free word. */
export const out = { at: 2, text: '', isStopped: false };

export const whole = (value) => typeof value === 'number' && (value & 0x7fffffff) === value;

const counted = (mark, value) => `${mark}${value.length},${value.toWellFormed()}`;

export function encode(value) {
  if (typeof value === 'string') return counted('=', value);
  if (value === undefined) return '-0,';
  if (Number.isSafeInteger(value) && value >= 0) return `#${value},`;
  return Array.isArray(value)
    ? `[${value.length},${Array.from(value, encode).join('')}`
    : counted('?', show(value));
}

export function word(value) {
  words[out.at++] = value;
}

/** Writes any value. */
export function write(value) {
  if (whole(value)) word(value);
  else if (value === undefined) word(MISSING);
  else if (value === null) word(NULL);
  else if (typeof value === 'boolean') word(value ? TRUE : FALSE);
  else {
    out.text += encode(value);
    word(IN_TEXT);
  }
}

/** Ends the call behind a wrong value. */
export function stop() {
  out.isStopped = true;
  fail('the simulator cannot use a value');
}

export function refuse(value) {
  write(value);
  stop();
}

export function number(value) {
  if ((value & 0x7fffffff) === value) words[out.at++] = value;
  else refuse(value);
}
