// Traces of other Rafts: how the page reads, explains and continues them.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { arrowAt, GUESSED_FATE } from '../../../diagrams/message-rows.ts';
import type { LinkedEntry, RecordedFinding, Recording, Recordings } from '../../../generated/recording.ts';
import { isTrace } from '../../../run/scenario/trace-or-scenario.ts';
import { answerTo } from '../../../tools/judge/answer.ts';
import { verdictOf } from '../../../tools/judge/comparison.ts';
import { continuationOf, differences } from '../../../tools/judge/continuation.ts';
import {
  actionsOf,
  causesOf,
  sentenceOf,
  whyNotCommitted,
  wrongVotes,
} from '../../../tools/judge/explain.ts';
import { frameAt } from '../../../tools/judge/frames.ts';
import { choiceLabel, firstChoice } from '../../../tools/judge/gravity.ts';
import { judgeTask } from '../../../tools/judge/judge-task.ts';
import { RunLanes } from '../../../tools/judge/lanes.ts';
import { entriesOf, Replay } from '../../../tools/judge/replay.ts';
import { initialState, update } from '../../../tools/judge/state.ts';
import { verdictIn } from '../../../tools/judge/verdict.ts';
import { ENGINE, startEngine } from '../../engine.ts';

const module = new WebAssembly.Module(readFileSync('www/pkg/raft_import_wasm_bg.wasm'));
const EXAMPLE = readFileSync('www/tools/judge/example.ndjson', 'utf8');
/** Five servers of etcd/raft: six leaders, cut links, lost messages and a restart. */
const ETCD = readFileSync('www/test/traces/etcd-raft.ndjson.gz');

beforeAll(startEngine);

async function readFiles(
  [first, ...others]: readonly [BlobPart, ...BlobPart[]],
  answers: readonly string[] = [],
  report = (_: number) => {},
): Promise<Recordings> {
  const files = [new File([first], 'test'), ...others.map((other) => new File([other], 'other'))] as const;
  let json = '';
  for await (const output of judgeTask({ module, files, answers }))
    if (typeof output === 'number') report(output);
    else json = output;
  const all: Recordings[] = JSON.parse(json);
  expect(all).toHaveLength(1);
  return all[0] as Recordings;
}

async function read(content: BlobPart, report?: (share: number) => void): Promise<Replay> {
  const { runs, brokenLines } = await readFiles([content], [], report);
  expect(brokenLines).toEqual([]);
  return new Replay(runs[0] as Recording);
}

const traceOf = (...lines: object[]) => read(lines.map((line) => JSON.stringify(line)).join('\n'));
const logOf = (length: number) => Array.from({ length }, (_, i) => [1, `x=${i + 1}`]);
const findingOf = ({ run }: Replay) => run.findings[0] as RecordedFinding;

function continued(replay: Replay, at = findingOf(replay).step) {
  const continuation = continuationOf(replay, at);
  if (typeof continuation === 'string') throw new Error(continuation);
  const answer = answerTo(ENGINE, replay, continuation);
  if (typeof answer === 'string') throw new Error(answer);
  return { continuation, answer };
}

describe('a Raft that votes without comparing logs', () => {
  test('opens at the violation, which leads to the forbidden votes', async () => {
    const replay = await read(EXAMPLE);
    const at = replay.stepAt(initialState(replay).atUs);
    expect(replay.step(at)).toMatchObject({ line: 79, text: EXAMPLE.split('\n')[78] });
    expect(sentenceOf(replay, at)).toBe('S1 becomes leader of term 9.');
    const linesOf = (steps: number[]) => steps.map((step) => replay.step(step).line);
    expect(linesOf(causesOf(replay, at))).toEqual([78, 77, 74]);
    expect(linesOf(wrongVotes(replay, findingOf(replay)))).toEqual([77, 78]);
  });

  test('playback stops at the violation', async () => {
    const replay = await read(EXAMPLE);
    const first = initialState(replay);
    const played = update(
      replay,
      { ...first, atUs: 0, playing: true },
      { type: 'ticked', atUs: replay.endUs },
    );
    expect(played).toMatchObject({ atUs: first.atUs, playing: false });
  });

  test('the built-in Raft refuses the votes and keeps the entry', async () => {
    const replay = await read(EXAMPLE);
    const { continuation, answer } = continued(replay);
    expect(answer.story.slice(0, 2)).toEqual([
      'S1 asks for votes in term 9.',
      'S0 and S2 refuse to vote for S1, whose log is less up to date (§5.4.1).',
    ]);
    expect(verdictOf(replay, findingOf(replay), answer)).toEqual([
      true,
      'The leader S0 has the committed entry 7.',
    ]);
    expect(differences(continuation)).toBe('In the scenario, S0 is S1, S1 is S2 and S2 is S3.');
    expect(ENGINE.linkOf(continuation.text).length).toBeLessThan(300);
  });
});

describe('a run of etcd/raft', () => {
  const lines = gunzipSync(ETCD).toString().trimEnd().split('\n');

  test('breaks no rule, is shown as it was printed, and can be continued anywhere', async () => {
    const replay = await read(ETCD);
    expect(replay.run).toMatchObject({ lines: 11_842, findings: [], notes: [] });
    for (const at of replay.changes) {
      const { line, server } = replay.step(at);
      const { state, log } = JSON.parse(lines[line - 1] ?? '').event;
      const shown = replay.stateOf(server, at);
      if (state.term > 0)
        expect([shown.term, shown.commit, replay.lastEntry(shown).index]).toEqual([
          state.term,
          state.commit,
          log,
        ]);
      expect(actionsOf(replay, at).filter(({ isWrong }) => isWrong)).toEqual([]);
    }
    for (const at of [-1, ...replay.changes.filter((_, i) => i % 20 === 19)]) {
      const { entries, cluster } = continued(replay, at).answer;
      const leader = [...cluster.values()].find(({ role }) => role === 'leader');
      for (const state of replay.clusterAt(at).values())
        expect(entriesOf(entries, leader?.log ?? null)[state.commit - 1]).toBe(
          replay.entryAt(state, state.commit),
        );
    }
  });

  // The first line after line 3000 that matches is damaged.
  test.each([
    [
      'ElectionSafety',
      /"ReceiveAppendEntriesRequest".*"term":(\d+),.*StateFollower.*"term":\1,/,
      'StateFollower',
      'StateLeader',
    ],
    [
      'OneVotePerTerm',
      /"SendAppendEntriesResponse","nid":"(\d)".*?"vote":"(?!\1)[1-9]"/,
      /("nid":"(\d)".*?"vote":)"\d"/,
      '$1"$2"',
    ],
    [
      'OneVotePerTerm',
      /"SendRequestVoteResponse".*"term":(\d+),"vote":"[1-9]".*"term":\1,.*"reject":true/,
      '"reject":true',
      '"reject":false',
    ],
    // A committed entry gets another term.
    [
      'MonotonicCommit',
      /"SendRequestVoteRequest".*"commit":(\d+)\}.*"log":\1,/,
      /"logTerm":\d+/,
      '"logTerm":1',
    ],
    ['MonotonicCommit', /"SendAppendEntriesResponse"/, /"commit":\d+/, '"commit":2'],
  ])('%s is violated in the line that matches %s and is damaged', async (property, where, part, damaged) => {
    const at = lines.findIndex((line, i) => i > 3000 && where.test(line));
    const shares: number[] = [];
    const replay = await read(lines.with(at, lines[at]?.replace(part, damaged) ?? '').join('\n'), (share) =>
      shares.push(share),
    );
    expect([findingOf(replay).property, replay.step(findingOf(replay).step).line]).toEqual([
      property,
      at + 1,
    ]);
    expect(verdictOf(replay, findingOf(replay), continued(replay).answer)[0]).toBe(true);
    expect(new Set(shares).size).toBeGreaterThan(5);
  });
});

describe('continue from here', () => {
  const stale = (second: number) =>
    traceOf(
      { s: 1, term: 1, role: 'leader', commit: 500, log: logOf(500) },
      { s: 2, term: 1, role: 'follower', log: logOf(second) },
      { s: 3, term: 1, role: 'follower', log: logOf(7) },
      { s: 3, term: 2, role: 'leader', log: logOf(7) },
    );

  test('long logs are shortened in the scenario, but not in the answer', async () => {
    const { continuation, answer } = continued(await stale(500));
    expect(differences(continuation)).toContain('12 of the 500 log indices');
    const { log = null, commit } = answer.cluster.get('S3') ?? {};
    expect([commit, entriesOf(answer.entries, log)[249]?.text]).toEqual([501, 'x=250']);
  });

  test('a commit without a majority is named, and not blamed on the election', async () => {
    const replay = await stale(7);
    const [commit, election] = replay.run.findings as [RecordedFinding, RecordedFinding];
    expect(verdictOf(replay, commit, continued(replay).answer)).toEqual([
      true,
      expect.stringContaining('only when a majority has stored it'),
    ]);
    expect(verdictOf(replay, election, continued(replay, election.step).answer)).toEqual([
      false,
      expect.stringContaining('Line 1 has already broken a rule'),
    ]);
  });

  test('if no line shows the wrong commit, the mistake is still called earlier', async () => {
    const replay = await traceOf(
      { s: 2, term: 1, role: 'follower', log: [] },
      { s: 1, term: 1, role: 'leader', commit: 1, log: logOf(1) },
      { s: 3, term: 2, role: 'leader', log: [] },
    );
    expect(verdictOf(replay, findingOf(replay), continued(replay).answer)).toEqual([
      false,
      expect.stringContaining('the bug is earlier'),
    ]);
  });

  test('a commit after the election is not called an earlier mistake', async () => {
    const replay = await traceOf(
      { s: 1, term: 1, role: 'leader', commit: 0, log: logOf(1) },
      { s: 3, term: 2, role: 'follower', log: [] },
      { s: 2, term: 2, role: 'leader', log: [] },
      { s: 1, term: 1, role: 'leader', commit: 1, log: logOf(1) },
    );
    expect(verdictOf(replay, findingOf(replay), continued(replay).answer)[1]).toContain(
      'So the entry was committed too soon',
    );
  });

  test('a finding that follows from another one leads to the first', async () => {
    const replay = await read(EXAMPLE);
    const second = replay.run.findings[1] as RecordedFinding;
    expect(verdictOf(replay, second, continued(replay, second.step).answer)[1]).toContain(
      'Line 79 has already broken a rule.',
    );
  });

  test('only voters vote', async () => {
    const voters = ['b', 'c'];
    const replay = await traceOf(
      { s: 'a', term: 1, role: 'follower', voters },
      { s: 'c', term: 1, role: 'candidate', voters },
    );
    expect(continued(replay, 1).answer.story).toEqual([
      'c asks for votes in term 2.',
      'b votes for c.',
      'c becomes leader of term 2.',
    ]);
  });

  test('logs that Raft cannot write are refused', async () => {
    const replay = await traceOf(
      ...['a', 'b', 'b'].map((command, s) => ({ s, term: 1, role: 'follower', log: [[1, command]] })),
    );
    expect(continuationOf(replay, 2)).toContain('cannot have written these logs');
  });
});

test('an arrow is guessed if several messages fit its arrival', async () => {
  const msg = 'AppendEntries';
  const replay = await traceOf(
    { s: 1, to: 2, msg },
    { s: 1, to: 2, msg },
    { s: 1, to: 2, msg, id: 7 },
    { s: 2, by: 1, msg },
    { s: 2, by: 1, msg, id: 7 },
  );
  const { arrows } = new RunLanes(replay).within({ fromUs: 0, toUs: replay.endUs });
  expect([0, 1, 2].map((row) => arrowAt(arrows, row).fate)).toEqual([2, GUESSED_FATE, 1]);
  expect(sentenceOf(replay, 0)).toBe('S1 sends AppendEntries to S2.');
});

test('lines of the same time are separate moments, and a snapshot replaces entries', async () => {
  const replay = await traceOf(
    { t: 5, s: 'node-1', term: 1, role: 'leader', commit: 2, log: logOf(3) },
    { t: 5, s: 'node-0', term: 1, role: 'follower', commit: 2, base: [2, 1], log: [[1, 'x=3']] },
  );
  const first = (at: number) => frameAt(replay, replay.timeOf(at), { logFrom: 1, logCount: 9 }).servers[0];
  expect(first(0)).toMatchObject({ id: 'S0', lastIndex: 0 });
  expect(first(1)).toMatchObject({ snapshot: { lastIndex: 2 }, log: [{ index: 3, text: 'x=3' }] });
  expect(sentenceOf(replay, 1)).toContain('installs a snapshot through entry 2, appends entry 3');
  const why = (at: number) => whyNotCommitted(replay, at, 'S1', replay.run.entries[2] as LinkedEntry);
  expect(why(0)).toContain('It is only on S1.');
  expect(why(1)).toContain('A majority has it.');
});

test('playback takes equally long for each step, however far apart they are', async () => {
  const replay = await traceOf(...[0, 1, 9001].map((t, s) => ({ t, s, term: 1, role: 'follower' })));
  expect([2, 2.5, 3, 9].map((progress) => replay.timeAfter(progress))).toEqual([
    1000, 4_501_000, 9_001_000, 9_001_000,
  ]);
  expect([0, 4_501_000, 9_001_000].map((atUs) => replay.progressAt(atUs))).toEqual([0, 2.5, 3]);
});

test('what a trace does not show is not said to hold', async () => {
  const replay = await traceOf({ s: 1, term: 1, role: 'leader' });
  expect([replay.run.judged, replay.showsLogs(0)]).toEqual([['ElectionSafety', 'MonotonicTerm'], false]);
});

test('a run is green only if all its lines were judged and no test failed', async () => {
  const leader = (s: number, more = '') => `{"s":${s},"term":2,"role":"leader"${more}}\n`;
  const verdict = async (...given: Parameters<typeof readFiles>) => {
    const file = await readFiles(...given);
    return verdictIn(file, file.runs[0] as Recording);
  };
  expect(await verdict([leader(1)])).toBe('holds');
  expect(await verdict([`${leader(1)}{"s":2,"term":2,"ro`])).toBe('incomplete');
  expect(await verdict([leader(1, ',"myCommit":1')])).toBe('incomplete');
  expect(await verdict([`${leader(1)}panic: now`])).toBe('failed');
  expect(await verdict([`${leader(1)}--- PASS: A\n--- FAIL: B`])).toBe('failed');
  expect(await verdict([leader(1), leader(2)])).toBe('broken');
  const numbered = (leader(1) + leader(2)).replaceAll('"leader"', '2');
  expect([await verdict([numbered]), await verdict([numbered], ['leader=2'])]).toEqual([
    'incomplete',
    'broken',
  ]);
});

test('a stale read is a step, and a failed test opens at its failure', async () => {
  const replay = await traceOf(
    { s: 2, term: 2, role: 'leader', commit: 2, log: logOf(2) },
    { s: 1, read: 7 },
    { s: 1, read: 7, answered: 1 },
  );
  expect(sentenceOf(replay, findingOf(replay).step)).toBe('S1 answers read 7 from its state at index 1.');
  expect(initialState(replay).tab).toBe('lines');
  const line = (term: number) => JSON.stringify({ s: 1, term, role: 'candidate' });
  const failed = await read(`${line(1)}\npanic: now\n${line(2)}`);
  expect(failed.stepAt(initialState(failed).atUs)).toBe(0);
});

test('the playground tells traces from scenarios', async () => {
  const traces = [
    EXAMPLE,
    JSON.stringify({ Output: EXAMPLE }),
    new File([ETCD], 'a'),
    new File([Buffer.from(`\ufeff${EXAMPLE}`, 'utf16le')], 'b'),
  ];
  for (const trace of traces) expect(await isTrace(trace)).toBe(true);
  for (const other of ['hello', 'raft 1 # {"term": 1}', 'raft 1\nprogram\nconst m = {"term": 1};'])
    expect(await isTrace(other)).toBe(false);
});

describe('the output of tests', () => {
  const sample = (name: string) => readFileSync(`examples/trace/outputs/${name}`, 'utf8');
  const choicesOf = async (text: string) => {
    const file = await readFiles([text]);
    return file.runs.map((run) => ({ file, run }));
  };

  test.each([
    ['erased-vote-hides-the-stall.txt', '✗ run (failed, wrong step)', 'S2 voted for nobody'],
    ['best-log-never-campaigns.txt', '✗ run (failed)', 'S2 has the best log'],
    ['slow-catch-up.txt', '✗ run (failed)', 'gain 1 entry every 2 s'],
    ['timeout-hides-own-frames.txt', '✗ run (failed)', 'waits for a lock'],
    ['one-process-for-each-start.txt', '✓ run', ''],
    ['parallel-tests.txt', '✓ run', ''],
    ['one-stale-first-entry.txt', '! run (wrong step)', ''],
    ['entries-with-their-index.jsonl', '✓ run', ''],
    ['lines-without-a-role.jsonl', '? run (partly judged)', ''],
    ['short-role-names.txt', '✓ run', ''],
    [
      'snapshot-index-not-saved.txt',
      '✗ run (failed, partly judged)',
      'S2 restarted in line 18 with snapshot index 0',
    ],
    ['two-failed-tests.txt', '✗ run (failed)', ''],
    ['term-falls-to-0-in-one-process.txt', '! run (violation)', ''],
    ['stale-first-entry-after-install.txt', '! run (wrong step)', ''],
    ['best-log-ignores-higher-terms.txt', '✗ run (failed)', 'Does S1 adopt a later term'],
    ['apply-error.txt', '✗ run (failed)', 'what a server applied'],
    ['log-with-spare-room.txt', '✓ run', ''],
    ['others-print-late.jsonl', '? run (partly judged)', ''],
  ])('%s is listed as %s', async (name, label, observation) => {
    const choices = await choicesOf(sample(name));
    expect([...new Set(choices.map((choice) => choiceLabel(choice, 'run')))]).toEqual([label]);
    expect(firstChoice(choices).run.observations[0] ?? '').toContain(observation);
  });

  test('has a note on a leader without its own vote', async () => {
    const { run } = firstChoice(await choicesOf(sample('candidate-without-own-vote.txt')));
    expect(run.notes.join()).toContain('S1 is leader in term 2 while its vote is still S0');
  });

  test('opens at the first failed test, where its logs differ, although all tests break a rule', async () => {
    const erases = sample('erased-vote-hides-the-stall.txt').split('\n').slice(1, 5).join('\n');
    const log = (from: number) => logOf(500).map(([, command], i) => [i + 1 < from ? 1 : 2, command]);
    const line = (s: number, from: number) =>
      JSON.stringify({ s, term: 2, role: 'follower', log: log(from) });
    const differ = [erases, line(0, 501), line(1, 501), line(2, 7)].join('\n');
    const choices = await choicesOf(
      `=== RUN   A\n${erases}\n--- PASS: A (1s)\n=== RUN   B\n${differ}\n--- FAIL: B (1s)`,
    );
    expect(choices.map((choice) => choiceLabel(choice, choice.run.name ?? ''))).toEqual([
      '! A (wrong step)',
      '✗ B (failed, wrong step)',
    ]);
    const replay = new Replay(firstChoice(choices).run);
    const state = initialState(replay);
    expect(state).toMatchObject({ finding: null, logFrom: 6, atUs: replay.endUs });
    const atStep = update(replay, state, { type: 'findingShown', finding: findingOf(replay) });
    expect(update(replay, atStep, { type: 'failureShown' })).toEqual(state);
  });
});

test('traces of servers that do anything at all are shown as printed, explained and continued', async () => {
  let seed = 1;
  const below = (n: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % n;
  };
  const sometimes = (fields: object) => (below(5) === 0 ? fields : {});
  const line = () => ({
    s: below(3),
    term: below(4),
    role: ['follower', 'candidate', 'leader'][below(3)],
    vote: below(4) - 1,
    commit: below(3),
    log: Array.from({ length: below(4) }, () => [below(4) === 0 ? 2 : 1, 'x']),
    ...sometimes({ base: [below(3), 1] }),
    ...sometimes({ started: true, t: below(9) }),
    ...sometimes({ voters: [below(4), below(4)].slice(below(3)) }),
    ...sometimes({ msg: 'RequestVote', [below(2) === 0 ? 'to' : 'by']: below(3) }),
  });
  for (let n = 0; n < (process.env.SWEEP ? 1000 : 50); n++) {
    const lines = Array.from({ length: 1 + below(10) }, line);
    const { runs } = await readFiles(
      [lines.map((one) => JSON.stringify(one)).join('\n')],
      ['commit-from-start'],
    );
    const replay = new Replay(runs[0] as Recording);
    new RunLanes(replay).within(initialState(replay).window);
    replay.run.steps.forEach(({ server, text, atUs }, at) => {
      const { role, term, commit } = JSON.parse(text);
      const shown = frameAt(replay, atUs, { logFrom: 1, logCount: 9 }).servers.find(
        ({ id }) => id === server,
      );
      // Half a step, which the server's next line completes, keeps the old commit index. A leader's new term shows as a follower's.
      const before = replay.stateOf(server, at - 1);
      const goesOn = lines.slice(replay.step(at).line).some(({ s }) => `S${s}` === server);
      const stepsDown = goesOn && before.role === 'leader' && term > before.term;
      expect(shown?.term).toBe(term);
      expect(stepsDown ? [role, 'follower'] : [role]).toContain(shown?.role);
      expect(goesOn ? [commit, before.commit] : [commit]).toContain(shown?.commitIndex);
      expect(JSON.stringify(actionsOf(replay, at))).not.toMatch(/undefined|null|NaN/);
      const continuation = continuationOf(replay, at);
      if (typeof continuation !== 'string')
        expect(answerTo(ENGINE, replay, continuation), continuation.text).toHaveProperty('story');
    });
  }
});
