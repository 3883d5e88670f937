// The command line's native engine, behind the page's interface. In its script, this file replaces engine/engine.ts (vite.config.ts).

import type { Field, Session } from '../../engine/engine.ts';

/** Asks the engine. The questions are named after the page's functions and methods, and the answer is JSON. */
export type Ask = (question: string, ...args: (number | string)[]) => string;

let ask: Ask;

/** Only the methods that `raft-cli/src/picture/script.rs` answers work. */
export function connect(native: Ask): Session {
  ask = native;
  return session;
}

const session = new Proxy({} as Session, {
  get:
    (_, name: string) =>
    (...args: unknown[]) =>
      call(name, args),
});

function call(name: string, args: unknown[]): unknown {
  if (name === 'tryRead' || name === 'branchWith') return JSON.parse(ask(name, JSON.stringify(args[0])));
  const numbers = args.filter((one) => typeof one === 'number');
  const servers = (args.find((one) => typeof one === 'object') ?? []) as Iterable<number>;
  const answer = JSON.parse(ask(name, ...numbers, ...servers));
  if (name === 'copy') return session; // questions go to the newest copy until it is freed
  return name === 'arrows' || name === 'flights' ? new Float64Array(answer) : answer;
}

export const parseValue = (field: Field, text: string): number | null =>
  JSON.parse(ask('parseValue', field, text));

export const isRefusal = (thrown: unknown): boolean => thrown instanceof Error && thrown.name === 'Error';
