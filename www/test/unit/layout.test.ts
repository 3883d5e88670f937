import { expect, test } from 'vitest';
import { FIELDS } from '../../scene/fields.ts';
import { layoutFor } from '../../state/layout.ts';
import { paneSizeOf } from '../../state/pane-sizes.ts';

const of = (width: number, height: number) => ({
  page: { width, height },
  layout: layoutFor({ width, height }),
  paneSizes: {},
  editing: false,
});

test('a phone shows one view in both orientations, a small frame two columns, a laptop all views', () => {
  expect(of(390, 844).layout).toBe('narrow');
  expect(of(844, 390).layout).toBe('narrow');
  expect(of(800, 580).layout).toBe('medium');
  expect(of(1366, 768).layout).toBe('wide');
});

test('a view is found by its name on the page', () => {
  expect(FIELDS.common.view.format.read('space-time')).toBe('space-time');
  expect(FIELDS.common.view.format.read(' Logs')).toBe('logs');
  expect(FIELDS.common.view.format.read('ladders')).toBeUndefined();
  expect(FIELDS.common.view.format.read('')).toBeUndefined();
});

test('a pane keeps the size that the reader chose, within the limits of both panes', () => {
  const place = of(1440, 900);
  expect(paneSizeOf('cluster', { ...place, paneSizes: { cluster: 0.6 } }).share).toBe(0.6);
  const { share: now, max: most } = paneSizeOf('side', { ...place, paneSizes: { side: 0.99 } });
  expect(now).toBe(most);
  expect((1 - most) * 1440).toBeGreaterThanOrEqual(339);
});

test('the editor has room for 80 characters on a wide page, and half of a medium one', () => {
  const width = (wide: number, high: number) =>
    wide * (1 - paneSizeOf('editor', { ...of(wide, high), editing: true }).share);
  expect(width(1440, 900)).toBeGreaterThan(620);
  expect(width(1920, 1080)).toBeLessThan(700);
  expect(width(800, 580)).toBeGreaterThan(400);
});
