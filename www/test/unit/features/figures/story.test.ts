// How the stage moves through the story of a run.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { type AppState, INITIAL_APP_STATE } from '../../../../app/state.ts';
import type { Session } from '../../../../base/engine/engine.ts';
import { Narrator } from '../../../../run/explain/steps.ts';
import { loadedText, OPENING } from '../../../../run/scenario/catalog.ts';
import {
  continueNarration,
  isLatest,
  type NarrationView,
  rewindNarration,
} from '../../../../stage/state/narration.ts';
import { NarrationBuilder } from '../../../../stage/state/narration-builder.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { withScene } from '../../../unrendered-page.ts';

beforeAll(startEngine);

const view = (builder: NarrationBuilder, session: Session): NarrationView =>
  builder.build(session, session.frame(0, 8), session.text());

/** The story at the playhead, after the engine has looked far enough ahead. */
function fullView(session: Session): NarrationView {
  const builder = new NarrationBuilder(() => Narrator);
  const { scenarioEndUs, atUs } = session.frame(1, 0);
  while (session.lookAhead(scenarioEndUs ?? atUs, 1000) < (scenarioEndUs ?? atUs)) {}
  return view(builder, session);
}

test('the opening has the same sentences and pace before the narrator has loaded', () => {
  const session = ENGINE.open(loadedText(OPENING) ?? '');
  session.seek(400_000);
  fullView(session);
  const build = (narrator: typeof Narrator | null) =>
    new NarrationBuilder(() => narrator).build(session, session.frame(0, 8), session.text(), {
      builtIn: OPENING,
    });
  const { steps, at, pace } = build(Narrator);
  expect(build(null)).toMatchObject({ steps, at, pace });
});

test('Continue and Back visit every step of the first story in order', () => {
  const session = ENGINE.open(readFileSync('scenarios/first-value.raft', 'utf8'));
  const { steps } = fullView(session);
  const state: AppState = { ...INITIAL_APP_STATE, prefersStill: true };
  const goOn = () => continueNarration(withScene({ atUs: session.atUs() }, state), fullView(session));
  const goBack = () => rewindNarration(withScene({ atUs: session.atUs() }, state), fullView(session));
  for (const [i, step] of steps.entries()) {
    const now = fullView(session);
    expect(now.at).toBe(i);
    expect(now.steps[i]?.text).toBe(step.text);
    const action = goOn();
    if (i === steps.length - 1) expect(action).toEqual({ type: 'jumpedToEnd' });
    else if (action.type === 'stepChosen') session.seek(action.atUs);
    else expect.fail(`Continue did not lead to the step after "${step.text}"`);
  }
  for (const step of steps.slice(0, -1).reverse()) {
    const action = goBack();
    if (action.type !== 'stepChosen') return expect.fail(`Back did not lead to "${step.text}"`);
    expect(action.atUs).toBe(step.atUs);
    session.seek(action.atUs);
  }
});

test('Continue plays a paused run, and Back returns to the beginning of a step', () => {
  const session = ENGINE.open(readFileSync('scenarios/first-value.raft', 'utf8'));
  const story = fullView(session);
  expect(continueNarration(INITIAL_APP_STATE, story)).toEqual({ type: 'playToggled' });
  const [, step, next] = story.steps;
  if (!step || !next) return expect.fail('the story has too few steps');
  const atUs = step.atUs + (next.atUs - step.atUs) * 0.9;
  const playing = withScene({ playing: true, atUs });
  const at = { ...story, at: 1 };
  expect(rewindNarration(playing, at)).toEqual({ type: 'stepChosen', atUs: step.atUs, playing: true });
  expect(continueNarration(playing, at)).toEqual({ type: 'stepChosen', atUs: next.atUs, playing: true });
});

test('the story goes on with a run that has no end, and follows a command to its new future', () => {
  const session = ENGINE.open('raft 1\nservers 3\nseed 8\n');
  const builder = new NarrationBuilder(() => Narrator);
  for (const toUs of [500_000, 1_000_000, 1_500_000]) {
    session.playTo(toUs, 1000);
    view(builder, session);
  }
  const before = view(builder, session).steps.length;
  session.command('crash S1');
  const { steps, at } = view(builder, session);
  expect(steps[at]?.text).toBe('S1 crashed.');
  expect(before).toBeGreaterThan(3);
});

test('a story is read to its end, although a caption just after the playhead replaces its start', () => {
  const session = ENGINE.open('raft 1\n@1ms say "Five servers."\n@10s end');
  const builder = new NarrationBuilder(() => Narrator);
  for (let frame = 0; frame < 20; frame += 1) view(builder, session);
  expect(view(builder, session)).toMatchObject({ isReading: false, at: 0 });
});

test('a violation is news until the next step that is no caption', () => {
  const step = { atUs: 0, untilUs: 0, text: '', aside: null, claims: [] };
  const steps = [
    { ...step, seq: 5, kind: 'elected' },
    { ...step, seq: 9, kind: 'caption' },
    { ...step, seq: 12, kind: 'heartbeats' },
  ] as const;
  const isNews = (at: number) => isLatest(7, { steps, at, pace: [], restUs: null, isReading: false });
  expect([0, 1, 2].map(isNews)).toEqual([true, true, false]);
});
