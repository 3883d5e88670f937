// Writes the requests that a program sends, and the replies that it returns. Fields that the world does not know go along as JSON.

import { words } from '../common/bridge.js';
import { FIELDS_OF } from '../common/names.js';
import {
  EMPTY,
  FALSE,
  IN_LOG,
  MISSING,
  number,
  OWN_FIELDS,
  out,
  REPLY,
  refuse,
  SEND,
  TRUE,
  word,
  write,
} from './answer.js';
import { writeEntries, writeSnapshot } from './entries.js';
import { habits, isNone } from './habits.js';
import { areInLog, findPeers, now, writeLog } from './server.js';
import { pack, show } from './values.js';

/** Adds the own fields to the last message. `own` has those of the world that arrive otherwise than it carries them. */
function writeOwnFields(fields, names, own = undefined) {
  const keys = Object.keys(fields);
  for (let i = 0; i < keys.length; i++) {
    const name = keys[i];
    if (names.includes(name) || fields[name] === undefined) continue;
    own = { [name]: fields[name], ...own };
  }
  if (own === undefined) return;
  const json = pack(own);
  word(OWN_FIELDS);
  write(json);
}

/** Whether a program says "none" for the term before the first entry. */
const isNoTerm = (index, term) => index === 0 && (term === null || term === -1);

/** A heartbeat, or entries straight from the log: the usual message, with few steps. Returns whether it was one. */
function sendUsual(peer, fields) {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit, round = 0 } = fields;
  const isUsual =
    (term & 0x7fffffff) === term &&
    (prevLogIndex & 0x7fffffff) === prevLogIndex &&
    (prevLogTerm & 0x7fffffff) === prevLogTerm &&
    (leaderCommit & 0x7fffffff) === leaderCommit &&
    (round & 0x7fffffff) === round &&
    Array.isArray(entries) &&
    (entries.length === 0 || (!now.hasOwnEntries && areInLog(entries, prevLogIndex)));
  if (!isUsual) return false;
  const { at } = out;
  words[at] = SEND;
  words[at + 1] = peer;
  words[at + 2] = 0;
  words[at + 3] = term;
  words[at + 4] = prevLogIndex;
  words[at + 5] = prevLogTerm;
  words[at + 6] = IN_LOG;
  words[at + 7] = entries.length;
  words[at + 8] = leaderCommit;
  words[at + 9] = round;
  out.at = at + 10;
  if (!habits.sendsPlain && Object.keys(fields).length > ('round' in fields ? 6 : 5))
    writeOwnFields(fields, FIELDS_OF.AppendEntries);
  return true;
}

function sendAppendEntries(fields) {
  word(0);
  number(fields?.term);
  const { prevLogIndex, prevLogTerm, entries, round } = fields;
  let own = isNoTerm(prevLogIndex, prevLogTerm) ? { prevLogTerm } : undefined;
  number(prevLogIndex);
  number(own ? 0 : prevLogTerm);
  // Without the field, its name may be misspelt.
  if (isNone(entries) && 'entries' in fields) word(EMPTY);
  else if (writeEntries(entries, 0)) own = { ...own, entries };
  number(fields.leaderCommit);
  number(isNone(round) ? 0 : round);
  writeOwnFields(fields, FIELDS_OF.AppendEntries, own);
}

function sendRequestVote(fields) {
  word(1);
  number(fields?.term);
  const { lastLogIndex, lastLogTerm } = fields;
  const own = isNoTerm(lastLogIndex, lastLogTerm) ? { lastLogTerm } : undefined;
  number(lastLogIndex);
  number(own ? 0 : lastLogTerm);
  if (own || Object.keys(fields).length > 3) writeOwnFields(fields, FIELDS_OF.RequestVote, own);
}

function sendInstallSnapshot(fields) {
  word(2);
  number(fields?.term);
  writeSnapshot(fields);
  writeOwnFields(fields, FIELDS_OF.InstallSnapshot);
}

/** A server that is no member can still get an answer. After a change of members it can also be told of its removal, and Rust checks that it exists. */
const mayHaveLeft = (peer) =>
  peer > 0 && (peer === now.sender || (now.namesServers && peer === (peer | 0) && peer !== now.fields.id));

export function send(peer, kind, fields) {
  if (now.namesServers) writeLog();
  const isKnown = (now.peers ?? findPeers()).includes(peer) || mayHaveLeft(peer);
  if (isKnown && kind === 'AppendEntries' && fields && sendUsual(peer, fields)) return;
  word(SEND);
  if (isKnown) word(peer);
  else refuse(peer);
  if (kind === 'AppendEntries') sendAppendEntries(fields);
  else if (kind === 'RequestVote') sendRequestVote(fields);
  else if (kind === 'InstallSnapshot') sendInstallSnapshot(fields);
  else refuse(typeof kind === 'string' ? kind : show(kind));
}

/** Writes the beginning of a reply: its term, and a word that says yes or no. */
function beginReply(term, flag) {
  if ((term & 0x7fffffff) !== term || typeof flag !== 'boolean') {
    word(REPLY);
    number(term);
    refuse(flag);
  }
  const { at } = out;
  words[at] = REPLY;
  words[at + 1] = term;
  words[at + 2] = flag ? TRUE : FALSE;
  out.at = at + 3;
}

export function replyToRequestVote(reply) {
  beginReply(reply.term, reply.voteGranted);
  if (Object.keys(reply).length > 2) writeOwnFields(reply, FIELDS_OF.RequestVoteReply);
}

export function replyToAppendEntries(reply) {
  beginReply(reply.term, reply.success);
  const isUsual = habits.repliesPlain
    ? reply.conflictIndex === undefined && reply.conflictTerm === undefined
    : Object.keys(reply).length <= 2;
  if (isUsual) {
    const { at } = out;
    words[at] = MISSING;
    words[at + 1] = MISSING;
    out.at = at + 2;
    return;
  }
  const { conflictIndex, conflictTerm } = reply;
  for (const value of [conflictIndex, conflictTerm]) {
    if (isNone(value)) word(MISSING);
    else number(value);
  }
  // The world carries only an index from 1 on. Behind a pipe 0 is no term, so a recording must not get it either.
  if (habits.isRecording)
    writeOwnFields({ ...reply, conflictTerm: conflictTerm || undefined }, FIELDS_OF.AppendEntriesReply);
  else if (conflictIndex > 0 || conflictIndex === undefined)
    writeOwnFields(reply, FIELDS_OF.AppendEntriesReply);
  else writeOwnFields(reply, FIELDS_OF.AppendEntriesReply, { conflictIndex });
}

export function replyToInstallSnapshot(reply) {
  word(REPLY);
  number(reply.term);
  writeOwnFields(reply, FIELDS_OF.InstallSnapshotReply);
}
