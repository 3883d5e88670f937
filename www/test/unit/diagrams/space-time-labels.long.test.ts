// No line of the space-time diagram crosses a text, and no text covers another. The test reads the drawing, not the diagram's plan.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { type Box, overlap, type Point } from '../../../diagrams/geometry.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { crosses, type Segment } from '../../../diagrams/segments.ts';
import { tightSpaceTimeHeight } from '../../../diagrams/space-time/layout.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import { monospaceWidth, textWidth } from '../../../diagrams/text-size.ts';
import type { Selection, Size } from '../../../diagrams/types.ts';
import { drawElement, type HeadlessElement } from '../../../embed/headless/elements.ts';
import { wordsOfMessage } from '../../../stage/panels/drawer/message-words.ts';
import { INITIAL_STATE } from '../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { inTurn, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { withScene } from '../../unrendered-page.ts';

beforeAll(startEngine);

const DRAWER = { width: 975, height: 190 };
const SIZES = [DRAWER, { width: 374, height: 260 }, { width: 975, height: 560 }];
const LINES =
  /^(grid|lane|wall|across|write|synced|commits|arrow|arrow-head|lost-mark|held-mark|chain|selected-arrow|line)( |$)/;
const BOLD = /period-label|^name$|mark-label (elected|crashed|poweredOff|violation)/;

/** The straight pieces of path data. Only a guessed arrow has curves, and simulated runs have none. */
function segmentsIn(d: string, origin: Point): Segment[] {
  const segments: Segment[] = [];
  let at = { x: 0, y: 0 };
  const placed = ({ x, y }: Point) => ({ x: x + origin.x, y: y + origin.y });
  for (const [, command = '', numbers = ''] of d.matchAll(/([A-Ya-y])([^A-Za-z]*)/g)) {
    expect('MLHV').toContain(command.toUpperCase());
    const [a = 0, b = 0] = numbers.trim().split(' ').map(Number);
    const base = command === command.toUpperCase() ? { x: 0, y: 0 } : at;
    let to = { x: base.x + a, y: base.y + b };
    if (/h/i.test(command)) to = { x: base.x + a, y: at.y };
    if (/v/i.test(command)) to = { x: at.x, y: base.y + a };
    if (!/m/i.test(command)) segments.push([placed(at), placed(to)]);
    at = to;
  }
  return segments;
}

interface Text {
  readonly text: string;
  readonly box: Box;
  /** The lines before this one are hidden by the text's own bar. */
  readonly firstLine: number;
}

function readDrawing(picture: HeadlessElement) {
  const texts: Text[] = [];
  const lines: { look: string; segment: Segment }[] = [];
  const signs: Box[] = [];
  const visit = (element: HeadlessElement, parent: Point, bar?: Box) => {
    const number = (name: string, of = element) => Number(of.getAttribute(name) ?? 0);
    const look = element.getAttribute('class') ?? '';
    const [, dx = 0, dy = 0] = /translate\((\S+) (\S+)\)/.exec(element.getAttribute('transform') ?? '') ?? [];
    const at = { x: parent.x + Number(dx), y: parent.y + Number(dy) };
    if (/^(mark|violation-event)( |$)/.test(look))
      signs.push({ x: at.x - 5, y: at.y - 5, width: 10, height: 10 });
    if (element.localName === 'path' && LINES.test(look))
      for (const segment of segmentsIn(element.getAttribute('d') ?? '', at)) lines.push({ look, segment });
    if (element.localName === 'text') {
      const text = element.childNodes.join('');
      const size = /^name/.test(look) ? 13 : 12;
      const width = /^(label|flag-text)/.test(look)
        ? monospaceWidth(text, size)
        : textWidth(text, size, BOLD.test(look) || look.startsWith('message-label'));
      const before = /tick|flag-text|message-label/.test(look)
        ? width / 2
        : /left|^name|zoom-hint/.test(look)
          ? width
          : 0;
      const box = { x: at.x + number('x') - before, y: at.y + number('y') - 9.5, width, height: 11.5 };
      const isInBar = bar && box.x >= bar.x && box.x + width <= bar.x + bar.width;
      texts.push({ text, box, firstLine: isInBar ? lines.length : 0 });
    }
    const body = /^op /.test(look)
      ? element.children.find((one) => one.getAttribute('class') === 'body')
      : null;
    for (const child of element.children)
      visit(
        child,
        at,
        body ? { ...at, width: number('width', body), height: number('height', body) } : undefined,
      );
  };
  visit(picture, { x: 0, y: 0 });
  const area = picture.children.find((one) => one.getAttribute('class') === 'pan-area');
  return { texts, lines, signs, left: Number(area?.getAttribute('x')) };
}

interface Moment {
  readonly atUs: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly selection?: Selection;
  /** Whether the arrows have labels, as in the drawer. */
  readonly hasWords?: boolean;
}

function drawn(session: Session, size: Size, { atUs, fromUs, toUs, selection, hasWords }: Moment) {
  session.seek(atUs);
  const state = withScene({ atUs, window: { fromUs, toUs }, selection: selection ?? null });
  const { spaceTime, ui } = new ViewModelBuilder(session).build(
    { ...state, size: { ...INITIAL_STATE.size, 'space-time': size } },
    null,
  );
  const least = tightSpaceTimeHeight(drawnCount(spaceTime.frame), spaceTime.frame.clients.length);
  const sized = { ...ui.size, 'space-time': { ...size, height: Math.max(size.height, least) } };
  const data = hasWords
    ? { ...spaceTime, wordsOf: (seq: number) => wordsOfMessage(session, seq, ui) }
    : spaceTime;
  return readDrawing(drawElement(spaceTimeDiagram(data, { ...ui, size: sized }, () => {})));
}

function faultsOf({ texts, lines, signs, left }: ReturnType<typeof readDrawing>): string[] {
  const faults: string[] = [];
  for (const [i, { text, box, firstLine }] of texts.entries()) {
    const isClipped = box.x + box.width < left; // the lines end at the left edge of the window
    for (const { look, segment } of isClipped ? [] : lines.slice(firstLine))
      if (crosses(segment, box)) faults.push(`${look} crosses "${text}"`);
    for (const other of texts.slice(0, i))
      if (overlap(box, other.box)) faults.push(`"${text}" covers "${other.text}"`);
    if (signs.some((sign) => overlap(box, sign))) faults.push(`"${text}" covers a sign`);
  }
  return faults;
}

const LARGE = 'servers 101\n@0ms timeout S1\n@200ms C1 put x=1\n@400ms crash S1\n@900ms end';
const RUNS = [
  ...sample([...scenarioTexts(), ...brokenScenarioTexts()], 12),
  { name: '101 servers', text: LARGE },
];

for (const [n, { name, text }] of RUNS.entries())
  test(`nothing crosses a text in ${name}`, () => {
    const session = ENGINE.open(text);
    const endUs = Math.min(session.scenario().endUs, 5_000_000);
    session.seek(endUs);
    const events = session.lanes(0, endUs).marks.filter(({ kind }) => kind !== 'said');
    for (const size of inTurn(SIZES, n)) {
      expect(
        faultsOf(drawn(session, size, { atUs: endUs, fromUs: 0, toUs: endUs })),
        'the whole run',
      ).toEqual([]);
      for (const { atUs: eventUs, seq } of events.filter((_, i) => i % Math.ceil(events.length / 4) === 0)) {
        const fromUs = Math.max(0, eventUs - 150_000);
        const moment = { atUs: Math.min(endUs, eventUs + 15_000), fromUs, toUs: fromUs + 400_000 };
        const selection = { type: 'event', seq } as const;
        const context = `at ${moment.atUs} µs in ${size.width}×${size.height}`;
        expect(faultsOf(drawn(session, size, { ...moment, selection })), context).toEqual([]);
        const close = {
          ...moment,
          fromUs: Math.max(0, eventUs - 40_000),
          toUs: eventUs + 100_000,
          hasWords: true,
        };
        expect(faultsOf(drawn(session, size, close)), `${context}, with words`).toEqual([]);
      }
    }
    session.free();
  });

const SPLIT = `servers 5
@0ms timeout S3
@200ms partition S2 S3 | S1 S4 S5
@220ms C1 put x=2 via S3
@600ms heal
@800ms crash S2
@1s end`;

test('the drawer names the leaders, the faults and what they cause', () => {
  const session = ENGINE.open(SPLIT);
  session.seek(1_000_000);
  const { texts } = drawn(session, DRAWER, { atUs: 1_000_000, fromUs: 0, toUs: 1_000_000 });
  expect(texts.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['leader, term 1', 'leader, term 2', 'split S2 S3 | S1 S4 S5', 'heal', 'crashed']),
  );
});

test('while a run plays, the labels stay clear', () => {
  const session = ENGINE.open(SPLIT);
  for (let atUs = 590_000; atUs < 780_000; atUs += 10_000) {
    const drawing = drawn(session, DRAWER, { atUs, fromUs: 500_000, toUs: 900_000 });
    expect(faultsOf(drawing), `at ${atUs} µs`).toEqual([]);
  }
});

test('no text of the space-time diagram is smaller than 12 px', () => {
  const sizes = readFileSync('www/diagrams/style/space-time.css', 'utf8').matchAll(/font-size: ([\d.]+)px/g);
  expect(Math.min(...[...sizes].map(([, size]) => Number(size)))).toBe(12);
});
