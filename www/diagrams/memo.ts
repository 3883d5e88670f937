// Remembers slow results for as long as the object that they belong to exists.

/** Returns a function that computes a value once for each owner and key. */
export function memo<Value>(): (owner: object, key: readonly unknown[], compute: () => Value) => Value {
  const owners = new WeakMap<object, { key: readonly unknown[]; value: Value }[]>();
  return (owner, key, compute) => {
    const known = owners.get(owner) ?? [];
    const found = known.find((one) => one.key.every((part, i) => part === key[i]));
    if (found) return found.value;
    const value = compute();
    owners.set(owner, [{ key, value }, ...known.slice(0, 15)]); // resizing a window adds one for each width
    return value;
  };
}
