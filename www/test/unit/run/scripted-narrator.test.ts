// A figure of steps does not download the automatic narration, so it must lose nothing without it.

import { beforeAll, expect, test } from 'vitest';
import { readAnswers } from '../../../../scripts/site/answers.mjs';
import { parseScenario } from '../../../base/engine/engine.ts';
import { ScriptedNarrator } from '../../../run/explain/scripted-narrator.ts';
import { isScripted, looksScripted } from '../../../stage/state/scripted.ts';
import { startEngine } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { narrationOf } from '../../stories.ts';

beforeAll(startEngine);

const SCRIPTED = readAnswers().filter(({ story }) => looksScripted(story));

test.each(sample(SCRIPTED, 4))('both narrators tell $slug alike', ({ story }) => {
  const { narration, session, endUs } = narrationOf(story);
  expect(isScripted(session.scenario())).toBe(true);
  const scripted = new ScriptedNarrator(session);
  scripted.readOn(endUs);
  expect(scripted.steps).toEqual(narration.steps);
  expect(scripted.flights).toEqual(narration.flights);
});

test.each(['@0ms timeout S1', 'elect S1\nwait 1s', 'elect S1\ncase "a"\ncrash S1\ncase "b"\ncrash S2'])(
  '%j needs the automatic narration',
  (lines) => {
    const text = `raft 1\n${lines}`;
    expect([looksScripted(text), isScripted(parseScenario(text))]).toEqual([false, false]);
  },
);
