// The server whose call runs, its log and its peers.
//
// The host compares no logs. It learns of a change because the program makes it through a proxy (`state.js`).

import { fail } from '../common/bridge.js';
import { LOG, word } from './answer.js';
import { serversIn, writeEntries } from './entries.js';
import { habits } from './habits.js';
import { asInteger } from './values.js';

export const PLACE_0 = 'me.log must be a list whose index 0 holds { term: 0 }: the first entry has index 1';
const UNCHANGED = 0x7fffffff;

/**
 * `fields` is the state, and `log` the list that the host watches. `watchedFields` and `watchedLog` are their proxies. The program sees them as
 * `me` and `shownLog`. `memberChanges` lists the entries that name members, as far as Rust knows them. While the program loads, there is no server.
 */
export let now = { fields: {} };
/** Whether the call has changed the log. */
export let isLogTouched = false;
/** The first place of the log that Rust does not know. */
let changedFrom = UNCHANGED;
/** Counts all changes of logs. */
export let logChanges = 0;

export function enter(server) {
  now = server;
}

/** A call has failed, and its server has ended. */
export function forgetLog() {
  changedFrom = UNCHANGED;
  isLogTouched = false;
}

/** Where the log begins: at the last entry of the snapshot, of which only the term matters. */
export const begins = () => now.fields.snapshot?.lastIncludedIndex ?? 0;

export function changed(place) {
  if (place < changedFrom) changedFrom = place | 0;
  if (now.namesServers) now.peers = undefined;
  isLogTouched = true;
  logChanges++;
}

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

/** Stands for the log where the program appends an entry or sets the length. That is faster than the proxy. */
export const END_OF_LOG = {
  push(entry) {
    const { log } = now;
    if (entry?.servers) now.namesServers = true;
    changed(log.length);
    return log.push(entry);
  },
  set length(value) {
    if (value !== now.log.length) now.watchedLog.length = value;
  },
};

export function keepLog(server, log) {
  server.log = log;
  server.watchedLog = new Proxy(log, WATCH_LOG);
  server.shownLog = habits.writesIndirectly ? server.watchedLog : log;
}

/** Entries never change once they are in a log, so copies of a server share them. */
export function seal(log, from) {
  if (now.namesServers) now.memberChanges = now.memberChanges.filter(({ index }) => index < from);
  for (let i = from; i < log.length; i++) {
    if (!Object.freeze(log[i]).servers) continue;
    Object.freeze(log[i].servers);
    const servers = serversIn(log[i]);
    if (servers) now.memberChanges = [...now.memberChanges, { index: i, servers }];
    now.namesServers = true;
    now.peers = undefined;
  }
}

/** Tells Rust what has changed in the log. */
export function writeLog() {
  const { log } = now.fields;
  if (log !== now.shownLog) {
    // The program has made a new list, and nothing watches that until the call ends.
    const old = now.log;
    const end = Math.min(old.length, log.length);
    let place = begins();
    while (place < end && old[place] === log[place]) place++;
    changed(place);
    keepLog(now, log.slice());
  }
  if (changedFrom === UNCHANGED) return;
  const first = Math.max(changedFrom, begins() + 1);
  changedFrom = UNCHANGED;
  word(LOG);
  word(first);
  if (writeEntries(now.log, first)) now.hasOwnEntries = true;
  seal(now.log, first);
}

/** The function of the program has ended. */
export function finishLog() {
  const first = begins();
  const { log } = now.fields;
  if (first === 0 && log[0]?.term !== 0) fail(PLACE_0);
  if (!log[first])
    fail(`me.log[${first}] must stay, for its term: it is the last entry that the snapshot includes`);
  writeLog();
  now.fields.log = now.shownLog;
  isLogTouched = false;
}

/** Whether these are the entries of the log behind an index, and Rust knows them. Then a message need not spell them out. */
export function areInLog(entries, before) {
  const { log } = now;
  if (changedFrom !== UNCHANGED || now.fields.log !== now.shownLog || before < begins()) return false;
  if (before + entries.length >= log.length) return false;
  for (let i = 0; i < entries.length; i++) if (entries[i] !== log[before + 1 + i]) return false;
  return true;
}

const others = (members) => Object.freeze(members.filter((id) => id !== now.fields.id).map(asInteger));

/** A snapshot replaces the entries up to an index. `installed` has its members if it comes from a leader. */
export function keepMembers(index, installed) {
  // The program may have removed these entries from its log already.
  const servers = installed ?? now.memberChanges.findLast((change) => change.index <= index)?.servers;
  if (servers !== undefined) now.peersBeforeLog = others(servers);
  now.memberChanges = now.memberChanges.filter((change) => change.index > index);
  now.peers = undefined;
}

/** The members of the cluster are those of the latest entry that names some, committed or not (§6). */
export function findPeers() {
  const { log } = now.fields;
  let peers = now.peersBeforeLog;
  for (let i = log.length - 1, first = begins(); i > first; i--) {
    const servers = log[i]?.servers && serversIn(log[i]);
    if (!Array.isArray(servers)) continue;
    peers = others(servers);
    break;
  }
  if (log === now.shownLog) now.peers = peers;
  return peers;
}
