// The Chinese labels promise no more than the English ones.

import { expect, test } from 'vitest';
import { FATE_LABELS } from '../../../base/translations/fates.ts';
import { labelsFor } from '../../../base/translations/labels.ts';
import { MOVE_LABELS } from '../../../base/translations/moves.ts';
import { RESULT_LABELS } from '../../../base/translations/results.ts';
import { WHAT_IF_LABELS } from '../../../base/translations/what-if.ts';
import { STAGE_LABELS } from '../../../base/translations/zh/stage.ts';

const TABLES = [FATE_LABELS, MOVE_LABELS, STAGE_LABELS, WHAT_IF_LABELS, ...Object.values(RESULT_LABELS)];
const LABELS = [...labelsFor('zh', new Map()), ...TABLES.flatMap((table) => Object.entries<string>(table))];

/** "Not yet" tells the reader that it will still happen. After a crash, or in a minority, it may never happen. */
const NOT_YET = /还没|还未|尚未|尚无|尚不|仍未/;
/** English says the same with these words, or describes a past moment, in which "not yet" promises nothing. */
const SAYS_NOT_YET = /\b(yet|still|under way|start without|ends before|had not)\b/i;

test('a Chinese label says “not yet” only if the English one does', () => {
  const withNotYet = LABELS.filter(([, chinese]) => NOT_YET.test(chinese));
  expect(withNotYet.length).toBeGreaterThan(10);
  expect(withNotYet.filter(([english]) => !SAYS_NOT_YET.test(english))).toEqual([]);
});

test.each([
  ['not sent', 'must wait'],
  ['# more rounds', '# more requests'],
  ['Lost, unless sent again: #.', '# take effect only if they are sent again.'],
  ['Safe: #.', '# are safe.'],
])('an author’s text for the former label “%s” still applies', (former, label) => {
  expect(labelsFor('', new Map([[former, 'mine']])).get(label)).toBe('mine');
});
