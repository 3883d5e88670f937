// What the narrator says about the built-in scenarios and about runs with random commands has no English in Chinese.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { captionText } from '../../../diagrams/appearance.ts';
import type { Caption } from '../../../run/explain/caption.ts';
import { INVITATION } from '../../../run/explain/opening.ts';
import { outcome } from '../../../run/explain/outcome.ts';
import { Narrator } from '../../../run/explain/steps.ts';
import { violationSentence } from '../../../run/explain/violation-sentence.ts';
import { violationAt } from '../../../run/explain/violations.ts';
import { writtenSteps } from '../../../run/explain/written-stories.ts';
import { LABELS } from '../../../stage/state/chinese.ts';
import { worded } from '../../../stage/state/sentence.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { randomCommand, randomOf, tryToGive } from '../../truth/interventions.ts';

beforeAll(startEngine);

const CHINESE = { translations: LABELS };
/** Some scenarios only repeat themselves after this time. */
const LONGEST_US = 3_000_000;

/** Commands, values, the names of rules and regions, and the terms that Chinese keeps. */
const KEPT =
  /“.*?”|\w+=\w+|(get|del) \w+|规则 [a-z-]+|在[a-z-]+整体|no-op|\b(old|new|ms|Raft|Leader|Candidate|Learner|RequestVote|AppendEntries|PreVote|TimeoutNow|ReadIndex)\b/g;

const withEnglish = (captions: readonly Caption[]): string[] =>
  captions.map((one) => captionText(CHINESE, one)).filter((text) => /[a-z]{2}/i.test(text.replace(KEPT, '')));

/** How things stand at the playhead. */
function standing(session: Session): Caption[] {
  const frame = session.frame(1, 16);
  const violation = violationAt(frame);
  if (!violation) return [outcome(frame)];
  const shown = { ...violation, events: [], at: 0, isSteppedThrough: false, stale: null };
  return [outcome(frame), violationSentence(shown, frame.servers, true)];
}

/** Everything until the playhead, without the author's captions and the results of steps. Frees the session. */
function narrated(session: Session): Caption[] {
  const narrator = new Narrator(session);
  narrator.readOn(session.atUs());
  const said = [...narrator.steps.filter(({ phrases }) => phrases?.isNarrated), ...standing(session)];
  expect(narrator.steps.filter(({ kind, phrases }) => kind !== 'caption' && !phrases)).toEqual([]);
  session.free();
  return said;
}

test('the built-in scenarios', () => {
  const said: Caption[] = [INVITATION];
  for (const file of readdirSync('scenarios').filter((name) => name.endsWith('.raft'))) {
    const session = ENGINE.open(readFileSync(`scenarios/${file}`, 'utf8'));
    const endUs = session.frame(1, 0).scenarioEndUs ?? LONGEST_US;
    session.playTo(Math.min(endUs, LONGEST_US), 1e6);
    said.push(...narrated(session), ...(writtenSteps(file.replace('.raft', ''), endUs) ?? []));
  }
  expect(said.length).toBeGreaterThan(300);
  expect(withEnglish(said)).toEqual([]);
});

test('runs with random commands', () => {
  const said: Caption[] = [];
  for (let seed = 1; seed <= 20; seed += 1) {
    const random = randomOf(seed);
    const session = ENGINE.open(`raft 1\nseed ${seed}\nservers ${3 + (seed % 3)}\nclients 2`);
    for (let command = 0; command < 6; command += 1) {
      tryToGive(session, randomCommand(session.frame(1, 16), random));
      session.playTo(session.atUs() + 1000 * (1 + random(400)), 1e6);
      said.push(...standing(session));
    }
    said.push(...narrated(session));
  }
  expect(said.length).toBeGreaterThan(300);
  expect(withEnglish(said)).toEqual([]);
});

test('a Chinese sentence has the author’s names and the colours of its values', () => {
  const session = ENGINE.open('raft 1\nservers 3\n@0ms timeout S1');
  session.playTo(100_000, 1e6);
  const frame = session.frame(1, 16);
  session.free();
  const { text, colours = [] } = worded(outcome(frame), frame, {
    ...CHINESE,
    names: new Map([['S1', 'Ann']]),
  });
  expect(text).toBe('Ann 是任期 1 的 Leader。');
  expect(colours.filter(({ to }) => to <= text.length).map(({ from, to }) => text.slice(from, to))).toEqual([
    'Ann',
    '任期 1',
  ]);
});
