import { expect, test } from 'vitest';
import { playgroundUrlOf } from '../../../embed/playground-url.ts';

test.each([
  ['https://example.org/raft/embed/markdown.js', 'https://example.org/raft/'],
  ['https://example.org/embed/raft-playground.whole.js?v=2', 'https://example.org/'],
  ['https://example.org/assets/index-4f2a.js', undefined],
  ['https://example.org/node_modules/raft-playground/dist/embed/markdown.js', undefined],
  ['file:///blog/embed/markdown.js', undefined],
])('the script %s belongs to the playground %s', (script, playground) => {
  expect(playgroundUrlOf(script)).toBe(playground);
});
