// The replay of the timed past before a fork, which must not block the page.

import { beforeAll, expect, test, vi } from 'vitest';
import { resolveInSlices } from '../../../base/engine/engine.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

const PAST = '@0ms timeout S1; @100ms load C1 put every 20ms; @5s crash S1; @20s move-by-move';
const textOf = (title: string, past = PAST) => `raft 1; title ${title}; ${past}; crash S2; wait 500ms`;

/** Each slice does as little as it can, because the clock jumps whenever it is read. */
function countSlices(text: string): number {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
  const slices = [...resolveInSlices(text)].length;
  clock.mockRestore();
  return slices;
}

function runOf(text: string) {
  const session = ENGINE.open(text);
  const { steps, endUs } = session.scenario();
  session.seek(endUs);
  const run = { results: steps.map(({ result }) => result), events: session.events(0, session.seq()) };
  session.free();
  return run;
}

test('a long past is replayed in pieces, once for all titles, and gives the same run as in one go', () => {
  const atOnce = runOf(textOf('At once'));
  expect(atOnce.results.filter((result) => result?.failed)).toEqual([]);
  const withKnownPast = countSlices(textOf('Known'));
  expect(withKnownPast).toBeLessThan(6);

  runOf(textOf('Another', '@1s move-by-move')); // the engine keeps only the latest past
  expect(countSlices(textOf('In pieces'))).toBeGreaterThan(withKnownPast + 10);
  expect(runOf(textOf('In pieces'))).toEqual(atOnce);
});
