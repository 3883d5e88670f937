// Runs beside a program: keeps the state of each server, calls the functions of the program, and writes down what they do. `wire.rs`
// describes how. All this runs in an interpreter at every call, so its usual path has few steps.

import { fail, lineOfError, offerToRust, words } from '../common/bridge.js';
import { FUNCTIONS } from '../common/names.js';
import { ANSWER, EMPTY, encode, IGNORE, number, out, PRINT, RESET, SAVE, word } from './answer.js';
import { habits, learnHabits } from './habits.js';
import { aboutNode, forgetDepth, module, output, prepareLanguage, raftBack, raftDeeper } from './language.js';
import { aboutNextIndex, raftNoEntry } from './missing.js';
import { aboutFrozenValue, freezeOutside, raftOutside, raftShared } from './outside.js';
import {
  AppendEntries,
  AppendEntriesReply,
  entriesOfRequest,
  InstallSnapshot,
  InstallSnapshotReply,
  RequestVote,
  RequestVoteReply,
  refilledReply,
  refilledRequest,
} from './receiving.js';
import { replyToAppendEntries, replyToInstallSnapshot, replyToRequestVote, send } from './sending.js';
import { enter, finishLog, forgetLog, isLogTouched, now, writeLog } from './server.js';
import {
  checkOtherRole,
  during,
  guardUnsetFields,
  raftEnd,
  raftField,
  raftInto,
  start,
  twin,
  writeProgress,
  writeVotes,
} from './state.js';
import { unpack } from './values.js';
import { endRecord, startRecording, startWatching, watched } from './watch.js';

// The same operations as in `wire.rs`.
const VOTE_ARRIVES = 4;
const START = 12;
const COPY = 13;
const PRINTED = 14;
const STOPPED = 15;
const RECORD = 17;

const servers = [];
/** The functions of the program, by their operations. */
let program = [];
let isWatched = false;
const remarked = new Set();

function remarkOnce(sentence) {
  if (!remarked.has(sentence)) output.print(sentence);
  remarked.add(sentence);
}

/** Whether a function has returned a reply. */
function replies(name, reply) {
  if (reply === undefined || reply === null) {
    if (reply === undefined) remarkOnce(`${name} returned nothing, so the simulator sends no reply`);
    return false;
  }
  if (isLogTouched) finishLog();
  return true;
}

/** A message with the own fields that its sender has given it. */
const withOwn = (message, own) => (own === undefined ? message : Object.assign(message, own));

function appendEntries(args, isAnswered, isOnlyRead) {
  const entries = words[8] === EMPTY ? [] : entriesOfRequest(args.entries, isAnswered);
  if (isOnlyRead && args.own === undefined) return refilledRequest(entries);
  const request = new AppendEntries();
  request.entries = entries;
  return withOwn(request, args.own);
}

/** How each function of the program is called. `args` has the arguments that are no numbers. */
const CALLS = {
  ElectionTimeout: (run, me) => run(me),
  Heartbeat: (run, me) => run(me),
  Command: (run, me, args) => run(me, args.command),
  Read: (run, me) => run(me, words[4]),
  ChangeServers: (run, me, args) => run(me, args.servers),
  Snapshot(run, me, { data }) {
    // A snapshot of index 0 replaces nothing. But a recording may count that event.
    if (words[4] > 0 || habits.isRecording)
      run(me, { lastIncludedIndex: words[4], lastIncludedTerm: words[5], data });
  },
  RequestVote(run, me, args) {
    now.sender = words[4];
    const reply = run(me, withOwn(new RequestVote(), args.own));
    if (replies('RequestVote', reply)) replyToRequestVote(reply);
  },
  AppendEntries(run, me, args) {
    now.sender = words[4];
    const reply = run(me, appendEntries(args, false, habits.onlyReadsRequests));
    if ((reply && !isLogTouched) || replies('AppendEntries', reply)) replyToAppendEntries(reply);
  },
  InstallSnapshot(run, me, args) {
    now.sender = words[4];
    during.installed = args.servers;
    const reply = run(me, withOwn(new InstallSnapshot(args), args.own));
    if (replies('InstallSnapshot', reply)) replyToInstallSnapshot(reply);
    during.installed = undefined;
  },
  RequestVoteReply(run, me, args) {
    now.sender = words[12];
    run(me, withOwn(new RequestVoteReply(), args.ownOfReply), withOwn(new RequestVote(), args.own));
  },
  AppendEntriesReply(run, me, args) {
    now.sender = words[12];
    const isOnlyRead = habits.onlyReadsReplies;
    const own = args.ownOfReply;
    const reply = isOnlyRead && own === undefined ? refilledReply() : withOwn(new AppendEntriesReply(), own);
    run(me, reply, appendEntries(args, true, isOnlyRead));
  },
  InstallSnapshotReply(run, me, args) {
    now.sender = words[12];
    run(
      me,
      withOwn(new InstallSnapshotReply(), args.ownOfReply),
      withOwn(new InstallSnapshot(args), args.own),
    );
  },
};
const calls = FUNCTIONS.map((name) => CALLS[name]);
const NO_ARGUMENTS = { entries: undefined, own: undefined, ownOfReply: undefined };

function call(json) {
  const operation = words[1];
  if (operation > COPY) return operation === RECORD ? startRecording() : afterwards(operation);
  const server = servers[words[2]];
  const args = json === undefined ? NO_ARGUMENTS : unpack(json);
  const run = program[operation];
  enter(server);
  out.at = 2;
  if (run !== undefined) {
    const led = server.leads;
    server.sender = 0;
    calls[operation](run, server.me, args);
    if (isLogTouched) finishLog();
    if (during.otherRole !== undefined) checkOtherRole();
    if (server.leads) {
      // Votes can still come in when the election is won.
      if (!led || operation === VOTE_ARRIVES) writeVotes();
      writeProgress();
    } else if (server.fields.role === 'candidate') writeVotes();
    if (isWatched) endRecord();
  } else if (operation === START) servers[words[2]] = start(args);
  else if (operation === COPY) {
    servers[words[3]] = undefined; // so that its memory is free first
    servers[words[3]] = twin();
  } else ignore(FUNCTIONS[operation]);
  if (output.lines.length > 0) word(PRINT);
  words[0] = out.at;
  const { text } = out;
  if (!text) return undefined;
  out.text = '';
  return text;
}

/** The program has no function with this name. */
function ignore(name) {
  word(IGNORE);
  if (name in habits.misnamed) remarkOnce(habits.misnamed[name]);
}

/** What Rust asks after a call: what the program has printed, what it did until it was stopped, or the lines that have set the progress. */
function afterwards(operation) {
  if (operation === PRINTED) return encode(output.lines.splice(0));
  if (operation !== STOPPED) {
    words.set([3, during.nextIndexLine, during.matchIndexLine]);
    return undefined;
  }
  const { at, text, isStopped } = out;
  words[0] = isStopped ? at : 2;
  Object.assign(out, { text: '', isStopped: false });
  Object.assign(during, { installed: undefined, otherRole: undefined });
  forgetLog();
  forgetDepth();
  return text;
}

function describe(error) {
  endRecord();
  if (!(error instanceof Error))
    return `\n${typeof error === 'string' ? error : 'it threw something that is not an Error'}`;
  const { message } = error;
  const line = lineOfError(error);
  const hint = message.endsWith("'term' of undefined") ? aboutNextIndex() : '';
  return `${line}\n${aboutFrozenValue(message, line) ?? aboutNode(message) ?? message + hint}`;
}

/** The program has loaded. `variables` has its functions that are variables. Others are exported. */
function begin(variables, nones, facts) {
  learnHabits(facts, nones);
  guardUnsetFields();
  const holders = [module.exports, globalThis.raftExports.default];
  program = FUNCTIONS.map((name) => {
    const holder = holders.find((one) => typeof one?.[name] === 'function');
    const run = variables[name] ?? holder?.[name].bind(holder);
    return run && isWatched ? watched(name, run) : run;
  });
  if (program.every((run) => run === undefined))
    fail(`the simulator finds no function to call. ${habits.hint}`, '');
  globalThis.raftOutside = undefined;
  freezeOutside(holders);
  Object.freeze(module);
  Object.freeze(globalThis);
}

function watch() {
  isWatched = true;
  startWatching();
}

prepareLanguage();
Object.assign(globalThis, {
  send,
  save() {
    if (isLogTouched) writeLog();
    words[out.at++] = SAVE;
  },
  resetElectionTimer() {
    words[out.at++] = RESET;
  },
  answer(read) {
    word(ANSWER);
    number(read);
  },
  // The reader writes calls of these into the program.
  raftField,
  raftEnd,
  raftInto,
  raftNoEntry,
  raftOutside,
  raftShared,
  raftDeeper,
  raftBack,
});
offerToRust({ call, describe, begin, watch });
