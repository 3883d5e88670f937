// @vitest-environment happy-dom

// The author's notes in the cluster and the logs. figure-collisions.spec.ts measures that they cover nothing.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { fieldWarnings } from '../../../../features/figures/state/field-warnings.ts';
import { annotationsAt, annotationsOf } from '../../../../run/scenario/annotations.ts';
import { ANNOTATOR } from '../../../../stage/state/stage-annotations.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';
import { figure } from '../../../painted-figure.ts';
import { NOTED_MS, randomNotes } from '../../../random-notes.ts';
import { sample } from '../../../sample.ts';

beforeAll(loadPage);

const RUN = 'raft 1\nservers 3\n@0ms timeout S1\n@100ms C1 put x=1 via S1\n@600ms end';
const NOTED = `${RUN}\n@200ms note S1 "leads"\n@300ms note S2:1..2 "copies"\n@300ms note S1->S3 "<b>slow</b>"\n@400ms say "Later."`;

const attributes = (root: ParentNode, selector: string, name: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.getAttribute(name));
const spoken = (root: ParentNode) => attributes(root, '.annotation', 'aria-label');

test('notes come and go, and the logs stay in place', () => {
  const { draw } = figure(NOTED);
  const moments = [190, 200, 300, 400].map((ms) => draw(ms));
  expect(moments.map(({ texts }) => texts('.annotation'))).toEqual([
    [],
    ['leads'],
    ['leads', '<b>slow</b>', 'copies'],
    [],
  ]);
  const places = moments.map(({ root, height }) => [height, attributes(root, '.server', 'transform')].join());
  expect(new Set(places).size).toBe(1);
  const [before, noted, between, after] = moments.map(({ root }) =>
    attributes(root, '.log-row', 'transform'),
  );
  expect([noted, between, after]).toEqual([before, before, before]);
  const [, alone, withOthers] = moments.map(({ root }) => root.querySelector('.annotation rect')?.outerHTML);
  expect(withOthers).toBe(alone);
});

test.each(sample([...Array(40).keys()], 13))(
  'random notes show in full, at one height, with seed %i',
  (seed) => {
    const text = randomNotes(seed, seed % 3 === 0 ? 'cluster logs' : 'cluster voters arrows terms');
    const { draw, session } = figure(text);
    const { height } = draw(290);
    for (const ms of NOTED_MS) {
      const drawn = draw(ms);
      expect(drawn.height).toBe(height);
      const shown = drawn.texts('.annotation').join().replaceAll(' ', '');
      for (const note of annotationsAt(annotationsOf(session.scenario()), ms * 1000))
        expect(shown).toContain(note.text.replaceAll(' ', ''));
    }
  },
);

test('a note without room becomes a number with a key', () => {
  const long = 'a note that is much too long to stand beside five others';
  const notes = [1, 2, 3, 4, 5, 6].map((index) => `note S1:${index} "${long}"`);
  const text = `raft 1\nservers 1\nleader S1\n${'put x=1\n'.repeat(5)}${notes.join('\n')}`;
  const texts = figure(text, { show: 'logs', controls: 'none' }).draw().texts('.annotation text');
  expect(texts).toContain('1');
  expect(texts.join(' ')).toContain(`1. ${long}`);
});

test('a bracket spans exactly its entries', () => {
  const { root, texts } = figure(readFileSync('examples/figures/parts-of-a-log.raft', 'utf8')).draw();
  const path = attributes(root, '.annotation path', 'd')[texts('.annotation').indexOf('committed')] ?? '';
  const [, from = 0, to = 0] = (/^M([\d.]+) .*?H([\d.]+)/.exec(path) ?? []).map(Number);
  const xs = attributes(root, '.log-index', 'x').map(Number);
  expect(xs.flatMap((x, i) => (from < x && x < to ? i + 1 : []))).toEqual([4, 5]);
});

test('a note brings an early entry, or a server of a large cluster, into view', () => {
  const long = `raft 1\nservers 1\nleader S1\nput a=1\n${'put x=1\n'.repeat(20)}note S1:2 "first"`;
  expect(figure(long, { controls: 'none' }).draw().texts('.entry .content')).toContain('a=1');
  const { servers } = figure('raft 1\nservers 30\n@0ms note S27 "this one"').draw();
  expect(servers.map(({ id }) => id)).toContain('S27');
});

const live = (fields: string) => {
  const tag = element(`<raft-playground figure at="300ms" ${fields}></raft-playground>`);
  tag.textContent = NOTED;
  return opened(tag);
};

test.each(['', 'alt="A cluster."'])('a screen reader gets each note with its target: %s', async (alt) => {
  const { root } = await live(`names="A, B, C" ${alt}`);
  const [description] = attributes(root, '.figure-pictures > [role=img]', 'aria-label');
  for (const note of ['A: leads', 'A → C: <b>slow</b>', 'B, entries 1–2: copies'])
    expect(description).toContain(`Note on ${note}`);
});

test.each(['', 'rerun'])('a slider hides the notes, and their room stays: %s', async (rerun) => {
  const page = await live(`slider="latency 1ms..50ms" ${rerun}`);
  const height = () => drawFigure(page.plan(), page.view(), 680).height;
  const before = height();
  expect(spoken(page.root)).toHaveLength(3);
  await page.slide('50');
  await page.seek(310);
  expect(spoken(page.root)).toEqual([]);
  expect(height()).toBe(before);
});

test.each(['', '/show=cluster+links+logs'])(
  'the stage and a figure draw notes until the user gives a command: %s',
  async (show) => {
    await ANNOTATOR.load();
    const page = await drawnPage(
      `#raft+1/0ms+timeout+S1/200ms+note+S1+"leads"/200ms+note+entry+1+"no-op"/view=stage/at=300ms${show}`,
    );
    expect(spoken(page.root)).toEqual(['Note on S1: leads', 'Note on entry 1: no-op']);
    page.dispatch({ type: 'commandGiven', commands: [{ type: 'fault', fault: 'crash', servers: ['S1'] }] });
    await page.settle();
    expect(spoken(page.root)).toEqual([]);
  },
);

test.each([
  ['show: cluster', 'S1:2', 'Add “logs” to “show”.'],
  ['show: logs', 'S1->S2', 'Add “cluster” to “show”.'],
  ['show: roles', '', 'Add “cluster” to “show”.'],
  ['hide: S2', 'S1->S2', '“hide” leaves out its target.'],
  ['clip: 0ms..100ms', 'S1', 'It is outside the clip.'],
  ['show: logs', 'S1', null],
  ['show: sequence', 'S1:2', null],
])('with “%s”, a note on “%s” gets the warning: %s', (field, target, reason) => {
  const text = `${RUN}\n#| ${field}\n@200ms note ${target} "here"`;
  expect(fieldWarnings(text, parseScenario(text))).toEqual(
    reason ? [{ line: 7, message: `No picture shows the note “here”. ${reason}` }] : [],
  );
});

test.each([`note S1 'here'`, 'note S1 “here”', 'say "first"; @200ms NOTE S1 "here"'])(
  'the warning for %s names its line',
  (line) => {
    const text = `${RUN}\n#| show: roles\n# note S1 "here"\n@200ms ${line}`;
    expect(fieldWarnings(text, parseScenario(text))).toMatchObject([{ line: 8 }]);
  },
);

test('the engine’s limit counts exactly the notes that a picture draws', () => {
  const six = [1, 2, 3, 4, 5, 6].map((index) => `@10us note entry ${index} "a"`);
  const commands = ['say "b"', 'say ""', 'note entry 1 ""', 'note entry 1 "b"'];
  const lines = [9, 10, 11, 12].flatMap((us) => commands.map((command) => `@${us}us ${command}`));
  for (const before of lines)
    for (const after of lines) {
      const text = [before, ...six, after].join('\n');
      const free = 6 - annotationsAt(annotationsOf(parseScenario(text)), 20).length;
      const withMore = (length: number) => () =>
        parseScenario([text, ...Array.from({ length }, (_, i) => `@20us note S1:${i + 1} "c"`)].join('\n'));
      expect(withMore(free), text).not.toThrow();
      expect(withMore(free + 1), text).toThrow('at most 6 notes');
    }
});
