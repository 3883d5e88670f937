// How the reader's commands change the author's text, with the real engine.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { diffLines, mergeLines } from '../../../app/text-editor/diff.ts';
import { mergeEdits } from '../../../app/text-editor/merge-edits.ts';
import { statementsOf } from '../../../base/engine/outline.ts';
import { formatScenario, initSync, Session } from '../../../pkg/raft_wasm.js';
import type { ScenarioText } from '../../../stage/state/scenario-text.ts';
import { scenarioTexts } from '../../scenarios.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

const timeOf = (statement: string): number | null =>
  statementsOf(statement).find(({ kind }) => kind === 'command')?.atUs ?? null;
const lines = (text: string): string[] => text.split('\n');

test('the difference of two texts has the fewest possible lines', () => {
  expect(diffLines(['a', 'b', 'c'], ['a', 'b', 'c'])).toEqual([]);
  expect(diffLines(['a', 'c'], ['a', 'b', 'c'])).toEqual([{ from: 1, to: 1, lines: ['b'] }]);
  expect(diffLines(['a', 'b', 'c', 'd', 'e'], ['b', 'c', 'x', 'e', 'f'])).toEqual([
    { from: 0, to: 1, lines: [] },
    { from: 3, to: 4, lines: ['x'] },
    { from: 5, to: 5, lines: ['f'] },
  ]);
});

test('the hunks between two texts turn one into the other', () => {
  let state = 7;
  const draw = (n: number) => {
    state = (state * 48271) % 2147483647;
    return state % n;
  };
  const some = () => Array.from({ length: draw(9) }, () => 'abcd'[draw(4)] as string);
  for (let n = 0; n < 500; n += 1) {
    const [before, after] = [some(), some()];
    const made = [...before];
    for (const { from, to, lines: fresh } of diffLines(before, after).reverse())
      made.splice(from, to - from, ...fresh);
    expect(made).toEqual(after);
  }
});

test('changes of two texts are merged, and a line that both changed keeps the first version', () => {
  const base = 'raft 1\nservers 3\n@1s crash S1\n@2s end';
  const mine = 'raft 1\nservers 4 # wro\n\n@1s crash S1\n@2s end';
  expect(mergeLines(base, mine, 'raft 1\nservers 3\n@1s crash S1\n@1500ms heal\n@2s end')).toBe(
    'raft 1\nservers 4 # wro\n\n@1s crash S1\n@1500ms heal\n@2s end',
  );
  expect(mergeLines(base, mine, 'raft 1\nservers 3\n@2s end')).toBe('raft 1\nservers 4 # wro\n\n@2s end');
  expect(mergeLines(base, mine, 'raft 1\nservers 5\n@1s crash S1\n@2s heal')).toBe(
    'raft 1\nservers 4 # wro\n\n@1s crash S1\n@2s heal',
  );
  expect(mergeLines(base, base, mine)).toBe(mine);
  expect(mergeLines(base, mine, base)).toBe(mine);
});

test('statements end at line ends, ; and #, but not within quotes', () => {
  const text = '# a; b\nraft 1; title A "b;servers 3\n @1s say "a;#\\"b" # "c\n;\r\n@2s heal\r\n';
  expect(statementsOf(text).map(({ text: one }) => one)).toEqual([
    'raft 1',
    'title A "b',
    'servers 3',
    '@1s say "a;#\\"b"',
    '@2s heal',
  ]);
  for (const { from, to, text: one } of statementsOf(text)) expect(text.slice(from, to)).toBe(one);
});

test('a time is parsed to the microsecond', () => {
  expect(['@1.5ms heal', '@2s', '@7us end', '@1.1ms x'].map(timeOf)).toEqual([1500, 2_000_000, 7, 1100]);
  expect(['@3m heal', '@1m30s..2m mend', '@1h'].map(timeOf)).toEqual([180e6, 90e6, 3600e6]);
  expect(['crash S1', '@1 heal', '@1sx', '@-1s', 'expect term 1 at 1s'].map(timeOf)).toEqual(
    Array(5).fill(null),
  );
});

/** Opens a text. Returns its session and the author's text. */
function opened(text: string): { session: Session; written: ScenarioText } {
  const session = Session.open(text);
  const canonical = session.text();
  return {
    session,
    written: {
      text,
      canonical,
      canonicalAtOpening: canonical,
      opened: session.scenario(),
      titleSource: 'page',
    },
  };
}

/** Expects that a text describes the run of a session, whatever comments it has. */
function expectSameRun(text: string, session: Session): void {
  const again = Session.open(text);
  expect(again.text()).toBe(session.text());
  again.free();
}

test('in every scenario, a command of the reader is added to the author’s text, and removed lines become comments', () => {
  for (const { name, text } of scenarioTexts()) {
    const { session, written } = opened(text);
    const end = session.frame(1, 0).scenarioEndUs ?? 0;
    session.seek(end);
    session.seek(Math.round(end / 2));
    session.command('heal');
    const now = mergeEdits(written, session.text());
    expectSameRun(now, session);
    const own = lines(text);
    const added = lines(now).filter((line) => !own.includes(line) && !own.includes(line.replace(/^# /, '')));
    // The author's caption ends with the command. Steps become timed lines, which are all new.
    const commands = added.filter((line) => !/^@\d+(us|ms) +say ""$/.test(line));
    expect(/^move-by-move$/m.test(text) ? commands.slice(-1) : commands, name).toEqual([
      expect.stringMatching(/^@\d+(us|ms) +heal$/),
    ]);
    session.seek(Math.round(end / 3));
    session.command('crash S1');
    session.command('restart S1');
    expectSameRun(mergeEdits(written, session.text()), session);
    session.changeTo(written.canonical);
    expect(mergeEdits(written, session.text()), name).toBe(text);
    session.free();
  }
}, 60_000);

test('a new command is added after the previous one, with the same alignment', () => {
  const { session, written } = opened(
    'raft 1\n# Two commands.\n@1s    crash S1 # the first\n@0.5s  C1 put x=1\n\n@3s  end\nexpect term 0 # so far\n',
  );
  session.seek(3_000_000);
  session.seek(1_200_000);
  session.command('C1 put x=2');
  expect(mergeEdits(written, session.text())).toBe(
    'raft 1\n# Two commands.\n@1s    crash S1 # the first\n@1200ms C1 put x=2\n@0.5s  C1 put x=1\n\n# @3s  end\n# expect term 0 # so far\n',
  );
  expectSameRun(mergeEdits(written, session.text()), session);
  session.changeTo(written.canonical);
  expect(mergeEdits(written, session.text())).toBe(written.text);
});

test('the lines of an experiment stay, and a drawn time replaces its range', () => {
  const { session, written } = opened(
    'raft 1\n# Why?\nset heartbeat 75ms\nvary apply 0ms, 1ms # two\nmeasure leaderless\nvary inflight 1, 2\n@0ms timeout S1\n@100ms..175ms crash leader # any\n',
  );
  session.command('set apply 2ms');
  expect(lines(mergeEdits(written, session.text()))).toEqual(
    expect.arrayContaining(['set heartbeat 75ms', 'set apply 2ms', 'vary apply 0ms, 1ms # two']),
  );
  session.seek(500_000);
  session.command('heal');
  const now = mergeEdits(written, session.text());
  expectSameRun(now, session);
  expect(now).toContain('# Why?\nset heartbeat 75ms\n');
  expect(now).toMatch(/\n@1\d+us crash leader/);
  session.free();
});

test('a text in other spellings keeps them and its comments', () => {
  const typed = readFileSync('fuzz/seeds/parse/typed.txt', 'utf8');
  const { session, written } = opened(`${typed}# the end`);
  expect(mergeEdits(written, session.text(), formatScenario)).toBe(written.text);
  session.seek(3_000_000);
  session.command('heal');
  const now = mergeEdits(written, session.text(), formatScenario);
  expectSameRun(now, session);
  expect(now).toContain('2.5s partition {S1, C1} || [S2 S3] \\\n@3000ms heal\n');
  expect(now).toContain(' // slow\n');
  expect(now).toContain('# the end');
});

test('a header line replaces the old one, or is added in the right order', () => {
  const { written } = opened('raft 1 # why\nservers 3; seed 4\n@1s end\n');
  expect(
    mergeEdits(
      written,
      written.canonical.replace('servers 3', 'servers 4').replace('clients 1', 'clients 2'),
    ),
  ).toBe('raft 1 # why\nservers 4; seed 4\nclients 2\n@1s end\n');
});

test('a new value of a setting at the start replaces the old one', () => {
  const { written } = opened('raft 1\nset loss 10% # much\noff one-vote\n@1s end\n');
  const now = written.canonical
    .replace('loss 10%', 'loss 20%')
    .replace('off one-vote', 'on one-vote\nset fsync 1ms');
  expect(mergeEdits(written, now)).toBe('raft 1\nset loss 20% # much\non one-vote\nset fsync 1ms\n@1s end\n');
});

test('a statement removed from a line with several becomes a comment at the end of the line', () => {
  const { session, written } = opened('raft 1; servers 3; @1s crash S1; @2s heal; @3s end');
  session.seek(3_000_000);
  session.seek(1_500_000);
  session.command('crash S2');
  const now = mergeEdits(written, session.text());
  expect(now).toBe('raft 1; servers 3; @1s crash S1; # @3s end # @2s heal\n@1500ms crash S2');
  expectSameRun(now, session);
});

test('a text that does not match the earlier run is replaced by the current run', () => {
  expect(
    mergeEdits(
      {
        text: 'raft 1\n@1s heal\n',
        canonical: 'raft 1\n@1s heal\n@2s heal\n',
        canonicalAtOpening: '',
        titleSource: 'page',
      },
      'raft 1\n',
    ),
  ).toBe('raft 1\n');
});

test('undoing a command removes it from the text completely, even after the text was edited', () => {
  const { session, written } = opened('raft 1\n@1s heal\n');
  session.seek(500_000);
  session.command('crash S1');
  const text = `${mergeEdits(written, session.text())}# Mine.\n`;
  expect(text).toBe('raft 1\n@500ms crash S1\n@1s heal\n# Mine.\n');
  const reworded = { ...written, text, canonical: session.text() };
  session.changeTo(written.canonical);
  expect(mergeEdits(reworded, session.text())).toBe('raft 1\n@1s heal\n# Mine.\n');
});

/** Rewrites a scenario without changing its meaning: other units and order of times, joined lines, more comments and blank lines. */
function rewrite(text: string, draw: (n: number) => number): string {
  const bodies = statementsOf(text).map(({ text: one }) =>
    one.replace(/^@(\d+)ms\s+/, (_, ms) => (draw(2) === 0 ? `@${ms / 1000}s   ` : `@${ms}000us\t`)),
  );
  const times = [...new Set(bodies.map(timeOf).filter((time) => time !== null))];
  const turned = times.splice(draw(times.length)).concat(times);
  const all = [
    ...bodies.filter((one) => !/^(@|expect)/.test(one)),
    ...turned.flatMap((time) => bodies.filter((one) => timeOf(one) === time)),
    ...bodies.filter((one) => one.startsWith('expect')),
  ];
  const ends = ['\n', '\n\n', ' # so\n', '\n  # and\n', '; ', '\r\n'];
  return all.map((one) => one + ends[draw(ends.length)]).join('');
}

test('after any commands and undos, the author’s text still describes the run', () => {
  let state = 11;
  const draw = (n: number) => {
    state = (state * 48271) % 2147483647;
    return state % n;
  };
  const commands = ['heal', 'crash S1', 'restart S1', 'set loss 1%', 'say "a;#\\"b"'];
  let unchanged = 0;
  // `rewrite` moves the expectations to the end, which would change a scenario with steps.
  const timed = scenarioTexts().filter(({ text }) => statementsOf(text).every(({ kind }) => kind !== 'step'));
  for (const { name, text } of timed.filter((_, n) => n % 3 === 0)) {
    const { session, written } = opened(rewrite(text, draw));
    expectSameRun(text, session);
    const end = session.frame(1, 0).scenarioEndUs ?? 1_000_000;
    const versions = [session.text()];
    for (let step = 0; step < 10; step += 1) {
      const what = draw(8);
      if (what < 3) session.seek(draw(end));
      else if (what < 6) session.command(commands[draw(commands.length)] as string);
      else session.changeTo(versions[draw(versions.length)] ?? '');
      if (!versions.includes(session.text())) versions.push(session.text());
      const now = mergeEdits(written, session.text());
      expectSameRun(now, session);
      if (session.text() !== written.canonical) continue;
      expect(now, name).toBe(written.text);
      unchanged += 1;
    }
    session.free();
  }
  expect(unchanged).toBeGreaterThan(10);
});

test('an edit below a preset changes the line in effect, and revives no overridden line', () => {
  const preset = 'raft 1\ntitle A\nset heartbeat 10ms # source\nset inflight 2\n';
  for (const own of ['set Heartbeat 20ms\n', 'raft 1\ntitle B\nset heartbeat 20ms\nset fsync S1 S2 1s\n']) {
    const { session, written } = opened(`${preset}${own}@1m heal\n`);
    for (const line of ['set heartbeat 30ms\n', '']) {
      const changed = Session.open(session.text().replace('set heartbeat 20ms\n', line));
      const merged = mergeEdits(written, changed.text(), formatScenario);
      expect(merged).toContain('set heartbeat 10ms # source');
      expectSameRun(merged, changed);
      changed.free();
    }
    session.free();
  }
});

test('the lines of a figure stay together and in place', () => {
  const head = '#| loop: true\nraft 1\n#| show: cluster\n#| buttons: Repair: restart S1; heal\n';
  const { written, session } = opened(`${head}@1s crash S1\n#| at: 1s\n`);
  const changed = Session.open('raft 1;servers 3;@1s crash S1;@2s heal').text();
  expect(mergeEdits(written, changed)).toBe(`${head}servers 3\n@1s crash S1\n#| at: 1s\n@2000ms heal\n`);
  // Without a formatter, a shorthand cannot be matched with the canonical lines.
  const unmatched = { ...written, text: `${head}@1s cut S1<->S2\n` };
  expect(lines(mergeEdits(unmatched, changed)).filter((line) => line.startsWith('#|'))).toHaveLength(3);
  session.free();
});
