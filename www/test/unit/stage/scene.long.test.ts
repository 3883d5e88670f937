// @vitest-environment happy-dom

// The scene in links: what they restore, and what a damaged one costs. walks.long.test.ts compares the pictures.

import { beforeAll, describe, expect, test } from 'vitest';
import { AppStore } from '../../../app/store.ts';
import { ALL_FIELDS } from '../../../stage/scene/scene.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE, given } from '../../engine.ts';

beforeAll(loadPage);

const RUN = '#raft+1/servers+3/0ms+timeout+S1/100ms+C1+put+x=1/900ms+end';

test('the names of the fields are unique, and fit a link', () => {
  const others = ['scenario', 'src', 'link', 'embed', 'run', 'own', 'by', 'is', 'from', 'length', 'deflate'];
  const names = [...ALL_FIELDS.map(({ name }) => name), ...others];
  expect(new Set(names).size).toBe(names.length);
  for (const { name, inFragment = name } of ALL_FIELDS) expect(inFragment).toMatch(/^[a-z]+$/);
});

test('an action that is dispatched during another one waits for it', () => {
  const store = new AppStore();
  const log: string[] = [];
  store.perform = ({ type }) => {
    if (type === 'playToggled') store.dispatch({ type: 'paused' });
    log.push(`${type}: ${store.state.scene.playing}`);
  };
  store.dispatch({ type: 'playToggled' });
  expect(log).toEqual(['playToggled: true', 'paused: false']);
});

describe('an unchanged built-in scenario', () => {
  test('has a short link with its release', async () => {
    const page = await drawnPage('?scenario=figure-8&view=stage&at=500ms');
    expect(page.scene()).toMatchObject({ view: 'stage', atUs: 500_000, playing: false });
    expect(await page.url()).toBe(
      `#raft+1/by=${ENGINE.version()}/rest=45/scenario=figure-8/view=stage/at=500ms/flow=1`,
    );
  });

  test.each(['figure-8', 'since-removed'])('names its release if %s runs differently today', async (name) => {
    const page = await drawnPage(`#raft+1/by=0.4.9/is=01234567/scenario=${name}`);
    await expect.poll(page.notice, { timeout: 30_000 }).toContain('made with release 0.4.9');
  });
});

test.each([
  [`${RUN}/at=300ms/select=S2/zoom=9..3`, 'zoom', { atUs: 300_000, selection: { id: 'S2' } }],
  [`${RUN}/at=soon/view=logs`, 'at', { atUs: 0, view: 'logs' }],
  [`${RUN}/at=300ms/view=%FF`, 'view', { atUs: 300_000, view: 'workbench' }],
  [`${RUN}/at=300ms/select=S7`, 'select', { atUs: 300_000, selection: null }],
  [`${RUN}/at=300ms/select=event.99999`, 'select', { atUs: 300_000, selection: null }],
  [`${RUN}/at=300ms/event=99999`, 'event', { atUs: 300_000 }],
  [`${RUN}/at=300ms/versus=1.0.x0axcrahs`, 'versus', { atUs: 300_000 }],
  [
    '?lesson=02-elections&step=x&view=logs',
    'step',
    { view: 'logs', mode: { name: '02-elections', step: 0 } },
  ],
  ['?logs=112/11/13&cell=S9.9', 'cell', { mode: { logs: '112/11/13', cursor: null } }],
])('%s loses only “%s”, and says so', async (link, field, scene) => {
  const page = await drawnPage(link);
  expect(page.scene()).toMatchObject(scene);
  expect(page.root.textContent).toContain(`The link’s field “${field}” is invalid`);
});

test('the controls act on the leader if the selected server is not in the run', async () => {
  const page = await drawnPage(
    '#raft+1/servers+3/at=600ms/select=S7/dock=controls',
    { width: 1280, height: 720 },
    true,
  );
  expect(page.root.querySelector('.more-panel')?.textContent).toContain('S1: leader, term 1');
});

test('the controls act on the links that they show if an end of the selected link is not in the run', async () => {
  const page = await drawnPage(
    `${RUN}/at=300ms/select=S1-S7/group=network`,
    { width: 1280, height: 720 },
    true,
  );
  const commands = page.root.querySelector('.more-panel')?.textContent;
  expect(commands).toContain('cut S1->S2');
  expect(commands).not.toContain('S7');
});

test.each(['', '0', '999999999', 'S3.9', '<b>'])(
  'no field stops a page with the value “%s”',
  async (value) => {
    const fields = ALL_FIELDS.filter(({ name }) => name !== 'logs' && name !== 'lesson');
    const query = new URLSearchParams(fields.map(({ name }) => [name, value]));
    for (const mode of ['scenario=split-vote', 'lesson=03-split-votes', 'logs=figure-8']) {
      const page = await drawnPage(`?${mode}&${query}`);
      // A figure that names a puzzle first loads the built-in ones.
      const picture = async () => {
        await page.settle();
        return page.root.querySelector('[data-picture] svg, .figure');
      };
      await expect.poll(picture, { timeout: 60_000 }).not.toBeNull();
    }
  },
);

test('one click plays how the moment came about, and ends on the sender’s screen', async () => {
  const sender = await drawnPage(`${RUN}/view=stage/at=300ms`);
  sender.dispatch(given('crash S1'));
  sender.dispatch({ type: 'scrubbed', atUs: 800_000 });
  await sender.press('2');
  const reader = await drawnPage(await sender.share());
  await reader.click('Replay what happened');
  expect(reader.scene()).toMatchObject({ playing: true, selection: null });
  expect(reader.scene().atUs / 1e6).toBeCloseTo(0.3, 2);
  expect(reader.frame().servers[0]?.up).toBe(true);
  while (reader.scene().playing) reader.dispatch({ type: 'ticked', atUs: 2_000_000, restUs: 500_000 });
  await reader.settle();
  expect(reader.scene()).toMatchObject({ atUs: 800_000, playing: false, selection: { id: 'S2' } });
});

test('a link from the first command waits there, and its replay stops at the sender’s moment', async () => {
  const sender = await drawnPage(`${RUN}/view=stage/at=300ms`);
  sender.dispatch(given('crash S1'));
  sender.dispatch({ type: 'scrubbed', atUs: 800_000 });
  const reader = await drawnPage(await sender.share('From your first command'));
  expect(reader.scene().playing).toBe(false);
  expect(reader.scene().atUs / 1e6).toBeCloseTo(0.3, 2);
  expect(reader.frame().servers[0]?.up).toBe(true);
  await reader.click('Replay what happened');
  while (reader.scene().playing) reader.dispatch({ type: 'ticked', atUs: 2_000_000, restUs: 500_000 });
  await reader.settle();
  expect(reader.scene()).toMatchObject({ atUs: 800_000, playing: false, sinceUs: null });
  expect((await drawnPage(`${RUN}/view=stage/at=300ms/play=1`)).scene().playing).toBe(true);
});

const HOSTS = [
  { host: 'the page', isEmbedded: false },
  { host: 'an embed', isEmbedded: true },
];

test.each(HOSTS)(
  'in $host, a link restores two compared variations with their names',
  async ({ isEmbedded }) => {
    const sender = await drawnPage(`${RUN}/at=600ms`, undefined, isEmbedded);
    sender.dispatch({ type: 'scrubbed', atUs: 50_000 });
    sender.dispatch(given('crash S1'));
    sender.dispatch({ type: 'scrubbed', atUs: 600_000 });
    sender.dispatch({ type: 'branchNamed', id: 0, name: '北京 a/b .x41x 100%_' });
    await sender.press('b');
    await sender.click('Compare with');
    const link = await sender.share();
    expect(link).toMatch(/#[\w+./=-]*[A-Za-z0-9]$/);
    const { textContent } =
      (await drawnPage(link, undefined, isEmbedded)).root.querySelector('.beside') ?? {};
    expect(textContent).toContain('北京 a/b .x41x 100%_');
    expect(textContent).toBe(sender.root.querySelector('.beside')?.textContent);
  },
);

test.each([
  ['step=99', { step: 8, screen: 0 }],
  ['step=4&screen=99', { step: 3, screen: 1 }],
])('a link to %s, which a lesson no longer has, opens the nearest screen', async (position, mode) => {
  const page = await drawnPage(`?lesson=11-reading&${position}`);
  expect(page.scene().mode).toMatchObject(mode);
  expect(page.state().problem).toBeNull();
});

test('a link to the end of a lesson does not complete it, and Back leads through it', async () => {
  const steps = (await drawnPage('?lesson=03-split-votes')).state().lessonProgress?.lesson?.steps ?? [];
  const page = await drawnPage(`?lesson=03-split-votes&step=${steps.length}`);
  expect(page.state().lessonProgress).toMatchObject({ step: steps.length - 1, completed: [], scores: {} });
  await page.press('ArrowLeft');
  expect(page.scene().mode).toMatchObject({ step: steps.length - 2 });
});

test('a scene chooses the pictures of the stage as a lesson does', async () => {
  const page = await drawnPage(`${RUN}/show=space-time/at=300ms`);
  await page.settle();
  const pictures = [
    ...page.root.querySelectorAll<HTMLElement>('[data-picture]:not([data-picture=timeline])'),
  ];
  expect(pictures.map(({ dataset }) => dataset.picture)).toEqual(['space-time']);
});

test('a played answer about logs shows terms, not the writes that create its entries', async () => {
  const page = await drawnPage('?logs=1+1+2/1+1/1+3&origin');
  await page.click('Play the story');
  const steps = page.view().narration?.steps ?? [];
  expect(steps.length).toBeGreaterThan(5);
  for (const { atUs } of steps) {
    page.dispatch({ type: 'stepChosen', atUs, playing: false });
    await page.settle();
    for (const part of page.root.querySelectorAll('text, button, .stage-text'))
      expect(part.textContent).not.toMatch(/k\d=|C1/);
  }
});

test('a link keeps the evidence of a later violation after the sender has selected a server', async () => {
  const sender = await drawnPage('?scenario=broken/log-check&view=stage&at=380ms');
  for (const key of 'w2') await sender.press(key);
  const { evidence } = sender.state();
  expect(evidence?.violation.atUs).toBeGreaterThan(sender.scene().atUs);
  const reader = await drawnPage(await sender.url());
  expect(reader.refusals).toEqual([]);
  expect(reader.state().evidence).toMatchObject({ violation: { seq: evidence?.violation.seq } });
});

test('Undo deselects a message that only the undone command caused', async () => {
  const page = await drawnPage(`${RUN}/at=200ms`);
  page.dispatch(given('C1 put y=2'));
  page.dispatch({ type: 'scrubbed', atUs: 203_000 });
  await page.settle();
  await page.click('C1 to S1');
  expect(page.scene().selection?.type).toBe('message');
  await page.press('z');
  expect(page.scene().selection).toBeNull();
});

test('a command in the past deselects a message that is no longer sent', async () => {
  const page = await drawnPage(`${RUN}/at=103ms`);
  await page.click('C1 to S');
  page.dispatch({ type: 'scrubbed', atUs: 50_000 });
  expect(page.scene().selection?.type).toBe('message');
  page.dispatch(given('crash S1'));
  expect(page.scene().selection).toBeNull();
});

test('a link to a solved lesson has the same title on the workbench', async () => {
  const sender = await drawnPage('?lesson=11-reading&step=9&view=workbench');
  const reader = await drawnPage(await sender.url());
  const [sent, received] = [sender, reader].map(({ root }) => root.querySelector('.title')?.textContent);
  expect(sent).toContain('Five read modes');
  expect(received).toBe(sent);
});

test('a link omits a played read once the playhead is before it', async () => {
  const sender = await drawnPage(`${RUN}/view=stage/at=500ms/panel=reads`);
  sender.dispatch({ type: 'readPlayed', way: 'log', readCase: null });
  await sender.click('Read statistics');
  await sender.press('Home');
  expect((await drawnPage(await sender.url())).refusals).toEqual([]);
});

test('the wall of a partition ends at its heal, wherever the playhead is', async () => {
  const wallAt = async (at: string) => {
    const run = '#raft+1/servers+3/100ms+partition+S1+.b+S2+S3/300ms+heal/600ms+end';
    const { root } = await drawnPage(`${run}/zoom=0ms..800ms/known=600ms/at=${at}`);
    return root.querySelector('.space-time .partitioned')?.getAttribute('d');
  };
  const healed = await wallAt('400ms');
  expect(healed).toMatch(/^M/);
  expect(await wallAt('200ms')).toBe(healed);
});

test.each(HOSTS)(
  'in $host, a link does not compare a variation with itself after the other one is deleted',
  async ({ isEmbedded }) => {
    const page = await drawnPage(`${RUN}/at=900ms/dialog=branches`, undefined, isEmbedded);
    page.dispatch({ type: 'scrubbed', atUs: 50_000 });
    page.dispatch(given('crash S1'));
    page.dispatch({ type: 'branchCompared', id: 0 });
    expect(await page.url()).toContain('versus=');
    page.dispatch({ type: 'branchRemoved', id: 1 });
    await page.settle();
    expect(page.text()).not.toContain('crash S1');
    expect(await page.url()).not.toContain('versus=');
  },
);
