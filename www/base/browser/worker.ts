// Runs a task in a worker, or on the page's thread where workers are not allowed. All pages use this one client.

import { isRefusal, Refusal } from '../engine/refusal.ts';
import { messageOf } from './errors.ts';

/**
 * Work that reports its results piece by piece. Between two pieces it can be stopped. On the page's thread (`isOnPage`), pieces should take
 * only milliseconds.
 */
export type Task<Input, Output> = (
  input: Input,
  isOnPage: boolean,
) => Iterable<Output> | AsyncIterable<Output>;

/** Where a task is, and how long it may take. */
export interface TaskSource<Input, Output> {
  /** Starts a worker that calls {@link serve} with the task. Bundlers need `new Worker(new URL(…))` in one expression. */
  worker(): Worker;
  /** Loads the task into the page. */
  load(): Promise<Task<Input, Output>>;
  /** What the task is called in a sentence, such as `The search`. */
  readonly name: string;
  /** The longest time for one piece. After that the worker is ended, and the page gets an error. */
  readonly deadlineMs: number;
}

/** What a worker sends. `started` comes first, so that an error in a task differs from a worker that cannot start. */
type Message<Output> =
  | { readonly type: 'started' | 'done' }
  | { readonly type: 'output'; readonly output: Output }
  | { readonly type: 'failed'; readonly message: string; readonly isRefused: boolean };

/** Makes this worker carry out a task for each input that it gets. */
export function serve<Input, Output>(task: Task<Input, Output>): void {
  const post = (message: Message<Output>) => self.postMessage(message);
  self.addEventListener('message', async ({ data }: MessageEvent<Input>) => {
    post({ type: 'started' });
    try {
      for await (const output of task(data, false)) post({ type: 'output', output });
      post({ type: 'done' });
    } catch (thrown) {
      post({ type: 'failed', message: messageOf(thrown), isRefused: isRefusal(thrown) });
    }
  });
}

/** Carries out a task for one input after another, in one worker. When `signal` aborts, the worker ends and `run` rejects. */
export class TaskRunner<Input, Output> {
  readonly #source: TaskSource<Input, Output>;
  readonly #signal: AbortSignal;
  #worker: Worker | null = null;
  /** Whether the task runs on the page's thread, because no worker could start. */
  isOnPage = false;

  constructor(source: TaskSource<Input, Output>, signal: AbortSignal) {
    this.#source = source;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.#endWorker());
  }

  /** Gives each piece to `report`, and resolves to the last one. Rejects if the task throws or misses its deadline. */
  async run(input: Input, report: (output: Output) => void = () => {}): Promise<Output | undefined> {
    this.#signal.throwIfAborted();
    let last: Output | undefined;
    const received = (output: Output) => {
      last = output;
      report(output);
    };
    this.isOnPage ||= !(await this.#inWorker(input, received));
    if (this.isOnPage) await this.#onPage(input, received);
    return last;
  }

  /** Resolves to false if no worker starts. */
  async #inWorker(input: Input, received: (output: Output) => void): Promise<boolean> {
    try {
      this.#worker ??= this.#source.worker();
    } catch {
      return false; // the page's security policy forbids workers
    }
    const [worker, { name, deadlineMs }] = [this.#worker, this.#source];
    const listening = new AbortController();
    let deadline: ReturnType<typeof setTimeout> | undefined;
    const outcome = new Promise<boolean>((resolve, reject) => {
      const heard = async (message: Message<Output>) => {
        this.#signal.throwIfAborted();
        clearTimeout(deadline);
        const late = () => reject(new Error(`${name} timed out: no response for ${deadlineMs / 1000} s.`));
        deadline = setTimeout(late, deadlineMs);
        if (message.type === 'output') received(message.output);
        else if (message.type === 'done') resolve(true);
        else if (message.type === 'failed')
          reject(message.isRefused ? new Refusal(message.message) : new Error(message.message));
      };
      const broke = (event: ErrorEvent) => {
        event.preventDefault();
        if (deadline === undefined) resolve(false);
        else reject(new Error(event.message));
      };
      const { signal } = listening;
      worker.addEventListener('message', ({ data }) => heard(data).catch(reject), { signal });
      worker.addEventListener('error', broke, { signal });
      this.#signal.addEventListener('abort', () => reject(this.#signal.reason), { signal });
      worker.postMessage(input);
    });
    let isDone = false;
    try {
      isDone = await outcome;
      return isDone;
    } finally {
      clearTimeout(deadline);
      listening.abort();
      if (!isDone) this.#endWorker();
    }
  }

  async #onPage(input: Input, received: (output: Output) => void): Promise<void> {
    const task = await this.#source.load();
    for await (const output of task(input, true)) {
      this.#signal.throwIfAborted();
      received(output);
      await new Promise((resolve) => setTimeout(resolve)); // the page stays responsive
    }
  }

  #endWorker(): void {
    this.#worker?.terminate();
    this.#worker = null;
  }
}

/** Carries out a task once, in a worker of its own. See {@link TaskRunner.run}. */
export async function runTask<Input, Output>(
  source: TaskSource<Input, Output>,
  input: Input,
  { signal, report }: { readonly signal?: AbortSignal; readonly report?: (output: Output) => void } = {},
): Promise<Output | undefined> {
  signal?.throwIfAborted();
  const end = new AbortController();
  signal?.addEventListener('abort', () => end.abort(), { signal: end.signal });
  try {
    return await new TaskRunner(source, end.signal).run(input, report);
  } finally {
    end.abort();
  }
}
