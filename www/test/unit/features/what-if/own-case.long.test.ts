// *Your own case*: its clusters, the replay after a change of setup, and the moves for which servers are chosen.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { openSession } from '../../../../base/engine/engine.ts';
import { readAttempts, undone, writeAttempts } from '../../../../features/what-if/attempts.ts';
import { cutFor, variationText } from '../../../../features/what-if/cut-story.ts';
import { RULE_SETS } from '../../../../features/what-if/own-case.ts';
import { playableMoves } from '../../../../features/what-if/playable-moves.ts';
import { leaderOf } from '../../../../run/explain/quorum.ts';
import { OWN_CASE_URL } from '../../../../run/scenario/own-case-url.mjs';
import { hasAll, systemPresets } from '../../../../run/scenario/system-presets.ts';
import { offersFor } from '../../../../stage/moves/offers/offers.ts';
import { serverChoicesFor } from '../../../../stage/moves/offers/server-choices.ts';
import { PRESETS } from '../../../../stage/state/presets.ts';
import { startEngine } from '../../../engine.ts';
import { inTurn } from '../../../sample.ts';

beforeAll(async () => {
  startEngine();
  await PRESETS.load();
});

function played(variations: string) {
  const attempt = readAttempts(variations).at(-1);
  if (!attempt) throw new Error('There is no attempt.');
  const cut = cutFor('raft 1', attempt);
  const { moves, notice } = playableMoves(cut, attempt);
  const text = variationText(cut, moves);
  const session = openSession(text);
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const frame = session.frame(0, 9);
  session.free();
  return { moves, notice, text, scenario, frame };
}

test('with any rules and size, A leads a cluster that commits a write', () => {
  for (const rules of [...RULE_SETS.keys(), ...systemPresets().map(({ id }) => id)])
    for (const servers of inTurn([1, 2, 3, 4, 5, 6, 7, 8, 9], 1)) {
      const { frame } = played(`own ${servers} ${rules} 0 write C1 x=1`);
      const found = [frame.servers.length, leaderOf(frame)?.id, frame.clients[0]?.last?.outcome];
      expect.soft(found, `${servers} ${rules}`).toEqual([servers, 'S1', 'ok']);
      const preset = systemPresets().find(({ id }) => id === rules);
      if (preset && !RULE_SETS.has(rules)) expect.soft(hasAll(frame.settings, preset.settings)).toBe(true);
    }
});

test('the opening caption does not name the paper above a single-server change', () => {
  expect(played('own 2 paper 0 crash S2').text).toContain('as in the paper');
  expect(played('own 2 paper 0 crash S2 remove S2').text).not.toContain('as in the paper');
});

test('other rules replay the moves, and “Let it run” waits for their timeouts', () => {
  const { frame, notice } = played('own 3 paper 0 crash S1 run 1500ms own 3 nats 2');
  expect(notice).toBeNull();
  expect(leaderOf(frame)?.term).toBeGreaterThan(1);
});

test.each([
  ['crash S5', 3, 'E crashes'],
  ['split S1.S2.S3', 3, 'A, B and C are cut off'],
  ['join S6', 7, 'F joins as a voter'],
])('a replay stops before “%s” with %i servers, and goes on again with five', (move, servers, label) => {
  const changed = `own 5 paper 0 write C1 x=1 ${move} crash S1 own ${servers} paper 3`;
  expect(played(changed)).toMatchObject({
    moves: [['write', 'C1', 'x=1']],
    notice: `Stopped before move 2, “${label}”, which is not possible in this cluster.`,
  });
  expect(played(`${changed} own 5 paper 3`).moves).toHaveLength(3);
});

test('Undo takes back moves and changes of the setup in their order', () => {
  const history = ['own 5 paper 0', 'crash S5', 'own 7 etcd 1', 'heal'];
  for (let n = history.length; n > 1; n--)
    expect(writeAttempts(undone(readAttempts(history.slice(0, n).join(' '))))).toBe(
      history.slice(0, n - 1).join(' '),
    );
});

test('a case with too many panels keeps those that fit', () => {
  const { moves, notice } = played(`own 3 paper 0 ${'crash S2 restart S2 '.repeat(20)}`);
  expect(moves).toHaveLength(26);
  expect(notice).toBe('Stopped before move 27, “B crashes”, which would make this case too long.');
});

test('a case with too many events keeps the moves before that', () => {
  const { moves, notice } = played('own 9 paper 0 write C1 x=1 run 1h');
  expect(moves).toHaveLength(1);
  expect(notice).toContain('too long');
}, 120_000);

test('a joining server gets the next letter and the leader’s side', () => {
  const { frame, scenario, text } = played('own 3 paper 0 split S1 elect S2 join S4 joinLearner S5');
  expect(scenario.servers).toBe(3);
  expect(frame.groups).toEqual([['S1'], ['S2', 'S3', 'S4', 'S5']]);
  expect(frame.configuration).toMatchObject({ voters: ['S1', 'S2', 'S3', 'S4'], learners: ['S5'] });
  expect(text).toMatch(/S4\W+D\W+S5\W+E/);
});

test.each(['paper', 'etcd'])('a single server keeps its letter, with the rules “%s”', (rules) => {
  expect(played(`own 1 ${rules} 0 join S2`).text).toMatch(/S2=B$.*^servers A$/ms);
});

test('a new partition replaces the old one, and keeps a cut link', () => {
  const { frame } = played('own 4 paper 0 cutOneWay S1 S4 split S1.S2 regroup S2.S3');
  expect(frame.groups?.map(String)).toEqual(['S2,S3', 'S1,S4']);
  expect(frame.cuts).toEqual([{ from: 'S1', to: 'S4' }]);
});

test('a write reaches only the chosen servers', () => {
  const { frame } = played('own 5 paper 0 writeReaching C1 x=1 S1 S3.S5');
  expect(frame.servers.map(({ lastIndex }) => lastIndex)).toEqual([2, 1, 2, 1, 2]);
});

test('each choice of servers leads to moves that the engine carries out', () => {
  const start = 'own 7 paper 0 crashAll S6.S7 split S7';
  const kinds = new Set<string>();
  for (const { candidates, movesFor } of serverChoicesFor({ ...played(start), readModes: [] }))
    for (const move of movesFor?.(candidates.slice(0, 3)) ?? []) {
      const { notice, scenario } = played(`${start} ${move.join(' ')}`);
      expect([notice, scenario.steps.filter(({ result }) => result?.failed)], move.join()).toEqual([
        null,
        [],
      ]);
      kinds.add(move[0]);
    }
  expect([...kinds].join(' ')).toBe(
    'split regroup cut cutOneWay delay crashAll restartAll timeoutAll writeReaching electBy readFrom stale read-index replace beginReplacing',
  );
});

test.each(['article.md', 'article.zh.md'])('%s links to it', (name) => {
  expect(readFileSync(`www/site/start/${name}`, 'utf8')).toContain(OWN_CASE_URL);
});

test.each([
  ['nats 0', true],
  ['nats 0 write C1 x=1', true],
  ['nats 0 write C1 x=1 run 45s', true],
  ['nats 0 write C1 x=1 crash S2', true],
  ['nats 0 write C1 x=1 powerOff S2', false],
  ['etcd 0 write C1 x=1', false],
])('after “%s”, B can lose power: %s', (moves, isOffered) => {
  const offers = offersFor({ ...played(`own 3 ${moves}`), readModes: [] });
  expect(offers.some(({ move }) => move.join(' ') === 'powerOff S2')).toBe(isOffered);
});
