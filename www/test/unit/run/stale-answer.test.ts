// The sentence of a stale read on the stage.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { sentenceOf } from '../../../stage/state/sentence.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { startEngine } from '../../engine.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(startEngine);

/** What the stage says at the first violation of a run, and when the client has its answer. */
function toldAbout(text: string): string[] {
  const page = unrenderedPage();
  page.dispatch({ type: 'viewChosen', view: 'stage' });
  page.dispatch({ type: 'scenarioApplied', text: text.replace(/^@\S+ +say .*\n/gm, '') });
  page.dispatch({ type: 'scrubbed', atUs: 5_000_000 });
  const { violations, linearizable } = page.frame();
  const found = [...violations.slice(0, 1), ...(linearizable.verdict === 'no' ? [linearizable] : [])];
  const told = found.map(({ atUs }) => {
    page.dispatch({ type: 'scrubbed', atUs });
    const { text, aside } = sentenceOf(new ViewModelBuilder(page.session()).build(page.state(), null));
    return `${text} ${aside}`;
  });
  return [...new Set(told)];
}

const scenario = (name: string): string => readFileSync(`scenarios/${name}.raft`, 'utf8');

test.each([
  [
    'stale-read',
    'S3 answers 1, but x is already 2. S3 answers from its own copy, which lacks the newest write.',
  ],
  [
    'leader-local-read',
    'S1 answers 1, but x is already 2. S1 is cut off and does not know that S4 has replaced it.',
  ],
  [
    'lease-beyond-drift',
    'S1 answers 1, but x is already 2. S1’s clock is behind, so it still trusts its lease after S2 has replaced it.',
  ],
  [
    'frozen-leader',
    'S1 answers 1, but x is already 2. S1’s clock is behind, so it still trusts its lease after S3 has replaced it.',
  ],
])('%s: the stage says what was answered, and why', (name, sentence) => {
  expect(toldAbout(scenario(name))).toEqual([sentence]);
});

test('a follower that is cut off finds no value, or one that is deleted', () => {
  const split =
    'raft 1\nclients 2\n@0ms timeout S1\n@400ms C1 put x=1\n@600ms partition S2 C2 | S1 S3 S4 S5 C1';
  const why = 'S2 is cut off from the leader S1 and answers from its own stale copy.';
  expect(toldAbout(`${split}\n@700ms C1 put y=2\n@900ms C2 get y stale via S2`)).toEqual([
    `S2 finds no y, but y is already 2. ${why}`,
  ]);
  expect(toldAbout(`${split}\n@700ms C1 del x\n@900ms C2 get x stale via S2`)).toEqual([
    `S2 answers 1, but x is already deleted. ${why}`,
  ]);
});

test('if a confirmed write is lost, the server is not said to be behind', () => {
  expect(toldAbout(scenario('acknowledged-by-leader')).at(-1)).toMatch(
    /^S\d answers old, but x should be new\. A client was told that x is new before C2 asked\.$/,
  );
});

test('after a later write, the sentence names the value that the leader shows', () => {
  const text = `raft 1; clients 2; set latency S2->C2 100ms; @0ms timeout S1; @400ms C1 put x=1; @600ms partition S2 C2 | S1 S3 S4 S5 C1
@700ms C1 put x=2; @900ms C2 get x stale via S2; @920ms C1 put x=3 via S1`;
  expect(toldAbout(text).at(-1)).toMatch(/^S2 answers 1, but x is already 3\./);
});
