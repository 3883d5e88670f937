// The WebAssembly module in Node: it behaves like the native engine, and it imports only what it needs.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { arrowAt, arrowCount } from '../../../diagrams/message-rows.ts';
import type { Frame } from '../../../generated/engine.ts';
import { KINDS } from '../../../generated/engine.ts';
import { freshSeed, initSync, Session, version } from '../../../pkg/raft_wasm.js';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

const bytes = readFileSync('www/pkg/raft_wasm_bg.wasm');
initSync({ module: bytes });

const SCENARIO =
  'raft 1\nservers 3\nclients 1\nseed 18446744073709551615\n@100ms timeout S1\n@300ms C1 put x=1';

function played(text: string, us: number): Session {
  const session = Session.open(text);
  while (session.playTo(us, 1) < us) {}
  return session;
}

const frame = (session: Session): Frame => session.frame(1, 100);

test('the module and the npm package have the same version', () => {
  expect(version()).toBe(JSON.parse(readFileSync('package.json', 'utf8')).version);
});

test('every scenario has the same fingerprint as in the native engine', () => {
  const known = readFileSync('crates/raft-session/tests/fingerprints.txt', 'utf8').trimEnd().split('\n');
  const found = [...scenarioTexts(), ...brokenScenarioTexts()].map(({ name, text }) => {
    const end = frame(Session.open(text)).scenarioEndUs ?? Number.NaN;
    const session = played(text, end);
    const { seq, ended } = frame(session);
    expect(ended).toBe(true);
    return `${name} ${session.fingerprint()} ${seq}`;
  });
  expect(found.sort()).toEqual(known.sort());
});

test('the module imports only the functions that it needs', () => {
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(bytes));
  const plain = ({ name }: { name: string }) => name.replace(/_[0-9a-f]{16}$/, '').replace(/^__wbg_/, '');
  expect(new Set(imports.map(({ module }) => module))).toEqual(new Set(['./raft_wasm_bg.js']));
  const needed = {
    errors: ['Error', '__wbindgen_throw', 'error', 'stack'],
    objects: ['__wbindgen_generic', '__wbindgen_init_externref_table', 'from', 'get', 'new', 'set'],
    values: ['__wbindgen_debug_string', '__wbindgen_is_undefined'],
    commands: ['boolean_get', 'number_get', 'string_get', 'is_object', 'is_null_or_undefined'].map(
      (name) => `__wbindgen_${name}`,
    ),
    randomSeeds: ['getRandomValues'],
    clock: ['now', ...['GLOBAL', 'GLOBAL_THIS', 'SELF', 'WINDOW'].map((name) => `static_accessor_${name}`)],
    programsOfReaders: ['call', 'end', 'evaluate', 'include', 'isLoaded', 'keep', 'refuse', 'start'],
    stoppedCalls: ['description', 'isAtStepLimit', 'isLate'],
  };
  const used = imports.map(plain).filter((name) => name !== 'Number'); // only the engine of `npm run dev` has it: its compiler keeps more unused code
  expect(new Set(used)).toEqual(new Set(Object.values(needed).flat()));
});

test('random seeds are different whole numbers', () => {
  const seeds = Array.from({ length: 20 }, freshSeed);
  expect(new Set(seeds).size).toBe(20);
  for (const seed of seeds) expect(seed).toMatch(/^\d{1,20}$/);
});

test('a session plays, seeks, steps, executes commands and branches', () => {
  const session = played(SCENARIO, 600_000);
  const end = frame(session);
  expect(end.servers.map(({ role, commitIndex }) => [role, commitIndex])).toEqual([
    ['leader', 2],
    ['follower', 2],
    ['follower', 2],
  ]);
  expect(end.servers[0]?.log.map(({ text }) => text)).toEqual(['no-op', 'x=1']);
  expect(end.seed).toBe('18446744073709551615');
  expect(session.stepBack() && session.stepForward()).toBe(true);
  session.seek(200_000);
  const before = session.text();
  session.command('crash S1');
  expect(frame(session).servers[0]?.up).toBe(false);
  session.changeTo(before);
  session.seek(600_000);
  expect(frame(session)).toEqual({ ...end, branch: session.branch() });
  const again = played(session.text(), 600_000);
  expect(frame(again)).toEqual(end);
});

test('single values at the playhead are those of its frame', () => {
  const session = Session.open(`${SCENARIO}\n@650ms crash S1\n@700ms end\n`);
  const values = () => [
    ...[session.atUs(), session.seq(), session.branch()],
    ...[session.hasLeader(), session.isOver()],
  ];
  const expected = () => {
    const { atUs, seq, branch, servers, ended } = frame(session);
    return [atUs, seq, branch, servers.some(({ up, role }) => up && role === 'leader'), ended];
  };
  for (const [ms, hasLeader, isOver] of [
    [50, false, false],
    [600, true, false],
    [700, false, true],
  ] as const) {
    session.playTo(ms * 1000, 1e6);
    expect(values()).toEqual(expected());
    expect(values().slice(3)).toEqual([hasLeader, isOver]);
  }
  session.seek(200_000);
  session.command('pause S2');
  expect(session.branch()).toBe(1);
  expect(values()).toEqual(expected());
});

test('a branch can be compared with another', () => {
  const session = played(SCENARIO, 600_000);
  const other = session.reopen(SCENARIO);
  session.seek(200_000);
  session.command('crash S1');
  session.seek(600_000);
  const here = frame(session);
  const comparison = session.compare(other);
  expect(comparison.frame.servers[0]).toMatchObject({ up: true, commitIndex: 2 });
  expect(comparison?.logs[0]).toMatchObject({ server: 'S1', index: 2, here: null, there: { text: 'x=1' } });
  expect(frame(session)).toEqual(here);
});

test('frames and events arrive in JavaScript unchanged', () => {
  const session = played(SCENARIO, 600_000);
  const arrows = session.arrows(0, 600_000);
  expect(arrows).toBeInstanceOf(Float64Array);
  expect(arrows.length % 10).toBe(0);
  expect(session.lanes(0, 600_000)).toMatchObject({
    thinned: false,
    ops: [{ client: 'C1', text: 'put x=1', outcome: 'ok' }],
  });
  expect(session.operation(0)).toMatchObject({ type: 'Put', key: 'x', value: '1' });
  expect(session.operation(1)).toBeNull();
  expect(session.figures()).toMatchObject({ raft: { electionsWon: 1, committedEntries: 2 }, staleReads: 0 });
  const events = session.events(0, session.eventCount() + 5);
  expect(events).toHaveLength(session.eventCount());
  expect(events[0]).toEqual({
    seq: 0,
    atUs: 0,
    cause: null,
    event: { type: 'Began', servers: 3, voters: 3, clients: 1 },
  });
});

test('messages in flight are the same as numbers and as objects', () => {
  const kinds = new Set<string>();
  for (const { text } of scenarioTexts()) {
    const session = Session.open(text);
    for (let us = 0; us < 1_000_000; us += 37_000) {
      session.playTo(us, 1e6);
      const now = frame(session);
      const rows = session.arrows(0, now.atUs + 1);
      const arrows = Array.from({ length: arrowCount(rows) }, (_, row) => arrowAt(rows, row));
      for (const { id, kind, term, sentUs } of now.messages.filter(({ heldUs }) => heldUs === null))
        expect(arrows).toContainEqual(
          expect.objectContaining({ id, kind: KINDS.indexOf(kind), term: term ?? 0, sentUs }),
        );
      for (const { kind } of now.messages) kinds.add(kind);
    }
  }
  expect(kinds.size).toBeGreaterThanOrEqual(12);
});

test('parse errors have a position', () => {
  const errorOf = (action: () => void) => {
    try {
      action();
    } catch (thrown) {
      return thrown;
    }
  };
  expect(errorOf(() => Session.open('raft 1\nservers 3\n@1ms crahs S1'))).toMatchObject({
    line: 3,
    column: 6,
    found: 'crahs',
    nearest: 'crash',
    reason: expect.stringMatching(/^found "crahs", expected /),
  });
  expect(errorOf(() => Session.open(SCENARIO).command('crash S7'))).toMatchObject({ line: 1, column: 7 });
});

test('the frame calls the same reads stale as the figures of the run do', () => {
  const counts = ['stale-read', 'leader-local-read', 'lease-beyond-drift', 'minority-partition'].map(
    (name) => {
      const text = readFileSync(`scenarios/${name}.raft`, 'utf8');
      const endUs = frame(Session.open(text)).scenarioEndUs ?? 0;
      const session = played(text, endUs);
      const stale = session.lanes(0, endUs).ops.filter((op) => op.stale);
      expect(stale.length, name).toBe(session.figures().staleReads);
      return stale.length > 0;
    },
  );
  expect(counts).toEqual([true, true, true, false]);
});
