// @vitest-environment happy-dom
// The rule at the deciding moment of common questions, built move by move, and its button in the list of moves.

import { beforeAll, expect, test } from 'vitest';
import { ruleAt } from '../../../diagrams/trace-queries/rule-at.ts';
import { ruleBehind, ruleSentence } from '../../../run/explain/rule-behind.ts';
import { stepSentences } from '../../../run/explain/steps/results.ts';
import { OWN_CASE_URL } from '../../../run/scenario/own-case-url.mjs';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { type Move, readMove } from '../../../stage/moves/typed/kinds.ts';
import { RULE_POPOVER } from '../../../stage/panels/flow/known-rules.ts';
import { allInChinese } from '../../../stage/state/wording.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(() => Promise.all([loadPage(), RULE_POPOVER.load()]));

/** The rule behind the sentence after the last move, and its answer. */
function ruleAfter(setUp: string, lines: string, lang = 'en'): string | null {
  const moves = lines.split(', ').map((line) => readMove(line.split(' ')) as Move);
  const start = setUp.includes('leader') ? setUp : `${setUp}; leader S1`;
  const session = ENGINE.open(withTypedMoves(`raft 1; ${start}; start; move-by-move`, moves));
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const fact = ruleAt(session, stepSentences(scenario).at(-1) ?? { text: '' })?.fact ?? null;
  session.free();
  return (
    fact &&
    `${ruleSentence(fact, { labels: lang === 'zh' ? allInChinese() : undefined })} (${ruleBehind(fact).explainedIn})`
  );
}

const RETRY = 'writeUnanswered C1 x=1 S1, otherWrite C2 x=2, retry C1';
const RIVALS =
  'A server votes only once per term, and a candidate votes for itself, so S3 has no vote left for S2 in term 2. (split-vote)';
const MINORITY = 'split S1.S2, writeTo C1 x=1 S1';

test.each([
  [
    'servers 2; set check-quorum on',
    'isolate S2, run 1500ms',
    'With CheckQuorum, a leader steps down unless a majority answers it within an election timeout, and a majority here is 2 of 2, including S1 itself. (check-quorum)',
  ],
  [
    'servers 3',
    RETRY,
    'Servers remember each client’s latest request and skip repeats: x=1 was already applied as entry 2, so entry 4 changes nothing. (client-session)',
  ],
  [
    'servers 3',
    'write C1 x=1, snapshot S1, join S4',
    'A leader cannot send entries that it has compacted, and S4 needs some of those, so S1 sends its snapshot through entry 2 instead. (install-snapshot)',
  ],
  [
    'servers 1',
    'joinLearner S2, joinLearner S3, append C1 x=1 S1',
    'Learners do not count: an entry is committed once a majority of the voters has stored it, and S1 is the only voter. (promote-caught-up)',
  ],
  ['servers 3', 'crash S1, timeoutAll S2.S3', RIVALS],
  [
    'servers 3',
    'timeoutAll S2.S3',
    'A candidate needs votes from a majority (2 of 3) to become the leader: in term 2, S2 got its own vote and that of S1. (election-majority)',
  ],
  [
    'servers 5',
    'crash S1, timeoutAll S2.S3',
    'A candidate needs votes from a majority (3 of 5) to become the leader: in term 2, S2 got its own vote and those of S4 and S5. (election-majority)',
  ],
  [
    'servers 3',
    'delay S2 S1, write C1 x=1, transfer S1 S2',
    'A leader hands over only once its successor has acknowledged its whole log, and S2 had not done so when S1 began the transfer. (transfer-caught-up)',
  ],
  [
    'servers 3; set forwarding on',
    'crash S1, writeTo C1 x=1 S2',
    'Only a leader can add a write to the log, so S2 forwarded it to S1 and kept no copy. That message was lost, and only C1 can send the write again. (client-finds-leader)',
  ],
  [
    'servers 5',
    MINORITY,
    'An entry is committed only once a majority (3 of 5) has stored it, and x=1 is only on S1 and S2. (commit-majority)',
  ],
  [
    'servers 5',
    `${MINORITY}, elect S3, heal, run 1500ms`,
    'Where logs conflict, the leader’s wins: entry 2 is from term 1 on S1, but from term 2 on S3, so S1 deletes its own from there on. That entry was not committed, so no server has applied it. (log-repair)',
  ],
  [
    'servers 3',
    'writeReachingOne C1 x=1 S1 S2, crash S1, elect S3',
    'A server votes only for a candidate whose log is at least as up to date as its own: both logs end in term 1, but S2’s reaches entry 2 and S3’s only entry 1. (up-to-date-vote)',
  ],
  [
    'servers 3',
    'writeStored C1 x=1 S1, crash S1, run 1500ms',
    'A leader commits an entry of an earlier term only together with one of its own: x=1 is from term 1, and is committed with entry 3 of term 2. (own-term-commit)',
  ],
  [
    'servers 3; set pre-vote on',
    'timeout S2',
    'With PreVote, a server supports no candidate while it believes that a leader is alive, and S1 is the leader itself. (pre-vote)',
  ],
  [
    'servers 3',
    'writeReachingOne C1 x=1 S1 S2, stale C2 x S3',
    'In this read mode, S3 answers from its own copy without asking any other server, so it can miss newer writes. Raft as in the paper does not read like this: only a leader answers, once a majority confirms that it still leads. (stale-read)',
  ],
  // Figure 8 (c). The sentence is about the leader's no-op, which has too few copies.
  [
    'servers 5; leader S1; put x=1 to S2; crash S1; elect S5 by S3 S4; crash S5; restart S1; elect S1 by S2 S3',
    'replicateTo S1 S3',
    'A leader does not commit an entry of an earlier term by counting copies: x=1 is from term 1, so S1 must first get an entry of term 3 onto a majority. Until then, it is not committed on any server. (own-term-commit)',
  ],
  // The rivals refuse each other, but that is not why nobody wins.
  ['servers 4', 'split S1.S2, run 1500ms', null],
  ['servers 3', 'write C1 x=1, crash S1', null],
  ['servers 3; off commit-majority', 'append C1 x=1 S1', null],
])('%s: %s', (setUp, moves, rule) => expect(ruleAfter(setUp, moves)).toBe(rule));

test('a rule has its Chinese', () => {
  expect(ruleAfter('servers 3', RETRY, 'zh')).toBe(
    '节点会记住每个客户端最近的请求，并跳过重复的请求：x=1 已作为条目 2 应用过，所以条目 4 不会再生效。 (client-session)',
  );
});

test('in the list, only an outcome with a rule has a button, which shows the rule and its answer', async () => {
  const page = await usedPage(OWN_CASE_URL);
  page.drawn.store.apply({ type: 'hostChanged', host: { home: 'start/' } });
  for (const move of [
    ['crash', 'S5'],
    ['write', 'C1', 'x=1'],
  ] as const) {
    page.drawn.dispatch({ type: 'movesMade', moves: [move] });
    await page.drawn.settle();
  }
  expect(page.names(/The rule behind/)).toEqual(['Why? The rule behind move 2']);
  Object.assign(page.drawn.root.querySelector('#move-menu') ?? {}, { showPopover() {} });
  await page.click(/The rule behind/);
  expect(page.texts('.rule-behind')).toEqual([
    'An entry is committed once a majority has stored it, and 3 of 5 is a majority. Read more',
  ]);
  expect(page.drawn.root.querySelector('.rule-behind a')?.getAttribute('href')).toContain('commit-majority');
});
