// @vitest-environment happy-dom
// The marks of faults that are easy to miss or to misread.

import { beforeAll, expect, test, vi } from 'vitest';
import { isLabel, labelsFor } from '../../../base/translations/labels.ts';
import { MOVE_LABELS } from '../../../base/translations/moves.ts';
import { BOLT } from '../../../diagrams/signs.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { figure } from '../../painted-figure.ts';

beforeAll(loadPage);

test.each(['cluster', 'logs', 'timeline', 'sequence', 'space-time'])(
  'in the picture %s, a crashed server has the bolt, and a removed one that stops has none',
  (show) => {
    const bolts = (steps: string) => {
      const { root } = figure(`servers A B C; leader A; start; ${steps}; put x=1`, {
        show,
        at: '10s',
      }).draw();
      return [...root.querySelectorAll('path')].filter((path) => path.getAttribute('d')?.endsWith(BOLT))
        .length;
    };
    expect([bolts('crash C'), bolts('remove C; crash C')]).toEqual([1, 0]);
  },
);

test.each([
  ['leader of term #', 'leader, term #'],
  ['crash', 'crashed'],
  ['pause', 'paused'],
  ['read index', 'ReadIndex'],
  ['# locally', '# (Any server)'],
  ['# locally', '# (Leader alone)'],
  ['# reads # from # alone', '# reads # from # (Any server)'],
  ['# reads # from # alone', '# reads # from # (Leader alone)'],
  ['any server’s state, unchecked', 'the mode “Any server”'],
  ['the leader’s state, unchecked', 'the mode “Leader alone”'],
])('the former key “%s” still replaces the label “%s”', (former, label) => {
  expect(isLabel(former)).toBe(true);
  expect(labelsFor('en', new Map([[former, 'own']]), MOVE_LABELS).get(label)).toBe('own');
});

test('the cross of a lost message stays upright on a diagonal arrow', () => {
  const { root } = figure('servers 5; leader S1; drop all S1->S2; start; put x=1', {
    show: 'cluster arrows',
    at: '10s',
  }).draw();
  expect(root.querySelector('.is-lost .tip')?.getAttribute('transform')).toContain('rotate(0)');
});

test('Compare reads shows the slow clock of the leader that answers', async () => {
  const page = await drawnPage('?scenario=lease-beyond-drift&view=stage&at=705.9ms&panel=reads');
  await vi.waitUntil(() => page.state().fiveReads, { timeout: 60_000 });
  await page.settle();
  expect(page.root.querySelector('.server[aria-label^="S1"] .detail')?.textContent).toMatch(/^clock −10/);
});

test('a disk that is slower than the others has a mark', () => {
  const marks = (line: string) =>
    figure(`servers A B C; ${line}; leader B`, { show: 'cluster', at: '10s' })
      .draw()
      .root.querySelectorAll('.disk.slow').length;
  expect(['set fsync A 100ms', 'set write A 100ms', 'set fsync 100ms', 'set fsync A 4ms'].map(marks)).toEqual(
    [1, 1, 0, 0],
  );
});
