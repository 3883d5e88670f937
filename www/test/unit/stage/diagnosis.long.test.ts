// The explanation of a run: what the module for workers says about it, and what the page shows of that.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { INITIAL_APP_STATE, update } from '../../../app/state.ts';
import { editScenario, parseScenario } from '../../../base/engine/engine.ts';
import type { Settings } from '../../../base/engine/settings.ts';
import { withSettings } from '../../../run/scenario/with-settings.ts';
import { explain } from '../../../stage/controller/diagnosis-task.ts';
import { startEngine } from '../../engine.ts';

startEngine();

const module = new WebAssembly.Module(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));

test('a run says who votes, what goes wrong and what helps', () => {
  const text = 'raft 1\nservers 3\n@100ms timeout S1\n@1s crash S1 S2\n@5s end';
  const result = explain({ module, text, atUs: 3_000_000 });
  expect(result?.voters).toBe('3 voters, 2 needed; S1 and S2 are down, so nobody can lead');
  expect(result?.troubles).toEqual([
    {
      effect: 'no working leader since 1000 ms',
      cause: 'The cause is `@1000ms crash S1 S2`.',
      mechanism: 'S1 and S2 are down, and 2 of 3 voters are needed.',
      without: expect.not.stringContaining('crash'),
      lines: 1,
      firstUs: 1_000_000,
      lasts: true,
    },
  ]);
  expect(result?.remedies.map(({ commands, scenario }) => [commands, scenario])).toEqual([
    ['restart S1 S2', null],
    ['recover S3', null],
  ]);
  expect(result?.remedies[1]?.risk).toMatch(/^Do this only if S1 and S2 are lost for good/);
  const before = explain({ module, text, atUs: 900_000 });
  expect(before?.troubles).toEqual([]);
  expect(before?.longestChangeUs).toBeNull();
});

test('the scenarios without the cause and with the remedy run, and have no trouble', () => {
  const text =
    'raft 1;servers 3;set pre-vote on;@0s timeout S1;@1s load C1 put after 10ms;@2s remove leader;@4s end';
  const at = (text: string | null | undefined) => explain({ module, text: text ?? '', atUs: 4_000_000 });
  const result = at(text);
  expect(result?.troubles.map(({ cause }) => cause)).toEqual(['The cause is `@2000ms remove leader`.']);
  expect(result?.remedies.map(({ commands }) => commands)).toEqual(['transfer S1->S2']);
  expect(at(result?.troubles[0]?.without)?.troubles).toEqual([]);
  expect(at(result?.remedies[0]?.scenario)?.troubles).toEqual([]);
});

test('a refused order is told', () => {
  const text = 'raft 1;servers 4;voters 3;@0s timeout S1;@1s add S4;@1s remove S2;@3s end';
  expect(explain({ module, text, atUs: 3_000_000 })?.remarks).toEqual([
    expect.stringMatching(/^`remove S2` at 1000 ms was not carried out: S1 refused/),
  ]);
});

test('two-phase commit has no leader to explain', () => {
  const text = 'raft 1\nprotocol two-phase-commit\nservers 3\n@1s end';
  expect(explain({ module, text, atUs: 1_000_000 })).toBeNull();
});

test('the page keeps the explanation with the moment that it is about', () => {
  const asked = update(INITIAL_APP_STATE, { type: 'runDiagnosed', revision: 7 });
  expect(asked.diagnosis).toEqual({ revision: 7, result: undefined });
  expect(update(asked, { type: 'runDiagnosed', revision: 7, result: null }).diagnosis?.result).toBeNull();
});

test('settings become part of the header', () => {
  const HEAD = 'raft 1\nservers 3\nclients 1\nseed 1\n';
  const after = (lines: string, ...settings: Settings) =>
    editScenario(HEAD + lines, withSettings(parseScenario(HEAD + lines), settings)).replace(HEAD, '');
  const lines = 'set storage blocking\noff one-vote\n@1s end\nexpect term 1\n';
  const oneVote = { name: 'rule', scope: 'one-vote', value: 'on' } as const;
  expect(after(lines, { name: 'storage', value: 'parallel' })).toBe(
    'off one-vote\nset storage parallel\n@1000ms end\n',
  );
  expect(after('@1ms off one-vote\n@1s end\n', oneVote)).toBe('@1000ms end\n');
  expect(after(lines, oneVote)).toBe('set storage blocking\n@1000ms end\n');
  expect(after('@1s end\n', { name: 'check-quorum', value: 'on' }, { name: 'pre-vote', value: 'on' })).toBe(
    'set check-quorum on\nset pre-vote on\n@1000ms end\n',
  );
});
