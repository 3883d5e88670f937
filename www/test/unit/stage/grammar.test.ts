// The editor's grammar of the scenario language, compared with the engine's.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { completionsAt, helpAt, nextWords } from '../../../app/text-editor/grammar.ts';
import { withIds } from '../../../app/text-editor/step-words.ts';
import { outlineOf, statementsOf } from '../../../base/engine/outline.ts';
import * as engine from '../../../generated/language.ts';
import { RULES } from '../../../generated/rules.ts';
import { kindsOf } from '../../../run/scenario/vocabulary.ts';
import { startEngine } from '../../engine.ts';

startEngine();

const CAST = { servers: 3, clients: 1, atUs: 1_284_500 };

/** The completions that the editor offers at `‸`. */
const offered = (text: string): string[] => {
  const place = completionsAt(text.replace('‸', ''), text.indexOf('‸'), CAST);
  return place?.options.map(({ label }) => label) ?? [];
};

test('the grammar accepts every statement of the shipped scenarios', () => {
  const files = ['scenarios', 'scenarios/broken', 'scenarios/experiments'].flatMap((folder) =>
    readdirSync(folder, { withFileTypes: true })
      .filter((file) => file.isFile() && file.name.endsWith('.raft'))
      .map((file) => `${folder}/${file.name}`),
  );
  expect(files.length).toBeGreaterThan(60);
  for (const file of files) {
    const source = readFileSync(file, 'utf8');
    // Names are free words. The editor replaces them by S1, S2 and so on before it asks the grammar.
    const [naming, list] = /^servers (\D.*)/m.exec(source) ?? [];
    const names = list?.split(' ') ?? [];
    for (const { text } of statementsOf(source).filter((one) => one.text !== naming)) {
      const words = text.replace(/"(?:\\.|[^"\\])*"/g, '"').match(/\||[^\s|]+/g) ?? [];
      expect(nextWords(words.map((word) => withIds(word, names))).has(null), text).toBe(true);
    }
  }
});

test('all words of the engine are offered where they are allowed', () => {
  const start = 'raft 1\n';
  expect(offered('‸')).toEqual(['raft', ...offered(`${start}‸`)]);
  const commands = [...engine.COMMANDS, ...Object.keys(engine.ALIASES)].filter(
    (word) => !['cancel', 'failover'].includes(word),
  );
  const steps = [...engine.STEPS, ...engine.OPERATIONS, ...commands, 'try', 'retry', 'C1', 'move-by-move'];
  expect(offered(`${start}move-by-move\n‸`).filter((word) => word.startsWith('move'))).toEqual(['move']);
  expect(new Set(offered(`${start}‸`))).toEqual(new Set([...engine.LINES, 'case', '@1284500us', ...steps]));
  const settings = engine.SETTINGS.map(({ name }) => name);
  const twoPhase = ['vote-timeout', 'ask-again', 'cooperative-termination'];
  expect(new Set([...offered(`${start}set ‸`), ...twoPhase])).toEqual(new Set(settings));
  expect(new Set(offered(`${start}@1s ‸`))).toEqual(
    new Set([...engine.COMMANDS, ...engine.OPERATIONS, ...Object.keys(engine.ALIASES), 'C1']),
  );
  expect(new Set(offered(`${start}@1s C1 ‸`))).toEqual(new Set(engine.OPERATIONS));
  expect(new Set(offered(`${start}expect ‸`))).toEqual(new Set([...engine.EXPECTATIONS, 'C1']));
  expect(new Set(offered(`${start}expect violation ‸`))).toEqual(new Set(engine.PROPERTIES));
  expect(offered(`${start}off ‸`)).toEqual(RULES.map(([name]) => name));
  expect(offered(`${start}@1s drop ‸`)).toEqual(['all', ...kindsOf('raft'), 'message']);
  expect(offered(`${start}protocol two-phase-commit\n@1s drop ‸`).sort()).toEqual(
    ['all', ...kindsOf('twoPhaseCommit'), 'message'].sort(),
  );
});

test('only words that are allowed at a position are offered', () => {
  const start = 'raft 1\nservers 3\n';
  expect(offered(`${start}se‸`)).toContain('seed');
  expect(offered(`${start}se‸`)).not.toContain('servers');
  expect(offered(`${start}@1s heal\n‸`)).toEqual(['@1284500us', 'expect']);
  expect(offered(`${start}runs 5\noff one-vote\n‸`).slice(0, 16)).toEqual([
    ...['title', 'protocol', 'voters', 'clients', 'seed', 'region', 'begin'],
    ...['vary', 'measure', 'set', 'off', 'on', '@1284500us', 'expect', 'try', 'elect'],
  ]);
  expect(offered(`${start}@1s crash S1 ‸`)).toEqual(['S2', 'S3', 'leader']);
  expect(offered(`${start}@1s restart S1 ‸`)).toEqual(['S2', 'S3']);
  expect(offered(`${start}protocol two-phase-commit\n@1s crash S1 ‸`)).toEqual(['S2', 'S3']);
  expect(offered(`${start}expect term 1 on ‸`)).toEqual(['S1', 'S2', 'S3']);
  expect(offered(`${start}@1s partition S1 ‸`)).toEqual(['|', 'S2', 'S3', 'leader', 'C1']);
  expect(offered(`${start}@1s cut ‸`)).toEqual([
    ...['S1->S2', 'S1->S3', 'S1->leader', 'S1->C1', 'S2->S1', 'S2->S3', 'S2->leader', 'S2->C1'],
    ...['S3->S1', 'S3->S2', 'S3->leader', 'S3->C1', 'leader->S1', 'leader->S2', 'leader->S3', 'leader->C1'],
    ...['C1->S1', 'C1->S2', 'C1->S3', 'C1->leader'],
  ]);
  expect(offered(`${start}set pre-vote ‸`)).toEqual(['on', 'off']);
  expect(offered(`${start}set disk ‸`)).toEqual(['S1', 'S2', 'S3']);
  expect(offered(`${start}set disk S2 ‸`)).toEqual(['honest', 'lies', 'full', 'S1', 'S3']);
  expect(offered(`${start}set client-retry ‸`)).toEqual(['400ms', 'never']);
  expect(offered(`${start}@1s C1 get x ‸`)).toEqual([
    'stale',
    'leader-local',
    'read-index',
    'lease',
    'as',
    'via',
    'within',
  ]);
  expect(offered(`${start}@1s load C1 put ‸`)).toEqual(['every', 'after']);
  expect(offered(`${start}@1s heal; @2s load C1 ‸`)).toEqual(['stop', 'put', 'del', 'get', 'mixed']);
  expect(offered(`${start}@1s transfer S1->S2 ‸`)).toEqual([]);
});

test('the grammar knows shorthands and larger units', () => {
  for (const line of ['@3m promote S4', '@1m30s..1h cut S1<->S2 S1->S3', 'set fsync S1 S2 1m'])
    expect(nextWords(line.split(' ')).has(null), line).toBe(true);
  expect(offered('raft 1\n@1s cut S1<‸')).toContain('S1<->S2');
  expect(offered('raft 1\n@1s transfer S1<‸')).not.toContain('S1<->S2');
});

test('there are no completions in comments, quotes and titles, or after an unknown word', () => {
  for (const text of [
    '# cr‸',
    '@1s say "cr‸',
    'title cr‸',
    '@1s crsh ‸',
    '@1s heal # ‸',
    '@1s heal // ‸',
    'say “a;‸b”',
  ])
    expect(offered(`raft 1\n${text}`), text).toEqual([]);
  expect(offered('raft 1\n@1s say "a;#b"; @2s hea‸')).toContain('heal');
  expect(offered('raft 1\n- at 1s Crash S1；2s ‸')).toContain('heal');
});

test('the help for a word depends on its position', () => {
  const at = (text: string) => helpAt(text.replace('‸', ''), text.indexOf('‸'));
  expect(at('set heart‸beat 50ms')).toMatchObject({ label: 'heartbeat', detail: '1ms–60s, default 50ms' });
  expect(at('set heartbeat 50‸ms')).toMatchObject({ label: 'heartbeat' });
  expect(at('set pre-vote‸ on')?.description).toContain('asks whether');
  expect(at('off pre-vote‸')).toMatchObject({ detail: 'thesis 9.6' });
  expect(at('@1s crash ‸S1')).toMatchObject({ label: 'crash' });
  expect(at('@1s C1 pu‸t x=1')).toMatchObject({ label: 'put' });
  expect(at('@1‸s crash S1')?.description).toContain('When');
  expect(at('expect no-‸violation')?.description).toContain('No property');
  expect(at('# cra‸sh')).toBeNull();
});

test('steps are completed with the names of their text', () => {
  const start = 'servers A B 丙\nleader A\n';
  expect(offered(`${start}‸`)).toEqual(expect.arrayContaining(['elect', 'put', 'crash', 'set', 'expect']));
  expect(offered(`${start}‸`).filter((word) => /^(@|seed)/.test(word))).toEqual([]);
  expect(offered(`${start}elect B by ‸`)).toEqual(['A', '丙', 'all', 'nobody']);
  expect(offered(`${start}cut ‸`)).toContain('A->丙');
  expect(helpAt('try elect A', 6)?.label).toBe('elect');
});

test('the words for delays are completed and explained', () => {
  const start = 'servers A B C\nleader A\n';
  expect(offered(`${start}wait 2s ‸`)).toEqual(['without']);
  expect(offered(`${start}wait 2s without ‸`)).toEqual(['elections']);
  expect(offered(`${start}put x=1 until ‸`)).toContain('received');
  expect(offered(`${start}hold all ‸`)).toEqual(expect.arrayContaining(['B->A', 'AppendEntriesReply']));
  expect(offered('@1s drop ‸')).toContain('all');
  expect(offered('@1s duplicate ‸')).not.toContain('all');
  expect(helpAt('@1s hold all S1->S2', 10)?.description).toContain('until “deliver all”');
  expect(helpAt('wait 2s without elections', 10)?.description).toContain('No election timer');
});

test('the grammar accepts every step of the examples', () => {
  for (const file of readdirSync('examples/steps').filter((name) => name.endsWith('.raft'))) {
    const text = readFileSync(`examples/steps/${file}`, 'utf8');
    for (const statement of statementsOf(text).filter((one) => !one.text.startsWith('servers'))) {
      const words = withIds(statement.text.replace(/".*"/, '"'), outlineOf(text).names).split(' ');
      expect(nextWords(words).has(null), statement.text).toBe(true);
    }
  }
});
