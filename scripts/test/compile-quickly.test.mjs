// The compiler wrapper must not turn debug assertions on or off. If they are on, the slow part `limits` plays only the start of each scenario.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

// The flags are those that Cargo passes.
test.each([
  ['slow-tests', '-C opt-level=3 -C overflow-checks=on', false],
  ['dev', '-C opt-level=1 -C debug-assertions=on', true],
  ['dev without optimisation', '-C embed-bitcode=no', true],
])('tests keep the debug assertions of the profile %s', (_, flags, expected) => {
  const command = ['rustc', '--print', 'cfg', '--test', ...flags.split(' ')];
  const cfg = execFileSync('scripts/tasks/compile-quickly.sh', command, { encoding: 'utf8' });
  expect(cfg.split('\n').includes('debug_assertions')).toBe(expected);
});
