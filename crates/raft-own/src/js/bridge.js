// The first script. It takes away what a program must not see, keeps what it prints, and describes its errors.
{
  const FILE = /own-raft\.js:(\d+)/;
  const MOST_PRINTED = 1000; // in one call
  const printed = [];

  // A mistake of the program. Without a line, it is found in the stack.
  const fail = (text, line) => {
    throw Object.assign(new Error(text), { line });
  };
  const show = (value) => {
    if (typeof value === 'function') return 'a function';
    return typeof value === 'object' || typeof value === 'string' ? JSON.stringify(value) : String(value);
  };
  const print = (text) => {
    if (printed.length < MOST_PRINTED) printed.push(text);
  };
  // Names that differ in one letter, in capitals, or in two neighbouring letters.
  const similar = (a, b) => {
    [a, b] = [a.toLowerCase(), b.toLowerCase()];
    let from = 0;
    while (from < a.length && a[from] === b[from]) from++;
    const [x, y] = [a.slice(from), b.slice(from)];
    return (
      x === y ||
      x.slice(1) === y ||
      x === y.slice(1) ||
      x.slice(1) === y.slice(1) ||
      (x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2))
    );
  };
  // The line of the program, if it is known, and below it what is wrong.
  const describe = (error) => {
    globalThis.raftWatch?.end();
    if (!(error instanceof Error))
      return `\n${typeof error === 'string' ? error : 'it threw something that is no error'}`;
    return `${error.line ?? FILE.exec(error.stack)?.[1] ?? ''}\n${error.message}`;
  };
  // In the order of `Function` in `raft-own/src/host/call.rs`.
  const FUNCTIONS = [
    'ElectionTimeout',
    'Heartbeat',
    'Command',
    'RequestVote',
    'RequestVoteReply',
    'AppendEntries',
    'AppendEntriesReply',
    'Snapshot',
    'InstallSnapshot',
    'InstallSnapshotReply',
    'Read',
    'ChangeServers',
  ];
  // Rust reads and writes these numbers directly (`wire.rs`).
  const words = new Int32Array(16_384);
  // The next script adds `call`, the function that Rust calls.
  const bridge = { FUNCTIONS, words, buffer: words.buffer, printed, fail, show, print, similar, describe };
  Object.defineProperty(globalThis, 'raftBridge', { value: bridge });

  // A run must repeat, so there is no chance and no clock.
  Math.random = () => fail('Math.random is not there: a run must repeat. The world draws the timeouts');
  for (const name of ['Date', 'performance', 'setTimeout', 'setInterval']) {
    const get = () => fail(`${name} is not there: a run must repeat. The world has the clocks and timers`);
    Object.defineProperty(globalThis, name, { get, configurable: true });
  }
  for (const name of ['WeakRef', 'FinalizationRegistry', 'Atomics']) delete globalThis[name];
  const text = (value) => (typeof value === 'string' ? value : show(value));
  globalThis.console = Object.freeze({ log: (...values) => print(values.map(text).join(' ')) });
}
