// The client that runs tasks in workers. Here a worker is a stand-in that calls `serve` on the same thread.

import { afterEach, expect, test, vi } from 'vitest';
import { runTask, serve, type Task, TaskRunner, type TaskSource } from '../../../base/browser/worker.ts';
import { isRefusal, Refusal } from '../../../base/engine/refusal.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

let [started, ended] = [0, 0];

function workerFor(task: Task<number, string> | 'missing'): Worker {
  const [outside, inside] = [new EventTarget(), new EventTarget()];
  const sender = (to: EventTarget) => (data: unknown) =>
    queueMicrotask(() =>
      to.dispatchEvent(task === 'missing' ? new Event('error') : new MessageEvent('message', { data })),
    );
  vi.stubGlobal('self', Object.assign(inside, { postMessage: sender(outside) }));
  if (task !== 'missing') serve(task);
  started += 1;
  const terminate = () => {
    ended += 1;
  };
  return Object.assign(outside, {
    postMessage: sender(task === 'missing' ? outside : inside),
    terminate,
  }) as Worker;
}

function sourceOf(task: Task<number, string>, worker = () => workerFor(task)): TaskSource<number, string> {
  [started, ended] = [0, 0];
  return { worker, load: async () => task, name: 'The count', deadlineMs: 5_000 };
}

function* count(to: number, isOnPage: boolean): Generator<string> {
  for (let n = 1; n <= to; n += 1) yield `${n} ${isOnPage ? 'here' : 'there'}`;
}

test('a task reports each piece from its worker, which ends afterwards', async () => {
  const report = vi.fn();
  expect(await runTask(sourceOf(count), 2, { report })).toBe('2 there');
  expect(report.mock.calls).toEqual([['1 there'], ['2 there']]);
  expect([started, ended]).toEqual([1, 1]);
});

test('a runner gives one worker many inputs', async () => {
  const runner = new TaskRunner(sourceOf(count), new AbortController().signal);
  expect([await runner.run(1), await runner.run(3)]).toEqual(['1 there', '3 there']);
  expect([started, ended]).toEqual([1, 0]);
});

test('an error in a worker reaches the page, and the task does not run again there', async () => {
  const task = vi.fn(function* () {
    yield 'first';
    throw new RangeError('out of memory');
  });
  await expect(runTask(sourceOf(task), 1)).rejects.toThrow('out of memory');
  expect(task).toHaveBeenCalledOnce();
});

test('a refusal in a worker is one on the page too, and a bug is none', async () => {
  const thrownBy = (error: Error) =>
    runTask(
      sourceOf(() => {
        throw error;
      }),
      1,
    ).catch((thrown: unknown) => thrown);
  expect(isRefusal(await thrownBy(new Refusal('There is no such rule.')))).toBe(true);
  expect(isRefusal(await thrownBy(new Error('a bug')))).toBe(false);
});

test('a worker that stays silent is ended at the deadline', async () => {
  vi.useFakeTimers();
  const stuck = async function* () {
    yield 'first';
    await new Promise(() => {});
  };
  const outcome = runTask(sourceOf(stuck), 1).catch((thrown: Error) => thrown.message);
  await vi.advanceTimersByTimeAsync(4_999);
  expect(ended).toBe(0);
  await vi.advanceTimersByTimeAsync(1);
  expect(await outcome).toBe('The count timed out: no response for 5 s.');
  expect(ended).toBe(1);
});

test.each([
  ['cannot load', () => workerFor('missing')],
  [
    'is forbidden',
    () => {
      throw new DOMException('no', 'SecurityError');
    },
  ],
])('where a worker %s, the task runs on the page’s thread', async (_, worker) => {
  expect(await runTask(sourceOf(count, worker), 2)).toBe('2 here');
});

test.each([undefined, () => workerFor('missing')])('nothing is reported after a stop', async (worker) => {
  const stop = new AbortController();
  const report = vi.fn(() => stop.abort());
  await expect(runTask(sourceOf(count, worker), 9, { signal: stop.signal, report })).rejects.toThrow();
  expect(report).toHaveBeenCalledOnce();
  expect(ended).toBe(1);
});
