// @vitest-environment happy-dom

// The article on the front page: its runs do what the text says, in whatever order its controls are used.

import { beforeAll, describe, expect, test } from 'vitest';
import { articleText } from '../../../../scripts/site/article-text.mjs';
import { figureWords, translatedFigure } from '../../../../scripts/site/figure-translation.mjs';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { namedText } from '../../../tools/editor/examples.ts';
import { element, opened } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';

beforeAll(loadPage);

const ENGLISH = articleText('www/site/start/article.md');
const BLOCK = /^```raft\n(.*?)\n```$/gms;
const CHINESE = articleText('www/site/start/article.zh.md').replace(BLOCK, (block) =>
  translatedFigure(block, 'zh', figureWords('zh')),
);

const blocksOf = (article: string) => Array.from(article.matchAll(BLOCK), ([, text = '']) => text);
const FIGURES = new Map(blocksOf(ENGLISH).map((text) => [/^title (.+)/m.exec(text)?.[1] ?? '', text]));
const textOf = (title: string) => FIGURES.get(title) as string;
const INTERACTIVE = [...FIGURES.keys()].filter((title) =>
  /^#\| (buttons|slider|server-click):/m.test(textOf(title)),
);

async function figure(title: string) {
  const tag = element('<raft-playground><pre></pre></raft-playground>');
  tag.firstElementChild?.append(textOf(title));
  const page = await opened(tag);
  const wait = (ms: number) => page.seek(page.scene().atUs / 1000 + ms);
  return {
    ...page,
    wait,
    /** Presses each button, and gives the cluster time to react. */
    async use(...labels: string[]) {
      for (const label of labels) {
        await page.click(label);
        await wait(1000);
      }
    },
    holds: (expectation: string) => page.session().holds(expectation),
    inCases: (expectation: string) => page.cases().map(({ session }) => session.holds(expectation)),
    words: () => page.root.textContent.replace(/\s+/g, ' '),
  };
}

test('the article is short, its figures are code blocks, and the reader can change most of them', () => {
  const prose = ENGLISH.replace(BLOCK, (block) => block.match(/".*"/g)?.join(' ') ?? '');
  expect(prose.split(/\s+/).length).toBeLessThan(3350);
  expect(ENGLISH + CHINESE).not.toContain('<raft-playground');
  expect(ENGLISH).not.toMatch(/^#\| buttons: .*: play /m);
  expect(INTERACTIVE.length).toBeGreaterThan(FIGURES.size / 2);
});

function checkExpectations(text: string): void {
  const session = ENGINE.open(text);
  const { endUs, steps } = session.scenario();
  expect.hasAssertions();
  if (steps.length > 0) {
    for (const { text: line, result } of steps.filter(({ kind }) => kind === 'expect')) {
      expect(result, line).toBeTruthy();
      session.seek(result?.toUs ?? 0);
      const claim = line.replace('expect ', '');
      // Among steps, `C1 unknown` also holds while C1 waits.
      expect(session.holds(claim) || session.holds(claim.replace(/ unknown$/, ' open')), line).toBe(true);
    }
    return;
  }
  for (const [line, expectation = '', ms] of text.matchAll(/^expect (.+?)(?: at (\d+)ms)?$/gm)) {
    session.seek(ms ? 1000 * Number(ms) : endUs);
    expect(session.holds(expectation), line).toBe(true);
  }
}

test.each([...FIGURES.keys()])('the expectations of “%s” hold', (title) => checkExpectations(textOf(title)));

test('each misconception links to the answer that refutes it', () => {
  const linked = Array.from(ENGLISH.matchAll(/^\d\. .*?(?:questions\/([\w-]+)|$)/gm), ([, slug]) => slug);
  expect(linked).toEqual([
    'own-term-commit',
    'term-before-index',
    'read-round',
    'leader-dies-mid-write',
    'pre-vote',
  ]);
});

test.each(INTERACTIVE)(
  'the controls of “%s” change the run in any order, and Reset restores it',
  async (title) => {
    const page = await figure(title);
    const [original, atUs] = [page.session().text(), page.scene().atUs];
    const buttons = () => page.root.querySelectorAll('.figure-buttons button, .figure-servers button');
    const { texts = [] } = page.state().figure?.slider ?? {};
    const actions = [
      ...Array.from(buttons(), (_, i) => () => page.click(labelOf(buttons()[i] as Element))),
      ...[texts[0], texts.at(-1)].flatMap((end) => (end ? [() => page.slide(end)] : [])),
    ];
    const runs = new Set([original]);
    for (const act of [...actions.toReversed(), ...actions]) {
      await act();
      await page.wait(170);
      runs.add(page.session().text());
      expect(page.state().problem).toBeNull();
      // A sentence without a condition was about the author's run.
      if (page.sentence()) expect(textOf(title)).toContain(`"${page.sentence()}" while `);
      if (!['A lease and clock drift', 'A stale read'].includes(title))
        expect(page.holds('no-violation')).toBe(true);
    }
    expect(runs.size).toBeGreaterThan(1);
    await page.click('Reset');
    expect([page.session().text(), page.scene().atUs]).toEqual([original, atUs]);
  },
);

const labelOf = (button: Element) => (button.getAttribute('aria-label') ?? button.textContent).trim();

test('the first cluster recovers from every crash', async () => {
  const page = await figure('A cluster at work');
  for (let ms = 2000; ms < 7000; ms += 1111) {
    await page.click('Crash the leader');
    expect(page.session().hasLeader()).toBe(false);
    await page.seek(ms);
    expect(page.session().hasLeader()).toBe(true);
    expect(page.view().frame.servers.every(({ up }) => up)).toBe(true);
  }
});

test('the backup takes over in both cases, and the broken network leaves two values', async () => {
  const page = await figure('Split brain');
  expect(page.inCases('state x=3 on S2')).toEqual([true, true]);
  expect(page.inCases('state x=2 on S1')).toEqual([false, true]);
  expect(page.words()).toContain('cut off');
  expect(page.words()).not.toContain('majority'); // the article has not introduced the word yet
});

test('a stalled server reaches the same state once it has the same log', async () => {
  const page = await figure('The replicated state machine');
  await page.use('Write x=4', 'Write x=5');
  expect(['state x=5 on S1 S2', 'state x=1 on S3'].map(page.holds)).toEqual([true, true]);
  await page.use('Let S3 catch up');
  expect(page.holds('state x=5')).toBe(true);
  await page.use('Write x=6', 'Let S3 catch up');
  expect(page.holds('state x=6')).toBe(true);
});

test('elections succeed until a third server has crashed', async () => {
  const page = await figure('Roles and terms');
  for (const hasSuccessor of [true, true, false]) {
    await page.use('Crash the leader');
    await page.wait(2000);
    expect(page.session().hasLeader()).toBe(hasSuccessor);
  }
  await page.use('Restart all');
  expect(page.session().hasLeader()).toBe(true);
});

test('equal timeouts elect nobody, and random ones do', async () => {
  const page = await figure('Random timeouts');
  for (let run = 0; run < 5; run++) {
    await page.slide('150–300');
    expect(page.session().hasLeader()).toBe(true);
    await page.slide('150–150');
    expect(page.holds('role candidate')).toBe(true);
    await page.click('Another run');
  }
});

test('one slow follower does not delay a write, but two do', async () => {
  const page = await figure('A write and its commit');
  for (const [label, ms] of [
    ['Both slow', 100],
    ['None slow', 42],
    ['One slow', 42],
  ] as const) {
    await page.click(label);
    expect(page.words()).toMatch(new RegExp(`\\b${ms} ms ?write latency`));
  }
});

test.each(['S1', 'S2'])('if S3 crashes before it passes the write on, %s still has it', async (survivor) => {
  const page = await figure('Majorities overlap');
  expect(page.words()).toContain('in both: S3');
  await page.use('Crash S3');
  expect(['no-leader', 'log 1 on S4 S5'].map(page.holds)).toEqual([true, true]);
  await page.use(`Restart ${survivor}`);
  await page.wait(3000);
  expect([`leader ${survivor}`, 'state x=1'].map(page.holds)).toEqual([true, true]);
});

test('only without the check does the server that missed a write win, and erase it', async () => {
  const page = await figure('The voting rule');
  expect(page.inCases('leader S3')).toEqual([false, true]);
  expect(page.inCases('state x=1')).toEqual([true, false]);
  expect(page.inCases('violation LeaderCompleteness')).toEqual([false, true]);
});

test('Figure 8 follows panels (a) to (d) of the paper, in both cases', async () => {
  const stills = (await figure('Figure 8')).stills();
  const logs = stills.map(({ frame }) =>
    frame.servers.map(({ log }) => log.map(({ term }) => term).join('')).join(' '),
  );
  const ending = ['12 12 12 1 13', '12 13 13 13 13'];
  expect(logs).toEqual(['12 12 1 1 1', '12 12 1 1 13', ...ending, ...ending]);
});

test('the smaller side commits nothing until the repair, whoever leads', async () => {
  const page = await figure('A partition');
  await page.use('Bob writes');
  expect(['state x=3 on S3 S4 S5', 'no-state x on S1 S2'].map(page.holds)).toEqual([true, true]);
  await page.use('Repair');
  expect(['C1 ok', 'state x=1', 'log 1 2 2 2 2'].map(page.holds)).toEqual([true, true, true]);
  await page.use('Cut', 'Ann writes', 'Bob writes');
  const { servers, clients } = page.view().frame;
  expect(servers.filter(({ role }) => role === 'leader')).toHaveLength(2);
  expect(clients.map(({ current }) => current !== null)).toEqual([true, false]);
  await page.use('Repair');
  expect(['state x=4', 'linearizable'].map(page.holds)).toEqual([true, true]);
});

test('the leader tries one entry earlier at each stop of the repair', async () => {
  const page = await figure('Log repair');
  const nextIndexes = [];
  for (const { atUs } of page.plan().stops) {
    await page.seek(atUs / 1000);
    nextIndexes.push(page.view().frame.servers[1]?.progress[0]?.nextIndex);
  }
  expect(nextIndexes).toEqual([5, 4, 3, 5]);
});

test('a power failure loses the acknowledged writes, unless they were synced', async () => {
  const page = await figure('fsync');
  for (const { session } of page.cases()) session.seek(session.scenario().endUs);
  expect(page.inCases('C1 ok')).toEqual([true, true]);
  expect(page.inCases('log 1 on S1..S3')).toEqual([true, false]);
});

test.each([
  ['to S2', true],
  ['to S2 S3', false],
])('in the closing exercise, S5 wins after `C2 put y=4 %s`: %s', async (receivers, wins) => {
  const text = (await namedText(/in the editor\]\(.*?=([\w/-]+)/.exec(ENGLISH)?.[1] ?? '')) ?? '';
  const session = ENGINE.open(text.replace('crash S1', `C2 put y=4 ${receivers}\ncrash S1`));
  session.seek(session.scenario().endUs);
  expect(session.hasLeader()).toBe(wins);
});

test('only the leader that answers alone returns the old value', async () => {
  const page = await figure('A stale read');
  for (const mode of ['ReadIndex', 'Lease', 'Leader alone']) {
    await page.click(mode);
    expect(page.holds('C1 read 1'), mode).toBe(mode === 'Leader alone');
  }
});

test('the lease is safe with an exact clock, and gives a stale read with a slow one', async () => {
  const page = await figure('A lease and clock drift');
  await page.slide('50');
  expect(['C2 ok', 'C1 read 1', 'not-linearizable'].map(page.holds)).toEqual([true, true, true]);
  expect(page.words()).toContain('overlap');
  await page.slide('exact');
  expect(['C2 ok', 'C1 read 1', 'linearizable'].map(page.holds)).toEqual([true, false, true]);
  expect(page.words()).toContain('margin');
});

test('each server costs two messages per write, and every second one tolerates another failure', async () => {
  const page = await figure('The cost of more servers');
  for (let servers = 9; servers >= 3; servers--) {
    await page.slide(String(servers));
    expect(page.view().frame.servers).toHaveLength(servers);
    expect(page.holds('C1 ok')).toBe(true);
    expect(page.words()).not.toContain('RequestVote'); // the arrows are only those of the write
    const [mayFail, messages] = [Math.floor((servers - 1) / 2), 2 * (servers - 1)];
    expect(page.words()).toMatch(new RegExp(`${mayFail} ?may fail ?${messages} ?messages per write`));
  }
});

test('the voters change one at a time, and the second change is refused until the first is committed', async () => {
  const page = await figure('A membership change');
  const voters = [];
  for (const { atUs } of page.plan().stops) {
    await page.seek(atUs / 1000);
    voters.push(/voters: \d of \d \w+/.exec(page.words())?.[0]);
  }
  expect(voters).toEqual([
    'voters: 3 of 3 reachable',
    'voters: 3 of 3 reachable',
    'voters: 2 of 4 confirmed',
    'voters: 4 of 4 reachable',
    'voters: 3 of 3 reachable',
  ]);
  expect(page.words()).toContain('not a member');
});

test('the leader takes a snapshot, and only the follower that is behind gets it', async () => {
  const page = await figure('A snapshot');
  const lengths = [];
  for (const { atUs } of page.plan().stops) {
    await page.seek(atUs / 1000);
    lengths.push(page.view().frame.servers.map(({ log }) => log.length));
  }
  expect(lengths.map((logs) => logs.join(' '))).toEqual(['3 3 1', '0 3 1', '1 4 1', '1 4 0', '1 4 1']);
});

test('each system fails over as fast as the table says', async () => {
  const page = await figure('Failover in four systems');
  expect(page.cases()).toHaveLength(4);
  for (const { label, session } of page.cases()) {
    const [, least, most] = new RegExp(`\\| ${label} \\|.*?\\| (\\d+)–(\\d+)`).exec(ENGLISH) ?? [];
    const hasLeaderAfter = (seconds: number) => {
      session.seek((40 + seconds) * 1e6);
      return session.hasLeader();
    };
    expect([-1, Number(least), Number(most)].map(hasLeaderAfter), label).toEqual([true, false, true]);
  }
});

describe('the Chinese article', () => {
  const withoutWords = (text: string) =>
    text
      .replace(/^(#\| lang:|#\| caption:|title) .*\n/gm, '')
      .replace(/^(#\| (?:buttons|cases):)[^:]+/gm, '$1')
      .replace(/^#\| (names|labels):.*/gm, (line) => line.replace(/=[^,]+/g, ''))
      .replace(/".+"/g, '"…"');

  test('has the same runs and controls', () => {
    expect(blocksOf(CHINESE).map(withoutWords)).toEqual(blocksOf(ENGLISH).map(withoutWords));
  });

  test('has Chinese labels and sentences in every figure', () => {
    for (const text of blocksOf(CHINESE)) {
      expect(readFigureText(text).fields.get('lang'), text).toBe('zh');
      for (const [sentence] of text.matchAll(/"(?!Raft").+"/g)) expect(sentence).toMatch(/\p{Script=Han}/u);
    }
  });

  test('has the same links, and the same numbers in its table', () => {
    const facts = (article: string) =>
      article.replaceAll('../', '').match(/\]\(.*?\)|^\| \w+ \| \d.*?\|.*?\|/gm);
    // Of the linked pages, only *Your own case* and *Figures* exist in Chinese.
    const localised = ENGLISH.replace('move/view=stage)', 'move/view=stage/lang=zh)').replace(
      '/figures/)',
      '/figures/zh/)',
    );
    expect(facts(CHINESE)).toEqual(facts(localised));
  });
});

test('the first figure calls a write dashed only until the leader has committed it', async () => {
  const page = await figure('A cluster at work');
  for (const ms of [1030, 1038, 1039, 1500]) {
    await page.seek(ms);
    const isCommitted = (page.frame().servers[0]?.commitIndex ?? 0) >= 3;
    expect(page.words().includes('is dashed'), `${ms} ms`).toBe(!isCommitted);
    expect(page.words().includes('is filled'), `${ms} ms`).toBe(isCommitted);
  }
});
