// The estimates of text widths, for scripts other than Latin too.

import { expect, test } from 'vitest';
import { fitted, monospaceWidth, textWidth, wrapped } from '../../../diagrams/text-size.ts';

test('a Chinese, Japanese or Korean character is a full em wide, also in a monospace font', () => {
  for (const text of ['旧领导者', 'リーダー', '서울특별']) {
    expect(textWidth(text, 10)).toBe(40);
    expect(monospaceWidth(text, 10)).toBe(40);
  }
});

test('a combining accent takes no room', () => {
  expect(textWidth('Zu\u0308rich')).toBe(textWidth('Zurich'));
});

test('a name of 16 characters is cut to its room, between characters', () => {
  for (const letter of ['i', 'W', '京', '𠮷', '🙂']) {
    const text = fitted([letter.repeat(16)], 50);
    expect(text).toMatch(new RegExp(`^${letter}+…$`, 'u'));
    expect(textWidth(text)).toBeLessThanOrEqual(50);
    expect(textWidth(letter + text)).toBeGreaterThan(50);
  }
});

test('lines break at spaces, and a text without spaces loses nothing', () => {
  expect(wrapped(' one two\nthree ', 45, 10)).toEqual(['one two', 'three']);
  expect(wrapped('它以为租约仍然有效', 45, 10)).toEqual(['它以为租', '约仍然有', '效']);
});
