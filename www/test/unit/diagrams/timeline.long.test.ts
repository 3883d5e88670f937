// The picture `timeline` in a figure, drawn without a browser. scripts/test/timeline-oracle.long.test.mjs checks its data.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { memberHistory } from '../../../diagrams/trace-queries/members.ts';
import { firstPicture } from '../../../embed/ahead/first-picture.ts';
import { markupOf } from '../../../embed/ahead/markup.ts';
import { drawFigure } from '../../../features/figures/layout/draw.ts';
import { loadPainters } from '../../../features/figures/pictures/load.ts';
import { planFigure } from '../../../features/figures/state/plan.ts';
import { SETTINGS } from '../../../generated/language.ts';
import { serverName } from '../../../run/explain/format.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { readScene, withDefaults } from '../../../stage/scene/scene.ts';
import { INITIAL_STATE } from '../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { withoutKeptTerms } from '../../english-terms.ts';
import { sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

beforeAll(startEngine);

async function figureOf(scenario: string, ...fields: string[]) {
  const text = [scenario, ...fields.map((field) => `#| ${field}`)].join('\n');
  const read = readFigureText(text);
  expect(read.errors).toEqual([]);
  const [session, scene] = [ENGINE.open(text), withDefaults(readScene(read.fields).stated)];
  const plan = planFigure(session, scene, await loadPainters(scene));
  const draw = (width = 680, atUs = plan.atUs, isStill = false) => {
    session.seek(atUs);
    const moment = new ViewModelBuilder(session).build({ ...INITIAL_STATE, scene: { ...scene, atUs } }, null);
    const { pictures: all, height } = drawFigure(plan, { ...moment, ui: { ...moment.ui, isStill } }, width);
    const pictures = all.filter(({ name }) => name !== 'rules'); // disabled-rules.long.test.ts covers that line
    const markup = pictures.map(({ svg }) => markupOf(svg)).join('');
    const texts = Array.from(markup.matchAll(/<text[^>]*>(.*?)<\/text>/g), ([, one]) => one);
    return {
      height,
      markup,
      texts,
      spoken: pictures.map(({ description = '', annotations = [] }) =>
        [description, ...annotations].join(' '),
      ),
    };
  };
  return { plan, errors: plan.errors, draw };
}

const file = (name: string): string => readFileSync(`${name}.raft`, 'utf8');

const CRASH = `raft 1
servers 3
clients 0
seed 2
set latency 10ms
@0ms timeout S1
@300ms crash S1
@2s end`;

const lease = (drift: string): string => `raft 1
servers 3
clients 2
set latency 5ms
set client-retry never
set heartbeat 20ms
set stickiness on
set reads lease
set election-timeout 150ms
set election-timeout S2 170ms
set election-timeout S3 150ms..2s
set drift S1 ${drift}
@0ms timeout S1
@100ms C1 put x=1 via S1
@300ms partition S1 C1 | S2 S3 C2
@490ms C2 put x=2 via S2
@535ms C1 get x via S1
@700ms end`;

test('it opens fully drawn, and has a playhead only before its end', async () => {
  const { draw } = await figureOf(CRASH, 'show: timeline timers outages', 'clip: 120ms..900ms');
  const [whole, early] = [draw(), draw(680, 200_000)];
  expect(whole.texts).toEqual(expect.arrayContaining(['crashed', 'timer runs out', 'no leader for 198 ms']));
  expect(whole.markup).not.toContain('playhead');
  expect(early.markup).toContain('playhead');
  expect([early.texts, early.height]).toEqual([whole.texts, whole.height]);
});

test('a screen reader hears how much time each follower has left', async () => {
  const spoken = async (show: string) =>
    (await figureOf(CRASH, show, 'clip: 0ms..100ms')).draw().spoken.join();
  expect(await spoken('show: timeline timers')).toMatch(/S2: \d+ ms left on its timer/);
  expect(await spoken('show: timeline timers')).not.toMatch(/S1: \d+ ms left/);
  expect(await spoken('show: timeline')).not.toContain('timer');
});

test.each(['timeline', 'space-time'])('a still of %s has no playhead', async (picture) => {
  const { draw } = await figureOf(CRASH, `show: ${picture}`, 'clip: 120ms..900ms');
  expect(draw(680, 400_000).markup).toContain('class="playhead"');
  expect(draw(680, 400_000, true).markup).not.toContain('class="playhead"');
});

test('a band begins and ends at its times on the axis', async () => {
  const { markup } = (await figureOf(CRASH, 'show: timeline', 'clip: 100ms..700ms', 'hide: S2 S3')).draw();
  const tick = (ms: number) => Number(new RegExp(`x="([\\d.]+)"[^>]*>${ms} ms`).exec(markup)?.[1]);
  const [, x, width] =
    /band \S+ leader"[^>]*>\s*<rect[^>]*? x="([\d.]+)"[^>]* width="([\d.]+)"/.exec(markup) ?? [];
  expect(Number(x)).toBeCloseTo(2 * tick(200) - tick(300), 0);
  expect(Number(x) + Number(width)).toBeCloseTo(tick(300), 0);
});

test('an outage has its full length beyond the axis, and a lower bound if it never ends', async () => {
  const short = await figureOf(CRASH, 'show: timeline outages', 'clip: 320ms..400ms');
  expect(short.draw().texts).toContain('no leader for 198 ms');
  const ties = CRASH.replace('seed 2', 'set election-timeout 150ms');
  const endless = await figureOf(ties, 'show: timeline outages', 'clip: 120ms..900ms');
  expect(endless.draw().texts).toContain('no leader for at least 1.7 s');
});

test('a slow clock turns the margin of a lease into an overlap, and the read is stale', async () => {
  const fields = ['show: timeline timers leases', 'clip: 240ms..640ms', 'hide: S3', 'names: C1=Ann'];
  const exact = (await figureOf(lease('0%'), ...fields)).draw();
  const slow = (await figureOf(lease('-45%'), ...fields)).draw();
  expect(exact.texts).toEqual(expect.arrayContaining(['margin: 58 ms', 'reads x: no answer']));
  expect(slow.height).toBe(exact.height);
  expect(slow.texts).not.toContain('S3');
  expect(slow.spoken).toEqual([
    'Timeline from 240 ms to 640 ms. S1 is cut off at 300 ms. S1: leader, term 1. ' +
      'S2: follower, term 1; candidate, term 2 at 443 ms; leader, term 2 at 457 ms. lease, overlap: 83 ms. ' +
      'Ann: reads x=1: stale at 535 ms. C2: writes x=2 at 490 ms.',
  ]);
});

test('in Chinese, only the roles, keys and units keep their Latin letters', async () => {
  const show = 'show: timeline timers leases outages leaders';
  const { texts, spoken } = (await figureOf(lease('-45%'), show, 'lang: zh', 'names: 甲, 乙, 丙')).draw();
  expect([...texts, ...spoken].join(' ').match(/\b(?!ms\b)[a-z]{2,}|S\d/g)).toBeNull();
  expect(texts).toContain('甲 被隔离');
});

const drawn = async (lines: string, ...fields: string[]) =>
  (await figureOf(`raft 1;${lines};@0ms timeout S1`.replaceAll(';', '\n'), ...fields)).draw();

test('one partition gets one note, even if the voters change during it', async () => {
  const lines =
    'voters 3;off both-majorities;@200ms partition S1 S4 S5 | S2 S3;@210ms voters S1 S4 S5;@1s end';
  const { texts } = await drawn(lines, 'show: timeline');
  expect(texts.filter((text) => text === 'S1 is cut off')).toHaveLength(1);
});

test.each([
  ['voters 3;@200ms partition S1 S2 | S3 S4 S5', 'S3 is cut off'],
  ['@100ms voters S1 S2 S3;@300ms partition S1 S2 | S3 S4 S5', 'S3 is cut off'],
  ['voters 3;@200ms partition S1 S2 S3 | S4 S5', 'partition'],
  ['servers 3;@200ms cut S3<->S1 S3<->S2;@700ms servers 4', 'S3 is cut off'],
  ['servers 3;@300ms set loss S3 100%', 'S3 is cut off'],
  ['servers 3;set loss S3 100%', 'S3 is cut off'],
  ['servers 3;@0ms partition S1 S2 | S3', 'S3 is cut off'],
  ['servers 3;@0ms cut S1<->S3', 'link S1 ↔ S3 cut'],
  ['servers 3;@300ms set loss S3 10%', expect.stringMatching(/^loss .* 10%, 5 more$/)],
])('"%s" gets its note', async (lines, note) => {
  expect((await drawn(`${lines};@900ms end`, 'show: timeline')).texts).toContainEqual(note);
});

test.each([
  ['@200ms remove S1', ['S1 removed']],
  [
    'voters 3;@200ms learner S4;@201ms snapshot S2;@400ms promote S4',
    ['S4 becomes a learner', 'S2: snapshot ≤ 1', 'S4 promoted'],
  ],
  [
    'set pre-vote on;@200ms remove S3;@400ms add S3;@600ms remove S3',
    ['S3 removed', 'S3 added', 'S3 removed'],
  ],
  ['@200ms voters S1 S2 S3', ['joint: S1–S5 and S1–S3', 'voters S1–S3']],
  ['@200ms transfer S1->S2', ['S1: transfers to S2']],
  ['set snapshot-every 2;@100ms load C1 put every 50ms;@500ms remove S5', ['many snapshots', 'S5 removed']],
])('"%s" is named in full, even on a phone', async (lines, names) => {
  const { draw } = await figureOf(`raft 1;${lines};@0ms timeout S1;@900ms end`, 'show: timeline');
  expect(draw(390).texts.filter((text = '') => /^(S\d:? |joint|voters|many)/.test(text))).toEqual(names);
});

test('in Chinese, no setting, fault or change stays English', async () => {
  const settings = SETTINGS.filter(({ protocol }) => protocol !== '2pc').flatMap(
    ({ name, scope, kind, values, initial }) =>
      (kind === 'choice' ? values : [initial]).map(
        (value) => `set ${name} ${scope === 'server' ? 'S2' : ''} ${value}`,
      ),
  );
  const others = [
    'off one-vote',
    'stall S2 5ms',
    'clock-jump S2 +5ms',
    'wipe S2',
    'backup S2',
    'snapshot S1',
    'transfer S1->S2',
    'remove S2',
    'voters S1',
  ];
  const english: string[] = [];
  for (const command of [...settings, ...others]) {
    const { texts, spoken } = await drawn(
      `servers 3;@100ms ${command};@150ms end`,
      'show: timeline members',
      'lang: zh',
    );
    english.push(
      ...(withoutKeptTerms([...texts, ...spoken].join(' ')).match(/(?<![a-z])(?!(ms|us|ppm)\b)[a-z]{2,}/g) ??
        []),
    );
  }
  expect(english).toEqual([]);
});

test('Figure 10 has a direct switch, two leaders of one term and its note', async () => {
  const { draw } = await figureOf(file('examples/figures/two-majorities'));
  const { texts, spoken, height } = draw();
  expect(texts.filter((text = '') => /voters|joint|leader/.test(text)).join('; ')).toBe(
    'voters S1–S3; voters S1–S3; voters S1–S3; voters S1–S5; voters S1–S5; voters S1–S5; leader, term 2; leader, term 1; leader, 2',
  );
  expect(spoken[0]).toMatch(
    /S4: not a member; voters S1–S5 at.*Note: two majorities that share no server at/,
  );
  const early = draw(680, 200_000);
  expect(early.markup).not.toContain('class="annotation"');
  expect(early.height).toBe(height);
});

test.each([
  ...[
    'broken/roll-back-configuration',
    'broken/configuration-from-disk',
    'joint-consensus',
    'lost-majority',
  ].map((name) => file(`scenarios/${name}`)),
  'raft 1;@0ms timeout S1;@100ms remove S5;@300ms wipe S2;@400ms crash S3;@500ms restart S3;@900ms end',
])('the configurations are those that the servers have (%#)', (text) => {
  const session = ENGINE.open(text);
  const { endUs } = session.scenario();
  session.seek(endUs);
  const { initial, changes } = memberHistory(session, endUs);
  for (let atUs = 0; atUs < endUs; atUs += Math.ceil(endUs / 60)) {
    session.seek(atUs);
    for (const { id, configuration } of session.frame(1, 0).servers.filter(({ up }) => up)) {
      const own = changes.findLast((one) => one.server === id && one.atUs <= atUs)?.after ?? initial;
      for (const part of ['voters', 'outgoing', 'learners'] as const)
        expect(own[part].map(serverName), `${id} at ${atUs}`).toEqual(configuration[part]);
    }
  }
});

test.each([
  ['elect B', /^leader, (term )?2$/],
  ['crash A', /crashed/],
  ['isolate A', /A is cut off/],
])('the last step "%s" is visible', async (step, text) => {
  const { draw } = await figureOf(`raft 1;servers A B C;leader A;${step}`, 'show: timeline');
  expect(draw().texts).toContainEqual(expect.stringMatching(text));
});

test('a note names the part of its target that has no lane', async () => {
  const lines =
    'servers 3;@99ms note S1 "a";@99ms note S1->S2 "b";@99ms note S2:1 "c";@99ms note S3 "d";@200ms end';
  const notes = async (show: string) =>
    (await drawn(lines, `show: ${show}`, 'hide: S3')).texts.filter((text = '') => /\b[a-d]$/.test(text));
  expect(await notes('timeline')).toEqual(['a', 'S1 → S2: b', 'entry 1: c']);
  expect(await notes('timeline leaders')).toEqual(['S1: a', 'S1 → S2: b', 'S2, entry 1: c']);
});

test('the room of notes stays when the reader changes the run', async () => {
  const figure = (line: string) =>
    figureOf(`${CRASH}\n${line}`, 'show: timeline', 'buttons: Crash: crash S2');
  const [authors, changed] = [await figure('@1s note S2 "leads"'), await figure('')];
  expect(changed.draw().height).toBeLessThan(authors.draw().height);
  const replanned = await figure('');
  Object.assign(replanned.plan, { room: authors.plan.room });
  expect(replanned.draw().height).toBe(authors.draw().height);
  expect(replanned.draw().texts).not.toContain('leads');
});

test('an operation stays pending while many later ones of its client end', async () => {
  const { spoken } = await drawn(
    'servers 3;set client-window 2;set client-retry never;@50ms crash S3;@100ms C1 put slow=1 via S3 within 1m;@200ms load C1 put every 60ms via S1;@10s end',
    'show: timeline',
    'clip: 9s..10s',
  );
  expect(spoken[0]).toContain('writes slow=1: no answer');
});

test.each([
  '@200ms cut S3<->S1 S3<->S2',
  '@200ms cut S3<->S1 S3<->S2;@1010ms mend S3<->S1;@1011ms cut S3<->S1',
])('after "%s", the terms of S3 are not those of the cluster', async (cut) => {
  const { texts } = await drawn(
    `servers 3;${cut};@1s pause S2;@1100ms resume S2;@1500ms end`,
    'show: timeline outages leaders',
  );
  expect(texts.filter((text) => /^(term )?[1-9]$/.test(text ?? ''))).toEqual(['term 1']);
  expect(texts).toContain('100 ms');
});

test('a shared lane begins when its servers are added', async () => {
  const lines = 'servers 3;@700ms servers 12;@1200ms end';
  const { markup } = await drawn(lines, 'show: timeline', 'clip: 0ms..1200ms');
  const starts = Array.from(markup.matchAll(/class="floor follower[^"]*" d="M([\d.]+)/g), ([, x]) =>
    Number(x),
  );
  // S4 to S8 have lanes of their own, and the last lane is shared.
  const [ofS8, shared] = starts.slice(-2);
  expect(shared).toBe(ofS8);
  expect(shared).toBeGreaterThan(Math.min(...starts));
});

test('a write is shown as lost in a cluster that has grown', async () => {
  const lines = 'servers 3;@100ms servers 4;@100ms add S4;@300ms C1 put x=1;@600ms wipe S1..S4;@2s end';
  expect((await drawn(lines, 'show: timeline')).spoken[0]).toContain('acknowledged, then lost');
});

test('Figure 5 has a term without a leader', async () => {
  const { texts } = (await figureOf(file('examples/figures/figure-5'))).draw();
  expect(texts.filter((text) => /lead|election/.test(text ?? '')).join(', ')).toBe(
    'election, S1 leads, election, S2 leads, no leader, election, S3 leads',
  );
});

test('a term whose winner reaches no majority had a leader, but no working one', async () => {
  const steps = 'raft 1;servers 5;leader S1;start;elect S2 by S3 S4;elect S3 by S4 S5;replicate via S3';
  const [spoken] = (await figureOf(steps, 'show: timeline leaders')).draw().spoken;
  expect(spoken).toContain('no working leader, term 2');
  expect(spoken).not.toContain('no leader');
});

test('an outage in which a winner is cut off is one without a working leader', async () => {
  const lines = CRASH.replace('@2s end', '@301ms timeout S2;@326ms isolate S2;@2s end');
  const { texts } = (await figureOf(lines, 'show: timeline outages')).draw();
  expect(texts).toContain('no working leader for at least 1.7 s');
});

test('it can be prerendered', async () => {
  expect(await firstPicture({ text: file('examples/figures/figure-5') })).toMatch(/time-lanes.*>no leader</s);
});

test('without servers, it has a lane for each client', async () => {
  const { texts } = (await figureOf(file('examples/figures/client-history'))).draw();
  expect(texts.filter((text) => !text?.endsWith(' ms')).join(', ')).toBe(
    'reads x=1, writes x=2, reads x=2, reads x=1, Client A, Client B, Client C, Client D',
  );
});

const WIPED = `raft 1
servers 3
@0ms timeout S1
@200ms C1 put x=1 via S1
@400ms wipe S1 S2 S3
@1s C1 put y=1
@2s end`;

test.each([
  ['a power failure', file('scenarios/power-failure-unsynced'), '0ms..649ms'],
  ['wiped disks', WIPED, '0ms..399ms'],
])('a write is red once it is lost through %s', async (_, text, before) => {
  const lost = (await figureOf(text, 'show: timeline')).draw();
  expect(lost.spoken[0]?.match(/writes \S+ acknowledged, then lost/g)).toEqual([
    'writes x=1: acknowledged, then lost',
  ]);
  expect(lost.markup).toMatch(/class="words bad[^>]*>writes x=1: [^<]*lost</);
  const kept = (await figureOf(text, 'show: timeline', `clip: ${before}`)).draw();
  expect(kept.texts).toContain('writes x=1');
});

test('each still of a storyboard shows only its past', async () => {
  const text = CRASH.replace('@300ms', '@200ms say "Before"\n@300ms').replace(
    '@2s',
    '@900ms say "After"\n@2s',
  );
  const { spoken } = (await figureOf(text, 'show: timeline', 'storyboard: true')).draw();
  expect(spoken.filter(Boolean).map((one) => one.includes('crashed'))).toEqual([false, true]);
});

test('a figure that runs on shows the recent past, and keeps room for what its buttons do', async () => {
  const text = 'raft 1\nservers 3\n@0ms timeout S1';
  const fields = ['show: timeline', 'buttons: Cut: partition S1 | S2 S3'];
  const before = (await figureOf(text, ...fields)).draw();
  expect(before.spoken[0]).toMatch(/^Timeline from 0 ms to 3000 ms/);
  const { draw } = await figureOf(`${text}\n@4s partition S1 | S2 S3`, ...fields);
  const after = draw(680, 5_000_000);
  expect(after.spoken[0]).toMatch(/^Timeline from 2000 ms to 5000 ms. S1 is cut off/);
  expect(after.height).toBe(before.height);
  expect(draw(680, 3_900_000).spoken[0]).not.toMatch(/cut off|term 2/);
});

test('thousands of elections and operations are merged into a few hundred shapes', async () => {
  const text =
    'raft 1\nservers 2\nset election-timeout 150ms\n@1ms load C1 put every 2s\n@1ms crash S2\n@600s end';
  const { markup, texts } = (await figureOf(text, 'show: timeline timers outages')).draw();
  expect(texts.join()).toMatch(/many changes, terms 0–\d{4}/);
  expect(markup.match(/<(rect|path|text)/g)?.length).toBeLessThan(200);
});

test('of many servers, the leaders get a lane and the rest share one', async () => {
  const text =
    'raft 1\nservers 31\nclients 0\n@0ms timeout S20\n@200ms crash S20\n@210ms timeout S30\n@300ms end';
  const { texts } = (await figureOf(text, 'show: timeline')).draw();
  expect(texts).toEqual(expect.arrayContaining(['S20', 'S30', '+23', 'crashed']));
});

test.each([
  [CRASH, ['show: timeline leases'], 'only with “set stickiness on”'],
  [CRASH, ['show: timeline', 'hide: servers'], 'has no lane'],
  [CRASH, ['show: timeline timers', 'hide: servers'], '“timers” needs a server'],
  [file('scenarios/two-phase-commit-blocks'), ['show: timeline'], 'two-phase commit'],
])('what makes no sense gets a message (%#)', async (text, fields, message) => {
  expect((await figureOf(text, ...fields)).errors.join()).toContain(message);
});

const OF_RAFT = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ text }) => !/^protocol two/m.test(text),
);

test.each(sample(OF_RAFT, 8))('$name is readable on a phone', async ({ text }) => {
  const leases = /^set stickiness on/m.test(text) ? ' leases' : '';
  const { errors, draw } = await figureOf(text, `show: timeline timers outages leaders${leases}`);
  expect(errors).toEqual([]);
  const { markup } = draw(390);
  expect(markup).not.toMatch(/NaN|undefined|Infinity|(width|height)="-/);
  const sizes = Array.from(markup.matchAll(/font-size="([\d.]+)"/g), ([, size]) => Number(size));
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
});
