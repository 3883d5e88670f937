// The captions of the built-in scenarios have Chinese translations, and other authors keep their words.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CAPTION_LABELS } from '../../../base/translations/zh/captions.ts';
import { captionText } from '../../../diagrams/appearance.ts';
import { titleText } from '../../../diagrams/moves/heading.ts';
import { isAbout } from '../../../run/explain/topics.ts';
import { SCENARIOS } from '../../../run/scenario/catalog-titles.ts';
import { captionClause } from '../../../stage/moves/stated-move.ts';
import { LABELS } from '../../../stage/state/chinese.ts';

/** A parsed scenario would have only one of its cases. No built-in scenario has a note yet, and notes are not translated. */
const LINES = SCENARIOS.filter(({ name }) => !name.startsWith('broken/')).flatMap(({ name }) => [
  ...readFileSync(`scenarios/${name}.raft`, 'utf8').matchAll(
    /^[^#"\n]*\b(say|note)\b.*?("(?:\\.|[^"\\])+")/gm,
  ),
]);
const CAPTIONS = LINES.map(([, , quoted = '']): string => JSON.parse(quoted));
const CHINESE = { translations: LABELS };

test('each caption has a translation, and each translation has a caption', () => {
  const labels = CAPTIONS.flatMap((text) => [`${text}|caption`, `${text.replace(/\.$/, '')}|caption`]);
  expect(new Set(Object.keys(CAPTION_LABELS))).toEqual(new Set(labels));
  expect(LINES.filter(([, keyword]) => keyword === 'note')).toEqual([]);
});

test('a translation has the names and numbers of its caption, and its picture shows the same heartbeats', () => {
  const factsOf = (text: string) => ({
    values: new Set(text.match(/[SC]\d|\w=\w+|\([a-f]\)|\d+/g)),
    hasHeartbeats: isAbout('heartbeats', { text }),
  });
  for (const text of CAPTIONS) expect(factsOf(captionText(CHINESE, { text })), text).toEqual(factsOf(text));
});

test('a caption is Chinese as a sentence and as the heading of its move', () => {
  const text = '(e) x=4 reaches a majority, which commits x=2 too.';
  expect(captionText(CHINESE, { text })).toBe('(e) x=4 复制到多数派，x=2 也随之提交。');
  expect(titleText(CHINESE, captionClause(text))).toBe('(e) x=4 复制到多数派，x=2 也随之提交');
  expect(captionText({}, { text })).toBe(text);
});

test.each(['Heal', 'x=1 is write #2 of # | a|b'])('another author’s “%s” stays as it is', (text) => {
  for (const ui of [CHINESE, {}]) {
    expect(captionText(ui, { text })).toBe(text);
    expect(titleText(ui, captionClause(text))).toBe(text);
  }
});
