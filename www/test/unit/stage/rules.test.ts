// The table of protocol rules, compared with the engine.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../../generated/rules.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { scenarioText } from '../../../run/scenario/catalog.ts';
import { RULE_GROUPS } from '../../../run/scenario/rules.ts';

initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });

const rules = RULE_GROUPS.flatMap((topic) => topic.items);

test('every rule of the engine has a label, an explanation, and a scenario that shows what breaks without it', async () => {
  expect(rules.map(({ name }) => name).sort()).toEqual(RULES.map(([name]) => name as string).sort());
  expect(new Set(rules.map(({ label }) => label)).size).toBe(rules.length);
  for (const { name, label, description } of rules) {
    expect(label, name).toMatch(/^[A-Z].{5,50}$/);
    expect(description, name).toMatch(/^[A-Z].*\. \(.*\d.*\) Without this rule, .* can be violated\.$/);
    expect(Session.open((await scenarioText(`broken/${name}`)) ?? '').text(), name).toContain(
      `off ${name}\n`,
    );
  }
});
