// Stands in for base/engine/lazy.ts, which needs a browser. The command line loads nothing late: it sets each value that it uses.

export class Lazy<Value> {
  value: Value | null = null;
}
