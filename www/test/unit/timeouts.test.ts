// The panel Timeouts: what its choices do, and what it says about that.

import { beforeAll, expect, test } from 'vitest';
import first from '../../../scenarios/first-value.raft?raw';
import { parseScenario, type Session } from '../../engine/engine.ts';
import { electionsText, trialText } from '../../pages/play/timeouts-report.ts';
import { runLike, systemLike } from '../../scenario/system-presets.ts';
import { choiceCommands, isChosen, TIMEOUT_CHOICES } from '../../scenario/timeout-choices.ts';
import { ENGINE, startEngine } from '../engine.ts';

beforeAll(startEngine);

function at(atUs: number, text = first): Session {
  const session = ENGINE.open(text);
  session.seek(atUs);
  return session;
}

/** Presses a choice, and returns what the panel says so much later. */
function choose(session: Session, name: string, laterUs: number): string | null {
  const pressed = TIMEOUT_CHOICES.filter((choice) => choice.name === name);
  for (const choice of pressed) session.give(choiceCommands(choice, session.frame(1, 0)));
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
    'Since the change: 9 new terms, all without a leader. Nobody leads.',
    'Since the change: 53 new terms, 42 without a leader. Nobody leads.',
    expect.stringMatching(/^Since the change: 1 new term\. S\d leads term 2\.$/),
  ]);
});

test.each([0, 100_000, 220_000, 700_000])(
  'timeouts that are too alike make elections fail at %i µs too',
  (atUs) => {
    const session = at(atUs);
    choose(session, 'Too alike', 1_500_000);
    expect(highestTerm(session)).toBeGreaterThan(3);
    session.undo();
    expect(session.text()).not.toMatch(/set election-timeout|crash/);
  },
);

test('choices in a row keep a majority running, and replace the settings of a system', () => {
  const session = at(1_200_000);
  for (let i = 0; i < 4; i += 1) expect(choose(session, 'Too long', 9_000_000)).toMatch(/S\d leads term/);
  session.give(runLike('etcd', session.scenario(), session.frame(1, 0)));
  choose(session, 'Usual', 1000);
  expect(systemLike(session.frame(1, 0).settings)).toBeNull();
  expect(session.text()).toContain('set pre-vote off');
});

test('a trial tells what settings would do, and leaves the run as it is', () => {
  const session = at(1_200_000);
  const before = [session.text(), session.fingerprint(), session.branches()];
  const drafts = ['', 'set election-timeout 150ms', 'set heartbeat 400ms', 'set election-timeout 1s..2s'];
  expect(
    drafts.map((line) => trialText(session, parseScenario(`raft 1\n${line}`).settings[0] ?? null)),
  ).toEqual([
    'In a trial, replacing a crashed leader took 207 ms and 1 new term.',
    'In a trial, a crashed leader had no successor after 7.5 s and 50 new terms.',
    'In a trial without a new fault: 12 new terms in 3.1 s.',
    'In a trial, replacing a crashed leader took 1.1 s and 1 new term.',
  ]);
  expect([session.text(), session.fingerprint(), session.branches()]).toEqual(before);
  expect(trialText(at(2_000_000, 'raft 1\n@1s crash S1..S5'), null)).toBeNull();
});
