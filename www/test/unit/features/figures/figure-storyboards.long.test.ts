// @vitest-environment happy-dom

// A figure's storyboard shows its point at any width.

import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { FONT_SIZE, widthOf } from '../../../../diagrams/appearance/arrow-labels.ts';
import { crosses } from '../../../../diagrams/segments.ts';
import { markupOf } from '../../../../embed/ahead/markup.ts';
import { toldMoment } from '../../../../embed/headless/figure.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { INITIAL_SCENE } from '../../../../stage/scene/scene.ts';
import { startEngine } from '../../../engine.ts';
import { aUi } from '../../../frames.ts';
import { figure } from '../../../painted-figure.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(startEngine);
// happy-dom's weak references keep their elements until the event loop turns.
afterEach(() => setImmediate());

const WIDTHS = [390, 700, 1100];

function storyboard(text: string, fields = {}) {
  const { plan, session } = figure(text, { storyboard: '', ...fields });
  expect(plan.errors).toEqual([]);
  const moment = toldMoment(session, INITIAL_SCENE, aUi(0, 0, {}));
  return (name: 'cluster' | 'logs' | 'sequence', width: number) =>
    drawFigure(plan, moment, width)
      .pictures.filter((picture) => picture.name === name)
      .map((picture) => {
        const root = document.createElement('div');
        root.innerHTML = markupOf(picture.svg);
        return { ...picture, root };
      });
}

const textsOf = (root: Element, selector: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.textContent.trim());

/** The labels that lie across more than one arrow. An arrow has a gap there, so this joins its pieces. */
function crossingLabels(root: Element): string[] {
  const shafts = Array.from(root.querySelectorAll('.shaft'), (shaft) =>
    Array.from((shaft.getAttribute('d') ?? '').matchAll(/([\d.-]+)[ ,]([\d.-]+)/g), ([, x, y]) => ({
      x: Number(x),
      y: Number(y),
    })),
  );
  return [...root.querySelectorAll('.round-label')].flatMap((label) => {
    const width = widthOf(label.textContent);
    const [x, y] = [Number(label.getAttribute('x')) - width / 2, Number(label.getAttribute('y')) - FONT_SIZE];
    const box = { x, y, width, height: FONT_SIZE };
    const crossed = shafts.filter((points) =>
      points.some((at, i) => i > 0 && crosses([points[i - 1] ?? at, at], box)),
    );
    return crossed.length > 1 ? label.textContent : [];
  });
}

function randomStory(seed: number): string {
  const pick = picker(seed);
  const names = ['A', 'B', 'C', 'D', 'E'].slice(0, pick([3, 3, 4, 5]));
  const steps = Array.from({ length: 10 }, (_, i) => {
    const name = pick(names);
    const writes = [`put x=${i}`, `put y=${i}`, `put z=${i} to nobody`, 'get x'];
    const faults = [`isolate ${name}`, 'heal', `crash ${name}`, `restart ${name}`];
    return `try ${pick([...writes, ...writes, ...faults, `leader ${name}`, `elect ${name}`, 'replicate'])}`;
  });
  return ['raft 1', `servers ${names.join(' ')}`, 'leader A', ...steps].join('\n');
}

test.each(sample([...Array(20).keys()], 10))('random story %i', (seed) => {
  const text = randomStory(seed);
  const [picturesOf, live] = [storyboard(text), figure(text)];
  // A description lists each arrow with its ends and its words.
  const atStops = live.plan.stops.map(({ atUs }) => live.draw(atUs / 1000).spoken);
  for (const width of WIDTHS) {
    const clusters = picturesOf('cluster', width);
    expect(
      clusters.map(({ description = '' }) => description),
      text,
    ).toEqual(atStops);
    expect(
      clusters.flatMap(({ root }) => textsOf(root, '.round-label')),
      text,
    ).toContain('yes');
    for (const { root, panel } of clusters) {
      expect(textsOf(root, '.island'), text).toHaveLength(panel.frame.groups?.length ?? 0);
      expect(crossingLabels(root), text).toEqual([]);
    }
    let before: string[] = [];
    for (const { root, panel, box } of picturesOf('logs', width)) {
      const shown = textsOf(root, '.log-index').map(Number);
      const entries = panel.frame.servers.flatMap(({ id, log }) =>
        log.map(({ index, term }) => ({ index, key: `${id} ${index} ${term}` })),
      );
      const cropped = entries.filter(({ index }) => !shown.includes(index));
      expect(
        cropped.filter(({ key }) => !before.includes(key)),
        text,
      ).toEqual([]);
      if (cropped.length > 0) expect(box.width, text).toBeGreaterThan(0.9 * width);
      before = entries.map(({ key }) => key);
    }
  }
});

test('panels are stacked before they lose entries', () => {
  const writes = [1, 2, 3, 4, 5, 6].map((value) => `put x=${value}`).join('\n');
  const picturesOf = storyboard(
    `#| show: logs\nleader S1\n${writes}\nsay "Before"\nsnapshot S1\nsay "After"`,
  );
  const columnsAt = (width: number) => new Set(picturesOf('logs', width).map(({ box }) => box.x)).size;
  expect(WIDTHS.map(columnsAt)).toEqual([1, 1, 2]);
});

test.each([250, ...WIDTHS])('a long refusal crosses no arrows at %i px', (width) => {
  const fields = '#| labels: term=generation\n#| show: cluster arrows';
  const steps = 'leader A; say "1"; pause A; leader B; say "2"; resume A; replicate via A; say "3"';
  const pictures = storyboard(`${fields}\nservers A B C\nset no-op off\n${steps}`)('cluster', width);
  expect(pictures.flatMap(({ root }) => crossingLabels(root))).toEqual([]);
  expect(pictures.flatMap(({ root }) => textsOf(root, '.round-label')).join(' ')).toContain('generation');
  expect(pictures.flatMap(({ root }) => textsOf(root, '.in-term'))).toContain('gen. 2');
});

test('each still of a sequence has only its own messages and notes, and all lifelines', () => {
  const text = `servers A B C; set no-op off; leader A; start; put x=1 to B; say "Written."; note B "has it"
    case "One"; crash A; elect B; say "B wins."
    case "Two"; crash A; try elect C; say "C loses."`;
  const stills = storyboard(text, { show: 'sequence' })('sequence', 1100).map(({ root }) => root);
  expect(stills.map((root) => textsOf(root, '.arrow-label').slice(0, 2))).toEqual([
    ['put x=1', 'append x=1'],
    ['vote?', 'yes'],
    ['vote?', expect.stringMatching(/^no/)],
  ]);
  expect(stills.map((root) => root.textContent.includes('has it'))).toEqual([true, false, false]);
  for (const root of stills) expect(textsOf(root, '.lifeline-head')).toEqual(['C1', 'A', 'B', 'C']);
});

test('a still has logs only from the first entry on', () => {
  const drawn = storyboard('servers A B C; set no-op off; leader A; put x=1');
  expect(drawn('cluster', 390)).toHaveLength(2);
  expect(drawn('logs', 390).map(({ panel }) => panel.caption?.mark)).toEqual(['b']);
});
