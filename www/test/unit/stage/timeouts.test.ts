// The panel Timeouts: what its choices do, and what it says about that.

import { beforeAll, expect, test } from 'vitest';
import first from '../../../../scenarios/first-value.raft?raw';
import type { Session } from '../../../base/engine/engine.ts';
import { presetEffectText } from '../../../run/scenario/preset-effects.ts';
import { runLike, systemLike } from '../../../run/scenario/system-presets.ts';
import { choiceCommands, isChosen, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import { electionsText } from '../../../stage/controller/timeouts-report.ts';
import { ENGINE, presetContext, startEngine } from '../../engine.ts';

beforeAll(startEngine);

function at(atUs: number, text = first): Session {
  const session = ENGINE.open(text);
  session.seek(atUs);
  return session;
}

/** Presses a choice, and returns what the panel says so much later. */
function choose(session: Session, name: string, laterUs: number): string | null {
  const pressed = TIMEOUT_CHOICES.filter((choice) => choice.name === name);
  for (const choice of pressed) session.give(choiceCommands(choice, presetContext(session)));
  session.seek(session.atUs() + laterUs);
  const frame = session.frame(1, 0);
  expect(TIMEOUT_CHOICES.filter((choice) => isChosen(choice, frame))).toEqual(pressed);
  return electionsText(session, frame);
}

const highestTerm = (session: Session) => Math.max(...session.frame(1, 0).servers.map(({ term }) => term));

test('each choice has its effect without another click, and the panel counts the terms', () => {
  const said = TIMEOUT_CHOICES.map(({ name }) =>
    choose(at(1_200_000), name, name === 'Too long' ? 4_500_000 : 1_500_000),
  );
  expect(said).toEqual([
    null,
    'Since the change: 9 new terms, all without a leader. There is no leader now.',
    'Since the change: 53 new terms, 42 without a leader. There is no leader now.',
    expect.stringMatching(/^Since the change: 1 new term\. S\d leads term 2\.$/),
  ]);
});

test.each([0, 100_000, 220_000, 700_000])(
  'timeouts that are too alike make elections fail at %i µs too',
  (atUs) => {
    const session = at(atUs);
    choose(session, 'Too similar', 1_500_000);
    expect(highestTerm(session)).toBeGreaterThan(3);
  },
);

test('choices in a row keep a majority running, and replace the settings of a system', () => {
  const session = at(1_200_000);
  for (let i = 0; i < 4; i += 1) expect(choose(session, 'Too long', 9_000_000)).toMatch(/S\d leads term/);
  session.give(runLike('etcd', presetContext(session)));
  choose(session, 'Default', 1000);
  expect(systemLike(session.frame(1, 0).settings)).toBeNull();
  expect(session.text()).toContain('set pre-vote off');
});

test('a choice that restarts a server says so', () => {
  const session = at(400_000, 'raft 1;servers 3;@0ms timeout S1;@300ms crash S1');
  choose(session, 'Too similar', 1000);
  expect(presetEffectText(session.scenario(), session.atUs())).toBe(
    'This also restarts S1, and then crashes the leader.',
  );
});
