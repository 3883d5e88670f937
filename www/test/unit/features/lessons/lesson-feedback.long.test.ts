// Each move that does not complete a task gets an explanation, and the explanation is true.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { LESSONS } from '../../../../features/lessons/lesson.ts';
import type { Frame, ServerFrame } from '../../../../generated/engine.ts';
import { given } from '../../../engine.ts';
import { goToStep, type LessonPage, openLesson, resetBrowser, startLessons } from '../../../lessons.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(startLessons);
beforeEach(resetBrowser);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** A replay changes the past, so it has a reason, but no result of a move. */
function feedbackOf({ progress }: LessonPage, isReplay = false): string {
  const { result, reason } = progress().feedback ?? {};
  expect([result, reason]).toEqual([isReplay ? null : expect.any(String), expect.any(String)]);
  return `${result ?? ''} ${reason}`.replaceAll('`', '');
}

function press(page: LessonPage, label: string): void {
  const offered = page.progress().controls.find((one) => one.label.includes(label));
  if (!offered) throw new Error(`no control says "${label}"`);
  page.act({ type: 'press', offered });
  vi.runAllTimers();
}

/** Checks the statements of a text against a frame, without the conditions that chose the text. */
function falseStatements(text: string, { servers, clients, configuration, groups }: Frame): string[] {
  const server = (id: string) => servers.find((one) => one.id === id) as ServerFrame;
  const client = (id: string) => clients.find((one) => one.id === id);
  const leaders = servers.filter(({ up, role }) => up && role === 'leader').map(({ id }) => id);
  const x = (id: string) => server(id).state.find(({ key }) => key === 'x')?.value;
  const hasMajority = (id: string) => {
    const side = groups?.find((group) => group.includes(id));
    const reached = configuration.voters.filter((one) => server(one).up && (side?.includes(one) ?? true));
    return 2 * reached.length > configuration.voters.length;
  };
  const statements: [RegExp, (first: string, second: string) => boolean][] = [
    [/(C\d)(?:'s \S+ has no answer yet| is still busy)/, (id) => client(id)?.current !== null],
    [/(C\d)'s \S+ timed out/, (id) => client(id)?.last?.outcome === 'unknown'],
    [
      /(\S+) succeeded in/,
      (pair) => servers.some(({ state }) => state.some(({ key, value }) => `${key}=${value}` === pair)),
    ],
    [/(C\d) read x=(\d+)/, (id, value) => client(id)?.last?.value === value],
    [/(S\d) (?:is still|was already|counts as a voter, but it is) down/, (id) => !server(id).up],
    [/(S\d) (?:is|was already) running/, (id) => server(id).up],
    [/(S\d) (?:still leads|leads|is the leader|has won)/, (id) => leaders.includes(id)],
    [/(S\d) is the only leader/, (id) => leaders.join() === id],
    [/There is no leader|nobody leads/, () => leaders.length === 0],
    [/leader (?:still )?reaches/, () => leaders.some(hasMajority)],
    [
      /(S\d) (?:no longer reaches|cannot reach|cannot commit now|has lost its majority)/,
      (id) => !hasMajority(id),
    ],
    [/(S\d)[^S]*lease has expired/, (id) => !server(id).leaseLeft],
    [/(S\d)[^S]*lease is still valid/, (id) => Boolean(server(id).leaseLeft)],
    [/(S\d) (?:has an|still has the) old value/, (id) => leaders.some((other) => x(other) !== x(id))],
    [
      /(S\d) has replaced (S\d), but/,
      (one, other) => server(one).term > server(other).term && x(one) === x(other),
    ],
    [/(S\d) has an entry/, (id) => server(id).lastIndex > server(id).commitIndex],
    [/all of (S\d)'s entries are committed/, (id) => server(id).lastIndex === server(id).commitIndex],
    [/(S\d) (?:counts as|is) a voter/, (id) => configuration.voters.includes(id)],
    [/(S\d) is (?:not a voter|running, but it was removed)/, (id) => !configuration.voters.includes(id)],
    [/As a learner, (S\d)/, (id) => configuration.learners.includes(id)],
    [/locks x again/, () => servers.every(({ up, twoPhase }) => !up || twoPhase?.prepared.length)],
  ];
  return statements.flatMap(([pattern, holds]) => {
    const [said, first = '', second = ''] = pattern.exec(text) ?? [];
    return said === undefined || holds(first, second) ? [] : [said];
  });
}

/** What a reader can do in the cluster, whatever the task. */
const OTHER_MOVES = ['crash S2', 'crash S1 S2 S3', 'C1 put k=1', 'heal'];

test.each(sample(LESSONS, 3))(
  '$name explains each wrong move of each task',
  { timeout: 0 },
  async ({ name }) => {
    const page = await openLesson(name);
    const { progress, act } = page;
    for (const [step, { goal }] of progress().lesson?.steps.entries() ?? []) {
      if (!goal?.isTask) continue;
      expect(goal.reasons.at(-1)?.when, 'the last reason is "otherwise"').toBeNull();
      goToStep(page, step);
      const check = (isReplay = false) => {
        if (progress().step !== step) return;
        const feedback = feedbackOf(page, isReplay);
        expect(falseStatements(feedback, page.frame()), feedback).toEqual([]);
      };
      const startOver = () => {
        act({ type: 'goTo', step });
        act({ type: 'again' });
        expect(progress().feedback).toBeNull();
      };
      for (const line of OTHER_MOVES) {
        page.dispatch(given(line));
        check();
        if (process.env.SWEEP && progress().step === step) act({ type: 'next' });
        vi.runAllTimers();
        check();
        startOver();
      }
      const pick = picker(step);
      for (const { label, replayFromUs } of progress().controls)
        for (let walks = process.env.SWEEP ? 10 : 1; walks > 0; walks--) {
          for (let moves = 0; moves < 4 && progress().step === step; moves++) {
            // A control that names the leader is gone during an election, and the reader lets time run.
            if (progress().controls.length === 0) {
              act({ type: 'next' });
              vi.runAllTimers();
            } else press(page, moves === 0 ? label : pick(progress().controls).label);
            check(replayFromUs !== null);
          }
          startOver();
        }
    }
  },
);

/** For each task with controls: its step from 1, and what it says after these controls. */
const EXPECTED: readonly (readonly [lesson: string, step: number, said: Record<string, RegExp>])[] = [
  [
    '04-commitment',
    7,
    {
      Write: /y=3 succeeded in 42 ms\. A majority stored/,
      Slow: /S1 → S2 to 80 ms\. A slow follower/,
      'Crash, Crash': /crashed S4\. The leader still reaches/,
      'Crash, Crash, Crash, Write': /no answer yet\. S1 has an entry, but no majority/,
    },
  ],
  [
    '05-repair',
    9,
    {
      Write: /succeeded.*never removed/,
      Heal: /healed.*only if an old leader/,
      'Crash, Crash': /S5 was already down\. A crash removes no entry/,
      Restart: /restarted S1\..*only adds entries/,
      'Cut off': /all of S3's entries are committed/,
    },
  ],
  [
    '11-reading',
    8,
    {
      log: /timed out\..*must be committed first/,
      ReadIndex: /timed out\..*hear from a majority/,
      Lease: /timed out\. S1's lease has expired/,
    },
  ],
  [
    '12-leases',
    7,
    {
      Lease: /C1 read x=1\. S2 is the only leader/,
      ReadIndex: /C1 read x=1\..*ignores the clock/,
      Write: /x=2 succeeded.*sees every write/,
      '+10': /forward by 10 s\..*ends its lease sooner/,
      '−10': /back by 10 s\..*not cut off/,
      'Cut off': /still have the same x/,
      'Cut off, Write, Lease': /timed out\. S2 has an old value.*expired/,
    },
  ],
  [
    '17-membership',
    9,
    {
      'Hand over': /^S1 refused.*S2 is not a voter/,
      voter: /counts as a voter, but it is down/,
      'voter, Hand over': /^S2 did not take over/,
      Restart: /removed from the configuration/,
      'learner, voter': /^S1 refused\. That learner does not have all.*still down/,
      'Restart, learner': /no vote yet/,
    },
  ],
  [
    '15-cost',
    7,
    {
      S2: /already among the fastest/,
      disks: /Most of the wait is the network/,
      batches: /A single write/,
      Write: /succeeded in 62 ms\..*fourth fastest/,
    },
  ],
  [
    '18-two-phase-commit',
    9,
    { Reboot: /locks x again/, Write: /timed out\..*cannot end the old transaction/ },
  ],
];

test.each(EXPECTED)('%s gives each control its own reason', { timeout: 0 }, async (name, step, said) => {
  const page = await openLesson(name);
  goToStep(page, step - 1);
  for (const [labels, expected] of Object.entries(said)) {
    for (const label of labels.split(', ')) press(page, label);
    expect(feedbackOf(page), labels).toMatch(expected);
    page.act({ type: 'again' });
  }
});

test('if the vote is split, the lesson on elections lets time run instead of hinting at a restart', async () => {
  const page = await openLesson('02-elections');
  goToStep(page, 6);
  for (const label of ['Crash S5', 'Crash S3']) press(page, label);
  expect(feedbackOf(page)).toContain('An election is under way');
  expect(page.progress().offered).toEqual([]);
  for (let presses = 0; presses < 3 && page.progress().step === 6; presses++) {
    page.act({ type: 'next' });
    vi.runAllTimers();
  }
  expect(page.progress().step).toBe(7);
});

test('the feedback follows the playhead and Undo', async () => {
  const page = await openLesson('04-commitment');
  goToStep(page, 6);
  const { atUs } = page.frame();
  press(page, 'Write');
  page.dispatch({ type: 'scrubbed', atUs: atUs + 5_000 });
  expect(feedbackOf(page)).toContain('has no answer yet');
  page.dispatch({ type: 'scrubbed', atUs: atUs + 100_000 });
  page.dispatch(given('crash S2'));
  expect(feedbackOf(page)).toContain('You crashed S2.');
  page.dispatch({ type: 'undoRequested' });
  expect(feedbackOf(page)).toContain('succeeded');
  page.dispatch({ type: 'scrubbed', atUs: atUs - 5_000 });
  expect(page.progress().feedback).toBeNull();
});

test('a replay is not commented on', async () => {
  const page = await openLesson('09-quorums');
  goToStep(page, 6);
  page.reduceMotion(false);
  page.act({ type: 'help' });
  page.dispatch({ type: 'ticked', atUs: page.frame().atUs + 2_000 });
  expect(page.progress()).toMatchObject({ step: 6, isChanged: true, feedback: null });
});
