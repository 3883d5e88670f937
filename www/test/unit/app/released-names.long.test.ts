// Scenarios that the gallery and the editor no longer list still open by their released names, with the same runs.

import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { readAnswers } from '../../../../scripts/site/answers.mjs';
import { scenarioText } from '../../../run/scenario/catalog.ts';
import { namedText } from '../../../tools/editor/examples.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

const RELEASES = 'crates/raft-session/tests/released';

/** What the current engine computes for the texts of the last release that listed them. */
const RELEASED = readFileSync(`${RELEASES}/0.8.0/today.txt`, 'utf8');

function fingerprintOf(text = 'missing'): string {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  const fingerprint = session.fingerprint();
  session.free();
  return fingerprint;
}

test('?editor=NAME keeps its 21 runs', async () => {
  const runs = [...RELEASED.matchAll(/^examples\/steps\/(\S+) (\w+)/gm)];
  expect(runs).toHaveLength(21);
  for (const [, name = '', fingerprint] of runs)
    expect(fingerprintOf((await namedText(name)) ?? undefined), name).toBe(fingerprint);
});

// A caption counts for the fingerprint, but correcting it leaves the run as it is.
test('?scenario=broken/RULE keeps its 54 runs, apart from their captions', async () => {
  const runs = [...RELEASED.matchAll(/^scenarios\/(broken\/\S+) (\w+)/gm)];
  expect(runs).toHaveLength(54);
  const uncaptioned = (text?: string | null) => text?.replace(/^@\S+ +say .*\n/gm, '');
  for (const [, name = '', fingerprint] of runs) {
    // A release has only the texts that have changed in it.
    const files = [8, 7, 6, 5, 4, 3, 2].map((n) => `${RELEASES}/0.${n}.0/scenarios/${name}.raft`);
    const released = readFileSync(files.find(existsSync) ?? '', 'utf8');
    expect(fingerprintOf(released), name).toBe(fingerprint);
    expect(fingerprintOf(uncaptioned(await scenarioText(name))), name).toBe(
      fingerprintOf(uncaptioned(released)),
    );
  }
});

test('?editor=questions/SLUG opens the story of each answer', async () => {
  for (const { slug, title, story } of readAnswers())
    expect(await namedText(`questions/${slug}`), slug).toBe(
      story.replace('\n', `\ntitle ${title}\n#| story: true\n#| source: ${slug}\n`),
    );
  expect(await namedText('questions/nothing')).toBeUndefined();
});
