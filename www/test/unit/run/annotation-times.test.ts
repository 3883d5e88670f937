import { beforeAll, expect, test } from 'vitest';
import { editScenario, parseScenario } from '../../../base/engine/engine.ts';
import { annotationsOf } from '../../../run/scenario/annotations.ts';
import { textWithoutCaptions } from '../../../run/scenario/captions.ts';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

const TIMED = `@1ms note S1 "a"
@1ms say "At the same time."
@2ms note S1 "b"
@2ms note S1:1..2 "c"
@2ms note S1->S2 "d"
@3ms note S1:1..2 ""
@4ms say "Later."
@5ms note "e"`;

test('a note stays until a later caption or the next note on its target', () => {
  const spans = annotationsOf(parseScenario(TIMED)).map((one) => `${one.text} ${one.fromUs}..${one.untilUs}`);
  expect(spans).toEqual(['a 1000..2000', 'b 2000..4000', 'c 2000..3000', 'd 2000..4000', 'e 5000..Infinity']);
});

test('a note appears with the result of the step before it', () => {
  const scenario = parseScenario('elect S2\nnote leader "won"\ncrash S2');
  expect(annotationsOf(scenario)).toMatchObject([
    { target: { name: 'S2' }, fromUs: scenario.steps[0]?.result?.toUs },
  ]);
});

test('notes directly above or below a caption show with it', () => {
  const scenario = parseScenario('elect S2\nnote S1 "a"\nsay "One."\nnote S2 "b"\nsay "Two."');
  const secondUs = scenario.steps[4]?.result?.toUs;
  expect(annotationsOf(scenario).map(({ untilUs }) => untilUs)).toEqual([secondUs, secondUs]);
});

test('notes survive an edit, and go with the captions', () => {
  const { script } = parseScenario(TIMED);
  expect(parseScenario(editScenario('raft 1', { script })).script).toEqual(script);
  for (const text of [TIMED, 'elect S1\nnote S1 "won"'])
    expect(annotationsOf(parseScenario(textWithoutCaptions(text)))).toEqual([]);
});
