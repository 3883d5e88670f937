// The stage tells each fault when it happens, and as what it is.

import { beforeAll, expect, test } from 'vitest';
import { narrationOf } from '../../../tools/storyboard/storyboard.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

beforeAll(startEngine);

const ALL = [...scenarioTexts(), ...brokenScenarioTexts()];
const told = (text: string): string =>
  narrationOf(ENGINE.open(text))
    .map(({ text, aside }) => `${text} ${aside ?? ''}`)
    .join('\n');

test('a crash just after a caption is told before the election that follows', () => {
  const text = ALL.find(({ name }) => name === 'broken/own-term-read')?.text ?? '';
  expect(told(text)).toMatch(/S1 crashed\..*S2 starts an election/s);
});

test.each(sample(ALL, 8))('$name: a sentence follows each fault within 5 ms', ({ text }) => {
  const session = ENGINE.open(text);
  const { script, steps } = session.scenario();
  const narration = narrationOf(session);
  // Steps are told by their results.
  const faults = script.filter(
    ({ command }) => steps.length === 0 && ['fault', 'partition', 'heal', 'cut'].includes(command.type),
  );
  const untold = faults.filter(
    ({ atUs, latestUs }) => !narration.some((step) => atUs <= step.atUs && step.atUs <= latestUs + 5_000),
  );
  expect(untold).toEqual([]);
  session.free();
});

test.each([
  ['partition C1 | C2', 'No partition separates the servers.'],
  ['partition C1 | S3', 'The partition separates only C1 from S3.'],
  ['partition S1 | S3', 'S1 can no longer reach S3. S2 is between the two sides.'],
  ['power-off S2 S3; @200ms restart S2 S3', 'S2 and S3 lost power and restarted.'],
])('%s is told as: %s', (lines, sentence) => {
  const start = 'raft 1; servers 3; clients 2; @0ms timeout S1; @100ms partition S2 | S1 S3';
  expect(told(`${start}; @200ms ${lines}; @210ms end`)).toContain(sentence);
});

test.each(['one-vote', 'durable-vote', 'synced-vote'])(
  'without %s, nothing promises one vote per term',
  (rule) => {
    const run = '@1ms timeout S1; @50ms end';
    expect(told(`raft 1; ${run}`)).toContain('only once per term');
    expect(told(`raft 1; off ${rule}; ${run}`)).not.toContain('only once per term');
  },
);
