// The files that a first visit loads.

import { readdirSync } from 'node:fs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { expect, open, freshTest as test, timeMs } from './page.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } }); // playback starts automatically

test('a first visit loads the engine once, no other parts on demand, and nothing from other hosts', async ({
  page,
}) => {
  const requests: string[] = [];
  const origins = new Set<string>();
  page.on('request', (request) => {
    const { origin, pathname } = new URL(request.url());
    requests.push(pathname);
    if (origin.startsWith('http')) origins.add(origin);
  });
  await open(page);
  await expect.poll(() => timeMs(page)).toBeGreaterThan(1150); // the scenario ends soon after
  expect([...origins]).toEqual([new URL(page.url()).origin]);
  expect(requests.filter((path) => path.includes('.wasm'))).toHaveLength(1);
  const built = readdirSync(`${SITE}/assets`);
  for (const part of ['editor', 'groups', 'overlays']) {
    expect(built.some((name) => name.startsWith(`${part}-`))).toBe(true);
    expect(requests.filter((path) => path.includes(`/${part}-`))).toEqual([]);
  }
});
