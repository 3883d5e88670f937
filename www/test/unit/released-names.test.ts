// Scenarios that the gallery and the editor no longer list still open by their released names, with the same runs.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { readAnswers } from '../../../scripts/lib/answers.mjs';
import { namedText } from '../../pages/editor/examples.ts';
import { scenarioText } from '../../scenario/catalog.ts';
import { ENGINE, startEngine } from '../engine.ts';

beforeAll(startEngine);

/** What the current engine computes for the texts of the last release that listed them. */
const RELEASED = readFileSync('crates/raft-session/tests/released/0.8.0/today.txt', 'utf8');

test.each([
  ['?editor=NAME', 21, /^examples\/steps\/(\S+) (\w+)/gm, namedText],
  ['?scenario=broken/RULE', 54, /^scenarios\/(broken\/\S+) (\w+)/gm, scenarioText],
])('%s keeps its %i runs', async (_, count, pattern, textOf) => {
  const runs = [...RELEASED.matchAll(pattern)];
  expect(runs).toHaveLength(count);
  for (const [, name = '', fingerprint] of runs) {
    const session = ENGINE.open((await textOf(name)) ?? 'missing');
    session.seek(session.scenario().endUs);
    expect(session.fingerprint(), name).toBe(fingerprint);
    session.free();
  }
});

test('?editor=questions/SLUG opens the story of each answer', async () => {
  for (const { slug, title, story } of readAnswers())
    expect(await namedText(`questions/${slug}`), slug).toBe(
      story.replace('\n', `\ntitle ${title}\n#| story: true\n#| source: ${slug}\n`),
    );
  expect(await namedText('questions/nothing')).toBeUndefined();
});
