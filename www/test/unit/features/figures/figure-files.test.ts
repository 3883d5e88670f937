// Figures outside the playground: snippets, GIF files, and the pictures of the command line.

import { svg as svgTemplate } from 'lit-html';
import sharp from 'sharp';
import { beforeAll, expect, test } from 'vitest';
import { drawElement } from '../../../../embed/headless/elements.ts';
import { draw } from '../../../../embed/headless/main.ts';
import { sentenceLines } from '../../../../features/figures/export/figure.ts';
import { GifWriter } from '../../../../features/figures/export/gif.ts';
import {
  beginningWith,
  type GifFrame,
  thinned,
  withPauses,
} from '../../../../features/figures/export/gif-frames.ts';
import { framesOfSteps } from '../../../../features/figures/export/gif-steps.ts';
import { PAINT_PROPERTIES, PictureRenderer } from '../../../../features/figures/export/renderer.ts';
import { isLocalUrl, snippetText } from '../../../../features/share/snippets.ts';
import { ENGINE, startEngine } from '../../../engine.ts';

beforeAll(startEngine);

test('a GIF keeps similar colours apart, so that nothing leaves a trail', async () => {
  const [width, height] = [16, 16];
  const frames = [0, 40, 40, 80].map((at) =>
    new Uint8ClampedArray(width * height * 4).map((_, i) =>
      i % 4 < 3 && i >= at && i < at + 60 ? 254 : 255,
    ),
  );
  const gif = new GifWriter();
  for (const data of frames) gif.add({ data, width, height }, 50);
  const decoded = sharp(await gif.finish().arrayBuffer(), { animated: true });
  expect(await decoded.metadata()).toMatchObject({ loop: 0, delay: [50, 100, 50] });
  expect([...(await decoded.ensureAlpha().raw().toBuffer())]).toEqual(
    frames.toSpliced(2, 1).flatMap((frame) => [...frame]),
  );
});

test('slow motion becomes one long frame, followed by even steps', () => {
  const frames = Array.from({ length: 100 }, (_, i) => ({
    atUs: i < 60 ? 30 * i : 2000,
    sentence: i < 60 ? 'It crawls.' : 'It stands.',
    delayMs: 50,
    leastStepUs: 400,
  }));
  const timing = (all: readonly GifFrame[]) =>
    all.map(({ atUs, delayMs }) => `${atUs}: ${delayMs}`).join(', ');
  expect(timing(withPauses(frames))).toBe('0: 2800, 400: 50, 800: 50, 1200: 50, 1600: 50, 2000: 2000');
  expect(timing(thinned(withPauses(frames), 100))).toBe('0: 2800, 400: 100, 1200: 100, 2000: 2000');
});

test('twenty slow steps fit a GIF, which begins with the first result and rests on each', () => {
  const rests = Array.from({ length: 20 }, (_, i) => ({ atUs: (i + 1) * 60e6, text: '' }));
  const sampleAt = (atUs: number) => ({
    sentence: atUs > 0 && atUs % 60e6 === 0 ? `Result ${atUs / 60e6}.` : 'wait …',
    captions: [],
    pace: [{ fromUs: 0, speed: 0.001 }],
  });
  const isRest = ({ delayMs }: GifFrame) => delayMs >= 1500;
  const frames = beginningWith([...framesOfSteps(0, rests, sampleAt)], isRest);
  expect(frames[0]?.sentence).toBe('Result 1.');
  expect(frames.filter(isRest).map(({ atUs }) => atUs)).toEqual(rests.map(({ atUs }) => atUs));
  expect(frames.length).toBeGreaterThan(400);
  expect(frames.length).toBeLessThanOrEqual(620);
  expect(beginningWith(frames, () => false)[0]).toBe(frames.at(-1));
});

test('lines of equal length break no word', () => {
  expect(sentenceLines('Linearizability is', 160)).toEqual(['Linearizability', 'is']);
});

test('a Chinese sentence with a space gets lines of equal length', () => {
  expect(sentenceLines('S1 的时钟偏慢，它以为租约仍然有效。', 300)).toEqual([
    'S1 的时钟偏慢，它',
    '以为租约仍然有效。',
  ]);
});

test('each line keeps the direction of its sentence', () => {
  expect(sentenceLines('שלום Raftraft!', 130)).toEqual(['שלום', '\u200fRaftraft!']);
  expect(sentenceLines('raftraft שלום!', 130)).toEqual(['raftraft', '\u200eשלום!']);
});

test('only URLs of this computer are local', () => {
  const local = [
    'http://localhost:8080/',
    'http://raft.localhost/',
    'http://127.0.0.1/',
    'http://[::1]/',
    'file:///a.html',
  ];
  const others = ['https://localhost.example/', 'https://127.example/', 'https://a.example/localhost'];
  expect([...local, ...others].filter(isLocalUrl)).toEqual(local);
});

test('a tag stays one block of HTML in Markdown', () => {
  const buttons = [
    { label: 'A', action: 'heal' },
    { label: 'B', action: 'heal' },
  ];
  const tag = snippetText(
    'tag',
    { title: '{% a %}', url: null, scene: { buttons }, text: 'raft 1\n\n \nservers 3' },
    'https://a.example/',
  );
  expect(tag).toMatch(/^<raft-playground buttons="A: heal&#10;B: heal" .*>$/m);
  expect(tag).not.toMatch(/\n\s*\n|[{}]/);
});

test('an SVG with a fixed theme needs no CSS for its colours', () => {
  const style: Record<string, string> = {
    ...PAINT_PROPERTIES,
    opacity: '1',
    fill: 'rgba(0, 0, 0, 0)',
    stroke: 'rgb(255, 0, 0)',
    'stroke-width': '2px',
  };
  const renderer = new PictureRenderer('light', {
    draw: drawElement,
    styleOf: () => ({ getPropertyValue: (name) => style[name] ?? '' }),
    setLight: () => {},
  });
  const drawn = svgTemplate`<svg width="9" height="9"><circle r="4" stroke="blue" /></svg>`;
  const file = renderer.picture(drawn, { title: '', description: '' });
  expect(file).toMatch(/<circle class="\w+" fill="none" stroke="#ff0000" stroke-width="2" r="4"\/>/);
  expect(file, 'the background').toMatch(/<rect class="\w+" fill=/);
});

/** The texts that `raft picture` draws. The WebAssembly engine stands in for the native one. */
function drawnTexts(scene: Record<string, string>, atUs: number, view = 'stage'): string {
  const session = ENGINE.open(
    'raft 1\nservers 3\n@0ms timeout S1\n@100ms C1 put x=1 via S1\n@300ms C1 get x read-index via S3\n@300ms say "a < b"\n@500ms end',
  );
  session.seek(atUs);
  const answer = (name: string, numbers: number[]) => {
    const [seq = 0, second = 0] = numbers;
    if (name === 'majoritiesAt') return session.majoritiesAt(seq, numbers.slice(2), second);
    if (name === 'canElectAt') return session.canElectAt(seq, numbers.slice(1));
    return Reflect.get(session, name).apply(session, numbers) ?? null;
  };
  const request = {
    view,
    scene,
    theme: 'light',
    width: null,
    height: null,
    window: { fromUs: 0, toUs: 500_000 },
  };
  const svg = draw(
    (_, name, ...numbers) => JSON.stringify(answer(name, numbers.map(Number))),
    JSON.stringify(request),
  );
  return (
    svg
      .match(/[^>]*(?=<\/text>)/g)
      ?.filter(Boolean)
      .join(' ') ?? ''
  );
}

test('the command line draws a figure with its names and its sentence', () => {
  const names = 'Ann, Bob, Cy';
  expect(drawnTexts({ names, show: 'cluster' }, 5000)).toMatch(/Ann .*Bob .*Cy .*Ann .*\.$/);
  expect(drawnTexts({ narration: 'own' }, 350_000)).toMatch(/ a &lt; b$/);
  expect(drawnTexts({ narration: 'none' }, 350_000)).not.toContain('a &lt; b');
  expect(drawnTexts({ narration: 'own', clip: '0ms..200ms' }, 350_000)).not.toContain('a &lt; b');
  expect(drawnTexts({ follow: 'C1 2', narration: 'none' }, 0)).toMatch(/ReadIndex\?.*x=1/);
  expect(drawnTexts({ names }, 350_000, 'logs')).toContain('Bob');
});

test('the command line writes a right-to-left caption as such, and no other', () => {
  expect(drawnTexts({ caption: '1. مرحبا (Raft)!' }, 0)).toMatch(/ \u202b1. مرحبا \(Raft\)!\u202c$/);
  expect(drawnTexts({ caption: 'Raft مرحبا!' }, 0)).toMatch(/ \u202b\u200fRaft مرحبا!\u202c$/);
  expect(drawnTexts({ caption: 'Raft says مرحبا!' }, 0)).toMatch(/ Raft says مرحبا!$/);
});

test('the command line says why it cannot draw a figure', () => {
  expect(() => drawnTexts({ names: 'a'.repeat(17) }, 0)).toThrow(/names.*at most 16 characters/);
  expect(() => drawnTexts({ clip: '1s..2s' }, 0)).toThrow(/clip.*ends at/);
  expect(() => drawnTexts({ show: 'costs' }, 0)).toThrow('--view reads');
});

test('a headline has its own line, and no line ends before the number of a term', () => {
  for (let width = 200; width < 500; width += 10) {
    const lines = sentenceLines('C cannot win.\nThe log of B ends in term 4, and its own in term 3.', width);
    expect(lines[0]).toBe('C cannot win.');
    expect(lines.join('\n')).toMatch(/term 4.*term 3/s);
  }
});
