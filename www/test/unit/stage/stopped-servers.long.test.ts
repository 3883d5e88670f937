// No sentence of the stage has a crashed or paused server act or wait. The oracle reads only the displayed words and the frame.
//
// Each run stops servers in the middle of what the stage is telling. SWEEP=20 plays 20 times as many runs.

import { beforeAll, expect, test } from 'vitest';
import type { Frame } from '../../../generated/engine.ts';
import { startEngine } from '../../engine.ts';
import { type Pick, picker } from '../../sample.ts';
import { stage } from '../../stage.ts';
import { namesIn, sentencesOf } from '../../truth/sentences.ts';

beforeAll(startEngine);

const RUNS = 12 * Number(process.env.SWEEP ?? 1);

/** Servers, and the words that follow them. After a preposition, they are not the subject. */
const CLAUSE = /\b(?:(to|of|for|from|with|on) )?(S\d(?:(?:, | and )S\d)*) (?=(?:still |also |now )?(.+))/g;

/** What may follow the name of a stopped server. Anything else counts as an action, so a new sentence is suspect until it is listed here. */
const INACTIVE = [
  /^(\w+ed|was|were|lost|got|found|set)\b/, // the past
  /^(is|are) (?!\w+ing\b|blocked|a candidate)/,
  /^(has|have|thinks?|believes?|can no longer reach)\b/,
  /^(stops, because|gets? (an )?empty disk|freeze)/,
  /^(\||to|from|and|before|a voter|a learner|the only)( |\.)/, // the server is an object
];

/** The stopped servers that act or wait in a text. */
function stoppedActors(text: string, { servers }: Frame): string[] {
  const stopped = servers.filter(({ up, paused }) => !up || paused).map(({ id }) => id);
  const subject = /^S\d(?:(?:, | and )S\d)*/.exec(text)?.[0];
  const actors: string[] = [];
  for (const sentence of sentencesOf(text)) {
    const spelledOut = sentence
      .replace(/^(It|They)\b/, subject ?? '')
      .replace(/^(Adding|Removing) S\d/, 'The change');
    for (const [, preposition, names, rest = ''] of spelledOut.matchAll(CLAUSE))
      if (!preposition && !INACTIVE.some((form) => form.test(rest))) actors.push(...namesIn(names));
  }
  return actors.filter((name) => stopped.includes(name));
}

type Stage = ReturnType<typeof stage>;

function check(page: Stage, atUs: number): void {
  page.dispatch({ type: 'scrubbed', atUs });
  const text = page.sentence();
  const where = `${text} at ${atUs} µs of ${page.text().replaceAll(/\s*\n/g, '; ')}`;
  expect(stoppedActors(text, page.frame()), where).toEqual([]);
}

const nextSteps = (page: Stage, fromUs: number) =>
  (page.view().narration?.steps ?? []).filter(({ atUs }) => atUs >= fromUs).slice(0, 6);

const SETUPS = [
  'servers 5; set storage write-first',
  'servers 3; set fsync 15ms',
  'servers 4; voters 3; set pre-vote on; set check-quorum on',
  'servers 3; set reads stale; set client-retry never',
  'servers 5; set election-timeout 150ms..155ms',
  'servers 3; protocol two-phase-commit',
];

function randomActivity({ servers, protocol }: Frame, pick: Pick): string {
  const { id } = pick(servers);
  const commands = [`C1 put x=${pick([1, 2, 3])}`, 'C1 put x=4', 'C1 get x', `isolate ${id}`, 'heal'];
  if (protocol === 'raft')
    commands.push(
      `timeout ${id}`,
      `C1 get x via ${id}`,
      pick([`learner ${id}`, `remove ${id}`, `retire ${id}`]),
    );
  for (const { id, up, paused } of servers)
    if (!up || paused) commands.push(...Array(3).fill(`${up ? 'resume' : 'restart'} ${id}`));
  return pick(commands);
}

test.each(Array.from({ length: RUNS }, (_, seed) => seed))(
  'no stopped server acts in random run %i',
  (seed) => {
    const pick = picker(seed);
    let script = `raft 1; ${SETUPS[seed % SETUPS.length]}; seed ${seed}`;
    let nowUs = pick([1, 400_000, 400_000]);
    const page = stage(script, nowUs);
    // Unlike a click, a line of the script can fall in the same microsecond as another event.
    function add(command: string): void {
      script += `; @${nowUs}us ${command}`;
      page.dispatch({ type: 'scenarioApplied', text: script + pick(['', '', '; @20s end']) });
      expect(page.text()).toContain(command.split(' ').at(-1));
      check(page, nowUs);
    }
    for (let round = 0; round < 4; round += 1) {
      add(randomActivity(page.frame(), pick));
      const { atUs, text, aside } = pick(nextSteps(page, nowUs)) ?? { atUs: nowUs };
      nowUs = Math.max(nowUs, atUs + pick([-3000, -300, 0, 0, 20, 2000]));
      const victim = pick(`${text} ${aside}`.match(/S\d/g) ?? page.frame().servers.map(({ id }) => id));
      add(`${pick(['crash', 'pause', 'pause', 'power-off', 'freeze'])} ${victim}`);
      const times = nextSteps(page, nowUs).map((step) => step.atUs);
      for (const us of times) check(page, us);
      nowUs = (pick(times) ?? nowUs) + 1000;
      check(page, nowUs);
    }
  },
);

const WRITE = 'servers 5; seed 1; set storage write-first; @0ms timeout S3; @218ms C1 put x=1 via S3';
const STALE_READ =
  'servers 3; set latency 10ms; @0ms timeout S1; @100ms cut S1->S2; @101ms C1 put x=1 via S1; @170ms C1 get x stale via S2';

test.each([
  [`${WRITE}; @236ms crash S3`, 252, /have x=1 too\.$/],
  [`${WRITE}; @236ms pause S3`, 252, /have x=1 too\.$/],
  [`${STALE_READ}; @185ms crash S2`, 190, /^S2 found no x, but x is already 1\./],
  ['servers 4; voters 3; @0ms timeout S1; @99ms crash S4; @200ms learner S4', 200, /^S4 is a learner/],
])('what is still true is told: %s', (script, ms, expected) => {
  expect(stage(`raft 1; ${script}`, ms * 1000).sentence()).toMatch(expected);
});
