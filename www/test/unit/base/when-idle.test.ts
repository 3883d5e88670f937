import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { whenIdle } from '../../../base/engine/lazy.ts';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Makes the browser idle after this long. A callback with a timeout is called by then in any case. */
function becomeIdleAfter(idleMs: number) {
  vi.stubGlobal('requestIdleCallback', (callback: () => void, { timeout = Infinity } = {}) => {
    const delayMs = Math.min(idleMs, timeout);
    if (delayMs < Infinity) setTimeout(callback, delayMs);
  });
}

async function waitedMs() {
  const start = Date.now();
  let waited = Infinity;
  void whenIdle().then(() => {
    waited = Date.now() - start;
  });
  await vi.runAllTimersAsync();
  return waited;
}

test('deferred work starts as soon as the browser is idle', async () => {
  becomeIdleAfter(30);
  expect(await waitedMs()).toBe(30);
});

test('deferred work starts after a second if the browser never becomes idle', async () => {
  becomeIdleAfter(Infinity);
  expect(await waitedMs()).toBe(1000);
});

test('deferred work starts after a second in a browser without idle callbacks', async () => {
  expect(await waitedMs()).toBe(1000);
});
