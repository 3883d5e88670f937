// Entries that differ must look different in the few letters that a log shows.

import { expect, test } from 'vitest';
import { fromDifference } from '../../../tools/judge/conflicts.ts';

test.each([
  [['put x=1 (C1.1)'], ['put x=1 (C1.1)']],
  [
    ['put x=12 (C1.7)', 'put x=15 (C1.9)'],
    ['…x=12 (C1.7)', '…x=15 (C1.9)'],
  ],
  [
    ['put x=4', 'put y=5', 'no-op'],
    ['…x=4', '…y=5', 'no-op'],
  ],
  [
    ['{"Key":"x","Value":"12"}', '{"Key":"x","Value":"13"}'],
    ['…:"12"}', '…:"13"}'],
  ],
  [
    ['x=1', 'x=2', ''],
    ['x=1', 'x=2', ''],
  ],
])('%j is shown as %j', (commands, shown) => {
  expect(commands.map((command) => fromDifference(command, commands))).toEqual(shown);
});
