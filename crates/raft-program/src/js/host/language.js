// The language as a program finds it: takes away what it must not see, and adds what ordinary programs expect.

import { fail } from '../common/bridge.js';
import { copy, show } from './values.js';

/** How many lines one call may print. */
const MOST_PRINTED = 1000;
/** How deep functions may call themselves. The stack of QuickJS has room for that on every machine. */
const DEEPEST = 400;

/** What the program has printed in this call. `watch.js` replaces `print` and `show`. */
export const output = {
  lines: [],
  show,
  print(text) {
    if (output.lines.length < MOST_PRINTED) output.lines.push(text);
  },
};

/** A script for Node exports its functions with this object. */
export const module = { exports: {} };

let depth = 0;

export function raftDeeper() {
  if (depth >= DEEPEST) fail(`functions call themselves more than ${DEEPEST} times. Does the recursion end?`);
  depth++;
}

export function raftBack() {
  depth--;
}

/** A call has failed, maybe without running its `finally`. */
export function forgetDepth() {
  depth = 0;
}

function takeAway(names, why) {
  for (const name of names) {
    const get = () => fail(`${name} is not available: ${why}`);
    Object.defineProperty(globalThis, name, { get, configurable: true });
  }
}

function makeConsole() {
  const text = (value) => (typeof value === 'string' ? value : output.show(value));
  const log = (...values) => output.print(values.map(text).join(' '));
  const printing = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'table', 'dir', 'group'];
  const silent = ['groupEnd', 'time', 'timeEnd', 'count', 'clear'];
  return Object.freeze({
    ...Object.fromEntries(printing.map((name) => [name, log])),
    ...Object.fromEntries(silent.map((name) => [name, () => {}])),
    assert: (holds, ...values) => (holds ? undefined : log('Assertion failed:', ...values)),
  });
}

export function prepareLanguage() {
  Math.random = () =>
    fail('Math.random is not available: runs must be deterministic. The simulator picks the timeouts');
  const timers = ['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval'];
  takeAway(
    ['Date', 'performance', ...timers],
    'runs must be deterministic. The simulator controls the clocks and timers',
  );
  takeAway(['Promise', 'queueMicrotask'], 'nothing runs after a function has ended');
  for (const name of ['WeakRef', 'FinalizationRegistry', 'Atomics']) delete globalThis[name];
  const structuredClone = (value) => copy(value, new Map(), () => false);
  const { exports } = module;
  Object.assign(globalThis, {
    console: makeConsole(),
    structuredClone,
    module,
    exports,
    raftExports: exports,
  });
}

/** A better sentence, if the program has asked for something of Node. */
export const aboutNode = (message) =>
  /^(?:require|process) is not defined$/.test(message)
    ? `${message}: a program is one file, and does not run in Node. send, save and the others are already defined`
    : undefined;
