// Tells a refused request from a bug. A refusal is shown to the user, and the run goes on.

import type { ParseErrorFrame } from '../../generated/engine.ts';

/** An error whose message says why a request cannot be carried out. The engine marks its own errors with the same property. */
export class Refusal extends Error {
  readonly isRefusal = true;
}

export type Refused = ParseErrorFrame | Refusal;

/** Whether a refusal names a place in the scenario's text. Such a frame is no `Error`, which in Safari has a `line` too. */
export const isParseError = (thrown: object): thrown is ParseErrorFrame =>
  !(thrown instanceof Error) && 'line' in thrown;

/** Whether a request was refused. Anything else that is thrown is a bug, or a failure of the engine. */
export const isRefusal = (thrown: unknown): thrown is Refused =>
  typeof thrown === 'object' && thrown !== null && ('isRefusal' in thrown || isParseError(thrown));

/** Wraps a function of a tool's module or of the command line, which refuses with a plain `Error`. It must not call the page's code. */
export function withRefusals<Args extends unknown[], Result>(
  call: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => {
    try {
      return call(...args);
    } catch (thrown) {
      throw thrown instanceof Error && thrown.name === 'Error' ? new Refusal(thrown.message) : thrown;
    }
  };
}
