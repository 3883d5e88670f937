// Keeps the state `me` of each server, calls the functions of the program, and writes down what they do. `wire.rs` describes how.
//
// Rust checks the values and has the sentences about them. This script only stops a program at a value that cannot be right, so that the line is
// known. It runs in an interpreter at every call: so it learns of changes through proxies and compares no logs, and its usual path has few calls.
{
  const { FUNCTIONS, words, printed, fail, show, print, similar } = globalThis.raftBridge;
  // The same numbers as in `wire.rs`.
  const [VOTE_ARRIVES, START, COPY, PRINTED] = [4, 12, 13, 14];
  const [MISSING, NULL, FALSE, TRUE, EMPTY, IN_TEXT] = [-1, -2, -3, -4, -5, -6];
  const [ROLE, TERM, VOTE, COMMIT, VOTES, PROGRESS, LOG, SNAPSHOT] = [0, 1, 2, 3, 4, 5, 6, 7];
  const [SAVE, SEND, REPLY, RESET, ANSWER, IGNORE, PRINT] = [8, 9, 10, 11, 12, 13, 14];
  const ROLES = ['follower', 'candidate', 'leader'];
  const PLACE_0 = 'me.log must be a list whose place 0 holds { term: 0 }: the first entry has index 1';
  const UNCHANGED = 0x7fffffff;
  const { isArray } = Array;

  const servers = [];
  const silent = new Set(); // functions that returned no reply
  let program = [];
  // Of the call that runs:
  let now; // the server
  let args; // its arguments that are no numbers
  let sender; // of its message, if it got one
  let installed; // the members in the snapshot that it got
  let changedFrom = UNCHANGED; // the first place of the log that Rust does not know
  let wroteLog = false;
  let peersBeforeCall;
  let at = 2; // the next free word
  let text = '';
  let isStopped = false;

  // ---- Writing ----

  const whole = (value) => typeof value === 'number' && (value & 0x7fffffff) === value;
  const counted = (mark, value) => `${mark}${value.length},${value.toWellFormed()}`;
  const encode = (value) => {
    if (typeof value === 'string') return counted('=', value);
    if (value === undefined) return '-0,';
    if (Number.isSafeInteger(value) && value >= 0) return `#${value},`;
    return isArray(value)
      ? `[${value.length},${Array.from(value, encode).join('')}`
      : counted('?', show(value));
  };
  const write = (value) => {
    if (whole(value)) words[at++] = value;
    else if (value === undefined) words[at++] = MISSING;
    else if (value === null) words[at++] = NULL;
    else if (typeof value === 'boolean') words[at++] = value ? TRUE : FALSE;
    else {
      text += encode(value);
      words[at++] = IN_TEXT;
    }
  };
  // Ends the call behind a wrong value.
  const stop = () => {
    isStopped = true;
    fail('the world cannot use a value');
  };
  const refuse = (value) => {
    write(value);
    stop();
  };
  const number = (value) => {
    if ((value & 0x7fffffff) === value) words[at++] = value;
    else refuse(value);
  };
  const optional = (value) => {
    if (value === undefined || value === null) words[at++] = MISSING;
    else number(value);
  };
  const flag = (value) => {
    if (value === true) words[at++] = TRUE;
    else if (value === false) words[at++] = FALSE;
    else refuse(value);
  };
  const entries = (list, from) => {
    if (!isArray(list)) refuse(list);
    words[at++] = from < list.length ? IN_TEXT : EMPTY;
    if (from >= list.length) return;
    text += `[${list.length - from},`;
    for (let i = from; i < list.length; i++) {
      const entry = list[i];
      if (!whole(entry?.term)) {
        text += encode(entry);
        stop();
      }
      const { term, command, servers } = entry;
      text += `{${term},${encode(command)}${encode(servers)}`;
      if (typeof command === 'string') continue;
      if (command !== undefined || (servers !== undefined && !(isArray(servers) && servers.every(whole))))
        stop();
    }
  };
  const snapshot = (fields) => {
    number(fields?.lastIncludedIndex);
    number(fields.lastIncludedTerm);
    write(fields.data);
    if (typeof fields.data !== 'string') stop();
  };

  // ---- The log ----

  // Where a log begins: at the last entry of the snapshot, of which only the term matters.
  const begins = () => now.fields.snapshot?.lastIncludedIndex ?? 0;
  const changed = (place) => {
    if (place < changedFrom) changedFrom = place | 0;
    if (now.namesServers) now.peers = undefined;
  };
  const WATCH_LOG = {
    __proto__: null,
    set(log, key, value) {
      const { length } = log;
      log[key] = value;
      if (value?.servers) now.namesServers = true;
      changed(Math.min(length, key === 'length' ? value : key));
      return true;
    },
    deleteProperty(log, key) {
      changed(Number(key));
      return delete log[key];
    },
  };
  const keepLog = (server, log) => {
    server.log = log;
    server.watchedLog = new Proxy(log, WATCH_LOG);
  };
  // Entries never change once they are in a log, so copies of a server share them.
  const seal = (log, from) => {
    for (let i = from; i < log.length; i++) {
      if (Object.freeze(log[i]).servers === undefined) continue;
      Object.freeze(log[i].servers);
      now.namesServers = true;
      now.peers = undefined;
    }
  };
  // Tells Rust what has changed in the log.
  const writeLog = () => {
    const { log } = now.fields;
    if (log !== now.watchedLog) {
      // The program has made a new list, and nothing watches that until the call ends.
      const [old, end] = [now.log, Math.min(now.log.length, log.length)];
      let place = begins();
      while (place < end && old[place] === log[place]) place++;
      changed(place);
      keepLog(now, log.slice());
    }
    if (changedFrom === UNCHANGED) return;
    const first = Math.max(changedFrom, begins() + 1);
    changedFrom = UNCHANGED;
    wroteLog = true;
    words[at++] = LOG;
    words[at++] = first;
    entries(now.log, first);
    seal(now.log, first);
  };
  const finishLog = () => {
    const [first, { log }] = [begins(), now.fields];
    if (first === 0 && log[0]?.term !== 0) fail(PLACE_0);
    if (!log[first])
      fail(`me.log[${first}] must stay, for its term: it is the last entry that the snapshot includes`);
    writeLog();
    now.fields.log = now.watchedLog;
    wroteLog = false;
  };

  // ---- The state ----

  const others = (members) => Object.freeze(members.filter((id) => id !== now.fields.id));
  // The members of the cluster are those of the latest entry that names some, committed or not (§6).
  const findPeers = () => {
    const { log } = now.fields;
    const first = begins();
    const latest = log.findLast((entry, index) => index > first && isArray(entry?.servers));
    const peers = latest ? others(latest.servers) : now.peersBeforeLog;
    if (log === now.watchedLog) now.peers = peers;
    return peers;
  };
  const PEERS = { get: () => now.peers ?? findPeers(), enumerable: true };
  const forEachPeer = (name) => (value) => {
    if (typeof value !== 'object' || value === null)
      fail(`${name} must hold a number for each peer, as in ${name}[peer] = 1, but it is ${show(value)}`);
  };
  // What happens before a field that the world knows gets another value.
  const SET = {
    __proto__: null,
    id: () => fail('me.id never changes'),
    peers: () => fail('the world sets me.peers'),
    role(value) {
      words[at++] = ROLE;
      write(value);
      if (!ROLES.includes(value)) stop();
    },
    currentTerm(value) {
      words[at++] = TERM;
      number(value);
      if (value < now.fields.currentTerm) stop();
    },
    votedFor(value) {
      words[at++] = VOTE;
      write(value);
      if (value !== null && !(whole(value) && value > 0)) stop();
    },
    log(value) {
      if (!isArray(value) || (value[0] !== null && value[0]?.term !== 0)) fail(PLACE_0);
      changed(now.log.length);
    },
    commitIndex(value) {
      words[at++] = COMMIT;
      number(value);
    },
    votes(value) {
      if (!isArray(value) && !(value instanceof Set))
        fail(`me.votes must be a list of servers, as in [me.id], but it is ${show(value)}`);
    },
    nextIndex: forEachPeer('me.nextIndex'),
    matchIndex: forEachPeer('me.matchIndex'),
    snapshot(value) {
      words[at++] = SNAPSHOT;
      snapshot(value);
      Object.freeze(value);
      now.peersBeforeLog = installed ? others(installed) : peersBeforeCall;
      now.peers = undefined;
      changed(0);
    },
  };
  const checkName = (name) => {
    const meant = name.length >= 6 && Object.keys(SET).find((known) => similar(name, known));
    if (meant) fail(`me.${name} means nothing to the world. Did you mean me.${meant}?`);
  };
  const WATCH_STATE = {
    __proto__: null,
    set(fields, name, value) {
      if (fields[name] === value && value !== undefined) return true;
      if (name in fields) SET[name]?.(value);
      else checkName(name);
      fields[name] = value;
      return true;
    },
    deleteProperty: (fields, name) => !(name in SET) && delete fields[name],
  };
  // Makes a server of the fields of its state. The program sees them as `me`.
  const serverOf = (fields, peersBeforeLog, namesServers) => {
    const me = new Proxy(Object.defineProperty(fields, 'peers', PEERS), WATCH_STATE);
    const peers = namesServers ? undefined : peersBeforeLog;
    const server = { me, fields, peers, peersBeforeLog, namesServers };
    keepLog(server, fields.log);
    fields.log = server.watchedLog;
    return server;
  };
  const start = () => {
    const peers = Object.freeze(args.peers);
    const snapshot = Object.freeze(args.snapshot);
    const first = snapshot?.lastIncludedIndex ?? 0;
    const log = [...Array(first).fill(null), { term: snapshot?.lastIncludedTerm ?? 0 }, ...(args.log ?? [])];
    const fields = {
      id: words[3],
      peers,
      role: 'follower',
      currentTerm: words[5],
      votedFor: words[6] === MISSING ? null : words[6],
      log,
      commitIndex: first,
      votes: [],
      nextIndex: {},
      matchIndex: {},
      snapshot,
    };
    now = serverOf(fields, peers, false);
    servers[words[2]] = now;
    seal(log, first);
  };
  // `twins` has the copies so far, so that what is one object stays one.
  const copy = (value, twins) => {
    if (typeof value !== 'object' || value === null) return value;
    if (twins.has(value) || Object.isFrozen(value)) return twins.get(value) ?? value;
    const Kind = [Array, Set, Map].find((kind) => value instanceof kind);
    const twin = Kind ? new Kind() : Object.create(Object.getPrototypeOf(value));
    twins.set(value, twin);
    if (Kind === Array) twin.length = value.length;
    if (Kind === Set) for (const item of value) twin.add(copy(item, twins));
    if (Kind === Map) for (const [key, item] of value) twin.set(copy(key, twins), copy(item, twins));
    for (const key of Object.keys(value)) twin[key] = copy(value[key], twins);
    return twin;
  };
  const copyServer = () => {
    servers[words[3]] = undefined;
    const fields = {};
    const twin = serverOf(
      Object.assign(fields, now.fields, { log: now.log.slice() }),
      now.peersBeforeLog,
      now.namesServers,
    );
    const twins = new Map().set(now.me, twin.me).set(now.watchedLog, twin.watchedLog);
    for (const name in fields) if (name !== 'peers') fields[name] = copy(now.fields[name], twins);
    servers[words[3]] = twin;
  };
  // Nothing watches the inside of these fields.
  const writeVotes = () => {
    const votes = [...now.fields.votes];
    words[at++] = VOTES;
    words[at++] = votes.length;
    for (let i = 0; i < votes.length; i++) number(votes[i]);
  };
  const writeProgress = ({ nextIndex, matchIndex }) => {
    const peers = now.peers ?? findPeers();
    for (let i = 0; i < peers.length; i++) {
      const peer = peers[i];
      const next = nextIndex[peer] ?? 1;
      const match = matchIndex[peer] ?? 0;
      words[at++] = PROGRESS;
      words[at++] = peer;
      if ((next & 0x7fffffff) === next) words[at++] = next;
      else write(next);
      if ((match & 0x7fffffff) === match) words[at++] = match;
      else write(match);
    }
  };

  // ---- What a program calls ----

  Object.assign(globalThis, {
    send(peer, kind, fields) {
      if (now.namesServers) writeLog();
      words[at++] = SEND;
      number(peer);
      if (peer !== sender && !(now.peers ?? findPeers()).includes(peer)) stop();
      if (kind === 'AppendEntries') {
        words[at++] = 0;
        number(fields?.term);
        number(fields.prevLogIndex);
        number(fields.prevLogTerm);
        entries(fields.entries, 0);
        number(fields.leaderCommit);
        optional(fields.round);
      } else if (kind === 'RequestVote') {
        words[at++] = 1;
        number(fields?.term);
        number(fields.lastLogIndex);
        number(fields.lastLogTerm);
      } else if (kind === 'InstallSnapshot') {
        words[at++] = 2;
        number(fields?.term);
        snapshot(fields);
      } else refuse(typeof kind === 'string' ? kind : show(kind));
    },
    save() {
      if (changedFrom !== UNCHANGED || wroteLog) writeLog();
      words[at++] = SAVE;
    },
    resetElectionTimer() {
      words[at++] = RESET;
    },
    answer(read) {
      words[at++] = ANSWER;
      number(read);
    },
  });

  // ---- What a program gets ----

  // A received message. Whoever asks for a field that it does not have is told its fields.
  const guard = (kind, Message) => {
    const get = (target, name, fields) => {
      if (typeof name === 'string' && !(name in target) && name !== 'toJSON')
        fail(`the ${kind} has no ${name}. It has ${Object.keys(fields).join(', ')}`);
      return target[name];
    };
    Object.setPrototypeOf(Message.prototype, new Proxy(Object.prototype, { get }));
  };
  class RequestVote {
    from = words[4];
    term = words[5];
    lastLogIndex = words[6];
    lastLogTerm = words[7];
    candidateId = words[4];
  }
  class RequestVoteReply {
    from = words[4];
    term = words[5];
    voteGranted = words[6] === TRUE;
  }
  class AppendEntries {
    from = words[4];
    term = words[5];
    prevLogIndex = words[6];
    prevLogTerm = words[7];
    entries = words[8] === EMPTY ? [] : args.entries;
    leaderCommit = words[9];
    round = words[10];
    leaderId = words[4];
  }
  class AppendEntriesReply {
    from = words[4];
    term = words[5];
    success = words[6] === TRUE;
    conflictIndex = words[7] === MISSING ? undefined : words[7];
    conflictTerm = words[8] === MISSING ? undefined : words[8];
  }
  class AnsweredEntries {
    prevLogIndex = words[9];
    entries = { length: words[10] };
    round = words[11];
    term = words[12];
  }
  class InstallSnapshot {
    from = words[4];
    term = words[5];
    lastIncludedIndex = words[6];
    lastIncludedTerm = words[7];
    data = args.data;
    servers = args.servers;
    leaderId = words[4];
  }
  class InstallSnapshotReply {
    from = words[4];
    term = words[5];
  }
  class AnsweredSnapshot {
    lastIncludedIndex = words[6];
    term = words[7];
  }
  for (const Message of [RequestVote, AppendEntries, AnsweredEntries, InstallSnapshot, AnsweredSnapshot])
    guard('request', Message);
  for (const Message of [RequestVoteReply, AppendEntriesReply, InstallSnapshotReply]) guard('reply', Message);

  // Begins the reply that a function has returned, if it has.
  const replies = (name, reply) => {
    if (reply === undefined && !silent.has(name)) {
      silent.add(name);
      print(`${name} returned nothing, so the world sends no reply`);
    }
    if (reply === undefined || reply === null) return false;
    if (changedFrom !== UNCHANGED) finishLog();
    words[at++] = REPLY;
    number(reply.term);
    return true;
  };
  // How each function of the program is called.
  const CALLS = {
    ElectionTimeout: (run, me) => run(me),
    Heartbeat: (run, me) => run(me),
    Command: (run, me) => run(me, args.command),
    Read: (run, me) => run(me, words[4]),
    ChangeServers: (run, me) => run(me, args.servers),
    Snapshot: (run, me) =>
      run(me, { lastIncludedIndex: words[4], lastIncludedTerm: words[5], data: args.data }),
    RequestVoteReply: (run, me) => run(me, new RequestVoteReply()),
    AppendEntriesReply: (run, me) => run(me, new AppendEntriesReply(), new AnsweredEntries()),
    InstallSnapshotReply: (run, me) => run(me, new InstallSnapshotReply(), new AnsweredSnapshot()),
    RequestVote(run, me) {
      const reply = run(me, new RequestVote());
      if (replies('RequestVote', reply)) flag(reply.voteGranted);
    },
    AppendEntries(run, me) {
      const reply = run(me, new AppendEntries());
      if (!replies('AppendEntries', reply)) return;
      flag(reply.success);
      optional(reply.conflictIndex);
      optional(reply.conflictTerm);
    },
    InstallSnapshot(run, me) {
      installed = args.servers;
      replies('InstallSnapshot', run(me, new InstallSnapshot()));
      installed = undefined;
    },
  };
  const calls = FUNCTIONS.map((name) => CALLS[name]);

  // ---- What Rust calls ----

  const call = (json) => {
    const operation = words[1];
    if (operation > COPY) return afterwards(operation);
    now = servers[words[2]];
    if (json !== undefined) args = JSON.parse(json);
    at = 2;
    text = '';
    const run = program[operation];
    if (run !== undefined) {
      const { fields } = now;
      const led = fields.role === 'leader';
      peersBeforeCall = now.peers ?? findPeers();
      sender = words[0] > 5 ? words[4] : 0;
      calls[operation](run, now.me);
      if (changedFrom !== UNCHANGED || wroteLog) finishLog();
      if (fields.role !== 'follower') {
        // Votes can still come in when the election is won.
        if (!led || operation === VOTE_ARRIVES || fields.role !== 'leader') writeVotes();
        if (fields.role === 'leader') writeProgress(fields);
      }
    } else if (operation === START) start();
    else if (operation === COPY) copyServer();
    else words[at++] = IGNORE;
    if (printed.length > 0) words[at++] = PRINT;
    words[0] = at;
    return text === '' ? undefined : text;
  };
  // Rust asks for what the program has printed, or after an error for the text of what it did until it was stopped.
  const afterwards = (operation) => {
    if (operation === PRINTED) return encode(printed.splice(0));
    words[0] = isStopped ? at : 2;
    [isStopped, changedFrom, wroteLog, installed] = [false, UNCHANGED, false, undefined];
    return text;
  };
  // Values outside the functions are the same for all servers, so nobody may change them.
  const freeze = (value) => {
    if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
    Object.freeze(value);
    Object.values(value).forEach(freeze);
  };
  const begin = (functions, constants) => {
    program = FUNCTIONS.map((name) => functions[name]);
    constants.forEach(freeze);
    Object.preventExtensions(globalThis);
  };
  Object.freeze(Object.assign(globalThis.raftBridge, { call, begin }));
}
