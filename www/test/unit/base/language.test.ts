// The page's tables of the scenario language, compared with the parser.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as engine from '../../../generated/language.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { GROUPS } from '../../../run/scenario/control-groups.ts';
import { EXPECTATIONS } from '../../../run/scenario/expectations.ts';
import { COMMANDS, EXPERIMENT_WORDS, HEADERS, OPERATIONS, SETTINGS } from '../../../run/scenario/language.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';

initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });

const names = (words: readonly { readonly name: string }[]) => words.map(({ name }) => name).sort();
const sorted = (words: readonly string[]) => [...words].sort();

test('the engine accepts the default and every word of a setting, in its protocol only', () => {
  for (const { name, scope, kind, values, initial, protocol } of SETTINGS) {
    const set = (value: string, of: string) =>
      Session.open(`raft 1\nprotocol ${of}\nset ${name} ${scope === 'server' ? 'S1 ' : ''}${value}`);
    const [own, other] =
      protocol === '2pc' ? ['two-phase-commit', 'raft'] : (['raft', 'two-phase-commit'] as const);
    for (const value of [initial, ...values.slice(kind === 'choice' ? 0 : 2)]) {
      expect(set(value, own).text(), name).toContain(`set ${name} `);
      if (protocol === '') set(value, other);
      else expect(() => set(value, other), name).toThrow();
    }
  }
});

test('commands, operations, headers and expectations are the same as in the engine', () => {
  expect(names(COMMANDS)).toEqual(sorted(engine.COMMANDS));
  expect(names(OPERATIONS)).toEqual(sorted(engine.OPERATIONS));
  expect(names(EXPECTATIONS)).toEqual(sorted(engine.EXPECTATIONS));
  const lines = names([...HEADERS, ...EXPERIMENT_WORDS]).concat('set', 'off', 'on', 'expect');
  expect(lines.sort()).toEqual(sorted(engine.LINES));
});

test('the engine accepts every example with the right protocol, and refuses it with the other', () => {
  for (const protocol of ['raft', 'two-phase-commit'] as const) {
    const of = protocol === 'raft' ? 'raft' : 'twoPhaseCommit';
    const start = `raft 1\nprotocol ${protocol}\nservers 6\nclients 2\n`;
    for (const { name, example, protocol: tag } of COMMANDS) {
      const kind = protocol === 'raft' ? example : example.replace('AppendEntries', 'Prepare');
      const say = () => Session.open(`${start}@1s ${name} ${kind}`);
      if (isAvailable({ protocol: tag }, of)) expect(say, name).not.toThrow();
      else expect(say, name).toThrow();
    }
    for (const { name, example } of OPERATIONS)
      if (protocol === 'raft')
        expect(() => Session.open(`${start}@1s C1 ${name} ${example}`), name).not.toThrow();
  }
  for (const { name, example, description } of EXPECTATIONS) {
    const protocol = description.startsWith('Two-phase') ? 'two-phase-commit' : 'raft';
    expect(() => Session.open(`raft 1\nprotocol ${protocol}\nexpect ${name} ${example}`), name).not.toThrow();
  }
});

test('every word has a group, a label and a description', () => {
  for (const { group, label, description } of SETTINGS) {
    expect(Object.keys(GROUPS)).toContain(group);
    expect(label).toMatch(/^[A-Z]/);
    expect(description).toMatch(/[.)]$/);
  }
  for (const { group, label, description } of COMMANDS) {
    expect(['', ...Object.keys(GROUPS)]).toContain(group);
    if (group !== '' && group !== 'rules') expect(label).toMatch(/^[A-Z]/);
    expect(description).toMatch(/\.$/);
  }
});
