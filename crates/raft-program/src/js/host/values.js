// Shows, copies and packs any value of a program.

const TAGS = {
  raftSet: (items) => new Set(items),
  raftMap: (pairs) => new Map(pairs),
  raftNumber: Number,
};

function tagged(_, value) {
  if (value instanceof Set) return { raftSet: [...value] };
  if (value instanceof Map) return { raftMap: [...value] };
  return typeof value === 'number' && !Number.isFinite(value) ? { raftNumber: String(value) } : value;
}

function untagged(_, value) {
  const tag = Object.keys(TAGS).find((name) => value && Object.hasOwn(value, name));
  return tag === undefined ? value : TAGS[tag](value[tag]);
}

/** A value as JSON that also keeps a `Set`, a `Map` and `Infinity`. */
export const pack = (value) => JSON.stringify(value, tagged);

export const unpack = (json) => (json.includes('{"raft') ? JSON.parse(json, untagged) : JSON.parse(json));

/** QuickJS reads each number of JSON as a fraction. With such a key, `nextIndex[peer]` takes three times as long. Other values stay. */
export const asInteger = (value) => (typeof value === 'number' && (value | 0) === value ? value | 0 : value);

const listed = (_, value) => (value instanceof Set || value instanceof Map ? [...value] : value);

/** A value in a sentence. */
export function show(value) {
  if (typeof value === 'function') return 'a function';
  if (value instanceof Error || (typeof value !== 'object' && typeof value !== 'string'))
    return String(value);
  try {
    return JSON.stringify(value, listed);
  } catch {
    return 'an object that JSON cannot represent';
  }
}

/** A deep copy. `twins` has the copies so far, so that what is one object stays one. What `isKept` is not copied. */
export function copy(value, twins, isKept) {
  if (typeof value !== 'object' || value === null) return value;
  if (twins.has(value) || isKept(value)) return twins.get(value) ?? value;
  if (ArrayBuffer.isView(value)) return value.slice();
  const Kind = [Array, Set, Map].find((kind) => value instanceof kind);
  const prototype = Object.getPrototypeOf(value);
  const twin = Kind ? new Kind() : Object.create(prototype);
  twins.set(value, twin);
  if (Kind === Array) twin.length = value.length;
  if (Kind === Set) for (const item of value) twin.add(copy(item, twins, isKept));
  if (Kind === Map)
    for (const [key, item] of value) twin.set(copy(key, twins, isKept), copy(item, twins, isKept));
  for (const key of Object.keys(value)) twin[key] = copy(value[key], twins, isKept);
  return Kind && prototype !== Kind.prototype ? Object.setPrototypeOf(twin, prototype) : twin;
}
