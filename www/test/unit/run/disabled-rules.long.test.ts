// @vitest-environment happy-dom

// Wherever a run with a rule off is shown, that rule is named.

import { beforeAll, expect, test } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import { RULES } from '../../../generated/rules.ts';
import { disabledRules, disabledRulesText } from '../../../run/explain/disabled-rules.ts';
import { labelOf } from '../../../run/scenario/rules.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { figure } from '../../painted-figure.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);

test.each([
  ['set pre-vote off', ''],
  ['off one-vote; @0ms on one-vote', ''],
  ['off one-vote', 'Raft rule off: one-vote'],
  ['off one-vote; @9ms on one-vote', 'Raft rule off: one-vote (for part of the run)'],
  ['leader S1; off one-vote', 'Raft rule off: one-vote (for part of the run)'],
  ['leader S1; off one-vote; start; put x=1', 'Raft rule off: one-vote'],
  [
    'off one-vote; off log-check; off stale-ack; off read-round',
    'Raft rules off: one-vote, log-check, stale-ack, 1 more',
  ],
])('%s: “%s”', (lines, text) => {
  expect(disabledRulesText(disabledRules(parseScenario(`raft 1; ${lines}`)))).toBe(text);
});

test.each(sample(RULES, 30).map(([rule]) => rule))(
  'the stage and the workbench name %s from start to end',
  async (rule) => {
    const { root, dispatch, settle, frame } = await drawnPage(`?scenario=broken/${rule}`);
    const line = () => root.querySelector('.rules-off')?.textContent;
    expect(line()).toContain(labelOf(rule));
    dispatch({ type: 'scrubbed', atUs: frame().scenarioEndUs ?? 0 });
    for (const view of ['stage', 'workbench'] as const) {
      dispatch({ type: 'viewChosen', view });
      await settle();
      expect(line()).toContain(labelOf(rule));
      expect(root.textContent).not.toContain('Now break it');
    }
  },
);

const RUN = 'servers 3\n@0ms timeout S1\n@50ms say "Hello"\n@100ms end';
const drawn = (text: string, fields = {}) => figure(text, fields).draw(60).markup;

test.each([{}, { show: 'timeline' }, { storyboard: '' }, { cases: 'A: seed 1\nB: seed 2' }])(
  'a figure with %j names the rule once',
  (fields) => {
    expect(drawn(`off one-vote\n${RUN}`, fields).match(/Raft rule off: one-vote/g)).toHaveLength(1);
  },
);

test('an author can translate the line, hide it, or label the case', () => {
  expect(drawn(`off one-vote\n${RUN}`, { lang: 'zh' })).toContain('已关闭 Raft 规则：one-vote');
  expect(drawn(`off one-vote\n${RUN}`, { hide: 'rules' })).not.toContain('one-vote');
  const cases = drawn(RUN, { cases: 'With it: seed 1\nWithout it: off one-vote' });
  expect(cases).toContain('Without it');
  expect(cases).not.toContain('one-vote');
});
