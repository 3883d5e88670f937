// The state `me`: makes and copies it, and notices what a program changes in it.
//
// A proxy would make every look at `me` slow. So the program gets the plain objects, and the reader sends only its changes through `raftField`,
// `raftEnd` and `raftInto`. If the reader cannot see them all, the program gets the proxies.

import { fail, lineOfError, words } from '../common/bridge.js';
import { misspeltField, OTHER_NAMES } from '../common/names.js';
import {
  COMMIT,
  MISSING,
  NULL,
  number,
  out,
  PROGRESS,
  ROLE,
  SNAPSHOT,
  stop,
  TERM,
  VOTE,
  VOTES,
  whole,
  word,
  write,
} from './answer.js';
import { writeSnapshot } from './entries.js';
import { habits, isNone, isNoVote } from './habits.js';
import { changed, END_OF_LOG, enter, findPeers, keepLog, keepMembers, now, PLACE_0, seal } from './server.js';
import { asInteger, copy, pack, show } from './values.js';

const ROLES = ['follower', 'candidate', 'leader'];

/** What the call that runs must remember. */
export const during = {
  /** The members in the snapshot that it got. */
  installed: undefined,
  /** A field that it has set as if that were `role`, and the line. */
  otherRole: undefined,
  /** The last lines that have set a place of these fields. */
  nextIndexLine: 0,
  matchIndexLine: 0,
};

const meansNothing = (name, meant, line) =>
  fail(`me.${name} is unknown to the simulator. Did you mean me.${meant}?`, line);

const forEachPeer = (name) => (value) => {
  if (typeof value !== 'object' && value !== undefined)
    fail(`${name} must hold a number for each peer, as in ${name}[peer] = 1, but it is ${show(value)}`);
};

/** What happens before a field that the world knows gets another value. */
const SET = {
  __proto__: null,
  id: () => fail('me.id never changes'),
  peers: () => fail('the simulator sets me.peers'),
  role(value) {
    word(ROLE);
    write(value);
    if (!ROLES.includes(value)) stop();
    now.leads = value === 'leader';
  },
  currentTerm(value) {
    word(TERM);
    number(value);
    if (value < now.fields.currentTerm) stop();
  },
  votedFor(value) {
    word(VOTE);
    if (isNoVote(value)) word(NULL);
    else number(value);
  },
  log(value) {
    if (!Array.isArray(value) || ((value[0] ?? null) !== null && value[0].term !== 0)) fail(PLACE_0);
    // For a snapshot, a program may begin with an empty list. `finishLog` checks what it has made of that.
    if (value.length === 0 && during.installed === undefined) fail(PLACE_0);
    changed(now.log.length);
  },
  commitIndex(value) {
    word(COMMIT);
    number(value);
  },
  votes(value) {
    if (typeof value !== 'object' && value !== undefined)
      fail(`me.votes must be a list of servers, as in [me.id], but it is ${show(value)}`);
  },
  nextIndex: forEachPeer('me.nextIndex'),
  matchIndex: forEachPeer('me.matchIndex'),
  snapshot(value) {
    if (isNone(value) && isNone(now.fields.snapshot)) return;
    word(SNAPSHOT);
    writeSnapshot(value);
    write(Object.keys(value).length > 3 ? pack(value) : undefined);
    Object.freeze(value);
    keepMembers(value.lastIncludedIndex, during.installed);
    changed(0);
  },
};

/** What happens before any other field does. */
function setOwn(name, value) {
  if (typeof name !== 'string') return;
  const meant = misspeltField(name) ?? (Number.isNaN(value) ? OTHER_NAMES[name] : undefined);
  if (meant !== undefined) meansNothing(name, meant);
  if (OTHER_NAMES[name] !== 'role' || typeof value === 'object') return;
  if (!habits.namesRole || ROLES.includes(String(value).toLowerCase()))
    during.otherRole = { name, line: lineOfError(new Error()) };
}

/** A program may keep its role in a second field, but the world looks only at `role`. */
export function checkOtherRole() {
  const { name, line } = during.otherRole;
  during.otherRole = undefined;
  if (String(now.fields[name]).toLowerCase() !== now.fields.role) meansNothing(name, 'role', line);
}

const WATCH_FIELDS = {
  __proto__: null,
  set(fields, name, value) {
    const isNew = !Object.hasOwn(fields, name);
    if (!isNew && fields[name] === value) return true;
    if (name in SET) SET[name](value);
    else if (isNew || name in OTHER_NAMES) setOwn(name, value);
    fields[name] = value;
    return true;
  },
  deleteProperty: (fields, name) => !(name in SET) && delete fields[name],
};

/** Stands for `me` where the program sets a field that the world knows. That is faster than the proxy. */
const KNOWN_FIELDS = {};
for (const [name, before] of Object.entries(SET)) {
  const set = (value) => {
    const { fields } = now;
    if (fields[name] === value) return;
    before(value);
    fields[name] = value;
  };
  Object.defineProperty(KNOWN_FIELDS, name, { get: () => now.fields[name], set });
}

/** The program is about to set a field of this object, whose name the world knows. */
export const raftField = (object) => (object === now.fields ? KNOWN_FIELDS : object);

/** The program may be about to change this object in any other way, in this line. */
export function raftInto(object, line) {
  const { fields } = now;
  if (object === fields.nextIndex) during.nextIndexLine = line;
  else if (object === fields.matchIndex) during.matchIndexLine = line;
  else if (object === now.log) return now.watchedLog;
  else if (object === fields) return now.watchedFields;
  return object;
}

/** The program is about to push one value onto this object, or to set its length. */
export const raftEnd = (object, line) => (object === now.log ? END_OF_LOG : raftInto(object, line));

/** The prototype of all states. */
const STATE = {};

/** Whoever reads a field that is never set, and that seems to mean one of the world, is told so. */
export function guardUnsetFields() {
  for (const name of habits.unsetFields) {
    Object.defineProperty(STATE, name, {
      get: () => meansNothing(name, OTHER_NAMES[name] ?? misspeltField(name)),
      set(value) {
        Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      },
    });
  }
}

const PEERS = { get: () => now.peers ?? findPeers(), enumerable: true };

function serverOf(values, { peersBeforeLog, memberChanges, namesServers, hasOwnEntries }) {
  const fields = Object.defineProperty(Object.assign(Object.create(STATE), values), 'peers', PEERS);
  const watchedFields = new Proxy(fields, WATCH_FIELDS);
  const me = habits.writesIndirectly ? watchedFields : fields;
  const peers = namesServers ? undefined : peersBeforeLog;
  const server = {
    fields,
    peers,
    me,
    watchedFields,
    peersBeforeLog,
    memberChanges,
    namesServers,
    hasOwnEntries,
  };
  server.leads = fields.role === 'leader';
  keepLog(server, fields.log);
  fields.log = server.shownLog;
  return server;
}

const fresh = (name, usual) => ({ Map: new Map(), Set: new Set() })[habits.kinds[name]] ?? usual;

/** A server starts from its disk. `own` has the log and the snapshot if they have own fields. */
export function start({ peers, own, ...disk }) {
  const snapshot = Object.freeze(own?.snapshot ?? disk.snapshot);
  const first = snapshot?.lastIncludedIndex ?? 0;
  const entries = own?.log ?? disk.log ?? [];
  const log = [...Array(first).fill(null), { term: snapshot?.lastIncludedTerm ?? 0 }, ...entries];
  // The world has made the first place, and the entries that a scenario begins with.
  if (habits.indexField) for (let i = first; i < log.length; i++) log[i][habits.indexField] ??= i;
  const values = {
    id: words[3],
    peers,
    role: 'follower',
    currentTerm: words[5],
    votedFor: words[6] === MISSING ? habits.noVote : words[6],
    log,
    commitIndex: first,
    votes: fresh('votes', []),
    nextIndex: fresh('nextIndex', {}),
    matchIndex: fresh('matchIndex', {}),
    snapshot: snapshot ?? habits.noSnapshot,
  };
  const hasOwnEntries = own?.log !== undefined || habits.indexField !== undefined;
  enter(
    serverOf(values, {
      peersBeforeLog: Object.freeze(peers.map(asInteger)),
      memberChanges: [],
      namesServers: false,
      hasOwnEntries,
    }),
  );
  seal(log, first);
  return now;
}

/** A copy of the server. */
export function twin() {
  const server = serverOf({ ...now.fields, log: now.log.slice() }, now);
  const { fields, log } = server;
  const twins = new Map().set(now.me, server.me).set(now.shownLog, server.shownLog);
  // An entry is frozen, but what its own fields hold is not.
  const isChangeable = (value) => typeof value === 'object' && !Object.isFrozen(value);
  for (let i = now.hasOwnEntries ? 0 : log.length; i < log.length; i++) {
    const entry = log[i];
    if (entry && Object.values(entry).some(isChangeable))
      log[i] = Object.freeze(copy(entry, twins, (value) => value !== entry && Object.isFrozen(value)));
  }
  for (const name of Object.keys(fields))
    if (name !== 'peers') fields[name] = copy(now.fields[name], twins, Object.isFrozen);
  return server;
}

// ---- Nothing watches the inside of these fields, so the host writes them after each call. ----

/** A list or a `Set` has the voters. A `Map` or an object says for each server whether it is one. */
function votersIn(votes) {
  if (Array.isArray(votes) || votes instanceof Set) return [...votes];
  const pairs = votes instanceof Map ? [...votes] : Object.entries(votes ?? {});
  return pairs.filter(([, granted]) => granted).map(([voter]) => (whole(+voter) ? +voter : voter));
}

export function writeVotes() {
  const voters = votersIn(now.fields.votes);
  word(VOTES);
  word(voters.length);
  for (let i = 0; i < voters.length; i++) number(voters[i]);
}

/** Writes `nextIndex` and `matchIndex` of each peer for which Rust knows other values. */
export function writeProgress() {
  const { nextIndex, matchIndex } = now.fields;
  const peers = now.peers ?? findPeers();
  if (now.told?.peers !== peers) now.told = { peers, nexts: [], matches: [] };
  const { nexts, matches } = now.told;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i];
    const next = nextIndex?.[peer] ?? nextIndex?.get?.(peer) ?? 1;
    const match = matchIndex?.[peer] ?? matchIndex?.get?.(peer) ?? 0;
    if (next === nexts[i] && match === matches[i]) continue;
    nexts[i] = next;
    matches[i] = match;
    const { at } = out;
    words[at] = PROGRESS;
    words[at + 1] = 1;
    words[at + 2] = peer;
    if ((next & 0x7fffffff) === next && (match & 0x7fffffff) === match) {
      words[at + 3] = next;
      words[at + 4] = match;
      out.at = at + 5;
    } else {
      out.at = at + 3;
      write(next);
      write(isNone(match) ? 0 : match);
    }
  }
}
