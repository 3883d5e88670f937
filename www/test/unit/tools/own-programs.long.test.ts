// Programs of readers run in WebAssembly as they do natively.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { Machines } from '../../../base/engine/quickjs.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { bodyOf } from '../../../diagrams/transmission.ts';
import type { Call, Course, StageReport } from '../../../generated/own.ts';
import { initSync, linkOf, Run, readLink, runProgramsWith, Session } from '../../../pkg/raft_wasm.js';
import { type OwnTask, writeTask } from '../../../tools/write/write-task.ts';
import { sample } from '../../sample.ts';

const compiled = (file: string) => new WebAssembly.Module(readFileSync(file));
const modules = {
  engine: compiled('www/pkg/raft_worker_wasm_bg.wasm'),
  quickjs: compiled('www/pkg/quickjs/quickjs.wasm'),
};
const COMPLETE = readFileSync('crates/raft-own/src/course/solution.js', 'utf8');

/** The stages with a complete Raft, and programs that do what no program should. */
const scenarios = ['scenarios/own', 'crates/raft-program/tests/programs'].flatMap((folder) =>
  readdirSync(folder).map((file) => {
    const text = readFileSync(`${folder}/${file}`, 'utf8');
    const complete = `${text.replace('\nservers', '\nprotocol own\nservers')}program\n${COMPLETE}`;
    return { name: file.replace('.raft', ''), text: text.includes('\nprogram\n') ? text : complete };
  }),
);
const [first = { name: '', text: '' }] = scenarios;

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  expect(() => Session.open(first.text)).toThrow('JavaScript runtime has not loaded');
  runProgramsWith(new Machines(modules.quickjs, { deadlineMs: Number.POSITIVE_INFINITY })); // the machine may be busy
});

async function lastOf<T>(task: OwnTask): Promise<T> {
  let last: unknown;
  for await (const found of writeTask({ modules, task })) last = found ?? last;
  return last as T;
}

test('every program has the same fingerprint as in the native engine', () => {
  const known = readFileSync('crates/raft-program/tests/fingerprints.txt', 'utf8').trimEnd().split('\n');
  const found = scenarios.map(({ name, text }) => {
    const end = Session.open(text).frame(1, 0).scenarioEndUs ?? Number.NaN;
    const run = Run.open(text, false);
    run.until(end);
    return `${name} ${run.fingerprint()} ${run.events()}`;
  });
  expect(found.sort()).toEqual(known);
});

test('a run with a program steps back, branches, and travels in a link', () => {
  const session = Session.open(first.text);
  session.playTo(500_000, 1e6);
  const fingerprint = session.fingerprint();
  expect(session.stepBack() && session.stepForward()).toBe(true);
  session.seek(50_000);
  session.command('crash S1');
  session.changeTo(first.text);
  session.seek(500_000);
  expect(session.fingerprint()).toBe(fingerprint);
  const link = readLink(`#${linkOf(first.text)}`);
  expect(link?.text).toContain(COMPLETE.trimEnd());
  const linked = Session.open(link?.text ?? '');
  linked.playTo(500_000, 1e6);
  expect(linked.fingerprint()).toBe(fingerprint);
});

test('each stage has a solution that passes it, and the starter passes none', async () => {
  const { starter, stages } = await lastOf<Course>({ type: 'course' });
  expect(stages.slice(0, 2)).toMatchObject([
    { number: 1, title: 'Elect a leader', goal: 'One of three servers becomes the leader.', section: '§5.2' },
    { number: 2, title: 'Stay the leader' },
  ]);
  const [stage] = stages;
  const judge = (program: string) => lastOf<StageReport>({ type: 'judge', program, stages: [1] });
  expect(await judge(stage?.solution.program ?? '')).toMatchObject({ stage: 1, state: 'passed', run: null });
  const failure = await judge(starter);
  expect(failure).toMatchObject({ stage: 1, state: 'failed', error: null });
  expect(failure.sentence).toMatch(/ S1 should become the leader\. But S1 is a follower in term 0\.$/);
  expect(Session.open(failure.run?.text ?? '').text()).toContain('protocol own auto-save');
});

test('a program that votes twice is told the rule, the shortest run, and the line', async () => {
  const vote = /^.*me\.votedFor !== null && me\.votedFor !== request\.from.*\n/m;
  expect(COMPLETE).toMatch(vote);
  const program = COMPLETE.replace(vote, '');
  const report = await lastOf<StageReport>({ type: 'judge', program, stages: [3] });
  expect(report).toMatchObject({ state: 'failed', run: { property: 'OneVotePerTerm' } });
  expect(report.wrongStep?.sentence).toMatch(/had voted for S\d in term \d, and changed its vote/);
  expect(report.violation).toMatch(/voted for both S\d and S\d in term \d/);
  expect(report).toMatchObject({ sentence: report.violation, violationFollows: true });
  expect(report.run?.commands).toBeLessThanOrEqual(8);
  const calls = await lastOf<readonly Call[]>({
    type: 'calls',
    text: report.run?.text ?? '',
    untilUs: 1e9,
  });
  const changes = calls.flatMap((call) => call.changes);
  expect(changes).toContainEqual({ line: expect.any(Number), name: 'votedFor', was: 'null', now: '1' });
  const line = program.split('\n').findIndex((text) => text.includes('me.votedFor = request.from')) + 1;
  expect(report.wrongStep).toMatchObject({ rule: 'vote-stands', line, section: '§5.2' });
  expect(changes).toContainEqual({
    line,
    name: 'votedFor',
    was: expect.stringMatching(/\d/),
    now: expect.stringMatching(/\d/),
  });
});

test('the page names the same stage, sentence and run as the command line', async () => {
  const read = (name: string) => readFileSync(`crates/raft-cli/tests/own/${name}`, 'utf8');
  const program = read('learner.js').replace(/^.*\/\/ old votes\n/m, '');
  const { stage, wrongStep, run } = await lastOf<StageReport>({
    type: 'judge',
    program,
    stages: [3],
  });
  const lines = run?.text.split('\nprogram\n')[0];
  expect(`${stage}\n${wrongStep?.sentence}\n${lines}\n`).toBe(read('old-votes.txt'));
});

interface EditedProgram {
  readonly name: string;
  readonly stage: number;
  readonly rule?: string;
  readonly line?: string;
  /** The last stage that a harmless program passes. */
  readonly passes?: number;
  readonly edits: readonly (readonly [string, string])[];
}
const DEPARTURES: readonly EditedProgram[] = JSON.parse(
  readFileSync('crates/raft-cli/tests/own/departures.json', 'utf8'),
);
/** The departures of public Rafts. The command line's tests have all. */
const SEEN =
  /^(?:steps down after six|restarts its timer|names the leader|clears its own vote when it has lost|refuses a vote with|begins matchIndex at its commitIndex|commits old entries by counting, with batches of 64)/;

const SEEN_DEPARTURES = DEPARTURES.filter(({ name }) => SEEN.test(name));

test.each(sample(SEEN_DEPARTURES, 4))(
  'a program that $name gets the same verdict as on the command line',
  async ({ stage, rule, line = '', passes, edits }) => {
    const compact = readFileSync('crates/raft-cli/tests/own/compact.js', 'utf8');
    const program = edits.reduce((text, [old, changed]) => text.replace(old, changed), compact);
    let report: StageReport | undefined;
    for await (const found of writeTask({ modules, task: { type: 'judge', program, stages: [stage] } })) {
      report = (found as StageReport | null) ?? report;
      if (report?.state === 'failed') break;
    }
    const step = report?.wrongStep ?? report?.notes[0];
    expect([report?.state, step?.rule]).toEqual([passes === undefined ? 'failed' : 'passed', rule]);
    expect(program.split('\n')[(step?.line ?? 1) - 1]).toContain(line);
  },
);

test('a search for harm says between its pieces that it goes on', async () => {
  const program = COMPLETE.replace(/^.*me\.matchIndex\[peer\] = 0;\n/m, 'me.matchIndex[peer] ??= 0;\n');
  const outputs = [];
  for await (const output of writeTask({ modules, task: { type: 'judge', program, stages: [7] } })) {
    outputs.push(output && (output as StageReport).state);
    if (output === null) break;
  }
  expect(outputs.slice(-2)).toEqual(['failed', null]);
});

test('the messages and entries of a program have fields, but no checks', () => {
  const session = Session.open(
    `raft 1\nprotocol own\n@0ms timeout S1\n@100ms C1 put x=1\nprogram\n${COMPLETE}`,
  );
  session.seek(300_000);
  const requests = session.events(0, session.seq()).flatMap(({ seq }) => session.inspectRequest(seq) ?? []);
  expect(requests[0]?.packet).toMatchObject({ message: { body: { type: 'RequestVote' } } });
  for (const request of requests) expect(request).toMatchObject({ delivery: 'handled', checks: [] });
  expect(session.inspectEntry(1, 1)).toMatchObject({ leader: 'S1', checks: [] });
  session.free();
});

test('a program’s replies are told apart even if all of them wait for a slow disk', () => {
  const session = Session.open(
    `raft 1\nprotocol own\nset fsync 80ms\nset election-timeout 1s..2s\n@0ms timeout S1\n@500ms C1 put x=1\nprogram\n${COMPLETE}`,
  );
  const { messages } = finish(new TraceExcerpt(session, 0, 900_000).read());
  const replies = messages.filter((one) => bodyOf(one)?.type === 'AppendEntriesReply');
  expect(new Set(replies.map(({ purpose }) => purpose))).toEqual(new Set(['entries', 'heartbeat']));
  for (const { request, to, isHeartbeat } of replies) {
    const append = request && bodyOf(request);
    expect(request?.from).toBe(to);
    expect(isHeartbeat).toBe(append?.type === 'AppendEntries' && append.entries.length === 0);
  }
  expect(messages.map(({ purpose }) => purpose)).toContain('commit');
  session.free();
});
