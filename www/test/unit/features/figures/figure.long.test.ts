// @vitest-environment happy-dom

// Figures: their fields, their controls, and the twelve of the example article.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { ownText } from '../../../../app/element-content.ts';
import { settingValue } from '../../../../base/engine/settings.ts';
import type { Picture } from '../../../../diagrams/show.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { isFigure, readScene, withDefaults } from '../../../../stage/scene/scene.ts';
import { sentenceOf } from '../../../../stage/state/sentence.ts';
import { spotlightOf } from '../../../../stage/state/spotlight.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);
afterEach(() => vi.useRealTimers());

const ENDLESS = 'raft 1\nservers 3\n@0ms timeout S1\n';
const RUN = `${ENDLESS}@100ms say "S1 leads."\n@400ms crash S3\n@400ms say "One is down."\n@2s end`;
const ARTICLE = readFileSync('www/test/figure-elements.html', 'utf8').replaceAll('<->', '&lt;->');

const figure = (attributes: string, text = RUN) =>
  opened(element(`<raft-playground ${attributes}>${text}</raft-playground>`));
const example = (id: string) => opened(element(ARTICLE, `#${id}`));

describe('an embedded stage without fields', () => {
  test('rests when its story is told, and plays again from where it opened', async () => {
    const stage = await figure('view="stage" at="1ms"', ENDLESS);
    await stage.click('Play');
    for (let ms = 50; ms < 5000 && stage.scene().playing; ms += 50) await stage.playTo(ms);
    expect(stage.controls()).toEqual(['Play again']);
    await stage.click('Play again');
    expect(stage.scene()).toMatchObject({ atUs: 1000, playing: true });
  });

  test('shows the client and the logs after its first write, and links to the stage', async () => {
    const stage = await figure('view="stage" at="200ms"', ENDLESS);
    expect(stage.plan().pictures).toEqual(['cluster']);
    stage.dispatch({ type: 'commandsWritten', lines: 'C1 put x=1' });
    await stage.settle();
    expect(stage.plan().pictures).toEqual(['cluster', 'logs']);
    expect(stage.root.querySelector('.client')).not.toBeNull();
    expect(await stage.url()).toMatch(/put\+x=1.*\/view=stage/);
  });
});

describe('the fields', () => {
  test.each([
    ['names=A', true],
    ['loop', true],
    ['show=cluster+links', true],
    ['show=cluster&controls=play', true],
    ['lang=zh&view=stage', false],
    ['names=A&view=logs', false],
    ['names=A&controls=explore', false],
  ])('%s makes a figure: %s', (query, expected) => {
    expect(isFigure(withDefaults(readScene(new Map(new URLSearchParams(query))).stated))).toBe(expected);
  });

  test.each([
    'names="seventeen letters"',
    'names="east=A"',
    'names="S1=A, S1=B"',
    'narration="mine"',
    'hide="logs"',
    'show="links cluster"',
    'clip="1s..2s..3s"',
    'clip="3s..4s"',
    'follow="S1 1"',
    'modes="fast"',
    'labels="chief=boss"',
    'buttons="crash S1"',
    'buttons="Go: crahs S1"',
    'buttons="Go: crash S9"',
    'buttons="Go: heal when never"',
    'buttons="Go: preset mine"',
    'slider="pre-vote 0..1"',
    'slider="heartbeat 9ms..1ms"',
    'slider="servers 3..500"',
    'slider="loss a..b"',
    'slider="loss S1 0%..9%"',
    'slider="fsync S9 1ms..9ms"',
    'at="soon" loop',
  ])('%s gets a message, and the figure still appears', async (attribute) => {
    const { root } = await figure(attribute);
    expect(root.querySelector('[role=alert]')?.textContent).toContain(`“${attribute.split('=')[0]}” takes `);
    expect(root.querySelectorAll('.figure .server')).toHaveLength(3);
  });

  test('a boolean attribute is on whatever its value, but a link reports a damaged flag', async () => {
    expect((await figure('loop="0"')).scene().loop).toBe(true);
    expect((await drawnPage('#raft+1/edit=maybe')).notice()).toContain('“edit” is invalid');
  });

  test('a link restores all of them, and the author’s text stays text', async () => {
    const sender =
      await figure(`names="&lt;i>a\\, b\\=c, 北京" narration="own" hide="" clip="100ms..900ms" loop lang="zh" labels="leader=&lt;i>"
      show="cluster links logs" slider="loss 0%..50%" buttons="1: &lt;i>: crash leader\n Heal: heal"`);
    const reader = await drawnPage(await sender.url());
    expect({ ...reader.scene(), controls: 'play' }).toEqual(sender.scene());
    expect(sender.sentence()).toBe('<i>a, b=c leads.');
    expect(sender.controls()).toContain('1: <i>');
    expect(sender.root.querySelector('i')).toBeNull();
    await reader.click('Explore this run');
    expect(reader.state().figure).toBeNull();
  });

  test('content that looks like a scenario goes to the parser, and a fallback does not', () => {
    expect(ownText(element('<raft-playground><p>servers 3\n@1s crash S1</p></raft-playground>'))).toContain(
      'crash',
    );
    expect(ownText(element('<raft-playground><a>Raft with 3 servers</a></raft-playground>'))).toBe('');
  });
});

describe('playback', () => {
  test.each([
    ['narration="none"', RUN, ['Play', 'Time']],
    ['narration="none" playing', ENDLESS, ['Pause']],
    ['narration="none" controls="none"', RUN, []],
    ['narration="none" controls="none" playing', RUN, ['Pause']],
    ['narration="none" lang="zh-CN"', RUN, ['播放', '时间']],
  ])('%s has only the controls that it needs', async (attributes, text, controls) => {
    expect((await figure(attributes, text)).controls()).toEqual(controls);
  });

  test('stays within the clip', async () => {
    const page = await figure('clip="200ms..500ms" playing');
    expect(page.scene().atUs).toBe(200_000);
    await page.playTo(900);
    expect(page.scene()).toMatchObject({ atUs: 500_000, playing: false });
    await page.click('Play again');
    expect(page.scene()).toMatchObject({ atUs: 200_000, playing: true });
    await page.seek(0);
    expect(page.scene().atUs).toBe(200_000);
  });

  test.each(['view="stage"', 'narration="none"'])(
    'with %s, Play again returns to `at`',
    async (attribute) => {
      const page = await figure(`${attribute} at="450ms" playing`);
      await page.playTo(3000);
      await page.click('Play again');
      expect(page.scene()).toMatchObject({ atUs: 450_000, playing: true });
    },
  );

  test('a loop shows its end for a moment, and keeps the value of the slider', async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    const page = await figure('loop playing at="100ms" slider="election-timeout 20ms..600ms"');
    await page.playTo(300);
    await page.slide('200');
    await page.playTo(3000);
    expect(page.scene()).toMatchObject({ atUs: 2_000_000, playing: true });
    vi.advanceTimersByTime(2000);
    await page.playTo(3000);
    expect(page.scene().atUs).toBeLessThan(101_000);
    expect(settingValue(page.frame().settings, 'election-timeout')).toMatchObject({
      minUs: 200_000,
      maxUs: 400_000,
    });
  });

  test.each([
    ['auto', false],
    ['own', true],
    ['none', true],
  ])('narration="%s" plays past a violation: %s', async (narration, passes) => {
    const page = await figure(`narration="${narration}" scenario="broken/truncate-on-conflict" playing`, '');
    await page.playTo(340);
    expect(page.scene().playing).toBe(passes);
  });

  test('a sentence without spaces gets time to be read', async () => {
    const page = await figure(
      'narration="own"',
      `${ENDLESS}@100ms say "${'时钟偏慢'.repeat(10)}"\n@101ms end`,
    );
    expect(page.seconds(100_000, 101_000)).toBeGreaterThan(6);
  });
});

describe('buttons and the slider', () => {
  test('a command in the past keeps the author’s script, and reset removes it', async () => {
    const page = await figure(
      'at="200ms" buttons="Crash LEADER: crash LEADER when not crashed 1+" names="A, B, C"',
    );
    const original = page.text();
    await page.seek(900);
    await page.seek(300);
    await page.click('Crash A');
    expect(page.controls()).toEqual(['Pause', 'Time', 'Reset']);
    await page.playTo(9000);
    expect(page.scene().atUs).toBe(2_000_000);
    expect(page.frame().servers.map(({ up }) => up)).toEqual([false, true, false]);
    await page.click('Reset');
    expect([page.text(), page.scene().atUs, page.controls()]).toEqual([
      original,
      200_000,
      ['Play', 'Time', 'Crash A'],
    ]);
  });

  test('the chosen preset is marked until a reset', async () => {
    const page = await figure('buttons="etcd: preset etcd\nConsul: preset consul"', ENDLESS);
    const chosen = () =>
      Array.from(page.root.querySelectorAll('[aria-pressed=true]'), (one) => one.textContent);
    await page.click('etcd');
    await page.click('Consul');
    expect(chosen()).toEqual(['Consul']);
    await page.click('Reset');
    expect(chosen()).toEqual([]);
  });

  test('a button that repairs everything heals while no server is down', async () => {
    const page = await figure(
      'at="200ms" buttons="Repair: restart DOWN; heal"',
      `${ENDLESS}@100ms partition S1 | S2 S3`,
    );
    await page.click('Repair');
    expect(page.frame().groups).toBeNull();
  });

  test('a slider can change one server', async () => {
    const page = await figure('slider="drift S2 -50%..0%" names="A, B, C" lang="zh"');
    await page.slide('慢 20');
    expect(['S1', 'S2'].map((id) => settingValue(page.frame().settings, 'drift', id))).toEqual([0, -200_000]);
    expect(page.root.querySelector('.figure-slider .soft')?.textContent).toBe('B 的时钟');
  });

  test('a button at the end of the clip still shows what follows', async () => {
    const page = await figure('clip="0ms..200ms" at="200ms" buttons="Crash: crash leader"', ENDLESS);
    await page.click('Crash');
    await page.playTo(9000);
    expect([page.scene().playing, page.session().hasLeader()]).toEqual([false, true]);
  });

  test('a preset and the number of servers start the run again, at the same height', async () => {
    const page = await figure('slider="servers 3..9" buttons="Like etcd: preset etcd"', ENDLESS);
    const { height } = drawFigure(page.plan(), page.view(), 680);
    await page.seek(500);
    await page.slide('7');
    await page.click('Like etcd');
    const { atUs, servers, settings } = page.frame();
    expect([atUs, servers.length, settingValue(settings, 'heartbeat')]).toEqual([0, 7, 100_000]);
    expect(drawFigure(page.plan(), page.view(), 680).height).toBe(height);
    await page.playTo(20_000);
    expect(page.scene()).toMatchObject({ atUs: 20_000_000, playing: true });
  });
});

describe('the example article', () => {
  test.each([
    'election',
    'runaway',
    'timeout',
    'broken-link',
    'few-links',
    'pre-vote',
    'read-index',
    'lease',
    'read-modes',
    'joint',
    'truncate',
  ])('%s keeps its height, and says only what its author wrote', async (id) => {
    const page = await example(id);
    const { fromUs, toUs, sentences } = page.plan();
    expect(page.notice()).toBeNull();
    const heights = new Set<string>();
    for (const part of [0, 0.3, 0.6, 1]) {
      await page.seek((fromUs + part * ((toUs ?? 2_000_000) - fromUs)) / 1000);
      heights.add([680, 358].map((width) => drawFigure(page.plan(), page.view(), width).height).join());
      expect(['', ...sentences]).toContain(page.sentence() ?? '');
    }
    expect(heights.size).toBe(1);
  });

  test('a sentence points at a link until CheckQuorum replaces the leader', async () => {
    const page = await example('pre-vote');
    expect(spotlightOf(sentenceOf(page.view())).links).toEqual([{ from: 'S4', to: 'S2' }]);
    await page.click('Turn on CheckQuorum');
    await page.playTo(3000);
    expect([page.session().hasLeader(), page.session().holds('leader S4'), page.sentence()]).toEqual([
      true,
      false,
      '',
    ]);
  });

  test('the truncated entry is struck out within ten seconds', async () => {
    const page = await example('truncate');
    expect(page.seconds(275_000, 305_000)).toBeLessThan(10);
    await page.playTo(305);
    expect(Array.from(page.root.querySelectorAll('.removed'), (one) => one.textContent.trim())).toContain(
      'x=2',
    );
  });
});

test.each([
  ['partition LEADER | OTHERS', 'partition S10 | S1 S2 S3 S4 S5 S6 S7 S8 S9 S11'],
  ['partition S2..S10 | OTHERS', 'partition S2..S10 | S1 S11'],
  ['pause S1; partition S2..S10 | OTHERS', 'pause S1\npartition S2..S10 | S1 S11'],
  ['pause S2..S10；crash OTHERS; restart OTHERS', 'pause S2..S10\ncrash S1 S11\nrestart S1 S11'],
])('OTHERS are exactly the servers that are not named: %s', async (action, lines) => {
  const page = await figure(`at="100ms" buttons="Go: ${action}"`, 'raft 1;servers 11;@0ms timeout S10');
  expect(page.state().figure?.buttons[0]?.lines).toBe(lines);
});

describe.each([
  ['on the stage', 'explore', '.lesson-scene'],
  ['in a figure', 'play', '.figure-pictures'],
] as const)('layers %s', (_, controls, place) => {
  async function shown(...pictures: Picture[]): Promise<Element> {
    const page = await drawnPage(
      '?view=stage&at=900ms#raft+1;servers+3;@1ms+timeout+S1;@200ms+C1+put+z=1;@400ms+C1+put+a=2',
    );
    page.dispatch({ type: 'sceneChanged', changes: { controls, pictures } });
    await page.settle();
    await page.settle(); // the first rendering requests the code for `show`
    return page.root.querySelector(place) as Element;
  }

  test('disks belong only to the picture that they follow', async () => {
    expect((await shown('cluster', 'terms', 'disks')).querySelector('.logs .on-disk')).not.toBeNull();
    expect((await shown('cluster', 'disks', 'terms')).querySelector('.logs .on-disk')).toBeNull();
  });

  test('values are those of the key of the first operation', async () => {
    expect((await shown('cluster', 'values')).textContent).toContain('z=1');
  });
});
