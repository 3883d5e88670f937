// The format of lessons, their conditions, and how a lesson runs. lesson-tasks.long.test.ts plays every lesson to its end.

import '../../../../diagrams/appearance/all-layers.ts';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { layerDrawings } from '../../../../diagrams/appearance/layers.ts';
import { isPictureName, layersAfter } from '../../../../diagrams/show.ts';
import { firstDifferenceUs, withCommands } from '../../../../features/lessons/controller/original-run.ts';
import { StepEvents } from '../../../../features/lessons/controller/step-events.ts';
import { fetchLesson, LESSONS, parseLesson } from '../../../../features/lessons/lesson.ts';
import type { Frame } from '../../../../generated/engine.ts';
import { parseCondition } from '../../../../run/conditions/conditions.ts';
import { Since } from '../../../../run/conditions/since.ts';
import { SCENARIOS } from '../../../../run/scenario/catalog-titles.ts';
import { RULE_GROUPS } from '../../../../run/scenario/rules.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { aLog } from '../../../frames.ts';
import { EVENING_LESSONS } from '../../../lessons.ts';

beforeAll(startEngine);

test('the list agrees with the text of every lesson', async () => {
  expect(LESSONS.map(({ name }) => name).sort()).toEqual(
    readdirSync('lessons').filter((name) => existsSync(`lessons/${name}/lesson.md`)),
  );
  for (const { name, title, minutes, steps } of LESSONS) {
    const { lesson, scenario } = await fetchLesson(name);
    expect(lesson).toMatchObject({ title, minutes });
    expect(lesson.steps, name).toHaveLength(steps);
    expect(scenario).toContain(`\ntitle ${title}\n`);
    expect(lesson.steps.at(-2)?.goal?.isTask, `${name} ends with a task`).toBe(true);
    expect(
      lesson.steps.some(({ question }) => question),
      `${name} asks a question`,
    ).toBe(true);
  }
});

test('who may be elected comes before Figure 8', () => {
  const names = LESSONS.map(({ name }) => name);
  expect(names.indexOf('09-quorums')).toBeLessThan(names.indexOf('06-figure-8'));
});

// Links name a step by its number, so new steps go at the end. A score counts the questions. In the file, `?` marks a question and `!` a task.
test('each released lesson keeps its name, and its steps, questions and tasks keep their places', async () => {
  const released: Record<string, string[]> = JSON.parse(
    readFileSync('www/test/released-lessons.json', 'utf8'),
  );
  for (const [name, steps] of Object.entries(released)) {
    const { lesson } = await fetchLesson(name);
    const found = lesson.steps.map(
      ({ title, question, goal }) => `${question ? '? ' : ''}${goal?.isTask ? '! ' : ''}${title}`,
    );
    expect(found.slice(0, steps.length), name).toEqual(steps);
  }
});

// lessons.spec.ts measures the positions.
test.each(LESSONS)('$name keeps one arrangement of the cluster', async ({ name }) => {
  const { lesson } = await fetchLesson(name);
  const arrangements = new Set<string>();
  for (const { screens, question } of lesson.steps) {
    const explanations = question?.options.map(({ explanation }) => explanation) ?? [];
    for (const { pictures, hidden, isBesideRaft } of [...screens, ...explanations]) {
      if (!pictures.includes('cluster')) continue;
      const layers = layersAfter('cluster', pictures);
      const arrangement = {
        isAlone: pictures.filter(isPictureName).length === 1 && !isBesideRaft,
        room: layerDrawings(layers, []).flatMap(({ room }) => room ?? []),
        hasRoles: !hidden.includes('roles'),
        // This cluster grows from three servers to nine, which need the clients' room.
        hasClients: name === '15-cost' || !hidden.includes('clients'),
      };
      arrangements.add(JSON.stringify(arrangement));
    }
  }
  expect([...arrangements]).toHaveLength(1);
});

describe.each(EVENING_LESSONS)('%s is part of the evening', (name) => {
  test('so it asks a question within three screens, and each of its tasks has moves to choose from', async () => {
    const { steps } = (await fetchLesson(name)).lesson;
    const first = steps.findIndex(({ question }) => question);
    expect(steps.slice(0, first + 1).flatMap(({ screens }) => screens).length).toBeLessThanOrEqual(3);
    expect(steps.filter(({ goal }) => goal?.isTask && goal.controls.length === 0)).toEqual([]);
  });

  test('so it changes its second diagram at most three times', async () => {
    const { steps } = (await fetchLesson(name)).lesson;
    const diagrams = steps
      .flatMap(({ screens }) => screens)
      .map(({ pictures }) => pictures.filter(isPictureName).find((one) => one !== 'cluster'));
    expect(diagrams.filter((one, i) => i > 0 && one !== diagrams[i - 1]).length).toBeLessThanOrEqual(3);
  });
});

test('lessons name rules by the labels that the page shows', async () => {
  const labels = RULE_GROUPS.flatMap(({ items }) => items.map(({ label }) => label));
  for (const { name } of LESSONS) {
    const { lesson } = await fetchLesson(name);
    const quoted = lesson.steps
      .flatMap(({ screens }) => screens)
      .flatMap(({ text }) => text.match(/(?<=“)[^”]+/g) ?? []);
    for (const label of quoted) expect(labels, name).toContain(label);
  }
});

const LESSON = `# A title
3 min
read [a paper, §1](https://example.org/paper)

## First
One line
until its end.

show cluster logs
mark S1 2..3, x=1
Another one.

until somebody leads: leaders 1+

## Second
task it is down: down on S1
button Crash LEADER: crash LEADER; C1 put x=1 when leaders 1+
replay 20ms Without a rule: off one-vote
Do it.

## Last
Done.
`;

test('a lesson’s text is parsed completely', () => {
  const { title, minutes, reading, steps } = parseLesson(LESSON);
  expect([title, minutes, reading]).toEqual(['A title', 3, [['a paper, §1', 'https://example.org/paper']]]);
  expect(steps.map((step) => step.title)).toEqual(['First', 'Second', 'Last']);
  expect(steps.flatMap(({ screens }) => screens).slice(0, 3)).toMatchObject([
    { text: 'One line until its end.', pictures: ['cluster'], mark: null, nextIndexOf: [] },
    { text: 'Another one.', pictures: ['cluster', 'logs'], mark: expect.any(Function), nextIndexOf: [] },
    { text: 'Do it.', pictures: ['cluster', 'logs'], mark: null, nextIndexOf: [] },
  ]);
  const marked = (server: string) =>
    aLog('1:no-op 1:y=1 1:y=2 1:y=3 1:x=1')
      .filter((entry) => steps[0]?.screens[1]?.mark?.(server, entry))
      .map(({ text }) => text);
  expect([marked('S1'), marked('S2')]).toEqual([['y=1', 'y=2', 'x=1'], ['x=1']]);
  expect(steps[0]?.goal).toMatchObject({ text: 'somebody leads', isTask: false, buttons: [] });
  expect(steps[1]?.goal?.buttons).toEqual([
    {
      label: 'Crash LEADER',
      command: 'crash LEADER\nC1 put x=1',
      when: expect.any(Function),
      replayFromUs: null,
    },
    { label: 'Without a rule', command: 'off one-vote', when: null, replayFromUs: 20_000 },
  ]);
  expect(steps[2]?.goal).toBeNull();
});

test('hide lasts, follow lasts until the next show, and a claim is for one paragraph', () => {
  const lines = 'show cluster disks sequence\nhide timers\nfollow C1 2\nclaim split';
  const { steps } = parseLesson(
    LESSON.replace('show cluster logs', lines).replace('Done.', 'show compare\nfollow the leader.'),
  );
  expect(steps.flatMap(({ screens }) => screens)).toMatchObject([
    { hidden: [], follow: null, claim: null },
    { hidden: ['timers'], follow: { client: 'C1', nth: 2 }, claim: { text: 'split' } },
    { hidden: ['timers'], follow: { client: 'C1', nth: 2 }, claim: null },
    { hidden: ['timers'], follow: null, text: 'follow the leader.' },
  ]);
});

test('hide takes names, and beside lasts until the next show', () => {
  const { steps } = parseLesson(
    LESSON.replace('show cluster logs', 'hide S4 timers C2\nbeside raft').replace(
      'Done.',
      'show cluster\nbeside raft lies Paxos.',
    ),
  );
  expect(steps.flatMap(({ screens }) => screens)).toMatchObject([
    { hidden: [], isBesideRaft: false },
    { hidden: ['S4', 'timers', 'C2'], isBesideRaft: true },
    { isBesideRaft: true },
    { isBesideRaft: false, text: 'beside raft lies Paxos.' },
  ]);
});

test.each([
  ['# A title', 'A title', 'line 1: expected "# TITLE"'],
  ['3 min', '', 'line 1: a lesson needs a title, a length'],
  ['3 min', 'three min', 'line 2: expected "# TITLE", "N min"'],
  ['https://example', 'http://example', 'line 3: expected'],
  ['until somebody leads: leaders 1+', 'until leader', 'line 13: expected WORDS: CONDITION'],
  ['until somebody leads: leaders 1+', 'until x: leeder', 'line 13: there is no condition "leeder"'],
  [
    'until somebody leads: leaders 1+',
    'until x: term',
    'line 13: expected a number such as 3 or 3+, found ""',
  ],
  ['until somebody leads: leaders 1+', 'until x: at 3', 'line 13: expected a time such as 600ms, found "3"'],
  [
    'until somebody leads: leaders 1+',
    'until a: leader\nuntil b: leader',
    'line 14: a step can have only one "until" or "task"',
  ],
  ['task it is down: down on S1', '', 'line 15: a task needs at least one "button" or "replay"'],
  ['button Crash LEADER: ', 'button ', 'line 17: expected LABEL: COMMAND'],
  ['when leaders 1+', 'when leeder', 'line 17: there is no condition "leeder"'],
  ['replay 20ms ', 'replay ', 'line 18: expected "button LABEL: COMMAND" or "replay 500ms LABEL: COMMAND"'],
  ['cluster logs', 'logs reads', 'line 9: expected "cluster", one other picture'],
  ['show cluster logs', 'hide servers', 'line 9: expected "nothing", or any of timers'],
  ['show cluster logs', 'follow 9ms..2ms', 'line 9: expected an operation'],
  ['show cluster logs', 'claim leeder', 'line 9: there is no condition "leeder"'],
  ['show cluster logs', 'control Heal: heal', 'line 5: only a task can have a "control"'],
  ['show cluster logs', 'explain split: No.', 'line 5: only a task can have "explain"'],
  ['Do it.', 'explain did: No.', 'line 19: expected words of a command'],
  ['Do it.', `explain otherwise: ${'x'.repeat(111)}`, 'line 19: a reason can have at most 110 characters'],
  ['show cluster logs', 'suppose 9ms..2ms heal', 'line 9: expected times and a command'],
  ['2..3', '2-3', 'line 10: expected servers or entries'],
  [
    'Another one.',
    'x'.repeat(131),
    'line 11: a paragraph can have at most 130 characters, but this one has 131',
  ],
  ['Done.', '', 'line 21: a step needs a paragraph'],
  ['Done.', '\nuntil x: leader', 'line 21: the last step cannot have "until" or "task"'],
])('the error for a text with %j replaced by %j names the problem', (right, put, says) => {
  expect(() => parseLesson(LESSON.replace(right, put))).toThrow(says);
});

describe('conditions', () => {
  /** Checks conditions at a time of a run, for a step that began at `fromMs`. */
  function at(text: string, ms: number, fromMs = 0) {
    const session = ENGINE.open(text);
    session.playTo(fromMs * 1000, 10_000);
    const start: Frame = session.frame(1, 64);
    session.playTo(ms * 1000, 10_000);
    const frame = session.frame(1, 64);
    const since = new Since(start);
    for (const event of session.events(start.seq, frame.seq - start.seq)) since.add(event);
    return (words: string) => parseCondition(words).holds({ session, frame, start, since });
  }

  test('are checked for a cluster that has lost its leader', () => {
    const is = at(
      'raft 1\nservers 3\nclients 2\nset pre-vote on\n@0ms timeout S1\n@200ms C1 put x=1\n@400ms crash S1\n@401ms partition S2 | S3\n@402ms C2 get x',
      410,
    );
    for (const so of [
      'no-leader',
      'no-violation',
      'no-state y',
      'crashed 1',
      'crashed 0+',
      'down on S1',
      'some down',
      'up',
      'up on S2 S3',
      'role follower',
      'some role follower',
      'term 1',
      'term 1+ on S1 S2',
      'committed 1+',
      'entries 2',
      'synced 2',
      'state x=1 on S2 S3',
      'log 1 1',
      'entry x=1',
      'voted-for S1',
      'voters S1 S2 S3',
      'C1 ok',
      'C2 waiting',
      'split',
      'setting pre-vote on',
      'at 410ms',
      'seen Crashed',
      'seen Crashed on S1',
      'seen RequestVote on S1',
      'seen VoteGranted on S3',
      'seen Request on C1',
      'no-leader and split',
      'snapshot 0',
    ])
      expect(is(so), so).toBe(true);
    for (const not of [
      'leader S1',
      'leaders 1+',
      'crashed 2+',
      'down on S1 S2',
      'up on S1',
      'role leader',
      'some role candidate',
      'term 2+',
      'committed 3+',
      'state x=2',
      'log 1',
      'log empty',
      'entry x=2',
      'C1 unknown',
      'C2 ok',
      'C1 read 1',
      'whole',
      'setting check-quorum on',
      'at 411ms',
      'seen Crashed on S2',
      'seen Truncated',
      'violation ElectionSafety',
      'not-linearizable',
      'leaders 1+ and split',
      'some blocked',
      'voters S1 S2',
      'C9 ok',
    ])
      expect(is(not), not).toBe(false);
  });

  test('on all running servers do not hold if no server runs', () => {
    const dark = at('raft 1\nservers 3\n@0ms timeout S1\n@200ms crash S1 S2 S3', 210);
    for (const not of ['up', 'role follower', 'term 1', 'snapshot 0', 'state x=1 on S9'])
      expect(dark(not), not).toBe(false);
    for (const so of ['down', 'term 1 on S1 S2 S3', 'no-leader', 'crashed 3'])
      expect(dark(so), so).toBe(true);
  });

  test('cover partitions, pauses and clients', () => {
    const two = at(
      'raft 1\nservers 3\nclients 1\n@0ms timeout S1\n@100ms C1 put x=1\n@200ms C1 get x\n@500ms partition S1 | S2 S3\n@600ms timeout S2\n@880ms pause S3\n@900ms end',
      900,
    );
    for (const so of ['leaders 2', 'leader S2', 'C1 read 1', 'seen Paused on S3'])
      expect(two(so), so).toBe(true);
    const stale = at(readFileSync('scenarios/stale-read.raft', 'utf8'), 860);
    expect(stale('not-linearizable and C2 read 1')).toBe(true);
    const blocks = at(readFileSync('scenarios/two-phase-commit-blocks.raft', 'utf8'), 2_000);
    expect(blocks('blocked on S2 S3 S4 S5 and seen Prepare on S1')).toBe(true);
    const broken = at('raft 1;servers 3;off one-vote\n@100ms timeout S1\n@101ms timeout S2\n@180ms end', 180);
    expect(broken('violation OneVotePerTerm and not no-violation')).toBe(true);
  });

  test('since the start of a step cover every key, value and server', () => {
    const start = 'raft 1\nservers 5\nclients 2\nseed 3\nset latency 10ms\n@0ms timeout S1\n';
    const check = (commands: string, ms: number, expected: Readonly<Record<string, boolean>>) => {
      const is = at(start + commands.replaceAll('; ', '\n'), ms, 150);
      for (const [words, holds] of Object.entries(expected)) expect(is(words), words).toBe(holds);
    };
    check('@100ms C1 put x=1', 300, {
      written: false,
      'new-leader': false,
      'unavailable 0': true,
      'next 3 on S2': true,
      'some next 2': false,
    });
    check('@200ms partition S1 C1 | S2 S3 S4 S5; @200ms C1 put x=1 via S1; @250ms timeout S2', 500, {
      'leaders 2': true,
      uncommitted: true,
    });
    check('@200ms C2 put colour=blue via S1', 300, {
      written: true,
      'written without 0': true,
      'written without 1+': false,
      'written within 60ms': true,
      'written within 20ms': false,
      'not written': false,
    });
    check('@200ms crash S4; @200ms partition S1 S2 S3 S4 C1 | S5; @210ms C1 del x', 300, {
      'unavailable 2': true,
      'written without 2+': true,
    });
    const unsafe =
      '@160ms off synced-ack; @160ms off synced-own-copy; @160ms set fsync 100ms; @200ms C1 put x=1 via S1; ';
    check(`${unsafe}@250ms power-off S1 S2 S3 S4 S5`, 260, { written: true, 'lost-write': true });
    check(`${unsafe}@250ms crash S1 S2 S3 S4 S5`, 260, { written: true, 'lost-write': false });
    check('@200ms C1 get x', 300, { written: false, 'C1 ok': true });
    check('@200ms cut S1->C1; @200ms C1 put x=1 within 100ms', 400, {
      written: false,
      'C1 unknown': true,
      'stored-unknown': true,
      uncommitted: false,
    });
    check('@200ms crash S2 S3 S4; @200ms C1 put x=1 via S1 within 100ms', 400, {
      'gave-up': true,
      'lost-write': false,
      'stored-unknown': false,
      uncommitted: true,
    });
    check('@200ms timeout S2', 300, {
      'new-leader': true,
      'new-leader 2+': false,
      'failed-elections 0': false,
    });
    check('@200ms partition S1 | S2 | S3 | S4 | S5; @201ms crash S1', 1_500, { 'failed-elections 2+': true });
    check('@160ms set pre-vote on; @200ms partition S5 | S1 S2 S3 S4; @700ms heal', 900, {
      undisturbed: true,
      'setting pre-vote on': true,
      'equal-timeouts': false,
    });
    check('@200ms partition S5 | S1 S2 S3 S4; @700ms heal', 900, { undisturbed: false });
    check('@160ms set election-timeout 200ms', 200, { 'equal-timeouts': true });
    const members = 'raft 1\nservers 4\nvoters 3\n@0ms timeout S1\n@200ms add S4\n';
    expect(at(members, 190, 150)('new-voter')).toBe(false);
    expect(at(members, 400, 150)('new-voter')).toBe(true);
  });

  test('name what is wrong', () => {
    expect(() => parseCondition('written without')).toThrow('expected a number');
    expect(() => parseCondition('written by C1')).toThrow('expected "without" or "within", found "by"');
    expect(() => parseCondition('written within 3')).toThrow('expected a time such as 600ms, found "3"');
    expect(() => parseCondition('not leeder')).toThrow('there is no condition "leeder"');
  });
});

describe('the lesson’s own run', () => {
  const RUN =
    'raft 1\ntitle A\nseed 1\n@100ms crash S1\n@150ms say "S1 is gone."\n@200ms end\nexpect leader S2\n';

  test('differs from another run from the first other command on', () => {
    expect(firstDifferenceUs(RUN, RUN)).toBe(Number.POSITIVE_INFINITY);
    const rewording = RUN.replace('title A', 'title B').replace('@150ms say "S1 is gone."\n', '');
    expect(firstDifferenceUs(RUN, rewording.replace('@200ms end\nexpect leader S2\n', ''))).toBe(Infinity);
    expect(firstDifferenceUs(RUN, RUN.replace('crash S1', 'crash  S1'))).toBe(Infinity);
    expect(firstDifferenceUs(RUN, RUN.replace('@100ms', '@90500us'))).toBe(90_500);
    expect(firstDifferenceUs(RUN, `${RUN}@170ms heal\n`)).toBe(170_000);
    expect(firstDifferenceUs(RUN, RUN.replace('seed 1', 'seed 2'))).toBe(0);
  });

  test('is repeated with more commands, and without the expectations of the old run', () => {
    const text = withCommands(RUN, 120_000, 'off one-vote\nheal');
    const session = ENGINE.open(text);
    expect(session.text()).toMatch(/@120ms +off one-vote\n@120ms +heal\n/);
    expect(session.text()).not.toContain('expect');
  });
});

test('no lesson has the title of a built-in scenario, or a link to its run would count as a change of that one', () => {
  const taken = SCENARIOS.map(({ title }) => title);
  expect(LESSONS.filter(({ title }) => taken.includes(title))).toEqual([]);
});

test.each(['at 5ms', 'lease on S1', 'some entry x=1', 'written', 'split', 'next 3 on S2'])(
  'reusing frames between events does not change when "%s" holds',
  (words) => {
    const text =
      'raft 1;servers 3;set stickiness on;@0ms timeout S1;@40ms C1 put x=1 via S1;@90ms partition S1 | S2 S3';
    const [session, condition] = [ENGINE.open(text), parseCondition(words)];
    const start = { atUs: 0, frame: session.frame(1, 0), text: session.text() };
    const [reusing, fresh] = [new StepEvents(start), new StepEvents(start)];
    const results = new Set<boolean>();
    for (let ms = 0; ms < 250; ms += 1) {
      session.seek(ms * 1000);
      const context = fresh.context(session, true);
      const holds = context !== null && condition.holds(context);
      expect(reusing.holds(session, condition), `at ${ms} ms`).toBe(holds);
      results.add(holds);
    }
    expect(results.size).toBe(2);
  },
);

test.each([
  ['whole and not deposed-lease', { needsClock: true }],
  ['some lease and entry x=1', { needsClock: true, needsLogs: true }],
  ['not lost-write', { needsLogs: true, needsEvents: true }],
  ['entry at=lease', { needsLogs: true }],
])('the needs of "%s" follow from its keywords, not their arguments', (text, needs) => {
  const none = { needsLogs: false, needsEvents: false, needsClock: false };
  expect(parseCondition(text)).toMatchObject({ ...none, ...needs });
});
