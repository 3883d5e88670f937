// QuickJS as a WebAssembly module, for the programs of readers. `crates/raft-program` calls it. The command line contains the same release of
// QuickJS, so a program runs the same there.

/** The scripts that read a program and run beside it, by their names. */
const SCRIPTS = import.meta.glob<string>('./program-*.js', {
  base: '../../generated',
  query: '?raw',
  import: 'default',
  eager: true,
});

/** What the module exports, as far as it is needed here. Values of QuickJS are pointers to its memory. */
interface Exports extends WebAssembly.Exports {
  readonly memory: WebAssembly.Memory;
  _initialize(): void;
  qjs_init(): number;
  qjs_set_memory_limit(bytes: number): void;
  qjs_set_max_stack_size(bytes: number): void;
  qjs_set_interrupt_handler(on: number): void;
  qjs_eval(script: number, length: number, file: number, flags: number): number;
  qjs_call(called: number, receiver: number, count: number, values: number): number;
  qjs_get_global(): number;
  qjs_get_undefined(): number;
  qjs_get_exception(): number;
  qjs_get_prop_string(value: number, name: number): number;
  qjs_new_string(text: number, length: number): number;
  qjs_get_array_buffer(value: number, length: number): number;
  qjs_is_undefined(value: number): number;
  qjs_is_exception(value: number): number;
  qjs_get_string_len(value: number, length: number): number;
  qjs_free_cstring(text: number): void;
  qjs_free_value(value: number): void;
  wasm_malloc(bytes: number): number;
  wasm_free(address: number): void;
}

/** Why a call has not returned. `browser.rs` reads it. */
class Stop {
  /** Whether the deadline has stopped the call. Otherwise an exception has. */
  isLate = false;
  isAtStepLimit = false;
  /** What `describe` of the bridge says about the exception. It is missing if QuickJS lacks the memory even for that. */
  description: string | undefined;

  constructor(why: Partial<Stop> = {}) {
    Object.assign(this, why);
  }
}

/** How programs are stopped, and who hears of it. */
export interface Limits {
  /** How long one call may take. The command line has the same default. */
  readonly deadlineMs?: number;
  /** Whether programs run on the page's thread. Then all calls together get a third more than one, until the thread returns to its event loop. */
  readonly isOnPage?: boolean;
  /**
   * Hears the sentence that says why a program was refused. The run has stopped, and means nothing. The engine is still in its call, so this
   * function must not use it.
   */
  readonly onRefusal?: (sentence: string) => void;
}

/** For so long, a refused program fails at once in all of its worlds. The page has several, and must not wait for each of them. */
const REFUSED_MS = 10_000;

/** The key of the QuickJS that parses programs, as in `engine.rs`. */
const READER = 'reader';
/** How long it may take. That is our work, and a slow device needs seconds for a long program. */
const READER_MS = 30_000;

/** The clock of the calls on one thread. It never changes a run: a program that is late is refused. */
class Deadline {
  readonly #callMs: number;
  readonly #taskMs: number;
  readonly #onRefusal: Limits['onRefusal'];
  #callBegan = 0;
  /** Whether the call that runs is one of the parser. */
  #isReading = false;
  /** When the first call began since the thread was last in its event loop. */
  #taskBegan: number | null = null;
  /** The programs that were refused lately, by their keys. */
  readonly #refused = new Map<string, string>();
  #refusedAt = 0;
  /** Its messages show that the event loop runs. A timer would be late in a hidden tab. */
  #channel: MessageChannel | null = null;

  constructor({ deadlineMs = 3000, isOnPage = typeof document !== 'undefined', onRefusal }: Limits) {
    this.#callMs = deadlineMs;
    this.#taskMs = isOnPage ? (deadlineMs * 4) / 3 : Number.POSITIVE_INFINITY;
    this.#onRefusal = onRefusal;
  }

  /** A call of a program begins. Returns whether it may. */
  begin(key: string): boolean {
    const isRefused = this.hasRefused(key);
    this.#callBegan = performance.now();
    this.#isReading = key === READER;
    if (this.#taskBegan === null) this.#beginTask();
    return !isRefused && !this.#isOver(this.#callBegan);
  }

  #beginTask(): void {
    this.#taskBegan = this.#callBegan;
    this.#channel ??= new MessageChannel();
    const { port1, port2 } = this.#channel;
    port1.onmessage = () => {
      port1.onmessage = null; // otherwise Node would not end
      this.#taskBegan = null;
    };
    port2.postMessage(null);
  }

  /** A program has been loaded. That happens once, so it does not count for the task. */
  skipLoading(): void {
    if (this.#taskBegan !== null) this.#taskBegan = performance.now();
  }

  /** A call has ended. The time of the parser is not that of the program. */
  end(): void {
    if (this.#isReading && this.#taskBegan !== null) this.#taskBegan += performance.now() - this.#callBegan;
  }

  #isOver(now: number): boolean {
    if (this.#isReading) return now - this.#callBegan >= READER_MS;
    return now - this.#callBegan >= this.#callMs || now - (this.#taskBegan ?? now) >= this.#taskMs;
  }

  /** Whether the call that runs must stop. */
  hasPassed(): boolean {
    return this.#isOver(performance.now());
  }

  hasRefused(key: string): boolean {
    if (this.#refused.size === 0) return false;
    // Only between tasks, so that all worlds of one search get the same answer.
    if (this.#taskBegan === null && performance.now() - this.#refusedAt > REFUSED_MS) this.#refused.clear();
    return this.#refused.has(key);
  }

  /** Refuses a program, and returns the sentence. `subject` names the function that was stopped. */
  refuse(key: string, subject: string): string {
    const seconds = (ms: number) => `${Math.round(ms) / 1000} s`;
    const whyLate = () => {
      if (this.#isReading) return `The program could not be parsed within ${seconds(READER_MS)}.`;
      return performance.now() - this.#callBegan >= this.#callMs
        ? `${subject} did not end within ${seconds(this.#callMs)}.`
        : `The program is too slow: it kept the page busy for ${seconds(this.#taskMs)}.`;
    };
    const sentence = this.#refused.get(key) ?? whyLate();
    if (!this.#refused.has(key)) this.#refusedAt = performance.now();
    this.#refused.set(key, sentence);
    this.#onRefusal?.(sentence);
    return sentence;
  }
}

/** QuickJS as the engine uses it: each world has one of its own. */
export class Machines {
  readonly #module: WebAssembly.Module;
  readonly #deadline: Deadline;
  /**
   * Searches run thousands of worlds with one program. It is loaded once, and the memory copied. These are the memories by the keys of their
   * programs. The last one was used last.
   */
  readonly #loaded = new Map<string, Uint8Array>();
  readonly #idle: Machine[] = [];

  /** `module` is QuickJS with fuel, as `xtask/src/meter.rs` writes it. */
  constructor(module: WebAssembly.Module, limits: Limits = {}) {
    this.#module = module;
    this.#deadline = new Deadline(limits);
  }

  /** Starts a QuickJS with at most so many bytes of memory. It stops a call after `stepLimit` times 10,000 steps. */
  start(key: string, memory: number, stepLimit: number): Machine {
    const known = this.#loaded.get(key);
    const machine = (known && this.#idle.pop()) ?? new Machine(this.#module, this, this.#deadline);
    [machine.key, machine.stepLimit] = [key, stepLimit];
    if (this.#deadline.hasRefused(key)) machine.beginRefused();
    else if (known === undefined) machine.begin(memory);
    else {
      this.keep(key, known);
      machine.restore(known);
    }
    return machine;
  }

  /** Remembers the memory of a QuickJS that has just loaded a program. */
  keep(key: string, memory: Uint8Array): void {
    this.#loaded.delete(key);
    this.#loaded.set(key, memory);
    const [oldest = ''] = this.#loaded.keys();
    if (this.#loaded.size > MOST_LOADED) this.#loaded.delete(oldest);
  }

  /** Takes back a QuickJS that no world needs any longer. */
  takeBack(machine: Machine): void {
    if (this.#idle.length < MOST_IDLE) this.#idle.push(machine);
  }
}

/** How many turns of its loops QuickJS makes between two looks at the clock: well under a millisecond. */
const FUEL = 100_000;
/** How many bytes nested calls may take: about a thousand calls. With more, the browser could end the call first. */
const STACK = 256 << 10;
/** How many bytes WebAssembly adds to a memory at once. */
const PAGE = 65_536;
/** `JS_EVAL_FLAG_STRICT`: scripts run in strict mode, as on the command line. */
const STRICT = 8;
/** How many memories are kept: that of the parser, and those of a program with and without watching. */
const MOST_LOADED = 3;
/** How many QuickJS wait for the next world. */
const MOST_IDLE = 4;
/** A memory that has grown beyond this is not used again, because it never shrinks. */
const MOST_MEMORY = 16 << 20;

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder();

/** No answer to what a program must not know: there is no time, no chance and no file. */
const NOTHING = { clock_time_get: 0, random_get: 0, fd_close: 8, fd_fdstat_get: 8, fd_seek: 8, fd_write: 8 };

class Machine {
  readonly #quickjs: Exports;
  readonly #machines: Machines;
  readonly #deadline: Deadline;
  stepLimit = 0;
  /** Stands for its program. */
  key = '';
  /** Whether the deadline applies at the moment. */
  #isInCall = false;
  /** What has ended QuickJS in the middle of its work. Its memory means nothing then, so it never runs again. */
  #broken: Stop | null = null;
  /** Whether the program is loaded already. */
  isLoaded = false;
  /** How often QuickJS has asked in this call whether to go on. */
  #asked = 0;
  // Addresses in the memory of QuickJS: two values, and room for an argument or a length.
  #undefined = 0;
  #call = 0;
  #room = 0;
  /** Where the words of the bridge begin in `#view`. */
  #words = 0;
  #view: Int32Array = new Int32Array();

  constructor(module: WebAssembly.Module, machines: Machines, deadline: Deadline) {
    const none = () => 0;
    const { exports } = new WebAssembly.Instance(module, {
      env: {
        host_interrupt: () => Number(++this.#asked > this.stepLimit),
        refuel: () => {
          if (this.#isInCall && deadline.hasPassed()) throw new Stop({ isLate: true });
          return FUEL;
        },
        host_call: none,
        host_get_timezone_offset: none,
        host_module_load: none,
        host_module_normalize: none,
        host_promise_rejection: none,
      },
      wasi_snapshot_preview1: Object.fromEntries(
        Object.entries(NOTHING).map(([name, error]) => [name, () => error]),
      ),
    });
    this.#quickjs = exports as Exports;
    this.#machines = machines;
    this.#deadline = deadline;
  }

  /** Begins with an empty memory. */
  begin(limit: number): void {
    this.#quickjs._initialize();
    if (this.#quickjs.qjs_init() !== 0) throw new Error('QuickJS failed to start.');
    this.#quickjs.qjs_set_memory_limit(limit);
    this.#quickjs.qjs_set_max_stack_size(STACK);
    this.#quickjs.qjs_set_interrupt_handler(1);
    this.#prepare();
  }

  /** Begins for a program that has just been refused. Each call fails at once. */
  beginRefused(): void {
    this.#broken = new Stop({ isLate: true });
    this.isLoaded = true;
  }

  /** Refuses the program after a call that was late. Returns the sentence. */
  refuse(subject: string): string {
    return this.#deadline.refuse(this.key, subject);
  }

  #prepare(): void {
    this.#undefined = this.#quickjs.qjs_get_undefined();
    this.#room = this.#quickjs.wasm_malloc(4);
    this.#call = 0;
    this.#words = 0;
  }

  /** Begins with the memory of another QuickJS. */
  restore(known: Uint8Array): void {
    const { memory } = this.#quickjs;
    const missing = known.length - memory.buffer.byteLength;
    if (missing > 0) memory.grow(Math.ceil(missing / PAGE));
    new Uint8Array(memory.buffer).set(known);
    this.isLoaded = true;
    this.#prepare();
  }

  /** The program is loaded. The next QuickJS for this key begins here. */
  keep(): void {
    this.#deadline.skipLoading();
    const memory = new Uint8Array(this.#quickjs.memory.buffer);
    this.#machines.keep(this.key, memory.slice(0, memory.findLastIndex((byte) => byte !== 0) + 1));
  }

  /** No world needs this QuickJS any longer. */
  end(): void {
    const isSmall = this.#quickjs.memory.buffer.byteLength <= MOST_MEMORY;
    if (isSmall && this.#broken === null) this.#machines.takeBack(this);
  }

  /** Runs one of `SCRIPTS`. Throws a `Stop`. */
  include(file: string, name: string): void {
    this.evaluate(file, SCRIPTS[`./${name}`] ?? '');
  }

  /** Runs a script. Throws a `Stop`. */
  evaluate(file: string, script: string): void {
    this.#inTime(() => this.#evaluate(file, script));
  }

  #evaluate(file: string, script: string): void {
    const [name] = this.#write(file);
    const [text, length] = this.#write(script);
    this.#asked = 0;
    const result = this.#quickjs.qjs_eval(text, length, name, STRICT);
    this.#quickjs.wasm_free(text);
    this.#quickjs.wasm_free(name);
    this.#quickjs.qjs_free_value(this.#checked(result));
  }

  /** Calls the bridge with words and a text, and its answer replaces the words (`wire.rs`). Throws a `Stop`. */
  call(words: Int32Array, text: string | undefined): string | undefined {
    return this.#inTime(() => this.#callBridge(words, text));
  }

  /** Lets QuickJS work until the deadline. */
  #inTime<T>(work: () => T): T {
    if (!this.#deadline.begin(this.key)) this.#broken ??= new Stop({ isLate: true });
    if (this.#broken !== null) throw this.#broken;
    this.#isInCall = true;
    try {
      return work();
    } catch (thrown) {
      if (thrown instanceof Stop && !thrown.isLate) throw thrown;
      // The browser ends QuickJS too, if it has no more memory or stack for it.
      this.#broken = thrown instanceof Stop ? thrown : new Stop();
      throw this.#broken;
    } finally {
      this.#isInCall = false;
      this.#deadline.end();
    }
  }

  #callBridge(words: Int32Array, text: string | undefined): string | undefined {
    const { qjs_get_array_buffer, qjs_is_undefined, qjs_free_value } = this.#quickjs;
    this.#call ||= this.#ofBridge('call');
    this.#words ||= qjs_get_array_buffer(this.#ofBridge('buffer'), this.#room) / 4;
    const start = this.#words;
    let heap = this.#heap();
    for (let n = (words[0] ?? 0) - 1; n >= 0; n--) heap[start + n] = words[n] ?? 0;
    const result = this.#checked(this.#run(this.#call, text === undefined ? null : this.#string(text)));
    heap = this.#heap();
    for (let n = Math.min(heap[start] ?? 0, words.length) - 1; n >= 0; n--) words[n] = heap[start + n] ?? 0;
    if (qjs_is_undefined(result) === 0) return this.#read(result);
    qjs_free_value(result);
    return undefined;
  }

  /** The memory. A view becomes empty when the memory grows. */
  #heap(): Int32Array {
    if (this.#view.length === 0) this.#view = new Int32Array(this.#quickjs.memory.buffer);
    return this.#view;
  }

  /** Calls a function with at most one value, and releases the value. */
  #run(called: number, value: number | null): number {
    this.#asked = 0;
    if (value === null) return this.#quickjs.qjs_call(called, this.#undefined, 0, this.#room);
    this.#heap()[this.#room / 4] = value;
    const result = this.#quickjs.qjs_call(called, this.#undefined, 1, this.#room);
    this.#quickjs.qjs_free_value(value);
    return result;
  }

  #checked(result: number): number {
    if (this.#quickjs.qjs_is_exception(result) === 0) return result;
    const error = this.#quickjs.qjs_get_exception();
    const isAtStepLimit = this.#asked > this.stepLimit;
    const described = this.#run(this.#ofBridge('describe'), error);
    throw new Stop({
      description: this.#quickjs.qjs_is_exception(described) === 0 ? this.#read(described) : undefined,
      isAtStepLimit: isAtStepLimit || this.#asked > this.stepLimit,
    });
  }

  #ofBridge(name: 'call' | 'describe' | 'buffer'): number {
    return this.#property(this.#property(this.#quickjs.qjs_get_global(), 'raftBridge'), name);
  }

  #property(value: number, name: string): number {
    const [text] = this.#write(name);
    const property = this.#quickjs.qjs_get_prop_string(value, text);
    this.#quickjs.wasm_free(text);
    return property;
  }

  #string(text: string): number {
    const [address, length] = this.#write(text);
    const value = this.#quickjs.qjs_new_string(address, length);
    this.#quickjs.wasm_free(address);
    return value;
  }

  /** Writes a text with a zero behind it. Returns its address and its length. */
  #write(text: string): readonly [number, number] {
    const most = 3 * text.length + 1;
    const address = this.#quickjs.wasm_malloc(most);
    const bytes = new Uint8Array(this.#quickjs.memory.buffer, address, most);
    const { written } = ENCODER.encodeInto(text, bytes);
    bytes[written] = 0;
    return [address, written];
  }

  /** Reads a string, and releases it. */
  #read(value: number): string {
    const { qjs_get_string_len, qjs_free_cstring, qjs_free_value, memory } = this.#quickjs;
    const address = qjs_get_string_len(value, this.#room);
    const bytes = new Uint8Array(memory.buffer, address, this.#heap()[this.#room / 4]);
    const text = DECODER.decode(bytes);
    qjs_free_cstring(address);
    qjs_free_value(value);
    return text;
  }
}
