// The border between the page and the engine: scenarios and commands cross it as typed values, in both directions.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { offsetOf } from '../../../app/text-editor/position.ts';
import { commandText, editScenario, parseCommands, parseScenario } from '../../../base/engine/engine.ts';
import { fault, set } from '../../../run/scenario/commands.ts';
import { entered } from '../../../run/scenario/entered.ts';
import { COMMANDS, OPERATIONS } from '../../../run/scenario/language.ts';
import { ENGINE, startEngine } from '../../engine.ts';

startEngine();

test('each command is the same after it has come to the page and gone back', () => {
  const start = 'raft 1\nservers 6\nclients 2\nregion a S1\nregion b S2';
  const lines = [
    ...COMMANDS.map(({ name, example }) => `${name} ${example}`.trim()),
    ...OPERATIONS.map(({ name, example }) => `C1 ${name} ${example}`),
    ...['', ' stale', ' leader-local', ' lease'].map((mode) => `C2 get y${mode} via leader within 1500us`),
    'C1 put x=1 acknowledged-by leader',
    'C1 del x acknowledged-by leader',
    'load C2 mixed 12.5% every 5ms queue 7 of 10 keys acknowledged-by leader via S3 within 80ms',
    'load C1 del after 0ms on y',
    'load C1 stop',
    'clock-jump leader -500ms',
    'remove S2 via S1',
    'hold message C1->leader',
    'drop m17',
    'hold all S2->leader',
    'deliver all Response S1->C1',
    'set latency a<->b 1ms..3ms sometimes 2000ms 0.1%',
    'set bandwidth S1->C2 unlimited',
    'set drift S2 -200ppm',
    'say "Look." about S2 leader C1 S1->S3 S2:4 entry 5',
    'say "A \\"leader\\"." while role leader on S1',
  ];
  for (const line of lines) expect(parseCommands(start, line).map(commandText)).toEqual([line]);
});

test('an edit that puts all parts of a scenario back changes nothing', () => {
  const names = readdirSync('scenarios', { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.raft'),
  );
  expect(names.length).toBeGreaterThan(100);
  for (const name of names) {
    const text = readFileSync(`scenarios/${name}`, 'utf8');
    const { protocol: _, steps, cases: __, ...timed } = parseScenario(text);
    // A script would replace the steps that it was resolved from.
    const parts = steps.length > 0 ? { steps: steps.map((step) => step.text) } : timed;
    expect(editScenario(text, parts), name).toBe(editScenario(text, {}));
  }
});

test('an edit replaces, adds and removes lines of the header', () => {
  const text = 'raft 1\ntitle A\nservers 5\nclients 1\nseed 1\nset loss 1%\n@1ms heal\n';
  expect(editScenario(text, { servers: 3, seed: '18446744073709551615' })).toContain(
    'servers 3\nclients 1\nseed 18446744073709551615\n',
  );
  expect(editScenario(text, { voters: 3 })).toContain('servers 5\nvoters 3\n');
  expect(editScenario(editScenario(text, { voters: 3 }), { voters: null })).toBe(text);
  expect(editScenario(text, { title: '' })).toBe(text.replace('title A\n', ''));
  expect(() => editScenario(text, { seed: 'lucky' })).toThrow('A seed is a whole number');
});

test('another protocol removes what it does not have', () => {
  const head = 'servers 3\nclients 1\nseed 1\n';
  const raft = `raft 1\n${head}voters 2; set heartbeat 5ms; set loss 1%; off one-vote
    @1ms timeout S1; @2ms set pre-vote on; @3ms crash S1; @4ms drop AppendEntries S1->S2; @5ms C1 get x lease; @6ms C1 get x
    @7ms off pre-vote; @8ms crash leader; @9ms say "S1 leads." while leader S1; expect term 1`;
  expect(editScenario(raft, { protocol: 'twoPhaseCommit' })).toBe(
    `raft 1\nprotocol two-phase-commit\n${head}set loss 1%\n@3ms crash S1\n@6ms C1 get x\n`,
  );
  const other = `raft 1\nprotocol two-phase-commit\n${head}set ask-again 5ms\n@1ms crash S1\n`;
  expect(editScenario(other, { protocol: 'raft' })).toBe(`raft 1\n${head}@1ms crash S1\n`);
});

test('a session takes typed commands, and tells its scenario and its last commands', () => {
  const session = ENGINE.open('raft 1\n@0ms timeout S1');
  session.seek(500_000);
  const before = session.scenario();
  expect(session.scenario()).toBe(before);
  session.give([set('loss', 50_000), { type: 'wait', us: 79_001 }, fault('crash', ['leader'])]);
  const [, first, second] = session.scenario().script;
  expect([first?.atUs, second?.atUs]).toEqual([500_000, 580_000]);
  expect(session.lastCommands().map(commandText)).toEqual(['set loss 5%', 'crash leader']);
});

test('the engine refuses a typed command that no scenario could have', () => {
  const session = ENGINE.open('raft 1');
  const text = session.text();
  for (const command of [
    fault('crash', ['S6']),
    fault('crash', ['C1']),
    fault('crash', []),
    set('heartbeat', 0),
    set('heartbeat', -1),
    set('loss', 1_000_001),
    set('loss', 1, { from: 'S1', to: 'nobody' }),
  ])
    expect(() => session.give([command]), JSON.stringify(command)).toThrow();
  expect(session.text()).toBe(text);
});

test('a field without a number gives a sentence instead of commands', () => {
  const heartbeat = (text: string) => entered((read) => [set('heartbeat', read('time', text))]);
  expect(heartbeat('1.5 s')).toEqual([set('heartbeat', 1_500_000)]);
  expect(heartbeat('soon')).toBe('Enter a time, such as 50ms, instead of “soon”.');
  expect(heartbeat('-5')).toBe('Enter a time, such as 50ms, instead of “-5”.');
});

test('the line and the column of an error are converted to an offset', () => {
  const text = 'raft 1\n@0ms crsh S1\n';
  expect(text.slice(offsetOf(text, 2, 6))).toBe('crsh S1\n');
  expect(offsetOf(text, 99, 1)).toBe(text.length);
});
