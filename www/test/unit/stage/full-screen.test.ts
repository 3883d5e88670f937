// @vitest-environment happy-dom
// What a talk asks of the browser, with Safari's rules. browser/present.spec.ts has Chromium's.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fillScreen } from '../../../stage/panels/full-screen.ts';

const userActivation = { isActive: false };
const requestFullscreen = vi.fn<(options?: FullscreenOptions) => Promise<void>>();
let locks = 0;

async function request() {
  if (!userActivation.isActive) throw new DOMException('No gesture', 'NotAllowedError');
  locks += 1;
  return { release: async () => void locks-- };
}

const settle = () => new Promise((resolve) => setTimeout(resolve));

beforeEach(() => {
  userActivation.isActive = false;
  vi.stubGlobal('navigator', { userActivation, wakeLock: { request } });
  document.documentElement.requestFullscreen = requestFullscreen.mockReset().mockResolvedValue();
});
afterEach(() => {
  fillScreen(false);
  vi.unstubAllGlobals();
});

test.each(['keydown', 'pointerup'])('a talk from a link stays awake from the first %s on', async (type) => {
  fillScreen(true);
  await settle();
  expect(locks).toBe(0);
  userActivation.isActive = true;
  for (let n = 0; n < 2; n++) document.body.dispatchEvent(new Event(type));
  expect(locks).toBe(1);
  fillScreen(false);
  document.body.dispatchEvent(new Event(type));
  await settle();
  expect(locks).toBe(0);
});

test.each([
  ['NotSupportedError', [[{ keyboardLock: 'browser' }], []]],
  ['TypeError', [[{ keyboardLock: 'browser' }]]],
])('full screen asks for Escape, and does without it only if that is refused: %s', async (name, calls) => {
  userActivation.isActive = true;
  requestFullscreen.mockRejectedValueOnce(new DOMException('Refused', name));
  fillScreen(true);
  await settle();
  expect(requestFullscreen.mock.calls).toEqual(calls);
});
