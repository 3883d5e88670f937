// The steps of the scenarios: what they say, and that it is true.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { Narrator } from '../../../run/explain/steps.ts';
import { wordCount } from '../../../run/explain/word-count.ts';
import { runLike, systemPresets } from '../../../run/scenario/system-presets.ts';
import { ENGINE, linesOf, presetContext, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { scenarioTexts } from '../../scenarios.ts';
import { narrationOf, sentence, told } from '../../stories.ts';
import { randomCommand, randomOf, tryToGive } from '../../truth/interventions.ts';
import { checkSteps, uncaptioned } from '../../truth/narration.ts';

beforeAll(startEngine);

const scenario = (name: string): string => readFileSync(`scenarios/${name}.raft`, 'utf8');

test('the first story is an election and a write', () => {
  expect(told(uncaptioned(scenario('first-value')))).toEqual([
    'Five servers start without a leader. Each waits for a random time.',
    'S3 times out first and becomes a candidate in term 1.',
    'S3 votes for itself and asks the others. Three of five are a majority.',
    'S1, S2, S4 and S5 vote for S3. A server votes only once per term.',
    'S3 wins term 1 with three of five votes.',
    'S3 sends heartbeats, so that no other server starts an election.',
    'C1 asks S3 to write x=10.',
    'S3 adds x=10 to its log and sends it out. It is not committed yet.',
    'S1, S2, S4 and S5 have x=10 too. S3 waits until a majority has answered.',
    'x=10 is committed: a majority has it on disk. S3 has answered C1.',
    'C1 has its answer: x=10 is written.',
    'All five servers know that x=10 is committed. The leader’s next message told the others.',
  ]);
});

test('a caption of the author replaces what the story would say about the same moment', () => {
  const run = 'raft 1\nservers 3\nseed 8\n@100ms timeout S1\n@300ms C1 put x=1\n@500ms crash S3\n@1s end\n';
  const own = told(run);
  expect(own).toContain('S3 crashed.');
  const withCaption = told(run.replace('@1s', '@502ms say "S3 is gone."\n@1s'));
  expect(withCaption).toEqual(own.map((text) => (text === 'S3 crashed.' ? 'S3 is gone.' : text)));
  expect(told(run.replace('@1s', '@502ms say ""\n@1s'))).toEqual(own);
});

test.each([
  ['figure-7', '(c) and (d) have the same', ['S4', 'S5']],
  ['figure-8', 'S5 has overwritten x=1', ['S2', 'S3']],
])('in %s, the caption "%s" shows the entries that have just gone', (name, words, servers) => {
  const step = narrationOf(scenario(name)).narration.steps.find(({ text }) => text.startsWith(words));
  expect(step?.claims.flatMap(({ type, names }) => (type === 'removed' ? names : [])).sort()).toEqual(
    servers,
  );
});

test.each(sample(scenarioTexts(), 3))(
  '$name: the sentences are short, and each brings something new',
  ({ text }) => {
    const { steps } = narrationOf(uncaptioned(text)).narration;
    expect(steps.length).toBeGreaterThan(2);
    for (const [i, step] of steps.entries()) {
      expect(wordCount(sentence(step)), sentence(step)).toBeLessThanOrEqual(16);
      const next = steps[i + 1];
      if (next === undefined) continue;
      expect(next.atUs).toBeGreaterThan(step.atUs);
      expect(step.untilUs).toBe(next.atUs);
      expect(sentence(next)).not.toBe(sentence(step));
    }
  },
);

test.each(sample(scenarioTexts(), 3))('$name: what the steps say is true at their time', ({ text }) => {
  const { narration, session } = narrationOf(uncaptioned(text));
  checkSteps(session, narration.steps);
});

test('a distance between two groups and the settings of a system are told in one sentence each', () => {
  const links = ['S4', 'S5'].flatMap((a) =>
    ['S1', 'S2', 'S3', 'C1'].flatMap((b) => [`${a}->${b}`, `${b}->${a}`]),
  );
  const far = links.map((link) => `@1s set latency ${link} 80ms\n`).join('');
  const likeEtcd = systemPresets()[0]
    ?.settings.map((setting) => `@500ms ${linesOf([{ type: 'set', setting }])}\n`)
    .join('');
  const { narration, session } = narrationOf(`raft 1\n@0ms timeout S1\n${likeEtcd}${far}@2s end\n`);
  checkSteps(session, narration.steps);
  expect(
    narration.steps.filter(({ kind }) => kind === 'incident').map(({ text, aside }) => [text, aside]),
  ).toEqual([
    ['14 settings changed.', 'Servers now wait 1 s to 1.9 s for a leader.'],
    ['S4 and S5 are now 80 ms from S1, S2 and S3.', 'Round trip: 160 ms.'],
  ]);
});

test('a step with two sentences about nearly the same moment has the time of the second', () => {
  const run = 'raft 1\nservers 3\nset latency 10ms\n@100ms timeout S1\n@300ms C1 put x=1 via S1\n';
  const commit = (text: string) =>
    narrationOf(text).narration.steps.find((step) => /x=1 is committed:/.test(`${step.text} ${step.aside}`));
  const atUs = commit(`${run}@1s end\n`)?.atUs ?? 0;
  expect(commit(`${run}@${atUs - 20}us clock-jump S3 -1s\n@1s end\n`)).toMatchObject({
    kind: 'incident',
    atUs,
  });
});

/** How many random readers each scenario meets. `SWEEP=100` finds rare sentences. */
const SWEEP = Number(process.env.SWEEP ?? 1);

/** Tells a scenario to which a reader has given random commands. */
function checkWithReader(text: string, seed: number): void {
  const { session, endUs } = narrationOf(uncaptioned(text));
  const random = randomOf(seed);
  const given: string[] = [];
  for (const atUs of Array.from({ length: 3 }, () => random(endUs)).sort((a, b) => a - b)) {
    session.playTo(atUs, 1000);
    const line = tryToGive(session, randomCommand(session.frame(1, 0), random));
    if (line !== null) given.push(`@${atUs}us ${line}`);
  }
  const narration = new Narrator(session);
  while (session.lookAhead(endUs, 1000) < endUs) {}
  narration.readOn(endUs);
  try {
    checkSteps(session, narration.steps);
  } catch (error) {
    expect.fail(`${(error as Error).message}\n  after ${given.join('; ')}`);
  }
  session.free();
}

test.each(sample(scenarioTexts(), 5))(
  '$name: what the steps say is true whatever the reader does',
  ({ name, text }) => {
    for (let seed = 0; seed < SWEEP; seed += 1) checkWithReader(text, seed + name.length);
  },
);

test('a story that begins in the middle of a run is true too', () => {
  for (const name of ['minority-partition', 'figure-8', 'two-phase-commit-blocks']) {
    const { session, endUs } = narrationOf(uncaptioned(scenario(name)));
    for (let part = 1; part < 8; part += 1) {
      session.seek(Math.round((endUs * part) / 8));
      const narration = new Narrator(session, session.frame(0, 4));
      narration.readOn(endUs);
      checkSteps(session, narration.steps.slice(1));
    }
  }
});

test('a story that begins while a client waits does not name a later write, which its picture hides', () => {
  const { session, endUs } =
    narrationOf(`raft 1;set client-retry never;set client-window 2;set client-timeout 9s
@0ms timeout S1;@100ms crash S5;@200ms C1 put x=1 via S5;@500ms C1 put x=2 via S2;@1s end`);
  session.seek(400_000);
  const narration = new Narrator(session, session.frame(0, 4));
  narration.readOn(endUs);
  expect(narration.steps.at(-1)?.text).toBe('C1 learns that its write has failed.');
});

test('after a system is chosen, its writes are one step, until the reader does something', () => {
  const session = ENGINE.open('raft 1\n@0ms timeout S1\n');
  while (session.playTo(500_000, 100) < 500_000) {}
  session.give(runLike('etcd', presetContext(session)));
  const told = (commands: string) =>
    narrationOf(`${session.text()}${commands}@9s end\n`)
      .narration.steps.filter(({ atUs }) => atUs > 500_000)
      .map(({ text }) => text);
  expect(told('')).toEqual(['C1 sends one request after another.']);
  for (const server of ['S1', 'S2']) {
    const steps = told(`@3250ms C1 put mine=1 via ${server}\n`);
    expect(steps).toContain(`C1 asks ${server} to write mine=1.`);
    expect(steps).toContainEqual(expect.stringContaining('mine=1 is committed'));
  }
  expect(told('@3250ms crash S5\n').filter((text) => text.includes('is committed'))).toHaveLength(1);
});
