// The direction of an author's text, in HTML and in pictures.

import { expect, test } from 'vitest';
import { beginsRightToLeft, dirOf } from '../../../diagrams/text-direction.ts';
import { wrapped } from '../../../diagrams/text-size.ts';

test.each([
  ['A يصوّت لصالح B', true],
  ['Charlie כותב x=1', true],
  ['S1 يرسل heartbeat إلى S2', true],
  ['שלום from all of us', true],
  ['A votes for الإسكندرية', false],
  ['Ann writes שלום', false],
  ['\u200eCrash القاهرة', false],
  ['A 投票给 B', false],
])('“%s” is right to left: %s', (text, isRightToLeft) => {
  expect(dirOf(text)).toBe(isRightToLeft ? 'rtl' : 'auto');
  for (const line of wrapped(text, 80, 14)) expect(beginsRightToLeft(line)).toBe(isRightToLeft);
});
