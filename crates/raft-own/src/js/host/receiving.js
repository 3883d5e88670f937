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
  entries = [];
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

/** An entry of the log as a message has it: a new object without own fields. */
const bare = ({ term, command }) => ({ term, command });

/** The entries of the request. The log has the first ones already, so Rust tells only their number, and the `rest`. */
export function entriesOfRequest(rest, isAnswered) {
  const first = words[6] + 1;
  const known = now.log.slice(first, first + words[11]);
  const entries = isAnswered ? known : known.map(bare);
  return rest === undefined ? entries : entries.concat(rest);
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
function shapesOf(Message) {
  const names = Object.keys(new Message({}));
  const field = { value: 0, writable: true, enumerable: true, configurable: true };
  const withFields = (count) =>
    names
      .slice(0, count)
      .reduce((one, name) => Object.defineProperty(one, name, field), Object.create(Message.prototype));
  return [...names.keys(), names.length].map(withFields);
}

for (const Message of [RequestVote, AppendEntries, InstallSnapshot]) guard('request', Message);
for (const Message of [RequestVoteReply, AppendEntriesReply, InstallSnapshotReply]) guard('reply', Message);
for (const Message of [RequestVote, AppendEntries, RequestVoteReply, AppendEntriesReply])
  Message.shapes = shapesOf(Message);
