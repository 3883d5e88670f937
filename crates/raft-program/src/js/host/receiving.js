// Makes the messages that a program gets from the words of a call (`wire.rs`).

import { fail, words } from '../common/bridge.js';
import { MISSING, TRUE } from './answer.js';
import { habits } from './habits.js';
import { now } from './server.js';

// A request begins at word 4, whether it arrives or is answered. A reply begins at word 12.

export class RequestVote {
  from = words[4];
  term = words[5];
  lastLogIndex = words[6];
  lastLogTerm = words[7];
  candidateId = words[4];
}

export class AppendEntries {
  from = words[4];
  term = words[5];
  prevLogIndex = words[6];
  prevLogTerm = words[7];
  entries;
  leaderCommit = words[9];
  round = words[10];
  leaderId = words[4];
}

export class InstallSnapshot {
  from = words[4];
  term = words[5];
  lastIncludedIndex = words[6];
  lastIncludedTerm = words[7];
  data;
  servers;
  leaderId = words[4];

  constructor({ data, servers }) {
    this.data = data;
    this.servers = servers;
  }
}

export class RequestVoteReply {
  from = words[12];
  term = words[13];
  voteGranted = words[14] === TRUE;
}

export class AppendEntriesReply {
  from = words[12];
  term = words[13];
  success = words[14] === TRUE;
  conflictIndex = words[15] === MISSING ? undefined : words[15];
  conflictTerm;
}

export class InstallSnapshotReply {
  from = words[12];
  term = words[13];
}

/**
 * The entries of the request. The log has the first ones already, so Rust tells only their number, and the `rest`. A request that arrives has
 * new objects without own fields.
 */
export function entriesOfRequest(rest, isAnswered) {
  const count = words[11];
  if (count === 0) return rest ?? [];
  const { log } = now;
  const first = words[6] + 1;
  const entries = [];
  for (let i = 0; i < count; i++) {
    const entry = log[first + i];
    entries[i] = isAnswered ? entry : { term: entry.term, command: entry.command };
  }
  return rest === undefined ? entries : entries.concat(rest);
}

// Making an object takes four times as long as filling one. A program that only reads these messages gets the same two objects each time.
const usedRequest = new AppendEntries();
const usedReply = new AppendEntriesReply();

export function refilledRequest(entries) {
  usedRequest.from = usedRequest.leaderId = words[4];
  usedRequest.term = words[5];
  usedRequest.prevLogIndex = words[6];
  usedRequest.prevLogTerm = words[7];
  usedRequest.entries = entries;
  usedRequest.leaderCommit = words[9];
  usedRequest.round = words[10];
  return usedRequest;
}

export function refilledReply() {
  usedReply.from = words[12];
  usedReply.term = words[13];
  usedReply.success = words[14] === TRUE;
  usedReply.conflictIndex = words[15] === MISSING ? undefined : words[15];
  return usedReply;
}

/** Whoever asks a message for a field that it cannot have is told its fields. */
function guard(kind, Message) {
  const get = (target, name, fields) => {
    const isUnknown = typeof name === 'string' && !(name in target) && name !== 'toJSON';
    if (isUnknown && !habits.optionalFields.includes(name))
      fail(`the ${kind} has no ${name}. It has ${Object.keys(fields).join(', ')}`);
    return target[name];
  };
  Object.setPrototypeOf(Message.prototype, new Proxy(Object.prototype, { get }));
}

/**
 * QuickJS describes the fields of an object with a shape, and makes a shape again whenever no object has it. These objects keep the shapes through
 * which a message goes while its fields are added.
 */
function shapesOf(names, prototype = Object.prototype) {
  const field = { value: 0, writable: true, enumerable: true, configurable: true };
  const withFields = (count) =>
    names
      .slice(0, count)
      .reduce((one, name) => Object.defineProperty(one, name, field), Object.create(prototype));
  return [...names.keys(), names.length].map(withFields);
}

for (const Message of [RequestVote, AppendEntries, InstallSnapshot]) guard('request', Message);
for (const Message of [RequestVoteReply, AppendEntriesReply, InstallSnapshotReply]) guard('reply', Message);
for (const Message of [RequestVote, AppendEntries, RequestVoteReply, AppendEntriesReply])
  Message.shapes = shapesOf(Object.keys(new Message()), Message.prototype);
// Most programs write the fields in the order of the paper.
AppendEntries.shapesOfPrograms = [
  shapesOf(['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit', 'round']),
  shapesOf(['term', 'success']),
  shapesOf(['term', 'command']),
];
