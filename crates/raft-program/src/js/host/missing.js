// Says with values why a program has not found an entry.

import { habits } from './habits.js';
import { begins, now } from './server.js';
import { show } from './values.js';

/** The program reads a field of the entry that this code names, and there is none at this index. */
export function raftNoEntry(code, index) {
  const end = (now.fields.log?.length ?? 1) - 1;
  let why = `the index is ${show(index)}`;
  if (index > end) why += `, and the log ends at ${end}`;
  else if (index >= 0 && index < begins())
    why += `, and the snapshot has replaced the entries up to ${begins()}`;
  throw new TypeError(`${code} is not an entry: ${why}${Number.isInteger(index) ? '' : aboutNextIndex()}`);
}

/** A further sentence, if a leader uses `nextIndex` and has not set it. */
export function aboutNextIndex() {
  const { role, peers, nextIndex } = now.fields;
  if (role !== 'leader' || !habits.namesNextIndex) return '';
  const peer = peers.find((id) => (nextIndex?.[id] ?? nextIndex?.get?.(id)) === undefined);
  return peer === undefined ? '' : `. me.nextIndex[${peer}] has no value. A leader must set it when it wins`;
}
