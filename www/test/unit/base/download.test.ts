// What a reader learns when the published engine cannot be downloaded.

import { expect, onTestFinished, test, vi } from 'vitest';
import { pngRatioOf } from '../../../base/browser/download.ts';
import { modules } from '../../../base/engine/compiled.ts';
import { downloadEngine } from '../../../base/engine/download.ts';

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

test('a PNG gets fewer pixels to fit a canvas, until its text would be too small', () => {
  const fit = (width: number, height: number) => pngRatioOf(`<svg width="${width}" height="${height}">`);
  expect(fit(650, 900)).toEqual({ ratio: 2, isReduced: false });
  expect(fit(650, 19_177)).toEqual({ ratio: expect.closeTo(1.16), isReduced: true });
  expect(fit(358, 30_000)?.ratio).toBeCloseTo(1.09);
  expect(fit(650, 26_000)).toBeNull();
});
