// What Rust finds in a QuickJS, whether it reads a program or runs one.

/** Rust reads and writes these numbers directly (`wire.rs`). */
export const words = new Int32Array(16_384);

/** Ends the call with a mistake of the program. Without a line, the stack tells it. The line `''` stands for the whole program. */
export function fail(text, line) {
  throw Object.assign(new Error(text), { line });
}

/** The line of the program in which an error was made. */
export const lineOfError = (error) => error.line ?? /own-raft\.js:(\d+)/.exec(error.stack)?.[1] ?? '';

/** Rust calls `call` with a text, and after an exception `describe`. That answers the line, and below it what is wrong. */
export function offerToRust(functions) {
  const bridge = Object.freeze({ buffer: words.buffer, ...functions });
  Object.defineProperty(globalThis, 'raftBridge', { value: bridge });
}
