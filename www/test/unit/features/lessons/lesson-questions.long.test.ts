// The questions of the lessons: their format, every option of every question, and what the page remembers of the answers.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { shortcut } from '../../../../app/shortcuts.ts';
import { fetchLesson, LESSONS, parseLesson } from '../../../../features/lessons/lesson.ts';
import type { LessonQuestion } from '../../../../features/lessons/question.ts';
import { ENGINE } from '../../../engine.ts';
import {
  browser,
  goToStep,
  type LessonPage,
  openLesson,
  resetBrowser,
  startLessons,
} from '../../../lessons.ts';

beforeAll(startLessons);
beforeEach(resetBrowser);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** The right options of each question. The engine finds them, and the explanations in the lessons are written for them. */
const ANSWERS: Readonly<Record<string, readonly string[]>> = {
  '01-consensus': ['The log of S1', 'That `x=1` is stored', 'Both succeed, and all store 3'],
  '02-elections': ['S3', 'It becomes a follower', 'Their elections all fail'],
  '03-split-votes': ['A timer starts a new term', 'S1 S2 S4 S5'],
  '04-commitment': ['S1', 'About 40 ms'],
  '05-repair': ['Entry 5, its newest', 'It refuses the entry'],
  '19-figure-7': ['S7 would vote for S3', 'S1 S2 S4 S5', 'Entry 11 Entry 12'],
  '06-figure-8': ['S3 S4', 'S1 S2 S3 S5', 'S5 overwrites it everywhere'],
  '07-partitions': ['S2', 'Still a leader', 'It is removed from both logs'],
  '08-clients': ['It tells C1 who leads', 'It writes `x=2`', 'C1 gets ok, but `y` stays 8'],
  '09-quorums': ['Yes, with S2 and S3', 'S3'],
  '10-durability': ['S2', 'None has a value'],
  '11-reading': ['The old value, 1', 'No answer'],
  '12-leases': ['It answers at once', "S1's clock back"],
  '13-transfer': ['It starts an election at once', 'S3 stays leader'],
  '14-prevote': ['S1 steps down, and S5 loses'],
  '16-snapshots': ['Entry 1 Entry 2 Entry 3 Entry 4', 'S1 sends its snapshot'],
  '17-membership': ['It waits for S2 or S3', 'It commits that, and steps down'],
  '15-cost': ['About 60 ms'],
  '18-two-phase-commit': ['S1 aborts the whole change', 'Keep waiting'],
};

/** Chooses exactly these options, and has them checked. */
function answer({ act, progress }: LessonPage, ids: readonly string[]): void {
  for (const option of progress().chosen) act({ type: 'choose', option });
  for (const option of ids) if (!progress().chosen.includes(option)) act({ type: 'choose', option });
  act({ type: 'next' });
}

/** Answers with each option alone, and then correctly. Returns the labels of the right options. */
function tryEveryOption(page: LessonPage, { subject, options }: LessonQuestion): string {
  const { act, phase, progress, frame, state } = page;
  const asked = frame().seq;
  act({ type: 'next' });
  expect([phase(), progress().reminders], 'the large button alone').toEqual(['question', 1]);
  let right: readonly string[] = [];
  for (const { id, label, until, explanation } of options) {
    answer(page, [id]);
    right = progress().verdict?.right ?? [];
    expect(progress().verdict?.result, label).toBe(right.join() === id ? 'right' : 'wrong');
    if (!right.includes(id)) expect(progress().verdict?.about, 'is explained first').toBe(id);
    act({ type: 'choose', option: id });
    expect([phase(), state().problem, frame().ended], label).toEqual(['verdict', null, false]);
    expect(frame().seq > asked, `${label} is played`).toBe(until !== null);
    const { mark, pictures } = explanation;
    if (mark) expect(pictures.join(), label).toMatch(/logs|terms/);
    act({ type: 'back' });
    expect([phase(), frame().seq]).toEqual(['question', asked]);
  }
  if (subject.kind === 'outcome') expect(right).toHaveLength(1);
  answer(page, right);
  expect(progress().verdict).toMatchObject({ result: 'right', ahead: [] });
  act({ type: 'back' });
  return options.flatMap(({ id, label }) => (right.includes(id) ? label : [])).join(' ');
}

test.each(LESSONS)('$name: the engine judges every option', { timeout: 0 }, async ({ name }) => {
  const page = await openLesson(name);
  const found: string[] = [];
  for (const [step, { question, screens }] of page.progress().lesson?.steps.entries() ?? []) {
    if (!question) continue;
    goToStep(page, step);
    expect(screens.at(-1)?.text).toMatch(/\?$/);
    found.push(tryEveryOption(page, question));
  }
  expect(found).toEqual(ANSWERS[name]);
});

describe('nothing gives the answers away', () => {
  const all = () =>
    Promise.all(LESSONS.map(async ({ name }) => ({ name, ...(await fetchLesson(name)).lesson })));

  test('not their place, nor their length', async () => {
    const asked = (await all()).flatMap(({ name, steps }) =>
      steps
        .flatMap(({ question }) => question ?? [])
        .map((question, i) => ({ ...question, right: ANSWERS[name]?.[i] })),
    );
    expect(new Set(asked.map(({ subject }) => subject.kind)).size, 'kinds').toBe(3);
    const outcomes = asked
      .filter(({ subject }) => subject.kind === 'outcome')
      .map(({ options, right }) => ({ labels: options.map(({ label }) => label), right }));
    const byLength = (labels: readonly string[]) => [...labels].sort((a, b) => a.length - b.length);
    const guesses: Readonly<Record<string, (labels: readonly string[]) => string | undefined>> = {
      first: (labels) => labels[0],
      second: (labels) => labels[1],
      last: (labels) => labels.at(-1),
      shortest: (labels) => byLength(labels)[0],
      longest: (labels) => byLength(labels).at(-1),
    };
    for (const [name, guess] of Object.entries(guesses)) {
      const share = outcomes.filter(({ labels, right }) => guess(labels) === right).length / outcomes.length;
      expect(share, `always the ${name}`).toBeLessThan(0.45);
    }
  });

  test('no task asks what its own button answers', async () => {
    const tasks = (await all()).flatMap(({ steps }) => steps.filter(({ goal }) => goal?.isTask));
    expect(tasks.map(({ title }) => title).filter((title) => /^(?!What if ).*\?$/.test(title))).toEqual([]);
  });
});

describe('an answer', () => {
  /** Figure 7, at "Who can win?". */
  async function whoCanWin(): Promise<LessonPage> {
    const page = await openLesson('19-figure-7');
    page.act({ type: 'goTo', step: 2 });
    page.expectStep(2);
    return page;
  }
  const standing = ({ frame }: LessonPage) =>
    frame().servers.flatMap(({ id, role }) => (role === 'follower' ? [] : `${id} ${role}`));

  test('has each of its mistakes played, and leaves the lesson’s run as it was', async () => {
    const page = await whoCanWin();
    const fingerprint = page.session().fingerprint();
    answer(page, ['S1', 'S5', 'S7']);
    const played: string[] = [];
    for (; page.phase() === 'verdict'; page.act({ type: 'next' })) played.push(...standing(page));
    expect(played).toEqual(['S7 candidate', 'S2 leader', 'S4 leader']);
    expect([page.progress().step, page.session().fingerprint()]).toEqual([3, fingerprint]);
  });

  test('is judged only when its trial has been played, which the reader can skip', async () => {
    const page = await whoCanWin();
    const { act, dispatch, state, phase } = page;
    page.reduceMotion(false);
    answer(page, ['S6']);
    expect([phase(), state().scene.playing, standing(page)]).toEqual(['running', true, []]);
    while (state().scene.playing) dispatch({ type: 'ticked', atUs: state().scene.atUs + 3_300 });
    expect([phase(), standing(page)]).toEqual(['verdict', ['S6 candidate']]);
    act({ type: 'next' });
    expect(phase()).toBe('running');
    act({ type: 'next' });
    expect([phase(), state().scene.playing, standing(page)]).toEqual(['verdict', false, ['S1 leader']]);
  });

  test('cannot be passed by moving the playhead, or by changing the run', async () => {
    const page = await whoCanWin();
    const { act, dispatch, phase, progress } = page;
    for (const expected of ['question', 'verdict']) {
      for (const action of [
        { type: 'scrubbed', atUs: 900_000 },
        { type: 'commandsWritten', lines: 'crash S1' },
        { type: 'scenarioApplied', text: 'raft 1\n' },
      ] as const) {
        dispatch(action);
        expect(phase()).toBe('own');
        act({ type: 'next' });
        expect([phase(), progress().step]).toEqual([expected, 2]);
      }
      answer(page, ['S6']);
    }
  });

  test('can be given with the digits and an arrow', async () => {
    const { dispatch, state, frame, progress } = await whoCanWin();
    for (const key of ['ArrowRight', ' ', '1', '2', '3', '3', '4', '5', 'ArrowRight']) {
      const action = shortcut(key, state(), frame());
      if (action) dispatch(action);
    }
    expect(progress().verdict?.result).toBe('right');
  });

  test('is about the lesson’s own run, also after a replay has changed its past', async () => {
    const page = await openLesson('19-figure-7');
    const { act, expectStep, progress, session } = page;
    const text = session().text();
    goToStep(page, (progress().lesson?.steps.length ?? 0) - 1);
    act({ type: 'goTo', step: 0 });
    expectStep(0);
    expect(session().text()).toBe(text);
  });
});

test.each([
  ['19-figure-7', 'figure-7'],
  ['06-figure-8', 'figure-8'],
])('%s ends in Ask the logs', async (name, logs) => {
  const page = await openLesson(name);
  goToStep(page, (page.progress().lesson?.steps.length ?? 0) - 1);
  expect([page.progress().lesson?.endsInLogs, page.state().scene.mode.type]).toEqual([logs, 'lesson']);
  page.act({ type: 'next' });
  expect(page.state().scene.mode).toMatchObject({ type: 'logs', logs });
  page.dispatch({ type: 'modeLeft' });
  expect(page.phase()).toBe('end');
  await vi.dynamicImportSettled();
});

describe('the score', () => {
  const SCORES = 'raft-playground.lessons-scores';
  const DONE = 'raft-playground.lessons-done';

  /** Goes through a lesson. For each of its last two questions, the reader gives these answers one after the other; none is *Tell me*. */
  async function scoreOf(...attempts: readonly (readonly string[])[]): Promise<number | undefined> {
    const page = await openLesson('02-elections');
    for (const [i, ids] of attempts.entries()) {
      goToStep(page, 4 + i);
      for (const id of ids) {
        if (id === 'tell me') page.act({ type: 'help' });
        else answer(page, [id]);
        page.act({ type: 'back' });
      }
    }
    return page.progress().scores['02-elections']?.unaided;
  }

  test('counts only first answers, and keeps the best visit', async () => {
    expect(await scoreOf(['2', '1'], ['tell me', '3'])).toBe(0);
    expect(await scoreOf(['1', '2'], ['3'])).toBe(2);
    expect(await scoreOf(['2'], ['3'])).toBe(2);
    expect(browser.stored['raft-playground.lesson-results']).toContain(
      '{"02-elections":{"unaided":2,"questions":3}}',
    );
  });

  test('is missing for lessons that were completed without one, which stay completed', async () => {
    browser.stored[DONE] = JSON.stringify(LESSONS.map(({ name }) => name));
    const before = browser.stored[DONE];
    const page = await openLesson('02-elections');
    expect(page.progress()).toMatchObject({ completed: JSON.parse(before), step: 0 });
    page.act({ type: 'goTo', step: 99 });
    vi.runAllTimers();
    expect([page.progress().scores, browser.stored[DONE]]).toEqual([{}, before]);
  });

  test.each(['{', '7', '"text"', '[null]', '{"02-elections":{"unaided":"all"}}'])(
    'begins anew if the storage holds %s',
    async (stored) => {
      browser.stored[SCORES] = stored;
      expect(await scoreOf(['1'])).toBe(1);
    },
  );
});

describe('the format', () => {
  const LESSON = `# A title
3 min
read [a paper, §1](https://example.org/paper)

## First

Who can win?

ask servers: leader IT
try crash S1; heal
until IT has its answers: at 50ms
show logs

option S3 S2
try 20ms timeout IT
mark IT
IT is first.

option S1
It is down.

## Second

What follows?

ask outcome

option Nothing: no-leader
No.

option A leader: leaders 1+
Yes.

## Last

Done.
`;

  test('gives each option its own commands and explanation', () => {
    const [first, second] = parseLesson(LESSON).steps;
    expect(first?.question?.options.map(({ id, paragraph }) => `${id} ${paragraph}`)).toEqual([
      'S1 1',
      'S2 0',
      'S3 0',
    ]);
    expect(first?.question?.options[1]).toMatchObject({
      tried: [
        { atUs: null, lines: 'crash S1\nheal' },
        { atUs: 20_000, lines: 'timeout S2' },
      ],
      until: { text: 'S2 has its answers' },
      explanation: { text: 'S2 is first.', pictures: ['logs'] },
    });
    expect(second).toMatchObject({ goal: null, screens: [{ pictures: ['cluster'] }] });
    expect(second?.question?.options[1]).toMatchObject({
      id: '2',
      label: 'A leader',
      tried: [],
      until: null,
    });
  });

  test('reads its words as text in a step without a question', () => {
    const texts = ['ask the leader.', 'try again.', 'option one is best.', 'Then you ask outcome'];
    const { steps } = parseLesson(LESSON.replace('Done.', texts.join('\n\n').replace('you ', 'you\n')));
    expect(steps.at(-1)?.screens.map(({ text }) => text)).toEqual(texts);
  });

  test.each([
    ['leader IT', 'leeder IT', 'line 9: there is no condition "leeder"'],
    ['servers: leader IT', 'entries of S1: removed IT on S1', 'line 14: expected indexes such as "2 3"'],
    ['option S1', 'option one', 'line 19: expected servers such as "S1 S2"'],
    ['option S1', 'option S2', 'line 9: a question needs at least two options, and each only once'],
    ['It is down.', '', 'line 19: an option needs a paragraph'],
    ['It is down.', 'It is down.\n\nFor good.', 'line 22: expected "option"'],
    ['show logs', 'A text.', 'line 12: expected "option"'],
    ['try 20ms timeout IT', 'until then: at 9ms', 'line 15: a question can have only one "until"'],
    ['until IT has its answers: at 50ms', '', 'line 14: a question with "try" needs "until"'],
    ['Nothing: no-leader', 'Nothing', 'line 28: expected LABEL: CONDITION'],
    [
      'Nothing:',
      `${'x'.repeat(33)}:`,
      'line 28: a label can have at most 32 characters, but this one has 33',
    ],
    ['What follows?', 'until x: split\nWhat follows?', 'line 22: a step with "ask" has no "task"'],
    [
      '## Second',
      '## Task\ntask x: split\nbutton A: heal\nDo it.\n## Second',
      'line 26: a question must come before',
    ],
    ['## Last\n\nDone.', '', 'line 22: the last step cannot have a question'],
  ])('names the problem if %j is replaced by %j', (right, put, says) => {
    expect(() => parseLesson(LESSON.replace(right, put))).toThrow(says);
  });
});

test('the reads that lesson 11 compares differ only in what the leader does', () => {
  const session = ENGINE.open(readFileSync('lessons/11-reading/scenario.raft', 'utf8'));
  session.seek(699_000);
  const reads = session.lanes(400_000, 699_000).ops;
  const roundTrips = reads.map(({ invokedUs, returnedUs }) =>
    Math.round(((returnedUs ?? 0) - invokedUs) / 20_000),
  );
  expect(roundTrips).toEqual([2, 2, 1]);
});
