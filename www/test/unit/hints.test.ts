// The hints for new visitors fit the run on the screen.

import { beforeAll, expect, test } from 'vitest';
import { hintText } from '../../panels/hints.ts';
import { startEngine } from '../engine.ts';
import { unrenderedPage } from '../unrendered-page.ts';

beforeAll(startEngine);

test.each([
  ['@0ms timeout S1', 500, /^S1 is the leader.*crash it/],
  ['@0ms timeout S1\n@600ms crash S1', 500, /^This run has its own faults/],
  ['@0ms timeout S1\n@600ms crash S2', 1000, /^S1 is the leader.*crash it/],
  ['servers 2\n@0ms timeout S1', 500, /^$/], // nobody could lead next
  ['servers 3\n@0ms crash S1\n@0ms crash S2', 1000, /^$/], // no election can succeed
])('the first hint for %j at %i ms', (lines, ms, hint) => {
  const { dispatch, frame, state } = unrenderedPage();
  dispatch({ type: 'scenarioApplied', text: `raft 1\n${lines}\n@1s end\n` });
  dispatch({ type: 'scrubbed', atUs: ms * 1000 });
  expect(hintText(frame(), state()) ?? '').toMatch(hint);
});
