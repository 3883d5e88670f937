// QuickJS as a WebAssembly module, for the programs of readers. `crates/raft-own` calls it. The command line contains the same release of
// QuickJS, so a program runs the same there.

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

/** What a QuickJS held in its memory when it had loaded a program. */
interface Loaded {
  readonly key: string;
  readonly memory: Uint8Array;
}

/** Why a call has not returned. `browser.rs` reads it. */
interface Stop {
  /** What `bridge.js` says about the exception. It is missing if QuickJS lacks the memory even for that. */
  readonly description: string | undefined;
  readonly isAtStepLimit: boolean;
}

/** QuickJS as the engine uses it: each world has one of its own. */
export class Machines {
  readonly #module: WebAssembly.Module;
  /** Searches run thousands of worlds with one program. It is loaded once, and the memory copied. */
  #loaded: Loaded | null = null;
  readonly #idle: Machine[] = [];
  /** Changes a program before it is loaded, so that it tells what it does. */
  instrument: ((program: string) => string) | null = null;

  constructor(module: WebAssembly.Module) {
    this.#module = module;
  }

  /** Starts a QuickJS with at most so many bytes of memory. It stops a call after `stepLimit` times 10,000 steps. */
  start(key: string, memory: number, stepLimit: number): Machine {
    const known = this.#loaded?.key === key && this.instrument === null ? this.#loaded.memory : null;
    const machine = (known && this.#idle.pop()) ?? new Machine(this.#module, stepLimit, this);
    if (known === null) machine.begin(memory);
    else machine.restore(known);
    return machine;
  }

  /** Remembers the program that a QuickJS has just loaded. */
  keep(key: string, memory: () => Uint8Array): void {
    if (this.instrument === null) this.#loaded = { key, memory: memory() };
  }

  /** Takes back a QuickJS that no world needs any longer. */
  takeBack(machine: Machine): void {
    if (this.#idle.length < MOST_IDLE) this.#idle.push(machine);
  }
}

/** How many bytes nested calls may take: about a thousand calls. With more, the browser could end the call first. */
const STACK = 256 << 10;
/** How many bytes WebAssembly adds to a memory at once. */
const PAGE = 65_536;
/** What the engine calls the program of the reader. */
const PROGRAM = 'own-raft.js';
/** `JS_EVAL_FLAG_STRICT`: scripts run in strict mode, as on the command line. */
const STRICT = 8;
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
  readonly #stepLimit: number;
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

  constructor(module: WebAssembly.Module, stepLimit: number, machines: Machines) {
    const none = () => 0;
    const { exports } = new WebAssembly.Instance(module, {
      env: {
        host_interrupt: () => Number(++this.#asked > stepLimit),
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
    this.#stepLimit = stepLimit;
  }

  /** Begins with an empty memory. */
  begin(limit: number): void {
    this.#quickjs._initialize();
    if (this.#quickjs.qjs_init() !== 0) throw new Error('QuickJS does not start.');
    this.#quickjs.qjs_set_memory_limit(limit);
    this.#quickjs.qjs_set_max_stack_size(STACK);
    this.#quickjs.qjs_set_interrupt_handler(1);
    this.#prepare();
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
  keep(key: string): void {
    this.#machines.keep(key, () => {
      const memory = new Uint8Array(this.#quickjs.memory.buffer);
      return memory.slice(0, memory.findLastIndex((byte) => byte !== 0) + 1);
    });
  }

  /** No world needs this QuickJS any longer. */
  end(): void {
    if (this.#quickjs.memory.buffer.byteLength <= MOST_MEMORY) this.#machines.takeBack(this);
  }

  /** Runs a script. Throws a `Stop`. */
  evaluate(file: string, script: string): void {
    const [name] = this.#write(file);
    const { instrument } = this.#machines;
    const [text, length] = this.#write(instrument !== null && file === PROGRAM ? instrument(script) : script);
    this.#asked = 0;
    const result = this.#quickjs.qjs_eval(text, length, name, STRICT);
    this.#quickjs.wasm_free(text);
    this.#quickjs.wasm_free(name);
    this.#quickjs.qjs_free_value(this.#checked(result));
  }

  /** Calls the bridge with words and a text, and its answer replaces the words (`wire.rs`). Throws a `Stop`. */
  call(words: Int32Array, text: string | undefined): string | undefined {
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
    const isAtStepLimit = this.#asked > this.#stepLimit;
    const described = this.#run(this.#ofBridge('describe'), error);
    throw {
      description: this.#quickjs.qjs_is_exception(described) === 0 ? this.#read(described) : undefined,
      isAtStepLimit: isAtStepLimit || this.#asked > this.#stepLimit,
    } satisfies Stop;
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
