// @vitest-environment happy-dom
// The board's timeline, sentence and speed.

import { beforeAll, expect, test } from 'vitest';
import { OPENING } from '../../../run/scenario/catalog.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const STUCK = '#raft+1/0ms+timeout+S1/300ms+crash+S1+S2+S3/view=stage/at=3s';
const PHONE = { width: 390, height: 792 };

test('each server has a lane with its timers for as long as Timeouts is open', async () => {
  const page = await drawnPage(STUCK);
  const hasLanes = () => /S4.*S5/s.test(page.root.querySelector('.timer-lanes')?.textContent ?? '');
  await page.click('Timeouts');
  expect(hasLanes()).toBe(true);
  await page.click('Timeouts');
  expect(hasLanes()).toBe(false);
});

test.each([
  ['the column', '', undefined, false],
  ['a column without the analysis', '/analysis=none', undefined, true],
  ['a phone', '', PHONE, true],
])(
  'the idle sentence has its aside only where nothing else says it: %s',
  async (_, fields, size, hasAside) => {
    const said = (await drawnPage(STUCK + fields, size)).root.querySelector('.stage-text')?.textContent;
    expect(said).toContain('Only two of five servers are up');
    expect(said?.includes('Nobody can be elected')).toBe(hasAside);
  },
);

test('the board keeps an aside that the analysis does not repeat', async () => {
  const { root } = await drawnPage('#raft+1/0ms+timeout+S1/300ms+move-by-move/view=stage');
  expect(root.querySelector('.stage-text .aside')?.textContent).toContain('No election timer fires');
});

test.each([
  ['is cut off', 'isolate', 1],
  ['crashes', 'crash', 0],
])('a thin bar continues the band only of a leader that keeps its crown: it %s', async (_, fault, bars) => {
  const { root } = await drawnPage(`#raft+1/0ms+timeout+S1/300ms+${fault}+S1/view=stage/at=1s`);
  expect(root.querySelectorAll('.run-timeline .band.leader:not(.thin)')).toHaveLength(2);
  expect(root.querySelectorAll('.run-timeline .band.leader.thin')).toHaveLength(bars);
});

test('a built-in scenario has the menu of speeds, and the opening has none', async () => {
  const speeds = ({ root }: DrawnPage) => root.querySelector<HTMLSelectElement>('select[aria-label=Speed]');
  expect(speeds(await drawnPage(`?scenario=${OPENING}&view=stage`))).toBeNull();
  const page = await drawnPage('?scenario=leader-local-read&view=stage');
  expect(page.scene().speed).toBeNull();
  Object.assign(speeds(page) ?? {}, { value: '2' });
  speeds(page)?.dispatchEvent(new Event('change'));
  expect(page.scene().speed).toBe(2);
});
