// The verdict on a reader's writes, and the moves of *Show how…*. raft-session/tests/live_fates checks that no verdict is false.

import { beforeAll, expect, test } from 'vitest';
import { openSession } from '../../../../base/engine/engine.ts';
import { hasSteps } from '../../../../base/engine/scenario.ts';
import { allPainters } from '../../../../embed/headless/figure.ts';
import { WORDING } from '../../../../features/figures/pictures/load.ts';
import { planFigure } from '../../../../features/figures/state/plan.ts';
import { type Attempt, readAttempts } from '../../../../features/what-if/attempts.ts';
import {
  type CutStory,
  continuing,
  cutFor,
  cutStory,
  runsOf,
  variationText,
  withMoves,
} from '../../../../features/what-if/cut-story.ts';
import { isRead } from '../../../../run/explain/operation.ts';
import { STORY_GROUPS } from '../../../../run/scenario/answer-stories.ts';
import { offersFor } from '../../../../stage/moves/offers/offers.ts';
import { showHow, type WriteEnding } from '../../../../stage/moves/offers/show-how.ts';
import type { Move } from '../../../../stage/moves/typed/kinds.ts';
import { figureSceneOf } from '../../../../stage/scene/figure-link.ts';
import { withDefaults } from '../../../../stage/scene/scene.ts';
import { PRESETS } from '../../../../stage/state/presets.ts';
import { startEngine } from '../../../engine.ts';

beforeAll(async () => {
  startEngine();
  await Promise.all([WORDING.load(), PRESETS.load()]);
});

function ownCase(variations: string) {
  const attempt = readAttempts(variations).at(-1) as Attempt;
  return { cut: cutFor('raft 1', attempt), moves: attempt.moves };
}

/** What the page of a shared story says, without the assumption. */
function verdictOf(text: string): string[] {
  const session = openSession(text);
  const plan = planFigure(session, withDefaults(figureSceneOf(text)), allPainters(null));
  const rows = plan.verdict?.rows.map(({ headline, explanation }) => `${headline} ${explanation}`) ?? [];
  plan.free();
  session.free();
  return plan.verdict?.summary ? [...rows, plan.verdict.summary] : rows;
}

function after(cut: CutStory, moves: readonly Move[]) {
  const session = openSession(withMoves(cut, moves));
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const found = {
    scenario,
    frame: session.frame(1, 40),
    writes: session.writeFates(),
    gap: session.diskLogs().gap,
  };
  session.free();
  return found;
}

function movesTo(ending: WriteEnding, cut: CutStory, moves: readonly Move[], write = 0): Move[] | null {
  const search = showHow(continuing(cut, moves), write, ending);
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}

const SPLIT = 'own 7 paper 0 split S1.S2.S3 write C1 x=1';
const WIPED = 'own 5 paper 0 writeReaching C1 x=1 S1 S2.S3 crash S1 wipe S2';

test.each([
  ['own 3 paper 0 crash S1', []],
  ['own 1 paper 0 write C1 x=1', ['x=1 is safe. It has reached a majority, and is committed.']],
  [
    SPLIT,
    [
      'x=1 can still go either way. D, E, F or G can win an election without it. A, B or C could still commit it.',
    ],
  ],
  [
    `${SPLIT} run 1500ms`,
    ['x=1 will be lost, unless Ann sends it again. No server that has it can win an election any more.'],
  ],
  [
    `${SPLIT} run 1500ms heal run 1500ms`,
    ['x=1 is lost, unless Ann sends it again. No log has it any more.'],
  ],
  [
    `${SPLIT} run 1500ms heal run 1500ms retry C1`,
    ['x=1 is safe. It has reached a majority, and is committed.'],
  ],
  [
    'own 4 paper 0 split S1.S2 write C1 x=1 writeTo C1 x=2 S3',
    [
      'x=2 was not written. No leader has accepted it.',
      'x=1 is safe, although Ann has no confirmation. Every server that can still win an election has it.',
    ],
  ],
  [
    'own 3 paper 0 write C1 x=1 write C1 x=2 append C1 x=3 S1',
    [expect.stringMatching(/^x=3 can still go either way/), 'x=1 and x=2 are safe.'],
  ],
  [
    'own 5 paper 0 writeReaching C1 x=1 S1 S2 crashAll S1.S5',
    [expect.stringMatching(/C, D or E can win .* because they may restart\.$/)],
  ],
  [WIPED, [expect.stringMatching(/^No verdict on x=1\. A disk was erased/)]],
  [
    `${WIPED} elect S4 run 1500ms`,
    [expect.stringMatching(/^x=1 was acknowledged, then lost\. A disk was erased/)],
  ],
  ['own 3 nats 0 write C1 x=1', [expect.stringMatching(/^No verdict on x=1\. .* not synced/)]],
])('the verdict after “%s”', (variations, expected) => {
  const { cut, moves } = ownCase(variations);
  expect(verdictOf(variationText(cut, moves))).toEqual(expected);
});

const SHARED =
  'raft 1\n#| story: true\n#| what-if-after: 1\nservers A B C\nset no-op off\nleader A\nstart\nsay "The start."\n';

test('a write that stays on the old leader after the network heals can be overwritten, or committed', () => {
  expect(verdictOf(`${SHARED}isolate A\nput x=1 via A\nwait 1500ms\nheal\nwait 1500ms\nsay`)).toEqual([
    expect.stringMatching(
      /The leader, [BC], lacks it, and its next entry can overwrite it\. It can survive if A wins an election first\.$/,
    ),
  ]);
});

test.each([
  [
    'isolate A;put x=1;elect B;isolate B;retry;crash B',
    /^x=1 can still go either way\. .* only part of a leader’s log/,
  ],
  [
    'hold Request C1->A;try put x=1 within 100ms;wait 200ms;put y=2;deliver Request C1->A;get x',
    /^x=1 has no effect\. .* y=2 is safe\./,
  ],
  [
    'put x=1 as "Bob pays";isolate A;put y=1 as "Ann takes the lock"',
    /^“Ann takes the lock” can still go either way\. .* “Bob pays” is safe\.$/,
  ],
])('the verdict after the steps “%s”', (steps, expected) => {
  const start = SHARED.replace('set no-op off\n', '');
  expect(verdictOf(`${start}${steps};say`).join(' ')).toMatch(expected);
});

test('many writes are summarised', () => {
  const writes = Array.from({ length: 20 }, (_, i) => `put x=${i + 1}\n`).join('');
  expect(verdictOf(`${SHARED}${writes}say`)).toEqual([
    'x=20 is safe. It has reached a majority, and is committed.',
    '15 earlier writes, x=16, x=17, x=18 and x=19 are safe.',
  ]);
});

test.each([
  [SPLIT, 'elect S4 replicate S4', 'heal replicate S1'],
  [
    'own 5 paper 0 writeReaching C1 x=1 S1 S2 crashAll S1.S2.S3.S4',
    'restartAll S3.S4 elect S3 replicate S3',
    'restartAll S1.S2 elect S1 replicate S1',
  ],
  ['own 3 etcd 0 append C1 x=1 S1', 'crash S1 elect S2 replicate S2', 'replicate S1'],
])('after “%s”, Show how repairs only what it needs', (variations, lost, survives) => {
  const { cut, moves } = ownCase(variations);
  expect(movesTo('lost', cut, moves)?.flat().join(' ')).toBe(lost);
  expect(movesTo('survives', cut, moves)?.flat().join(' ')).toBe(survives);
});

/** For each write that can be lost: whether it has both buttons. */
function haveBothButtons(cut: CutStory, moves: readonly Move[]): boolean[] {
  const found: boolean[] = [];
  for (const [i, { verdict }] of after(cut, moves).writes.entries())
    if (verdict.fate === 'CanBeLost')
      found.push(Boolean(movesTo('lost', cut, moves, i) && movesTo('survives', cut, moves, i)));
  return found;
}

function expectNineInTen(what: string, results: readonly boolean[]): void {
  const count = results.filter(Boolean).length;
  if (process.env.SWEEP) console.log(`${what}: ${count} of ${results.length}`);
  expect.soft(count / results.length, what).toBeGreaterThanOrEqual(0.9);
}

test.runIf(process.env.SWEEP)(
  'at the panels of the answers, nine in ten keep their verdict, and have both buttons',
  () => {
    const [kept, buttons]: [boolean[], boolean[]] = [[], []];
    const reasons: Record<string, number> = {};
    const seen = new Set<string>();
    for (const { text } of STORY_GROUPS.flatMap(({ stories }) => stories))
      for (const [caseIndex, { scenario, stops }] of runsOf(
        text,
        withDefaults(figureSceneOf(text)),
      ).entries())
        for (const { atUs } of hasSteps(scenario) ? stops : []) {
          const cut = cutStory(text, { caseIndex, atUs });
          if (seen.has(cut.text)) continue; // cases share their first panels
          seen.add(cut.text);
          const { frame, writes, gap } = after(cut, []);
          for (const { verdict } of writes) reasons[verdict.reason] = (reasons[verdict.reason] ?? 0) + 1;
          const isInLog = frame.servers.some(({ log }) =>
            log.some(({ operation }) => operation && !isRead(operation)),
          );
          if (writes.length > 0 && isInLog && (gap?.fates ?? true))
            kept.push(writes.every(({ verdict }) => verdict.fate !== null));
          buttons.push(...haveBothButtons(cut, []));
        }
    if (process.env.SWEEP) console.log(reasons);
    expectNineInTen('panels that keep their verdict', kept);
    expectNineInTen('writes in answers with both buttons', buttons);
  },
);

test('after random moves, nine in ten of the writes that can be lost have both buttons', () => {
  let seed = 1;
  function oneOf<T>(choices: readonly T[]): T {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length] as T;
  }
  const buttons: boolean[] = [];
  for (let walk = 0; walk < (process.env.SWEEP ? 300 : 30); walk++) {
    const rules = oneOf(['paper', 'paper', 'pre-vote', 'check-quorum.leases', 'etcd', 'consul']);
    const { cut } = ownCase(`own ${oneOf([3, 4, 5, 7, 9])} ${rules} 0`);
    const moves: Move[] = [['append', 'C1', 'x=1', 'S1']];
    for (let count = oneOf([1, 2, 3, 4, 5, 6]); count > 0; count--)
      moves.push(oneOf(offersFor({ ...after(cut, moves), readModes: [] })).move);
    buttons.push(...haveBothButtons(cut, moves));
  }
  expectNineInTen('writes after random moves with both buttons', buttons);
});
