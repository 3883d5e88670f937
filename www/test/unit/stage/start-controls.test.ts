// No control of Start leads to a scenario that cannot be parsed.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { editScenario, parseScenario } from '../../../base/engine/engine.ts';
import type { Command } from '../../../generated/engine.ts';
import type { ScenarioChanges } from '../../../pkg/raft_wasm.js';
import { applySystem, systemPresets } from '../../../run/scenario/system-presets.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { inTurn, sample } from '../../sample.ts';

beforeAll(startEngine);

const FILES = ['scenarios', 'lessons']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((file) => file.endsWith('.raft'))
  .sort();

test.each(sample(FILES, 30))('%s takes every change of its header', (file) => {
  const text = readFileSync(file, 'utf8');
  const { servers, protocol, steps } = parseScenario(text);
  // A step that names a client creates it, so steps that write cannot have none.
  const clientCounts = steps.length > 0 ? [1, 2, 9] : [0, 1, 2, 9];
  const sizes = [1, 2, 3, 4, 5, 6, 9, 101];
  const changes: ScenarioChanges[] = [
    ...sizes.map((servers) => ({ servers })),
    ...clientCounts.map((clients) => ({ clients })),
    ...sizes.filter((size) => size < servers && protocol === 'raft').map((voters) => ({ voters })),
    { protocol: 'raft' },
    { protocol: 'twoPhaseCommit' },
    { title: 'Another title' },
    { seed: '7' },
  ];
  for (const change of changes) expect(parseScenario(editScenario(text, change))).toMatchObject(change);
});

test.each(sample(FILES, 30))('%s takes a preset, a caption and an end', (file) => {
  for (const atUs of [0, 300_000]) {
    const session = ENGINE.open(readFileSync(file, 'utf8'));
    session.seek(atUs);
    const { protocol, settings } = session.frame(1, 0);
    const presets = protocol === 'raft' ? inTurn(systemPresets(), file.length) : [];
    const controls: (readonly Command[])[] = presets.map((preset) => applySystem(preset, settings));
    controls.push([{ type: 'say', text: 'a; "b" # c' }], [{ type: 'end' }]);
    for (const commands of controls) {
      session.give(commands);
      expect(editScenario(session.text(), {})).toBe(session.text());
    }
    session.free();
  }
});

test('a smaller cluster keeps what still makes sense', () => {
  const before = `raft 1;servers 5;clients 2;region a S1 S4 C2;region b S5;begin S1 S5 term 2 voted-for S5 log 1;set latency a<->b 5ms
    @1s crash S2 S5;@1s timeout S4;@2s partition S1 C2 | S2 S4 | S5;@2s partition S1 | S5;@3s C1 put x=1 via S5;@3s C2 get x
    @4s say "gone" while leader S5;@4s crash leader;expect leader S5;expect no-violation`;
  const after = `raft 1;servers 3;region a S1;begin S1 term 2 log 1
    @1s crash S2;@2s partition S1 | S2;@3s C1 put x=1;@4s crash leader;expect no-violation`;
  expect(editScenario(before, { servers: 3, clients: 1 })).toBe(editScenario(after, {}));
});

test('a title loses what a title cannot contain', () => {
  const titled = (title: string) => parseScenario(editScenario('raft 1', { title })).title;
  expect(['Run #2; again', 'é'.repeat(90), ' # '].map(titled)).toEqual(['Run 2 again', 'é'.repeat(80), '']);
});

test('an end removes the later commands, and undo restores them', () => {
  const session = ENGINE.open('raft 1;@2s crash S1;@3s end');
  const before = session.text();
  session.seek(1_000_000);
  session.command('end');
  expect(session.text()).toBe(editScenario('raft 1;@1s end', {}));
  session.changeTo(before);
  expect(session.text()).toBe(before);
});

test('a command that fits only some cases of an experiment removes the experiment', () => {
  const session = ENGINE.open('raft 1;servers 5;vary servers 3, 5;measure leaderless');
  session.command('crash S1');
  expect(session.text()).toContain('vary');
  session.command('crash S5');
  expect(parseScenario(session.text()).script).toHaveLength(2);
});
