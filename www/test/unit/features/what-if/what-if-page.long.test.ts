// @vitest-environment happy-dom
// Which figures have *What if…?*, and what it shows.

import { beforeAll, expect, test } from 'vitest';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';
import { RELEASED_CASE_URL } from '../../../released-case.mjs';

beforeAll(loadPage);

const STORY = 'servers A B C\nleader A\nstart\nhold all A->C\nput x=1\nsay "One."\ncrash B\nsay "Two."';

async function figure(attributes: string, text = STORY) {
  const page = await opened(
    element(`<raft-playground figure ${attributes}><pre>${text}</pre></raft-playground>`),
  );
  await page.settle();
  const texts = (selector: string) =>
    Array.from(page.root.querySelectorAll(selector), (one) => one.textContent.trim());
  return { ...page, texts };
}

test.each([
  ['', 1],
  ['story', 1],
  ['story hide="what-if"', 0],
  ['story controls="none"', 0],
  ['buttons="Heal: heal"', 0],
  ['storyboard', 0],
])('a figure with “%s” has %i buttons', async (attributes, count) => {
  expect((await figure(attributes)).texts('.what-if')).toHaveLength(count);
});

test('the reader’s panels show what the story hides, in its language', async () => {
  const page = await figure('story show="sequence" hide="B" lang="zh"');
  await page.click('如果…？');
  expect(page.texts('.moves .story-warning')).toEqual(['A 发给 C 的消息仍被延迟。']);
  await page.click('A 宕机');
  await page.click('继续运行');
  await page.click('更多…');
  expect(page.texts('.added .story-number')).toEqual(['3']);
  expect(page.texts('.added .figure-servers button')).toHaveLength(3);
  expect(
    page
      .texts('.variation h2, .added figcaption, .moves')
      .join()
      .replace(/Leader|Follower|Learner/g, ''),
  ).not.toMatch(/[a-z]{3}|[SC]\d/);
});

test('the player continues from its stop, in the case whose tab is open', async () => {
  const page = await figure(
    '',
    `${STORY}\ncase "Up"\nrestart B\nsay "Up."\ncase "Down"\ncrash C\nsay "Down."`,
  );
  page.dispatch({ type: 'figureCaseChosen', index: 1 });
  await page.seek((page.plan().stops.at(-1)?.atUs ?? 0) / 1000);
  await page.click('What if…?');
  await page.click('More…');
  await page.click('C restarts');
  expect(page.texts('.added .story-number')).toEqual(['4']);
});

test('after 26 panels, it offers the editor', async () => {
  const page = await figure('variations="at 0 99999999 crash S1"', STORY + '\nsay "More."'.repeat(23));
  expect(page.texts('.added .story-number')).toEqual(['26']);
  expect(page.texts('.moves-list button')).toEqual(['Continue in the editor']);
});

test.each([
  ['crash S12 heal', 'Stopped before move 2, “S12 crashes”, which is not possible in this cluster.'],
  ['write C1 heal', 'Stopped before move 2, “Ann writes heal”, which is not possible in this cluster.'],
  ['cra', 'This link is damaged at “cra”. The moves before that are shown.'],
  ['cut S2', 'This link is damaged at “cut”. The moves before that are shown.'],
])('a link that goes on with “%s” says so, and keeps the move before it', async (rest, message) => {
  const page = await figure(`variations="at 0 99999999 crash S1 ${rest}"`);
  expect(page.texts('[role=alert]')).toEqual([message]);
  expect(page.texts('.variation h2')).toEqual(['What if A crashes?']);
  await page.click('Undo');
  expect(page.texts('[role=alert]')).toEqual([]);
  expect(page.texts('.variation h2')).toEqual(['What if A crashes?']);
});

test('the next move replaces the moves that cannot be played', async () => {
  const page = await figure('variations="at 0 99999999 crash S1 crash S9 heal"');
  await page.click('B restarts');
  expect(page.texts('[role=alert]')).toEqual([]);
  expect(page.texts('.variation h2')).toEqual(['What if A crashes, and B restarts?']);
});

test('an embed has the reader’s own case in Chinese', async () => {
  const page = await figure('lang="zh" variations="own 7 leases 0 joinLearner S8"');
  for (const label of ['分区…', '选择 A', '选择 H', '选择 B', 'A、B 和 H 被隔离', '更多…'])
    await page.click(label);
  expect(page.texts('.variation .story-number')).toEqual(['1', '2', '3']);
  const shown = page.texts('.variation h2, .variation figcaption, .moves').join();
  expect(shown.replace(/Leader|Follower|Learner|Raft/g, '')).not.toMatch(/[a-z]{3}|[SC]\d/);
});

test('the verdict is in the story’s language, and Show how adds moves that can be undone', async () => {
  const page = await figure(
    'story lang="zh"',
    'servers A B C\nleader A\nstart\nisolate A\nput x=1\nsay "One."',
  );
  await page.click('如果…？');
  const buttons = async () => {
    await page.settle();
    return page.texts('.show-how button');
  };
  await expect.poll(buttons, { timeout: 60_000 }).toEqual(['看丢失过程', '看保留过程']);
  expect(page.texts('.story-analysis [data-line=writes]').join()).toContain('B 或 C 没有它也能赢得选举');
  expect(page.texts('.story-analysis [data-line=writes]').join().replaceAll('Leader', '')).not.toMatch(
    /[a-z]{3}|[SC]\d/,
  );
  await page.click('看丢失过程');
  expect(page.texts('.story-analysis [data-line=writes] b')).toEqual(['x=1 将会丢失，除非 Ann 重新发送。']);
  expect(page.texts('.variation [role=status]').join()).toContain('x=1 将会丢失');
  await page.click('撤销');
  expect(page.texts('.story-analysis [data-line=writes] b')).toEqual(['x=1 可能保留，也可能丢失。']);
});

test('an embedded case has Show how, and one Undo takes back all its moves', async () => {
  const text = 'servers A B C\nleader A\nstart\nsay "One."\nisolate A\nput x=1\ncrash B\nsay "Two."';
  const page = await figure('story what-if-after="1"', text);
  const buttons = async () => {
    await page.settle();
    return page.texts('.show-how button');
  };
  await expect.poll(buttons, { timeout: 60_000 }).toContain('Show how it is lost');
  await page.click('Show how it is lost');
  expect(page.texts('.variation .story-number').length).toBeGreaterThan(1);
  await page.click('Undo');
  expect(page.texts('.variation .story-number')).toEqual([]);
});

test('a case’s URL that is cut within its moves shows the moves before the cut', async () => {
  const released = RELEASED_CASE_URL.replace('paper+0', 'paper+0+crash+S2+crash+S3');
  const current = await (await drawnPage(`${released}/lang=zh`)).url();
  for (const [url, notice] of [
    [released, /damaged at “cra”/],
    [current, /“cra”.*\p{sc=Han}/u],
  ] as const) {
    const page = await drawnPage(url.replace(/sh\+S3.*/, ''));
    await page.settle();
    expect(page.root.querySelectorAll('.variation.is-page .story-panel')).toHaveLength(2);
    expect(page.root.querySelector('.moves [role=alert]')?.textContent).toMatch(notice);
  }
});

test('the analysis is quiet until something goes wrong, and then shows how it ends', async () => {
  const page = await figure('story variations="own 3 paper 0"');
  const shown = () => page.texts('.story-analysis > .finding .finding-label');
  expect(shown()).toEqual(['Cluster']);
  expect(page.texts('.findings-rest .finding')).toHaveLength(3);
  await page.click('Ann writes x=1');
  expect(shown()).toEqual(['Cluster']);
  for (const move of ['A crashes', 'Let it run', 'A restarts', 'Let it run']) await page.click(move);
  expect(shown()).toHaveLength(4);
});

test('a variation that an earlier release has shared keeps its verdict, and gets no analysis', async () => {
  const page = await figure('story what-if-after="1"');
  expect(page.texts('.story-verdict b')).toEqual(['x=1 is safe.']);
  expect(page.texts('.finding')).toEqual([]);
});
