// What a reader learns when the published engine cannot be downloaded.

import { expect, onTestFinished, test, vi } from 'vitest';
import { modules } from '../../engine/compiled.ts';
import { downloadEngine } from '../../engine/download.ts';

test.each([
  [async () => new Response('', { status: 404 }), ': status 404.'],
  [
    async () => new Response('<!doctype html>', { headers: { 'Content-Type': 'text/html' } }),
    ': status 200, but the server sent a web page.',
  ],
  [() => Promise.reject(new TypeError('Failed to fetch')), '. Are you offline?'],
])('a failed download names the file and the reason: %#', async (answer, reason) => {
  const fetch = vi.spyOn(modules, 'fetch').mockImplementation(answer);
  onTestFinished(() => fetch.mockRestore());
  await expect(downloadEngine('https://your.host/assets/engine.bin')).rejects.toThrow(
    `engine.bin could not be loaded${reason}`,
  );
});
