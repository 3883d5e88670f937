// What a sequence diagram tells besides the messages, and how it folds a long run.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { serverNames, startUsOf } from '../../../base/engine/scenario.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { SequenceLayout } from '../../../diagrams/sequence/layout.ts';
import { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { MAX_FOLDED_ROWS } from '../../../diagrams/trace-queries/sequence/fold.ts';
import { type SequenceRequest, sequenceInSlices } from '../../../diagrams/trace-queries/sequence/model.ts';
import { bodyOf, isRefusal } from '../../../diagrams/transmission.ts';
import { mermaid } from '../../../features/share/export/mermaid.ts';
import { annotationsOf } from '../../../run/scenario/annotations.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

beforeAll(startEngine);

const file = (name: string): string => readFileSync(name, 'utf8');

function diagram(text: string, hide: string[] = [], follow: SequenceRequest['follow'] = null) {
  const session = ENGINE.open(text);
  const scenario = session.scenario();
  const appearance = appearanceOf({ names: Object.fromEntries(serverNames(scenario)), hide });
  const range = { fromUs: startUsOf(scenario), toUs: scenario.endUs };
  const sequence = finish(sequenceInSlices(session, { follow, range, appearance, hasBanners: true }));
  session.free();
  const layout = new SequenceLayout(sequence, { appearance }, 680);
  return { ...sequence, scenario, layout, spoken: layout.description };
}

const told = (steps: string): string => diagram(`raft 1;servers A B C;${steps}`).spoken;

test('a learner joins and is promoted', () => {
  expect(
    diagram(file('examples/figures/learner-joins.raft')).spoken.split(/(?<!^\d|\. \d)\. /),
  ).toMatchInlineSnapshot(`
    [
      "1. B joins as a learner",
      "A: adds the learner B",
      "A: 1 of 1: commits entry 2",
      "A to B: catches up: 2 round trips",
      "B: learner",
      "B to A: ok",
      "Note on B: cannot vote yet",
      "2. B is promoted",
      "A: promotes B",
      "A to B: append voters A B",
      "B: voter",
      "B to A: ok",
      "A: 2 of 2: commits entry 3.",
    ]
  `);
});

test('a late vote, and the words after an election, come before the first heartbeat', () => {
  expect(diagram(file('examples/figures/election-votes.raft')).spoken).toMatch(
    /leader of term 1\. S3 to S1: yes \(not needed\)\. Note on S1: [^.]*\. 2\. [^.]*\. S1 to S2: heartbeat/,
  );
});

test.each([
  ['timeout A to nobody;timeout B to A', 'A to B: no: voted for myself'],
  ['elect A by B;timeout C to B', 'B to C: no: voted for A'],
  ['leader A;put x=1 to B;timeout C', 'B to C: no: your log is behind'],
  ['set fsync 40ms;leader A;put x=1 to B;timeout C', 'B to C: no: your log is behind'],
  ['leader A;elect B by C;replicate via A to C', 'C to A: no: your term is old'],
  ['set pre-vote on;leader A;timeout C', 'B to C: no: we have a leader'],
  ['leader A;remove C', 'A: removes C'],
  ['leader A;transfer A->B', 'A: transfers to B'],
  ['voters 2;leader A;learner C to B;try promote C to B', 'change refused: the learner has not caught up'],
  ['leader A;put x=1 until AppendEntries;crash A', 'A to B: append x=1 (lost)'],
  ['leader A;drop AppendEntries A->B;put x=1', 'A to B: append x=1 (lost)'],
  [
    'leader A;put x=1 until AppendEntries;note A->B "slow";continue',
    'A to B: append x=1. Note on A → B: slow.',
  ],
])('after "%s", it says "%s"', (steps, text) => expect(told(steps)).toContain(text));

test('steps show no messages to those who take no part, and none that leave at the end', () => {
  expect(told('elect A by B;put x=1 to B')).not.toMatch(/lost|to C:/);
  expect(told('elect A')).not.toMatch(/append/);
});

test('nothing is left of the steps before "start"', () => {
  expect(told('leader A;crash C;start;put x=1')).toMatch(/^C1 to A: put x=1/);
});

test('a caption whose condition is false gets no banner', () => {
  const { spoken } = diagram(
    'raft 1;@0ms timeout S1;@100ms say "One" while leader S1;@200ms say "Two" while leader S2;@300ms end',
  );
  expect(spoken.match(/One|Two/g)).toEqual(['One']);
});

test('an operation has the words of its step', () => {
  const { spoken } = diagram('raft 1;leader S1;say "A write";put x=1;note C1 "safe";say "Later"', [], {
    client: 'C1',
    nth: 1,
  });
  expect(spoken).toMatch(/^A write\..*Note on C1: safe\.$/);
});

test('a long load keeps the faults and the words in its middle', () => {
  const { spoken, arrows } = diagram(
    'raft 1;servers 3;@0ms timeout S1;@100ms load C1 put every 60ms;@15s say "Half";@15s crash S1;@25s end',
  );
  expect(spoken).toMatch(/omitted\. Half\. S1: crashed\..*leader of term [2-9]/);
  expect(arrows.at(-1)?.message.sent.atUs).toBeGreaterThan(24_800_000);
});

test('Figure 8 is whole', () => {
  const { spoken } = diagram(file('scenarios/figure-8.raft'));
  expect(spoken).not.toContain('omitted');
  expect(spoken).toContain('S2: truncates from entry 2');
});

test('a heartbeat whose reply commits an entry is never hidden', () => {
  const { spoken } = diagram(file('scenarios/broken/ack-what-was-sent.raft'), ['heartbeats']);
  expect(spoken).toMatch(/S2 to S1: heartbeat\..*S1 to S2: ok\..*S2: 2 of 3: commits entry 2/);
});

const STEPS = readdirSync('examples/steps').map((name) => ({ name, text: file(`examples/steps/${name}`) }));

test.each(sample([...scenarioTexts(), ...brokenScenarioTexts(), ...STEPS], 8))(
  '$name reaches its end, and each reply makes sense',
  ({ text }) => {
    const { arrows, notes, scenario, toUs } = diagram(text, ['heartbeats']);
    expect(toUs).toBe(scenario.endUs);
    const banners = notes.flatMap((note) => (note.kind === 'banner' ? note.text : []));
    expect(banners).toEqual(
      scenario.script.flatMap(({ command }) => (command.type === 'say' && command.text) || []),
    );
    expect(arrows.length + notes.length - banners.length).toBeLessThanOrEqual(MAX_FOLDED_ROWS);
    for (const [i, { from, to, message }] of arrows.entries()) {
      if (isRefusal(message)) expect(message.refusal).not.toBeNull();
      if (bodyOf(message)?.type === 'AppendEntriesReply')
        expect(
          arrows
            .slice(0, i)
            .some(
              (one) => one.from === to && one.to === from && bodyOf(one.message)?.type === 'AppendEntries',
            ),
        ).toBe(true);
    }
  },
);

test('a refused heartbeat is hidden with its reply', () => {
  const text = 'raft 1;servers A B C;leader A;elect B by C;start;replicate via A to C';
  expect(diagram(text).spoken).toMatch(/heartbeat.*no: your term is old/);
  expect(diagram(text, ['heartbeats']).spoken).toBe('A: steps down.');
});

test('Mermaid gets the notes at their time, as text', () => {
  const session = ENGINE.open('raft 1;servers 3;clients 0;note "<b>";elect S1;note S1->S2 "next";crash S1');
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const trace = finish(TraceExcerpt.between(session, { fromUs: 0, toUs: scenario.endUs }).read());
  const { text } = mermaid(session.frame(1, 0), trace, new TraceReader(session), annotationsOf(scenario));
  expect(text).toMatch(/Note over S1,S3: #60;b#62;\n.*S2-->>S1.*Note over S1,S2: [^\n]*next\n.*crash/s);
});

test('a message that arrived before the clip is not drawn as still on its way', () => {
  const session = ENGINE.open(file('lessons/05-repair/scenario.raft'));
  const range = { fromUs: 660_000, toUs: 729_000 };
  const [first] = finish(sequenceInSlices(session, { follow: null, range })).arrows;
  expect(first).toMatchObject({ from: 'S3', to: 'S5', message: { end: { event: { type: 'Delivered' } } } });
});

test.each([5, 9])('a fold keeps all candidates of each term that it shows, with %i servers', (servers) => {
  const text = `raft 1; servers ${servers}; seed 1; set storage write-first; @0ms timeout S3
    @218ms set election-timeout 150ms..152ms; @300ms crash S3; @1500ms end`;
  const { spoken } = diagram(text);
  const shown = Array.from(spoken.matchAll(/(S\d): candidate in term (\d+)/g), ([, id, term]) => ({
    id,
    term: Number(term),
  }));
  const session = ENGINE.open(text);
  session.seek(1_500_000);
  const candidates = session.lanes(0, 1_500_000).spans.filter(({ role }) => role === 'candidate');
  expect(shown.length).toBeLessThan(candidates.length);
  for (const { server: id, term } of candidates)
    if (shown.some((one) => one.term === term)) expect(shown).toContainEqual({ id, term });
  if (servers === 5) expect(spoken).toContain('5 more elections'); // terms 3 to 7
});
