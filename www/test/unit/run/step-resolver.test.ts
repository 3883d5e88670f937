import { beforeAll, expect, test, vi } from 'vitest';
import { prepareInSlices } from '../../../base/engine/prepare.ts';
import { parseScenario, StepResolver } from '../../../pkg/raft_wasm.js';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

const STORY = 'servers 5\nelect S1\nput x=1\nput x=2 to S2\ncrash S1\ncrash S1\nrestart S1';

test('steps resolve in slices to the same run, and only once', () => {
  const text = `title In slices\n${STORY}`;
  const resolver = StepResolver.open(text);
  let slices = 0;
  while (resolver.runSome(0)) slices++;
  expect(slices).toBe(5);
  expect(StepResolver.open(text).runSome(0)).toBe(false);
  expect(parseScenario(text)).toEqual({ ...parseScenario(STORY), title: 'In slices' });
});

test('the page runs other tasks while a slow text is prepared, and can give it up', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 20));
  const text = `title Slow\n${STORY}`;
  await expect(prepareInSlices(text, AbortSignal.abort())).rejects.toThrow();
  const task = vi.fn();
  setTimeout(task);
  await prepareInSlices(text);
  clock.mockRestore();
  expect(task).toHaveBeenCalled();
  expect(StepResolver.open(text).runSome(0)).toBe(false);
});

test('each result has a brief form', () => {
  const briefs = parseScenario(STORY).steps.map(({ result }) => result?.brief);
  expect(briefs.slice(0, 4)).toEqual(['S1 wins term 1', 'committed', 'on 2 of 5, not committed', '']);
});
