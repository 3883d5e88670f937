// @vitest-environment happy-dom
// The drawer: which tab a link opens, what the tabs show, and what they cost while time runs.

import { beforeAll, expect, test } from 'vitest';
import { screenOf } from '../../../stage/scene/screen.ts';
import { SPEEDS } from '../../../stage/scene/speed.ts';
import { stagePanelOf } from '../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const SCRIPT = '#raft+1/servers+3/0ms+timeout+S1/100ms+C1+put+x=1/300ms+crash+S1/900ms+end';
const RUN = `${SCRIPT}/at=200ms`;
const PHONE = { width: 390, height: 792 };

const textOf = ({ root }: DrawnPage, selector: string) => root.querySelector(selector)?.textContent ?? '';

test.each<[fields: string, drawer: string, selector: string, more?: object]>([
  ['', 'space-time', '.drawer svg.space-time'],
  ['view=workbench', 'space-time', '.drawer svg.space-time'],
  [
    'zoom=150ms..250ms',
    'space-time',
    '.drawer svg.space-time',
    { window: { fromUs: 150_000, toUs: 250_000 } },
  ],
  ['select=S2/tab=inspector/dock=inspector', 'space-time', '.inspect-card'],
  ['tab=events', 'events', '.drawer .event.current'],
  ['pane=events', 'events', '.drawer .event.current'],
  ['detail=messages', 'events', '.drawer .event.current', { level: 'messages' }],
  ['pane=space-time/detail=everything', 'space-time', '.drawer svg.space-time', { level: 'everything' }],
  ['pane=logs', 'logs', '.drawer svg.logs'],
  ['tab=reads', 'reads', '.drawer .reads-card'],
  ['stale=stale', 'reads', '.drawer .reads-card', { staleReadsOf: 'stale' }],
  ['edit=1', 'script', '.drawer .standing'],
  ['edit=1/view=stage', 'script', '.drawer .standing'],
  ['pane=scenario', 'script', '.drawer .standing'],
  ['dialog=verdict', 'checks', '.drawer .verdict-properties', { overlay: null }],
  ['dialog=help', 'space-time', '.help-keys'],
  ['tab=controls', 'space-time', '.drawer svg.space-time', { mode: { panel: 'more' } }],
  [
    'dock=controls/group=network',
    'space-time',
    '.drawer svg.space-time',
    { mode: { panel: 'more' }, group: 'network' },
  ],
  ['show=logs/view=workbench', 'space-time', '.drawer svg.space-time'],
  ['drawer=none', 'none', '.stage-grid'],
  ['view=logs', 'none', '.single-view svg.logs'],
  ['view=cluster/edit=1', 'none', '.single-view .standing'],
  ['view=stage', 'none', '.stage-grid'],
  ['view=stage/tab=events', 'none', '.stage-grid'],
  ['view=stage/lanes=1', 'timers', '.drawer .run-timeline'],
  ['view=stage/dialog=verdict', 'checks', '.drawer .verdict-properties'],
  ['view=stage/drawer=events/detail=messages', 'events', '.drawer .event.current', { level: 'messages' }],
])('a link with “%s” opens the drawer at: %s', async (fields, drawer, selector, more = {}) => {
  const page = await drawnPage(`${RUN}/${fields}`);
  const pace = fields.startsWith('view=stage') ? 'live' : 'fixed';
  const expected = { drawer, atUs: 200_000, speed: null, ...more };
  expect([page.scene(), screenOf(page.state()).pace]).toMatchObject([expected, pace]);
  expect(page.text()).toContain('crash S1');
  expect(page.root.querySelector(selector)).not.toBeNull();
  const again = await drawnPage(await page.url());
  expect([again.scene(), screenOf(again.state()).pace]).toMatchObject([expected, pace]);
});

test('a link to the evidence of a violation opens Checks, whose label and opener show it', async () => {
  const broken = await drawnPage('?scenario=broken/one-vote');
  await broken.press('End');
  const seq = broken.frame().violations[0]?.seq;
  const page = await drawnPage(`?scenario=broken/one-vote&at=200ms&evidence=${seq}`);
  expect(textOf(page, '.drawer .fall')).toMatch(/is violated.*Evidence \d+ of/s);
  expect(page.root.querySelector('.checks-mark')?.getAttribute('aria-label')).toContain('violated');
  expect(page.root.querySelector('.opens-drawer')?.getAttribute('data-tone')).toBe('bad');
});

test('V returns to the last tab, E opens Script, and neither changes the pace', async () => {
  const page = await drawnPage(`${RUN}/view=stage/drawer=events`);
  await page.press('v');
  const seen = [];
  for (const key of ['v', 'e', 'e', 'v', 'v']) {
    await page.press(key);
    seen.push(page.scene().drawer);
  }
  expect(seen).toEqual(['events', 'script', 'none', 'events', 'none']);
  expect(page.scene().view).toBe('stage');
});

test('a fixed pace steps by event, until Auto speed ends it', async () => {
  const page = await drawnPage(RUN);
  const { seq } = page.frame();
  await page.press('ArrowRight');
  expect(page.frame().seq - seq).toBeLessThan(6);
  const speeds = page.root.querySelector<HTMLSelectElement>('select[aria-label=Speed]');
  Object.assign(speeds ?? {}, { value: '' });
  speeds?.dispatchEvent(new Event('change'));
  expect(page.scene()).toMatchObject({ view: 'stage', drawer: 'space-time', speed: null });
});

test('at a fixed pace, End goes to where the visitor has been, and then to the end', async () => {
  const page = await drawnPage('#raft+1/0ms+load+C1+put+every+10ms/8s+end/at=200ms/known=300ms');
  for (const atUs of [300_000, 8_000_000]) {
    await page.press('End');
    expect(page.scene().atUs).toBe(atUs);
  }
});

test.each(['space-time', 'events'])('%s shows a later crash only once it has been watched', async (tab) => {
  const showsCrash = ({ root }: DrawnPage) =>
    /crash/i.test(root.querySelector('.drawer-body')?.innerHTML ?? '');
  const page = await drawnPage(`${RUN}/drawer=${tab}`);
  expect(page.view().frame.endUs, 'the narrator has read ahead').toBeGreaterThan(300_000);
  expect(showsCrash(page)).toBe(false);
  expect(showsCrash(await drawnPage(await page.url()))).toBe(false);
  for (const atUs of [350_000, 200_000]) {
    page.dispatch({ type: 'scrubbed', atUs });
    await page.settle();
  }
  expect(showsCrash(page)).toBe(true);
  expect(showsCrash(await drawnPage(await page.url()))).toBe(true);
});

test('two-phase commit has its events in the column, and on a phone in the drawer', async () => {
  const link = '?scenario=two-phase-commit-blocks&at=200ms';
  const page = await drawnPage(link);
  expect(page.root.querySelector('.event-column .event.current')).not.toBeNull();
  expect(textOf(page, '.drawer .tabs')).not.toMatch(/Events|Timers/);
  expect(textOf(await drawnPage(link, PHONE), '.drawer-list')).toContain('Events');
});

test('on a phone, the drawer replaces the logs, and gives way to a panel', async () => {
  const page = await drawnPage(`${RUN}/view=stage`, PHONE);
  await page.click('Details');
  expect(page.root.querySelector('.stage-logs')).toBeNull();
  expect(page.root.querySelector('.drawer svg.space-time')).not.toBeNull();
  await page.click('Timeouts');
  expect(page.root.querySelector('.drawer')).toBeNull();
  await page.press('e');
  expect([stagePanelOf(page.state()), textOf(page, '.drawer .standing')]).toEqual([
    null,
    'This text is running',
  ]);
  await page.click('Close the drawer');
  expect(page.scene().drawer).toBe('none');
});

test('a lesson has the drawer, and the opening and Present have no opener', async () => {
  const lesson = await drawnPage('?lesson=02-elections');
  await lesson.click('Space-time, events');
  await lesson.click('Events');
  expect(lesson.root.querySelector('.lesson .drawer .event')).not.toBeNull();
  for (const link of ['?scenario=two-may-crash&view=stage', `${RUN}/view=stage/present=1/drawer=events`])
    expect((await drawnPage(link)).root.querySelector('.opens-drawer, .drawer'), link).toBeNull();
});

test.each([
  [0.1, 12],
  [1, 6],
] as const)('at %s×, 60 frames with the space-time diagram need %i renders', async (speed, renders) => {
  const page = await drawnPage(`${SCRIPT}/at=10ms`);
  page.dispatch({ type: 'sceneChanged', changes: { playing: true, speed: SPEEDS.indexOf(speed) } });
  const builder = new ViewModelBuilder(page.session());
  builder.build(page.state(), null);
  let count = 0;
  for (let frame = 1; frame <= 60; frame += 1) {
    page.dispatch({ type: 'ticked', atUs: 10_000 + frame * 10_000, restUs: null });
    if (builder.move(page.state())) continue;
    builder.build(page.state(), null);
    count += 1;
  }
  expect(count).toBe(renders);
});

const SPLIT =
  '#raft+1/servers+5/clients+2/0ms+timeout+S3/70ms+C1+put+x=1/300ms+partition+S2+S3+C1+%7C+S1+S4+S5+C2/700ms+C1+put+x=2+via+S3/1000ms+heal/at=1150ms';

test('a paused run shows mostly its past, unless its link has a window', async () => {
  const page = await drawnPage(SPLIT);
  expect(page.scene().window).toEqual({ fromUs: 910_000, toUs: 1_210_000 });
  expect(await page.share()).not.toContain('zoom');
  expect(page.root.querySelector('.drawer [aria-label="S2: removed entry 3"]')).not.toBeNull();
  const zoomed = await drawnPage(`${SPLIT}/zoom=950ms..1350ms`);
  expect(zoomed.scene().window).toEqual({ fromUs: 950_000, toUs: 1_350_000 });
});

test('on the free stage, the diagram shows the current move until the reader zooms, and again after the next move', async () => {
  const page = await drawnPage(`${SPLIT}/view=stage/drawer=space-time`.replace('at=1150ms', 'at=990ms'));
  const shown = () => page.view().ui.window;
  const ofWrite = shown();
  expect(ofWrite.fromUs).toBeLessThan(700_000);
  expect(ofWrite.toUs).toBeLessThan(800_000);
  expect(textOf(page, '.message-label')).toBe('x=2');
  expect(await page.url()).not.toContain('zoom');

  page.dispatch({ type: 'windowMoved', fromUs: 0, toUs: 400_000 });
  await page.settle();
  expect((await drawnPage(await page.url())).view().ui.window).toEqual({ fromUs: 0, toUs: 400_000 });
  await page.press('h');
  expect(shown().fromUs).toBeGreaterThan(900_000);
});

test.each([
  ['an election', '224ms+crash+S3/at=700ms', ['vote?', 'no-op', 'S1, S4, S5: yes', 'lost']],
  [
    'a split vote',
    '224ms+crash+S3/300ms+timeout+S1/300ms+timeout+S5/at=345ms',
    ['S2 refuses S5', 'S4 refuses S1'],
  ],
  ['a read', '260ms+C1+get+x+read-index+via+S2/at=500ms', ['ReadIndex? → S3', 'still leader?']],
])('the diagram of %s says what its arrows are', async (_, moves, labels) => {
  const start =
    '#raft+1/set+storage+write-first/set+client-retry+never/0ms+timeout+S3/70ms+C1+put+x=1+via+S3';
  const page = await drawnPage(`${start}/${moves}/view=stage/drawer=space-time`);
  const texts = Array.from(page.root.querySelectorAll('.message-label'), (one) => one.textContent);
  for (const label of labels) expect(texts).toContainEqual(expect.stringContaining(label));
});

const diagramTexts = ({ root }: DrawnPage, selector = '.message-label') =>
  Array.from(root.querySelectorAll(`.drawer ${selector}`), (one) => one.textContent);
const drawnDiagram = (run: string) => drawnPage(`#raft+1/${run}/view=stage/drawer=space-time`);

test('the diagram of two-phase commit names the request, the votes and the decision', async () => {
  const page = await drawnDiagram('protocol+two-phase-commit/servers+3/100ms+C1+put+x=1/at=200ms');
  expect(diagramTexts(page)).toEqual(['prepare x=1', 'commit', 'S2 refuses C1: try S1', 'S2, S3: yes']);
});

test('on a fast network, the diagram finds the election that follows a crash, and says that it is past', async () => {
  const page = await drawnDiagram('set+latency+1ms/0ms+timeout+S3/224ms+crash+S3/at=1000ms');
  expect(diagramTexts(page)).toContain('vote?');
  expect(diagramTexts(page, '.to-now')).toEqual(['now ›']);
});

test('a diagram with too many messages to label says so', async () => {
  const run = 'set+client-window+100/0ms+timeout+S3/224ms+load+C1+put+every+5ms/at=600ms/zoom=300ms..600ms';
  expect(diagramTexts(await drawnDiagram(run), '.zoom-hint')).toEqual(['zoom in to see labels']);
});

const SPLIT_VOTES = '0ms+timeout+S3/255ms+set+election-timeout+150ms..152ms/255ms+failover';

test.each([
  ['', 971, 0.7],
  ['', 680, 0.1],
  ['servers+9/', 971, 0.7],
])('among too many elections (%s at %i ms), the latest one has labels', async (header, atMs, place) => {
  const page = await drawnDiagram(`${header}${SPLIT_VOTES}/at=1050ms/zoom=550ms..1050ms`);
  // The drawer's size at 1280×800, where the lanes are close.
  const { layout, size } = page.state();
  const drawer = { width: 872, height: header === '' ? 205 : 300 };
  page.dispatch({ type: 'resized', layout, page: { width: 1280, height: 750 }, size: { ...size, drawer } });
  page.dispatch({ type: 'scrubbed', atUs: atMs * 1000 });
  await page.settle();
  expect(diagramTexts(page, '.zoom-hint')).toEqual(['zoom in to see labels']);
  expect(diagramTexts(page)).toEqual(expect.arrayContaining(['vote?', 'lost']));
  for (const label of page.root.querySelectorAll('.drawer .message-label'))
    expect(Math.abs(Number(label.getAttribute('x')) / drawer.width - place - 0.1)).toBeLessThan(0.25);
});

test.each([
  ['', 'election-timeout 150ms..152ms'],
  ['set+heartbeat+80ms/', 'election-timeout 150ms..152ms, heartbeat 50ms'],
])('the mark of Too similar names what has changed, after “%s”', async (header, mark) => {
  const page = await drawnDiagram(`${header}0ms+timeout+S3/at=255ms/panel=timeouts`);
  await page.click('Too similar');
  page.dispatch({ type: 'paused' });
  await page.settle();
  expect(diagramTexts(page, '.mark-label.setting')).toEqual([mark]);
});

test('the first diagram of a link is the one that a redraw gives', async () => {
  // The heartbeat to S1 is in flight, and will turn out to be a probe. This window is too long for heartbeats, but draws probes.
  const run = '0ms+timeout+S3/100ms+crash+S1/120ms+C1+put+x=1+via+S3/400ms+restart+S1';
  const page = await drawnDiagram(`${run}/at=438ms/zoom=0ms..3000ms`);
  const arrows = () =>
    Array.from(page.root.querySelectorAll('.drawer .arrow'), (one) => one.getAttribute('d'));
  const first = arrows();
  page.draw();
  expect(arrows()).toEqual(first);
});

test('the time without a leader says that it is not the outage', async () => {
  const page = await drawnPage(`${SPLIT}/drawer=checks`);
  expect(textOf(page, '.drawer')).toContain('Time without any leader, even a cut-off one');
});
