// @vitest-environment happy-dom
// A reader takes over a `playable` figure, and returns to the author's run.

import { beforeAll, expect, test } from 'vitest';
import { leaderOf } from '../../../../run/explain/quorum.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);

const TIMED = 'raft 1\n@0ms timeout S1\n@100ms put x=1\n@300ms end';

/** Without motion, each button shows its result at once. */
async function playable(text: string, attributes = 'at="end"') {
  const figure = await opened(
    element(`<raft-playground playable controls="play" ${attributes}>${text}</raft-playground>`),
  );
  figure.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  return { ...figure, leader: () => leaderOf(figure.frame())?.id };
}

test.each([
  ['times', TIMED],
  ['steps', 'raft 1\nleader S1\nput x=1\nsay "All have x=1."'],
  ['moves', 'raft 1\n@0ms timeout S1\n@100ms move-by-move\nmove write C1 x=1\nput x=1'],
  ['a wait', 'raft 1\nleader S1\nstart\nmove-by-move\nmove run 1s\nwait 1s\nput x=1'],
])('after a run with %s, a crash leads to an election, and Reset returns', async (_, text) => {
  const figure = await playable(text);
  const moment = () => [figure.text(), figure.scene().atUs, figure.frame().servers, figure.sentence()];
  const before = moment();
  await figure.click('Crash S1');
  expect(figure.leader()).toMatch(/^S[2-5]$/);
  await figure.click('Write x=2');
  expect(figure.frame().clients[0]?.last?.outcome).toBe('ok');
  await figure.click('Restart S1');
  expect(figure.frame().servers[0]?.state).toEqual([{ key: 'x', value: '2' }]);
  expect([figure.refusals, figure.state().problem]).toEqual([[], null]);

  const changes = `changes="${figure.state().figure?.linkedChanges}"`;
  expect((await playable(text, changes)).text()).toBe(figure.text());
  await figure.click('Reset');
  expect(moment()).toEqual(before);
});

test('a command drops the rest of the run, whether that is the author’s or the reader’s', async () => {
  const figure = await playable(`${TIMED}\n@250ms crash S5`, 'at="200ms"');
  await figure.click('Split');
  expect(figure.frame().servers.filter(({ role }) => role === 'leader')).toHaveLength(2);
  expect(figure.text()).not.toContain('crash');
  await figure.click('Heal');
  expect(figure.frame().servers.filter(({ role }) => role === 'leader')).toHaveLength(1);
  await figure.seek(90);
  await figure.click('Crash S1');
  expect(figure.text()).not.toMatch(/put|partition|heal/);
});

test('Undo takes back one change at a time, also Reset and a move that has dropped later ones', async () => {
  const figure = await playable(TIMED);
  const enabled = () =>
    Array.from(figure.root.querySelectorAll('.playable-undo [aria-disabled=false]'), (one) =>
      one.getAttribute('aria-label'),
    );
  const shown = () => [figure.text(), figure.scene().atUs, figure.frame().servers];
  const versions = [];
  for (const label of ['Crash S1', 'Write x=2', 'Split', 'Reset']) {
    if (label === 'Split') await figure.seek(200);
    versions.push(shown());
    await figure.click(label);
  }
  const last = shown();
  expect(enabled()).toEqual(['Undo']);
  for (const version of versions.toReversed()) {
    await figure.click('Undo');
    expect(shown()).toEqual(version);
  }
  expect(enabled()).toEqual(['Redo']);
  for (const version of [...versions.slice(1), last]) {
    await figure.click('Redo');
    expect(shown()).toEqual(version);
  }
  await figure.click('Undo');
  await figure.click('Write');
  expect(enabled()).toEqual(['Undo']);
});

test('Undo also takes back the changes that came with a link', async () => {
  const figure = await playable(TIMED, 'changes="command 200000 crash S1\ncommand 700000 restart S1"');
  await figure.click('Undo');
  expect([figure.state().figure?.linkedChanges, figure.scene().atUs]).toEqual([
    'command 200000 crash S1',
    700_000,
  ]);
  await figure.click('Undo');
  expect(figure.state().figure?.isChanged).toBe(false);
  await figure.click('Redo');
  expect(figure.text()).toContain('crash S1');
});

test('the buttons and the legend are in the figure’s language, and use its names', async () => {
  const figure = await playable(TIMED, 'at="end" lang="zh" narration="none" names="A, B, C, D, E"');
  expect(figure.controls().slice(0, 5)).toEqual(['写入 x=2', '让 A 宕机', '重启', '分区', '重置']);
  expect(figure.root.querySelector('.playable-legend')?.textContent).toBe(
    'Leader已宕机选举计时器已提交未确认提交',
  );
});

test('it cannot have an author’s buttons too', async () => {
  const figure = await playable(TIMED, 'buttons="Heal: heal"');
  expect(figure.root.querySelector('[role=alert]')?.textContent).toContain('without “buttons”');
});
