// The search for runs that do harm, and their storyboards.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { openSession, parseScenario } from '../../../base/engine/engine.ts';
import type { ServerFrame } from '../../../generated/engine.ts';
import { RULES } from '../../../generated/rules.ts';
import type { FoundRun } from '../../../generated/search.ts';
import { headline } from '../../../run/explain/harm.ts';
import { challengeCard, challengeOf, progressIn } from '../../../tools/break/challenge-card.ts';
import { tellHarm, withRule } from '../../../tools/break/rescue.ts';
import { beginSearch, type SearchTask } from '../../../tools/break/search-task.ts';
import {
  commandsOf,
  commandsUsed,
  RULES_WITHOUT_CHALLENGE,
  solutionOf,
  startOf,
} from '../../../tools/break/solution.ts';
import { effort } from '../../../tools/break/words.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';

const module = new WebAssembly.Module(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));

beforeAll(startEngine);

/** Searches until there is a run. */
function search(task: SearchTask): FoundRun {
  const running = beginSearch(module, task);
  for (;;) {
    const { best, done } = running.advance(10_000);
    if (best !== null) return best;
    if (done) throw new Error(`nothing found: ${JSON.stringify(task)}`);
  }
}

const find = (rule: string): FoundRun => search({ type: 'without', rule });

describe('a storyboard', () => {
  test('ends with two leaders if servers can vote twice, and with the refusal if they cannot', () => {
    const run = find('one-vote');
    expect(headline(run)).toBe('Two leaders in one term');
    const { panels, rescue } = tellHarm(ENGINE, run, 'one-vote');
    const last = panels.at(-1);
    expect(panels.length).toBeGreaterThan(2);
    expect(panels.filter(({ isHarm }) => isHarm)).toEqual([last]);
    const leaders = last?.frame.servers.filter(({ role }) => role === 'leader') ?? [];
    expect(new Set(leaders.map(({ term }) => term)).size, 'all lead the same term').toBe(1);
    expect(leaders.length).toBe(2);
    expect(rescue.instead).toMatch(/refuses? to vote .* already voted in term/);
    expect(rescue.from).toBeLessThanOrEqual(panels.length);
  });

  test.each(['durable-vote', 'synced-vote'])(
    'without %s shows both votes of the server that forgets',
    (rule) => {
      const texts = tellHarm(ENGINE, find(rule), rule)
        .panels.filter(({ isCommand }) => !isCommand)
        .map(({ text }) => text);
      const [, voter, first] = /(S\d) voted for both (S\d)/.exec(texts.join()) ?? [];
      expect(texts[0]).toMatch(new RegExp(`${voter}.* votes? for ${first}`));
    },
  );

  test.each([
    ['log-check', 'S1 wins term 4'],
    ['own-term-change', 'S1 commits no-op of term 3'],
  ])('without %s shows what its last sentence refers to', (rule, cited) => {
    const { panels } = tellHarm(ENGINE, find(rule), rule);
    expect(panels.map(({ text }) => text).join()).toContain(cited);
  });

  test('shows every read that returns an old value, with its command', () => {
    const run = find('read-round');
    const { panels } = tellHarm(ENGINE, run, 'read-round');
    expect(panels.map(({ text }) => text).join('\n')).toMatch(/Let C\d read x/);
    expect(panels.at(-1)?.aside).toMatch(/answered C\d's read/);
  });
});

describe('the words of a storyboard', () => {
  const boardOf = (rule: string) => tellHarm(ENGINE, find(rule), rule);

  test('show a power failure, although the servers restart at once', () => {
    const text =
      'raft 1; servers 3; off synced-ack; set fsync 30ms; @0ms timeout S1; @125ms power-off S1 S2 S3; @125ms restart S2 S3; @900ms end';
    const { panels } = tellHarm(
      ENGINE,
      { ...find('one-vote'), property: 'LeaderCompleteness', text },
      'synced-ack',
    );
    const commands = panels.filter(({ isCommand }) => isCommand);
    expect(commands.map(({ text, frame }) => [text, frame.servers.filter(({ up }) => up).length])).toEqual([
      ['Let S1 time out.', 3],
      ['Power off S1, S2 and S3.', 0],
      ['Restart S2 and S3.', 2],
    ]);
  });

  test.each([
    ['votes-of-this-term', /its vote in term (\d)\..*counts S\d’s vote from term \1 in term/],
    ['stale-ack', /its acknowledgement in term (\d)\..*counts S\d’s acknowledgement from term \1/],
    ['count-voters-once', /its vote in term.*counts S\d’s vote a second time/],
  ])('without %s name the message that should not count', (rule, words) => {
    expect(
      boardOf(rule)
        .panels.map(({ text }) => text)
        .join(),
    ).toMatch(words);
  });

  test('keep a step that also happens with the rule on, and say what differs', () => {
    const rule = 'commit-what-was-sent';
    const { panels, rescue } = boardOf(rule);
    expect(headline(find(rule))).toBe('Two servers commit conflicting entries');
    expect(rescue.panels.at(-1)?.text).toBe(panels.at(-1)?.text);
    expect(rescue.instead).toMatch(/steps down\. S\d has not committed entry \d\.$/);
  });

  /** What a sentence says about the server with which it begins. */
  const CLAIMS: readonly [RegExp, (server: ServerFrame, n: number) => boolean][] = [
    [/^S\d (?:wins|is the leader in) term (\d+)/, ({ role, term }, n) => role === 'leader' && term === n],
    [/^S\d is a candidate in term (\d+)/, ({ role, term }, n) => role === 'candidate' && term === n],
    [
      /^S\d (?:learns of|is a follower in) term (\d+)/,
      ({ role, term }, n) => role === 'follower' && term === n,
    ],
    [/^S\d has not committed entry (\d+)/, ({ commitIndex }, n) => commitIndex < n],
    [/^S\d has committed entry (\d+)/, ({ commitIndex }, n) => commitIndex >= n],
    [/^S\d has no entry (\d+)/, ({ lastIndex }, n) => lastIndex < n],
    [/^S\d has entry (\d+)/, ({ lastIndex }, n) => lastIndex >= n],
  ];

  test.each(sample(RULES, 27).map(([rule]) => rule))(
    'without %s have each command, and fit their pictures',
    (rule) => {
      const run = find(rule);
      const { panels, rescue } = tellHarm(ENGINE, run, rule);
      expect(panels.at(-1)?.isHarm).toBe(true);
      for (const board of [panels, rescue.panels]) {
        expect(board.filter(({ isCommand }) => isCommand)).toHaveLength(run.commands);
        const timesUs = board.map(({ frame }) => frame.atUs);
        expect(timesUs).toEqual(timesUs.toSorted((a, b) => a - b));
      }
      for (const { text, aside, frame } of [...panels, ...rescue.panels])
        for (const sentence of [text, aside ?? ''])
          for (const [pattern, holds] of CLAIMS) {
            const [, n] = pattern.exec(sentence) ?? [];
            const server = frame.servers.find(({ id }) => sentence.startsWith(id));
            if (n) expect(server && holds(server, Number(n)), sentence).toBe(true);
          }
      for (const { aside, frame } of rescue.panels)
        if (frame.violations.length === 0) expect(aside ?? '').not.toContain('This violates');
    },
    300_000,
  );
});

test('with the rule on, the same run violates nothing', () => {
  const run = find('up-to-date-vote');
  const violations = (text: string) => {
    const session = ENGINE.open(text);
    session.seek(Number(/^@(\d+)ms +end$/m.exec(run.text)?.[1]) * 1000);
    return session.frame(1, 1).violations.map(({ property }) => property);
  };
  expect(violations(run.text)).toContain(run.property);
  expect(violations(withRule(run.text, 'up-to-date-vote'))).toEqual([]);
});

test('the page claims a proof only if there is one', () => {
  const run = { text: '', harm: null, property: null, isFigure8: false, commands: 3, fewest: false };
  expect(effort(run, 'searching')).toBe('3 commands, the fewest found so far.');
  expect(effort(run, 'searched')).toBe('3 commands, the fewest found.');
  expect(effort(run, 'plain')).toBe('3 commands, the fewest found without luck.');
  expect(effort({ ...run, commands: 0, fewest: true }, 'searched')).toMatch(/^No command is needed/);
});

describe('a scenario of the reader', () => {
  const scenario = `raft 1
servers 3
clients 1
seed 7
off up-to-date-vote
@100ms load C1 put every 50ms
@3000ms end
`;

  test('is broken by other seeds and faults, and the run that was found can be shortened', () => {
    const broken = search({ type: 'around', scenario });
    expect(headline(broken)).toBe('A committed entry is lost');
    expect(broken.text).toContain('load C1 put every 50ms');
    const shrunk = search({ type: 'shrink', scenario: broken.text });
    expect(shrunk.property).toBe(broken.property);
    expect(shrunk.text.length).toBeLessThan(broken.text.length);
  });

  test('has nothing to shrink if it violates nothing', () => {
    const correct = scenario.replace('off up-to-date-vote\n', '');
    expect(beginSearch(module, { type: 'shrink', scenario: correct }).advance(1).best).toBeNull();
  });

  test('is refused with its mistake if it has one', () => {
    expect(() => beginSearch(module, { type: 'around', scenario: 'raft 1\nservers many\n' })).toThrow(
      /^line 2, .*expected a number/,
    );
  });
});

test('the search says when a run is Figure 8 of the paper', () => {
  expect(find('one-vote').isFigure8).toBe(false);
  const run = find('own-term-commit');
  expect(run).toMatchObject({ harm: 'violation', property: 'LeaderCompleteness', isFigure8: true });
});

test('a challenge counts the commands and the changes of the start, but no captions', () => {
  const start = 'raft 1\noff one-vote\n';
  const used = (lines: string) => commandsUsed(parseScenario(start + lines), parseScenario(start));
  expect(used('@1ms say "Look."\n@2ms end')).toBe(0);
  expect(used('seed 2\nset loss 5%\n@1ms timeout S1\n@2ms heal')).toBe(4);
  expect(used('@1s set client-retry never\n@1s C1 put x=1'), 'as Write gives it').toBe(1);
  expect(used('@1s move-by-move\nmove elect S2\ntry elect S2')).toBe(1);
});

test('a challenge is met by the harm, and later commands do not count', () => {
  const solution = find('up-to-date-vote');
  const challenge = challengeOf(ENGINE, 'up-to-date-vote', solution);
  function cardAfter(text: string) {
    const session = openSession(text);
    session.seek(session.scenario().endUs);
    const card = challengeCard(challenge, progressIn(session.scenario(), session.frame(1, 8), challenge), 0);
    session.free();
    return card;
  }
  const longer = solution.text.replace(/^@\S+ +end$/m, '@30s crash S1\n@31s end');
  expect(cardAfter(longer).solved?.point).toMatch(/and met the challenge/);
  expect(cardAfter(startOf(solution.text)).solved).toBeUndefined();
  const withRuleOn = cardAfter(withRule(solution.text, 'up-to-date-vote'));
  expect([withRuleOn.solved, withRuleOn.freePlay]).toEqual([undefined, expect.stringMatching(/rule is on/)]);
});

test.each(process.env.SWEEP ? RULES.map(([rule]) => rule) : ['one-vote', 'election-majority'])(
  'the list of rules without a challenge agrees with the search for %s',
  (rule) => {
    const running = beginSearch(module, { type: 'without', rule });
    let report = running.advance(100_000);
    while (!report.done && report.plain === null) report = running.advance(100_000);
    running.free();
    expect(RULES_WITHOUT_CHALLENGE.includes(rule)).toBe(solutionOf(report) === null);
  },
);

test('a challenge begins without commands and does no harm by itself', () => {
  const run = find('up-to-date-vote');
  const solution = solutionOf({ best: { ...run, commands: 2 }, plain: null });
  expect(solution?.text).toBe(run.text);
  expect(solutionOf({ best: { ...run, commands: 0 }, plain: null }), 'bad luck is enough').toBeNull();
  expect(startOf(run.text)).toContain('off up-to-date-vote');
  expect(commandsOf(startOf(run.text))).toEqual([]);
});
