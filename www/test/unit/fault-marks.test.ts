// @vitest-environment happy-dom
// The marks of faults that are easy to miss or to misread.

import { beforeAll, expect, test, vi } from 'vitest';
import { drawnPage, loadPage } from '../drawn-page.ts';
import { figure } from '../painted-figure.ts';

beforeAll(loadPage);

test('a removed server has a cross once it is down', () => {
  const crosses = (steps: string) =>
    figure(`servers A B C; leader A; ${steps}`, { show: 'cluster', at: '10s' }).draw().texts('.crossed');
  expect([crosses('remove C').length, crosses('remove C; crash C').length]).toEqual([0, 1]);
});

test('the cross of a lost message stays upright on a diagonal arrow', () => {
  const { root } = figure('servers 5; leader S1; drop all S1->S2; start; put x=1', {
    show: 'cluster arrows',
    at: '10s',
  }).draw();
  expect(root.querySelector('.is-lost .tip')?.getAttribute('transform')).toContain('rotate(0)');
});

test('the case Clocks drift shows the slow clock of the leader that answers', async () => {
  const page = await drawnPage('#raft+1/0ms+timeout+S1/view=stage/at=100ms/panel=reads');
  page.dispatch({ type: 'readCaseChosen', name: 'Clocks drift' });
  await vi.waitUntil(() => page.state().stagePanels.fiveReads?.readCase, { timeout: 60_000 });
  await page.settle();
  expect(page.root.querySelector('.server[aria-label^="S1"] .detail')?.textContent).toMatch(/^clock −10/);
});
