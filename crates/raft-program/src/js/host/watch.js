// Records each call of a watched program, and prints it as one line of JSON: a `CallRecord` of `calls.rs`.
//
// The reader has written calls into the program: `raftLine(n)` before the statement in line n, and `raftEnter` and `raftLeave` around each
// function. At each of them, the host looks at what has changed in `me`.

import { output } from './language.js';
import { logChanges, now } from './server.js';

// Watching takes steps, and a call has only so many. Beyond these limits, the rest of a call is one change without a line.
const MOST_LINES = 2000;
const MOST_EFFORT = 200_000;
/** Deeper parts of a value are not shown. */
const MOST_DEPTH = 3;
/** Of more entries in a message, only the first two and the last one are shown. */
const MOST_ENTRIES = 5;

/** Recording is slow, so it begins only when Rust asks for it. */
let isRecording = false;
/** What is recorded at the moment. */
let call;
/** The line that runs. */
let line = null;
/** How many values the host has looked at in this call. */
let effort = 0;
/** The state as it was last looked at: its `parts` as JavaScript, its `shape`, and its log. */
let seen;

/** Stands for entries that are not shown. */
class Gap {
  constructor(count) {
    this.count = count;
  }
}

function literal(value, depth = 0) {
  effort++;
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Gap) return `… ${value.count} more`;
  if (depth > MOST_DEPTH) return '…';
  const inner = (item) => literal(item, depth + 1);
  if (value instanceof Set) return `new Set([${[...value].map(inner).join(', ')}])`;
  if (value instanceof Map) return `new Map([${[...value].map(inner).join(', ')}])`;
  if (Array.isArray(value)) return `[${value.map(inner).join(', ')}]`;
  const defined = Object.keys(value).filter((name) => value[name] !== undefined);
  const fields = defined.map((name) => `${name}: ${inner(value[name])}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/** A message as JavaScript, with a long list of entries shortened. */
function message(fields) {
  const entries = fields?.entries;
  if (!Array.isArray(entries) || entries.length <= MOST_ENTRIES) return literal(fields);
  const shown = [entries[0], entries[1], new Gap(entries.length - 3), entries.at(-1)];
  return literal({ ...fields, entries: shown });
}

/** The values in an object. The log has its own comparison. */
function contents(object, depth) {
  if (object === now.fields.log || depth > MOST_DEPTH + 1) return [];
  if (object instanceof Map) return [...object.keys(), ...object.values()];
  return object instanceof Set ? [...object] : Object.values(object);
}

/** What an object holds now, and the shapes of the objects among that. Most lines change nothing, and a shape shows that without any text. */
function shapeOf(object, depth = 0) {
  const values = contents(object, depth);
  effort += values.length;
  const inner = values.filter((value) => typeof value === 'object' && value !== null);
  return { object, depth, values, inner: inner.map((value) => shapeOf(value, depth + 1)) };
}

function isUnchanged({ object, depth, values, inner }) {
  const present = contents(object, depth);
  effort += present.length / 4;
  if (present.length !== values.length) return false;
  for (let i = 0; i < values.length; i++) if (present[i] !== values[i]) return false;
  return inner.every(isUnchanged);
}

/** The parts of the state but the log, by their names. A reader wants to know which place of a list has changed. */
function partsOfState() {
  const parts = {};
  for (const name of Object.keys(now.fields)) {
    if (name === 'id' || name === 'peers' || name === 'log') continue;
    const value = now.fields[name];
    if (name === 'nextIndex' || name === 'matchIndex') {
      for (const [peer, index] of value instanceof Map ? value : Object.entries(value ?? {}))
        parts[`${name}[${peer}]`] = literal(index);
    } else parts[name] = literal(value);
  }
  return parts;
}

function lookAtLog() {
  const { log } = now.fields;
  if (log === now.shownLog && seen.logChanges === logChanges) return;
  const end = Math.max(log.length, seen.log.length);
  for (let i = 0; i < end; i++) {
    if (log[i] === seen.log[i]) continue;
    call.changes.push({ line, name: `log[${i}]`, was: literal(seen.log[i]), now: literal(log[i]) });
  }
  effort += end / 4;
  [seen.log, seen.logChanges] = [log.slice(), logChanges];
}

function lookAtFields() {
  if (isUnchanged(seen.shape)) return;
  const parts = partsOfState();
  for (const name in { ...seen.parts, ...parts }) {
    const [was = 'undefined', now = 'undefined'] = [seen.parts[name], parts[name]];
    if (was !== now) call.changes.push({ line, name, was, now });
  }
  [seen.parts, seen.shape] = [parts, shapeOf(now.fields)];
}

function look() {
  lookAtFields();
  lookAtLog();
}

const isLooking = () => call !== undefined && effort < MOST_EFFORT && call.lines.length < MOST_LINES;

function raftLine(number) {
  if (isLooking()) {
    look();
    if (call.lines.at(-1) !== number) call.lines.push(number);
  }
  line = number;
}

/** A function begins. Returns the line that has called it. */
function raftEnter(number) {
  const caller = line;
  raftLine(number);
  return caller;
}

function raftLeave(caller) {
  if (isLooking()) look();
  if (call !== undefined && caller === null) call.lastLine = line;
  line = caller;
}

const SENDERS = ['from', 'candidateId', 'leaderId'];

function begin(name, got) {
  const isMessage = typeof got === 'object' && 'from' in got;
  const fields = isMessage ? Object.entries(got).filter(([field]) => !SENDERS.includes(field)) : [];
  call = {
    name,
    from: isMessage ? got.from : null,
    argument: got === undefined ? '' : isMessage ? message(Object.fromEntries(fields)) : literal(got),
    returned: '',
    firstLine: null,
    lastLine: null,
    lines: [],
    changes: [],
    sent: [],
    asked: [],
    printed: [],
  };
  [line, effort] = [null, 0];
  seen = { parts: partsOfState(), shape: shapeOf(now.fields), log: now.log.slice(), logChanges };
}

/** Prints the call that is recorded, if there is one. */
export function endRecord() {
  if (call === undefined) return;
  const done = call;
  line = null;
  look();
  call = undefined;
  output.lines.push(JSON.stringify({ ...done, firstLine: done.lines[0] ?? null }));
}

/** All later calls are recorded. */
export function startRecording() {
  isRecording = true;
}

/** The function of the program with this name, recorded. */
export const watched =
  (name, run) =>
  (me, ...args) => {
    if (!isRecording) return run(me, ...args);
    begin(name, args[0]);
    const returned = run(me, ...args);
    if (returned !== undefined) call.returned = literal(returned);
    return returned;
  };

/** From now on, what the program calls is recorded too. It must not have loaded yet. */
export function startWatching() {
  const { send, save, resetElectionTimer, answer } = globalThis;
  const recorded = (name, run) => (argument) => {
    run(argument);
    call?.asked.push({ line, name, read: name === 'answer' ? argument : null });
  };
  Object.assign(globalThis, {
    raftLine,
    raftEnter,
    raftLeave,
    send(to, kind, fields) {
      send(to, kind, fields);
      call?.sent.push({ line, to, kind, fields: message(fields) });
    },
    save: recorded('save', save),
    resetElectionTimer: recorded('resetElectionTimer', resetElectionTimer),
    answer: recorded('answer', answer),
  });
  output.show = literal;
  output.print = (text) => call?.printed.length < MOST_LINES && call.printed.push({ line, text });
}
