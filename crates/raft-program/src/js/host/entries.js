// Writes entries and snapshots. The world knows only some of their fields. With other fields, the whole object goes along as JSON.

import { EMPTY, encode, IN_TEXT, number, out, refuse, stop, whole, word, write } from './answer.js';
import { pack } from './values.js';

/** The members that an entry names. `undefined` if it is no change of the members. */
export function serversIn(entry) {
  const servers = entry?.servers instanceof Set ? [...entry.servers] : (entry?.servers ?? undefined);
  return typeof entry?.command === 'string' && !(Array.isArray(servers) && servers.length > 0)
    ? undefined
    : servers;
}

/** Whether the world can make this entry again from its term and its command or servers. */
function isPlain(entry) {
  const { command, servers } = entry;
  const count = Object.keys(entry).filter((name) => entry[name] !== undefined).length;
  return count === 1 || (count === 2 && (typeof command === 'string' || Array.isArray(servers)));
}

/** Writes an entry. Returns whether it has own fields. */
function writeEntry(entry) {
  if (!whole(entry?.term)) {
    out.text += encode(entry);
    stop();
  }
  const { term, command } = entry;
  if (typeof command === 'string' && Object.keys(entry).length === 2) {
    out.text += `{${term},=${command.length},${command.toWellFormed()}-0,-0,`;
    return false;
  }
  const servers = serversIn(entry);
  const own = isPlain(entry) ? undefined : pack(entry);
  out.text += `{${term},${encode(servers ? undefined : (command ?? undefined))}${encode(servers)}${encode(own)}`;
  const isRight =
    servers === undefined
      ? typeof (command ?? '') === 'string'
      : Array.isArray(servers) && servers.every(whole);
  if (!isRight) stop();
  return own !== undefined;
}

/** Writes the entries of a list from a place on. Returns whether some have own fields. */
export function writeEntries(list, from) {
  if (!Array.isArray(list)) refuse(list);
  word(from < list.length ? IN_TEXT : EMPTY);
  if (from >= list.length) return false;
  out.text += `[${list.length - from},`;
  let hasOwnFields = false;
  for (let i = from; i < list.length; i++) if (writeEntry(list[i])) hasOwnFields = true;
  return hasOwnFields;
}

export function writeSnapshot(fields) {
  number(fields?.lastIncludedIndex);
  number(fields.lastIncludedTerm);
  write(fields.data);
  if (typeof fields.data !== 'string') stop();
}
