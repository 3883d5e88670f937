import { expect, test } from 'vitest';
import { fitted, monospaceWidth, textWidth, wrapped } from '../../diagrams/text-size.ts';

test('a Chinese character takes a whole em, also in a monospace font', () => {
  expect([textWidth('北京', 10), monospaceWidth('北京', 10)]).toEqual([20, 20]);
});

test('a text that is too wide is cut between characters', () => {
  expect(fitted(['北京上海广州'], 40, 10)).toBe('北京上…');
  expect(fitted(['😀😀😀'], 25, 10)).toBe('😀…');
});

test('lines break at spaces, or anywhere in a script without them', () => {
  expect(wrapped('one two three', 45, 10)).toEqual(['one two', 'three']);
  expect(wrapped('北京上海广州', 40, 10)).toEqual(['北京上海', '广州']);
});
