import { expect, test } from 'vitest';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { layoutFor } from '../../../stage/state/layout.ts';

const of = (width: number, height: number) => ({
  page: { width, height },
  layout: layoutFor({ width, height }),
});

test('a phone is narrow in both orientations, a small frame is medium, and a laptop wide', () => {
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
