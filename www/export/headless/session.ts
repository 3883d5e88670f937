// The command line's run, behind the interface of the page's session.

import type { Session } from '../../engine/engine.ts';

/** Asks the engine. The questions are named after the methods of `Session`, and the answer is JSON. */
export type Ask = (question: string, ...numbers: number[]) => string;

type Argument = number | boolean | Uint32Array | number[];

/** Only the methods that `raft-cli/src/picture/` answers work. */
export function sessionOf(ask: Ask): Session {
  const method =
    (name: string) =>
    (...args: Argument[]) => {
      const numbers = args.filter((one) => typeof one === 'number');
      const servers = args.find((one) => typeof one === 'object') ?? [];
      const answer = JSON.parse(ask(name, ...numbers, ...servers));
      return name === 'arrows' || name === 'flights' ? new Float64Array(answer) : answer;
    };
  return new Proxy({} as Session, { get: (_, name: string) => method(name) });
}
