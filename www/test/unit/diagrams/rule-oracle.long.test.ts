// The rule behind every sentence and every move of the built-in scenarios, the answers' stories and seeded runs, against an independent
// oracle. The oracle must catch planted mistakes.

import { readFileSync } from 'node:fs';
import SLUGS from 'virtual:topics/answer-slugs';
import { beforeAll, expect, test } from 'vitest';
import { ruleAbout, ruleAt } from '../../../diagrams/trace-queries/rule-at.ts';
import { isResult, withAside } from '../../../run/explain/caption.ts';
import { ruleSentence } from '../../../run/explain/rule-behind.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { parseAnswerFile, storyTextOf } from '../../../run/scenario/answer-file.mjs';
import { rulesOfMove } from '../../../stage/moves/list/move-rules.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { allInChinese } from '../../../stage/state/wording.ts';
import { startEngine } from '../../engine.ts';
import { withoutKeptTerms } from '../../english-terms.ts';
import { readFlow } from '../../flow.ts';
import { picker, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { narrationOf } from '../../stories.ts';
import { falseRules, type StatedRule } from '../../truth/rule-oracle.ts';

beforeAll(startEngine);

const numbersIn = (text: string): string[] => (text.match(/\d+/g) ?? []).sort();

function textOf(fact: RuleFact): string {
  const [english = '', chinese = ''] = [undefined, allInChinese()].map((labels) =>
    ruleSentence(fact, { labels }),
  );
  expect(numbersIn(chinese), chinese).toEqual(numbersIn(english));
  expect(withoutKeptTerms(chinese.replace(/“.*”|[\w.-]+=[\w.-]+|删除 \w+|CheckQuorum/g, ''))).not.toMatch(
    /[a-z]{2}|#/,
  );
  return english;
}

/** These rules explain a result that the sentence tells later. */
const isOldNews = ({ kind }: RuleFact): boolean =>
  kind.startsWith('stale-') || kind === 'transfer-waits' || kind === 'lost-forward';

function statedIn(text: string) {
  const { narration, session, endUs } = narrationOf(text);
  session.seek(endUs);
  const stated: StatedRule[] = [];
  let captionUs = 0;
  for (const [i, step] of narration.steps.entries()) {
    const { kind, atUs, untilUs, expiresUs = Infinity } = step;
    const isOfStretch = isResult(step) || kind === 'caption';
    // A sentence stays while time passes, so what waits is checked at both ends.
    const lastUs = isOfStretch ? atUs : Math.min(untilUs, expiresUs, endUs) - 1;
    for (const toUs of lastUs > atUs ? [atUs, lastUs] : [atUs]) {
      const fact = ruleAt(session, step, toUs)?.fact;
      let fromUs = isOfStretch ? captionUs : atUs;
      // These tell the news of something earlier.
      if (kind === 'lost' || kind === 'answered' || kind === 'violating' || (fact && isOldNews(fact)))
        fromUs = 0;
      if (fact)
        stated.push({
          text: textOf(fact),
          fromUs,
          toUs,
          ...(kind !== 'caption' && { explains: withAside(step) }),
        });
    }
    if (kind === 'caption' && narration.steps[i + 1]?.kind !== 'caption')
      captionUs = Math.max(0, atUs - 5_000);
  }
  const { moves } = movesOf(session.scenario());
  const journal = session.scenario().protocol === 'raft' && readFlow(session).journal;
  for (const [i, move] of moves.entries()) {
    const toUs = Math.min(endUs, (moves[i + 1]?.atUs ?? Infinity) - 1);
    const facts = journal && move.atUs <= toUs ? rulesOfMove(journal, move, toUs) : [];
    for (const fact of facts)
      stated.push({ text: textOf(fact), fromUs: isOldNews(fact) ? 0 : move.atUs, toUs });
  }
  const events = session.events(0, session.eventCount());
  session.free();
  return { events, stated };
}

function check(text: string): void {
  const { events, stated } = statedIn(text);
  expect(falseRules(events, stated), text).toEqual([]);
}

test.each(sample([...scenarioTexts(), ...brokenScenarioTexts()], 12))('$name', ({ text }) => check(text));

test.each(sample(SLUGS, 12))('the story of %s', (slug) => {
  const answer = parseAnswerFile(readFileSync(`questions/${slug}.md`, 'utf8'), slug);
  if (!answer.story) return;
  for (const text of eachCase(storyTextOf(answer))) check(text);
});

/** A session plays only the first case of a text. */
function eachCase(text: string): string[] {
  const [shared = '', ...cases] = text.split(/^case .*$/m);
  return cases.length === 0 ? [text] : cases.map((steps) => shared + steps);
}

/** Even seeds have times, and odd seeds have steps. */
function seededRun(seed: number): string {
  const pick = picker(seed);
  const options = [
    'pre-vote on',
    'check-quorum on',
    'stickiness on',
    'snapshot-every 2',
    'no-op off',
    'loss 15%',
    'forwarding on',
  ];
  const lines = [`raft 1\nservers 5\nvoters ${pick([1, 2, 3, 3, 4, 5, 5])}\nclients 2\nseed ${seed}`];
  for (const option of options) if (pick([true, false, false])) lines.push(`set ${option}`);
  const hasSteps = seed % 2 === 1;
  if (hasSteps) lines.push('try elect S1');
  let ms = 400;
  for (let i = 1; i <= 16; i++) {
    const [server, client] = [pick(['S1', 'S2', 'S3']), pick(['C1', 'C2'])];
    const via = pick([server, 'leader']);
    const fault = pick([
      `${pick(['crash', 'power-off', 'pause'])} ${via}`,
      `isolate ${via}`,
      `timeout ${server}`,
    ]);
    const repair = pick(['heal', 'heal', 'restart S1 S2 S3', 'resume S1 S2 S3']);
    const write = `${client} put x=${i} via ${via}`;
    const read = `${client} get x ${pick(['stale', 'leader-local', 'read-index', 'lease'])} via ${via}`;
    const rare = pick([
      'learner S4',
      'learner S5',
      'add S4',
      'voters S2 S3 S4',
      'timeout S2 S3',
      `transfer ${server}`,
      `drop AppendEntries S1->${pick(['S2', 'S3'])}`,
      `drop Response ${server}->${client}`,
    ]);
    const step = pick([
      `elect ${server}`,
      `elect ${server}`,
      'replicate',
      `${client} retry`,
      `${write} to nobody`,
    ]);
    const line = pick([
      fault,
      fault,
      repair,
      repair,
      write,
      write,
      read,
      rare,
      ...(hasSteps ? [step, step, step] : []),
    ]);
    lines.push(hasSteps ? `try ${line}\n${pick(['', '', '', 'wait 700ms'])}\nsay` : `@${ms}ms ${line}`);
    ms += pick([5, 12, 60, 400, 700]);
  }
  return hasSteps ? lines.join('\n') : `${lines.join('\n')}\n@${ms}ms end`;
}

test.each(sample([...Array(400).keys()], 41))('seeded run %i', (seed) => check(seededRun(seed)));

const PARTITION = `raft 1; servers 5; clients 2; leader S1; isolate S1 S2; put x=1 via S1; elect S3; C2 put x=2 via S3
try get x leader-local via S1; try get x read-index via S1; heal; wait 1s without elections
crash S5; C2 put x=3; crash S3; restart S5; try timeout S5 to S4; try timeout S1 S2`;

const TIMED = 'raft 1; servers 4; clients 2; @0ms timeout S1';

test.each([
  [PARTITION, /^A candidate needs/, /^In this read mode/, /^Where logs conflict/, /only once a majority/],
  [
    `${TIMED}; @100ms timeout S2 S3 S4; @100ms crash S1; @900ms end`,
    /^A server starts an election/,
    /can split the votes/,
    /^A candidate needs/,
  ],
  [`${TIMED.replace('@', 'set pre-vote on; @')}; @100ms end`, /^With PreVote, a server whose timer/],
  [
    `${TIMED}; @100ms isolate S2; @110ms C1 put x=1 via S1; @200ms transfer S2; @900ms end`,
    /^A leader hands over/,
  ],
  [
    `${TIMED.replace('@', 'set forwarding on; set client-retry never; @')}; @100ms crash S1; @110ms C1 put x=1 via S2; @3s end`,
    /^Only a leader can add/,
  ],
  [
    `${TIMED}; @100ms drop all AppendEntries S1->S3; @110ms C1 put x=1; @300ms C2 get x read-index via S3; @600ms end`,
    /^A follower answers a read/,
  ],
])(
  'the oracle catches a change of any number, a rule at another time, and a rule about another sentence: %s',
  (run, ...kinds) => {
    const { events, stated } = statedIn(run);
    expect(falseRules(events, stated)).toEqual([]);
    expect(stated.map(({ text }) => text)).toEqual(
      expect.arrayContaining(kinds.map((kind) => expect.stringMatching(kind))),
    );
    const planted: StatedRule[] = [];
    for (const rule of stated) {
      const { text } = rule;
      for (const { index, 0: digits } of text.matchAll(/(?<!=)\d+/g))
        planted.push({
          ...rule,
          text: `${text.slice(0, index)}${Number(digits) + 5}${text.slice(index + digits.length)}`,
        });
      planted.push({ ...rule, fromUs: 1, toUs: 2 }, { ...rule, explains: 'S1 crashes.' });
      // The same sentence about other servers.
      if (/^A (candidate|server starts|leader hands|leader steps)/.test(text) && rule.explains)
        planted.push({ ...rule, explains: rule.explains.replace(/S\d/g, 'S9') });
    }
    expect(falseRules(events, planted)).toEqual(planted);
  },
);

test('a committed entry that is overwritten is not called uncommitted, and the oracle would catch that', () => {
  const { session, endUs } = narrationOf(
    'raft 1; servers 3; off up-to-date-vote; leader S1; put x=1 to S2 until committed; crash S1; elect S3; replicate',
  );
  session.seek(endUs);
  const fact = ruleAbout(session, 0, endUs, [{ about: 'overwritten' }]);
  const events = session.events(0, session.eventCount());
  session.free();
  const rule = { text: fact ? textOf(fact) : '', fromUs: 0, toUs: endUs };
  expect(rule.text).toMatch(/from there on\.$/);
  const planted = { ...rule, text: `${rule.text} That entry was not committed.` };
  expect(falseRules(events, [rule, planted])).toEqual([planted]);
});
