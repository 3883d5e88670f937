// What is outside the functions is the same for all servers, so nobody may change it. `reader/outside.js` finds it.

import { fail } from '../common/bridge.js';
import { sharedSentence } from '../common/names.js';
import { habits } from './habits.js';

/** While the program loads: the variables that its functions will use, as pairs of a name and a function that reads it. */
let variables = [];
const frozen = new Set();
const frozenNames = new Set();
/** For the name of a field, a variable in which there is such a field. */
const owners = new Map();

export const raftOutside = (name, read) => void variables.push([name, read]);

/** A function is about to give a new value to a variable that came into being while the program loaded. */
export function raftShared(name, line) {
  if (variables === undefined) fail(sharedSentence(name), line);
}

function freeze(value, name) {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
  // A regular expression remembers where it has last matched, and a typed array cannot be frozen.
  if (!isObject || frozen.has(value) || value instanceof RegExp || ArrayBuffer.isView(value)) return;
  frozen.add(value);
  const isCollection = value instanceof Map || value instanceof Set;
  if (Object.isExtensible(value) && (isCollection || value instanceof WeakMap || value instanceof WeakSet)) {
    for (const method of ['set', 'add', 'delete', 'clear', 'getOrInsert', 'getOrInsertComputed'])
      if (method in value) Object.defineProperty(value, method, { value: () => fail(sharedSentence(name)) });
  }
  Object.freeze(value);
  if (isCollection) for (const item of value) freeze(item, name);
  for (const key of Object.keys(value)) {
    owners.set(key, name);
    freeze(value[key], name);
  }
}

/** The program has loaded. */
export function freezeOutside(exports) {
  for (const [name, read] of [...variables, ['exports', () => exports]]) {
    let value;
    try {
      value = read();
    } catch {
      continue; // its function has returned before it declared the variable
    }
    frozenNames.add(name);
    freeze(value, name);
  }
  variables = undefined;
  frozen.clear();
}

/** A better sentence, if the program has tried to change a frozen value. Only its message tells that from other errors. */
export function aboutFrozenValue(message, line) {
  const field = /^'(.*)' is read-only$/.exec(message)?.[1];
  if (field === undefined && !/is not extensible$|^could not delete property$/.test(message))
    return undefined;
  const isOfEntry = ['term', 'command', 'servers', 'length'].includes(field) || Number(field) >= 0;
  const name = frozenNames.has(habits.touched[line]) ? habits.touched[line] : !isOfEntry && owners.get(field);
  return name
    ? sharedSentence(name)
    : `${message}. Entries and top-level values are immutable. Keep mutable state in me`;
}
