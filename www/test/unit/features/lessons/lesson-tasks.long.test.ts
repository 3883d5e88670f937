// Every lesson runs to its end with the real engine, in several ways that a reader may choose.

import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { shortcut } from '../../../../app/shortcuts.ts';
import { LESSONS, type Lesson } from '../../../../features/lessons/lesson.ts';
import type { OfferedCommand } from '../../../../features/lessons/progress.ts';
import { DEFAULT_SPEED, SPEEDS } from '../../../../stage/scene/speed.ts';
import { commandsOf, given } from '../../../engine.ts';
import {
  goBack,
  goToStep,
  type LessonPage,
  openLesson,
  reopenLesson,
  resetBrowser,
  startLessons,
} from '../../../lessons.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(startLessons);
beforeEach(resetBrowser);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/**
 * How long a lesson takes, in minutes: to read it at 200 words a minute and look for ten seconds at each step, to see it run at the page’s
 * speed, half a minute for each task with ten seconds more for each of its buttons, and half a minute for each question.
 */
function minutesOf({ steps }: Lesson, ranUs: number): number {
  const goals = steps.flatMap(({ goal }) => goal ?? []);
  const words = [
    ...steps.flatMap(({ title, screens }) => [title, ...screens.map(({ text }) => text)]),
    ...goals.map(({ text }) => text),
  ];
  const tasks = goals.filter(({ isTask }) => isTask);
  const buttons = tasks.reduce((sum, task) => sum + task.buttons.length, 0);
  const seconds =
    ranUs / 1e6 / (SPEEDS[DEFAULT_SPEED] ?? 1) +
    steps.length * 10 +
    (tasks.length + steps.filter(({ question }) => question).length) * 30 +
    buttons * 10;
  return Math.round(words.join(' ').split(/\s+/).length / 200 + seconds / 60);
}

/** Describes a run in which a step does not end. */
function stateOf({ frame, state, progress }: LessonPage): string {
  const { atUs, servers, clients, violations } = frame();
  const logs = servers.map(
    ({ id, up, role, term, commitIndex, log }) =>
      `${id} ${up ? role : 'down'} term ${term} committed ${commitIndex}: ${log.map((one) => `${one.term}:${one.text}`).join(' ')}`,
  );
  const offered = progress().offered.map(({ label }) => label);
  const found = violations.map(({ property }) => property);
  const last = clients.map((one) => `${one.id} ${one.current?.text} ${one.last?.text} ${one.last?.outcome}`);
  return [`at ${atUs / 1000} ms`, ...logs, ...last, `${found} offered: ${offered}`, state().problem].join(
    '\n',
  );
}

/** Presses *Let time run* until the step is complete. */
function letTimeRun(page: LessonPage, step: number): void {
  for (let times = 0; times < 20 && page.progress().step === step; times++) {
    page.act({ type: 'next' });
    vi.runAllTimers();
  }
  if (page.progress().step === step) throw new Error(`step ${step + 1} never ends\n${stateOf(page)}`);
}

/** Each mark of the current step points at an entry. shown.long.test.ts looks for them in the picture. */
function expectMarksToPoint({ progress, frame }: LessonPage): void {
  const { lesson, step } = progress();
  for (const { mark, pictures, text } of lesson?.steps[step]?.screens ?? []) {
    if (mark === null) continue;
    expect(pictures.join(), text).toMatch(/logs|terms/);
    expect(
      frame().servers.some(({ id, log }) => log.some((entry) => mark(id, entry))),
      text,
    ).toBe(true);
  }
}

/** A sequence diagram that ended earlier would show other roles than the cluster beside it. */
function expectOneMoment({ progress, frame }: LessonPage): void {
  const { lesson, step } = progress();
  for (const { pictures, follow, text } of lesson?.steps[step]?.screens ?? [])
    if (pictures.includes('cluster') && pictures.includes('sequence') && follow && 'toUs' in follow)
      expect(frame().atUs - follow.toUs, text).toBeLessThan(1_000);
}

describe.each(LESSONS)('$name', ({ name, steps }) => {
  test('the condition of each step occurs in the lesson’s run, forwards and backwards, with its marked entries', {
    timeout: 0,
  }, async () => {
    const page = await openLesson(name);
    const { progress, frame, session } = page;
    const marks: { atUs: number; seq: number; fingerprint: string }[] = [];
    const { atUs: firstUs } = frame();
    let ranUs = 0;
    for (let step = 0; step < steps - 1; step++) {
      const { atUs, seq } = frame();
      marks.push({ atUs, seq, fingerprint: session().fingerprint() });
      expectMarksToPoint(page);
      expectOneMoment(page);
      goToStep(page, step + 1);
      ranUs = Math.max(ranUs, frame().atUs - firstUs);
    }
    expectMarksToPoint(page);
    const { lesson, completed } = progress();
    expect(completed).toEqual([]);
    expect(lesson?.minutes, 'how long it takes').toBe(lesson && minutesOf(lesson, ranUs));
    for (let step = steps - 2; step >= 0; step--) {
      goBack(page);
      const { atUs, seq } = frame();
      expect((marks[step]?.atUs ?? 0) - atUs, `back at step ${step + 1}`).toBeLessThanOrEqual(1);
      expect(seq, `back at step ${step + 1}`).toBe(marks[step]?.seq);
      expect(session().fingerprint(), `back at step ${step + 1}`).toBe(marks[step]?.fingerprint);
    }
    const later = await reopenLesson(name);
    later.act({ type: 'next' });
    expect(later.progress().completed).toEqual([name]);
  });
});

describe.each(sample(LESSONS, 16))('$name', ({ name, steps }) => {
  test('the large button leads to the end, with a choice at each question', { timeout: 0 }, async () => {
    const page = await openLesson(name);
    const { act, phase, progress, state } = page;
    for (let presses = 0; presses < 80 && phase() !== 'end'; presses++) {
      const [offered, ...others] = phase() === 'task' ? progress().offered : [];
      expect(others, 'buttons that the page would not show').toEqual([]);
      const option = progress().lesson?.steps[progress().step]?.question?.options[0]?.id;
      if (phase() === 'question' && option) act({ type: 'choose', option });
      act(offered ? { type: 'press', offered } : { type: 'next' });
      vi.runAllTimers();
      expect(state().problem).toBeNull();
      if (state().scene.mode.type === 'logs') page.dispatch({ type: 'modeLeft' }); // some lessons end there
    }
    expect(phase(), stateOf(page)).toBe('end');
    expect(progress().step).toBe(steps - 1);
  });
});

/**
 * Other solutions of the tasks. Each line is a command, after the time since the previous one in ms, or `@` and a time of the run. The
 * number is the step of the task, from 1.
 */
const OTHER_SOLUTIONS: readonly (readonly [lesson: string, step: number, solution: string])[] = [
  ['01-consensus', 8, 'C2 put colour=blue via S4'],
  ['01-consensus', 8, 'C1 del x'],
  ['01-consensus', 9, 'power-off S2 S3; C2 put k=v'],
  ['01-consensus', 9, 'partition S1 S2 S3 | S4 S5; C2 del x'],
  ['01-consensus', 9, 'pause S4 S5; +100 C1 put a=b'],
  ['01-consensus', 9, 'crash S1 S2; +400 C1 put a=b'],
  ['02-elections', 7, 'timeout S1'],
  ['02-elections', 7, 'power-off S3'],
  ['02-elections', 7, 'pause S3'],
  ['02-elections', 7, 'partition S3 | S1 S2 S4 S5'],
  ['03-split-votes', 6, 'set election-timeout 250ms; +200 power-off S3'],
  ['03-split-votes', 6, 'partition S1 | S2 | S3 | S4 | S5; crash S3'],
  ['03-split-votes', 6, 'set election-timeout 200ms; crash S3'],
  ['04-commitment', 7, 'partition S1 C1 | S2 S3 S4 S5; C1 put note=1 via S1'],
  ['04-commitment', 7, 'pause S2 S3 S4; C1 del x'],
  ['05-repair', 9, 'restart S1; +100 partition S3 S2 C1 | S1 S4 S5; C1 put q=1 via S3; +600 heal'],
  [
    '06-figure-8',
    9,
    '@500 off own-term-commit; @545 crash S1; @565 heal; @585 restart S5; @605 timeout S5; @645 timeout S5; @700 restart S1',
  ],
  ['19-figure-7', 9, '@200 timeout S2'],
  ['07-partitions', 8, 'partition S4 S5 | S1 S2 S3'],
  ['08-clients', 9, 'cut S1->C1; C1 put note=1 via S1 within 250ms'],
  ['09-quorums', 7, '@318 off election-majority; @320 timeout S4'],
  [
    '10-durability',
    10,
    'set fsync 1s; off synced-ack; off synced-own-copy; +50 C1 put w=1; +100 power-off S1 S2 S3; +50 power-on S1 S2 S3',
  ],
  ['11-reading', 8, 'C2 get x stale via S1'],
  [
    '12-leases',
    7,
    'set drift S2 -50%; +100 partition S2 C1 | S1 S3 C2; +210 timeout S1; +15 C2 put x=5 via S1; +20 C1 get x lease via S2',
  ],
  ['13-transfer', 5, 'transfer S3->S1'],
  ['14-prevote', 5, 'set pre-vote on; partition S4 | S1 S2 S3 S5; +500 heal'],
  [
    '14-prevote',
    5,
    'partition S4 | S1 S2 S3 S5; +500 set pre-vote on; +300 heal; +600 partition S4 | S1 S2 S3 S5; +600 heal',
  ],
  ['16-snapshots', 5, 'partition S2 | S1 S3; C1 put k=1; +100 snapshot S1; +50 heal'],
  ['17-membership', 9, 'restart S3; +100 add S3'],
  ['15-cost', 7, 'set latency 5ms; C2 put fast=yes'],
  ['18-two-phase-commit', 9, 'power-on S1'],
];

test('Do it for me adds the new voter as a learner first', async () => {
  const page = await openLesson('17-membership');
  goToStep(page, 9);
  expect(page.session().text()).toMatch(/restart S2\n.* learner S2\n.* add S2\n/);
});

/** Gives the commands of a solution at their times. */
function solve({ dispatch, state }: LessonPage, solution: string): void {
  for (const part of solution.split('; ')) {
    const [, sign, ms, line = ''] = /^(?:([+@])(\d+) )?(.+)$/.exec(part) ?? [];
    if (sign !== undefined)
      dispatch({ type: 'scrubbed', atUs: Number(ms) * 1000 + (sign === '+' ? state().scene.atUs : 0) });
    dispatch(given(line));
  }
}

describe('a task is complete when its goal is reached, no matter how', () => {
  test.each(sample(OTHER_SOLUTIONS, 8))('%s, step %i: %s', { timeout: 0 }, async (name, step, solution) => {
    const page = await openLesson(name);
    goToStep(page, step - 1);
    expect(page.progress().lesson?.steps[step - 1]?.goal?.isTask, 'is a task').toBe(true);
    solve(page, solution);
    expect(page.state().problem).toBeNull();
    letTimeRun(page, step - 1);
    expect(page.progress().step).toBe(step);
  });

  test('every task has another solution', () => {
    expect(new Set(OTHER_SOLUTIONS.map(([name]) => name))).toEqual(new Set(LESSONS.map(({ name }) => name)));
  });

  test('while time runs, and while it is paused', async () => {
    for (const reducesMotion of [true, false]) {
      const page = await openLesson('01-consensus');
      goToStep(page, 7);
      page.reduceMotion(reducesMotion);
      page.dispatch(given('C2 put a=1'));
      expect(page.state().scene.playing).toBe(!reducesMotion);
      for (let ms = 1; ms < 400 && page.progress().step === 7; ms++) {
        const atUs = page.state().scene.atUs + 1000;
        page.dispatch(page.state().scene.playing ? { type: 'ticked', atUs } : { type: 'scrubbed', atUs });
      }
      expect(page.progress().step).toBe(8);
    }
  });

  test('by a shortcut, a gesture in the cluster, and the editor', async () => {
    const page = await openLesson('01-consensus');
    const { dispatch, state, frame, session, progress } = page;
    goToStep(page, 7);
    const write = shortcut('a', state(), frame());
    if (write) dispatch(write);
    letTimeRun(page, 7);
    dispatch({ type: 'partitionConfirmed', commands: commandsOf('partition S2 S4 | S1 S3 S5') });
    const text = `${session().text()}@${frame().atUs + 1000}us C2 put typed=yes\n`;
    dispatch({ type: 'scenarioApplied', text, isDraft: true });
    expect(progress()).toMatchObject({ step: 8, isOriginalRun: true });
    letTimeRun(page, 8);
    expect(progress().step).toBe(9);
  });
});

describe('a task with controls', () => {
  async function afterPressing(...labels: string[]): Promise<LessonPage> {
    const page = await openLesson('12-leases');
    goToStep(page, 6);
    for (const label of labels) {
      const offered = page.progress().controls.find((one) => one.label.includes(label));
      if (!offered) throw new Error(`no control says "${label}"`);
      page.act({ type: 'press', offered });
      vi.runAllTimers();
    }
    return page;
  }

  test('is solved with its controls alone', async () => {
    (await afterPressing('Cut off', 'Write', '−10', 'Lease')).expectStep(7);
  });

  test.each(
    sample(
      [
        ['Write', 'Cut off', '−10', 'Lease'],
        ['Cut off', 'Write', '+10', 'Lease'],
        ['Cut off', 'Write', '−10', 'ReadIndex'],
        ['−10', 'Lease', 'Write', 'Lease'],
        ['+10', '+10', 'Cut off', 'Cut off'],
      ],
      5,
    ),
  )('is solved by its hints after %s, %s, %s, %s', async (...labels) => {
    const page = await afterPressing(...labels);
    page.expectStep(6);
    for (let moves = 0; moves < 10 && page.progress().step === 6; moves++) {
      const [offered] = page.progress().offered;
      page.act(offered ? { type: 'press', offered } : { type: 'next' });
      vi.runAllTimers();
    }
    expect(page.progress().step, stateOf(page)).toBe(7);
  });
});

/** For each task whose move the reader has to find: its step from 1, the controls that solve it, and those that do not help. */
const PUZZLES: readonly (readonly [lesson: string, step: number, solution: string[], useless: string[]])[] = [
  ['04-commitment', 7, ['Crash', 'Crash', 'Crash', 'Write'], ['Slow', 'Write', 'Crash', 'Crash', 'Write']],
  ['05-repair', 9, ['Cut off', 'Write', 'Heal'], ['Write', 'Heal', 'Restart', 'Crash', 'Write', 'Restart']],
  ['01-consensus', 9, ['Crash', 'Crash', 'Write'], ['Write', 'Crash', 'Write', 'Crash', 'Crash', 'Write']],
  ['02-elections', 7, ['Crash S3'], ['Crash S5', 'Crash S4', 'Restart']],
  ['07-partitions', 8, ['S4 and'], ['S5 and S3', 'Heal']],
  ['09-quorums', 7, ['Two votes'], ['twice', 'disk']],
  ['08-clients', 9, ['replies'], ['requests', 'copies']],
  ['08-clients', 10, ['sessions'], ['crashes', 'restart']],
  ['06-figure-8', 9, ['drop x=4'], ['Break the rule', 'Keep the rule']],
  ['11-reading', 8, ['Leader alone'], ['log', 'ReadIndex', 'Lease']],
  ['17-membership', 9, ['Restart', 'learner', 'voter'], ['Hand over', 'voter', 'learner']],
  ['15-cost', 7, ['S5', 'Write'], ['S2', 'disks', 'batches', 'Write']],
  ['18-two-phase-commit', 9, ['Restart S1'], ['Reboot', 'Write']],
];

describe.each(sample(PUZZLES, 3))('the task of %s', (name, step, solution, useless) => {
  async function atTask(): Promise<LessonPage> {
    const page = await openLesson(name);
    goToStep(page, step - 1);
    return page;
  }

  function press(page: LessonPage, offered: OfferedCommand | undefined): void {
    page.act(offered ? { type: 'press', offered } : { type: 'next' });
    vi.runAllTimers();
    expect(page.state().problem).toBeNull();
  }

  function pressAll(page: LessonPage, labels: readonly string[]): void {
    for (const label of labels) {
      const offered = page.progress().controls.find((one) => one.label.includes(label));
      if (!offered) throw new Error(`no control says "${label}"`);
      press(page, offered);
    }
  }

  function expectHintsToSolve(page: LessonPage, after: string): void {
    for (let moves = 0; moves < 16 && page.progress().step < step; moves++)
      press(page, page.progress().offered[0]);
    expect(page.progress().step, `after ${after}\n${stateOf(page)}`).toBe(step);
  }

  test('is solved with its controls alone', async () => {
    const page = await atTask();
    pressAll(page, solution);
    letTimeRun(page, step - 1);
    expect(page.progress().step).toBe(step);
  });

  test('is not solved by the other controls, and its hints lead on from any moves', {
    timeout: 0,
  }, async () => {
    const page = await atTask();
    pressAll(page, useless);
    page.expectStep(step - 1);
    expectHintsToSolve(page, useless.join());
    for (let seed = 0; seed < (process.env.SWEEP ? 25 : 1); seed++) {
      page.act({ type: 'goTo', step: step - 1 });
      page.act({ type: 'again' });
      page.expectStep(step - 1);
      const pick = picker(seed);
      const pressed: string[] = [];
      while (pressed.length < 4 && page.progress().step < step) {
        // A control that names the leader is gone during an election, and the reader lets time run.
        const { controls } = page.progress();
        const offered = controls.length > 0 ? pick(controls) : undefined;
        pressed.push(offered?.label ?? 'Let time run');
        press(page, offered);
      }
      expectHintsToSolve(page, pressed.join());
    }
  });
});
