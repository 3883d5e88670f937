// What stands out in the logs of the stage.

import { beforeAll, expect, test } from 'vitest';
import { eightColumns } from '../../../diagrams/logs/eight-columns.ts';
import { logsDiagram } from '../../../diagrams/logs/logs.ts';
import { layOutLogs, ON_STAGE, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import { termClass } from '../../../diagrams/types.ts';
import { drawElement } from '../../../embed/headless/elements.ts';
import { startEngine } from '../../engine.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

type Drawn = ReturnType<typeof drawElement>;
const partsOf = (element: Drawn, look: string): Drawn[] =>
  element.getAttribute('class')?.split(' ').includes(look)
    ? [element]
    : element.children.flatMap((child) => partsOf(child, look));

function logsOf(page: ReturnType<typeof stage>): Drawn {
  const { frame, ui } = page.view();
  const sized = { ...ui, size: { ...ui.size, logs: { width: 510, height: 236 } } };
  return drawElement(stageLogs(frame, sized, ON_STAGE, () => {}));
}
const rowsOf = (page: ReturnType<typeof stage>) => partsOf(logsOf(page), 'log-row');
const counts = (page: ReturnType<typeof stage>, look: string) =>
  rowsOf(page).map((row) => partsOf(row, look).length);

/** S1 keeps x=3 and x=4 to itself, and S2 overwrites them. */
const OVERWRITING = `raft 1
servers 3
clients 2
set client-retry 10s
set client-timeout 10s
@0ms timeout S1
@100ms C1 put x=1 via S1
@200ms C1 put x=2 via S1
@320ms partition S1 C1 C2 | S2 S3
@330ms C1 put x=3 via S1
@350ms C2 put x=4 via S1
@400ms crash S1
@400ms timeout S2
@600ms heal
@600ms restart S1
@1s say "Later"`;

/** Eight entries until 900 ms, and then nine. */
const LONG = `raft 1;servers 3;@0ms timeout S1;${[1, 2, 3, 4, 5, 6, 7, 9].map((n) => `@${n}00ms C1 put x=${n} via S1`).join(';')}
@1100ms crash S3;@1200ms restart S3`;

test('of more than eight entries, those before the last two commits turn pale, also during a restart', () => {
  expect(counts(stage(LONG, 890_000), 'settled')).toEqual([0, 0, 0]);
  expect(counts(stage(LONG, 1_090_000), 'settled')).toEqual([7, 7, 7]);
  expect(counts(stage(LONG, 1_200_001), 'settled')).toEqual([7, 7, 0]);
  expect(counts(stage(OVERWRITING, 900_000), 'empty')).toEqual([0, 0, 0]);
});

const LOAD = 'raft 1;@0ms timeout S1;@200ms load C1 put every 100ms';
/** The size at which the stage draws its logs in a window of 1366×768. */
const LAPTOP = { width: 345, height: 400 };

test.each([
  [860_000, 8],
  [1_560_000, 6],
])(
  'on a laptop, a long log shows eight entries, and the latest have their texts: at %i µs',
  (atUs, texts) => {
    const { frame, ui } = stage(LOAD, atUs).view();
    const look = { ...ON_STAGE, fills: true, narrowed: eightColumns };
    const logs = drawElement(stageLogs(frame, { ...ui, size: { ...ui.size, logs: LAPTOP } }, look, () => {}));
    const entries = partsOf(partsOf(logs, 'log-row')[0] as Drawn, 'entry');
    const shown = entries.map((entry) => partsOf(entry, 'content')[0]?.textContent ?? '');
    expect(logs.getAttribute('viewBox'), 'not scaled down').toBe('0 0 345 400');
    expect(shown.map((text) => /^(no-op|.=\d+)$/.test(text))).toEqual(shown.map((_, i) => i >= 8 - texts));
    expect(shown).toHaveLength(8);
  },
);

test.each([7, 8, 9, 10, 11, 12])('after %i writes, eight entries or more fit at each width', (writes) => {
  const puts = Array.from({ length: writes }, (_, i) => `@${i + 1}00ms C1 put x=${i + 1} via S1`);
  const { frame, ui } = stage(`raft 1;@0ms timeout S1;${puts.join(';')};@2s say "Later"`, 1_900_000).view();
  const look = { ...ON_STAGE, fills: true, narrowed: eightColumns };
  for (let width = LAPTOP.width; width <= 545; width += 20) {
    const sized = { ...ui, size: { ...ui.size, logs: { width, height: 500 } } };
    const { from, count } = layOutLogs(frame, sized, look).plan.grid;
    expect(count, `${width} px`).toBeGreaterThanOrEqual(8);
    expect(from + count, 'the last entry is shown').toBeGreaterThan(writes + 1);
  }
});

test('no text of the detailed logs is smaller than 12 px', () => {
  const { frame, ui } = stage(LOAD, 1_510_000).view();
  const sized = {
    ...ui,
    isOnStage: false,
    logCount: 12,
    size: { ...ui.size, logs: { width: 975, height: 190 } },
  };
  const sizesIn = (element: Drawn): string[] =>
    element.getAttribute('font-size')?.split(' ') ?? element.children.flatMap(sizesIn);
  expect(Math.min(...sizesIn(drawElement(logsDiagram(frame, sized, () => {}))).map(Number))).toBe(12);
});

const [FIRST, SECOND] = [1, 2].map(termClass);

test.each([
  [OVERWRITING, 900_000, [`committed ${FIRST}`, `committed ${SECOND}`, `open ${SECOND}`]],
  [LONG, 1_090_000, [`committed ${FIRST}`, `committed settled ${FIRST}`, `open ${FIRST}`]],
])('the legend has the colours of the entries: %#', (text, atUs, looks) => {
  const [legend] = partsOf(logsOf(stage(text, atUs)), 'log-legend');
  const samples = ['committed', 'open'].flatMap((look) => (legend ? partsOf(legend, look) : []));
  expect(samples.map((one) => one.getAttribute('class'))).toEqual(looks);
});

test('overwritten entries stay until the next command, and follow the playhead', () => {
  const page = stage(OVERWRITING, 5_000_000);
  expect(counts(page, 'removed')).toEqual([2, 0, 0]);
  page.dispatch({ type: 'scrubbed', atUs: 600_001 });
  expect(counts(page, 'removed')).toEqual([0, 0, 0]);
  page.dispatch({ type: 'scrubbed', atUs: 2_000_000 });
  expect(counts(page, 'removed')).toEqual([2, 0, 0]);
  page.give('crash S3');
  expect(counts(page, 'removed')).toEqual([0, 0, 0]);
});

test('nextIndex is drawn during a repair, and while the leader is selected', () => {
  expect(counts(stage(OVERWRITING, 440_000), 'next')).toEqual([0, 0, 0]);
  expect(counts(stage(OVERWRITING, 600_001), 'next')).toEqual([1, 0, 0]);
  const page = stage(OVERWRITING, 900_000);
  expect(counts(page, 'next')).toEqual([0, 0, 0]);
  page.dispatch({ type: 'serverSelected', id: 'S2' });
  expect(counts(page, 'next')).toEqual([1, 0, 1]);
});

test('a configuration widens only its own column', () => {
  const text = 'raft 1\nvoters 3\n@0ms timeout S1\n@100ms learner S4\n@200ms C1 put x=1 via S1';
  const widthsAt = (atUs: number) =>
    partsOf(rowsOf(stage(text, atUs))[0] as Drawn, 'body').map((body) => Number(body.getAttribute('width')));
  const [usual = 0] = widthsAt(90_000);
  expect(widthsAt(300_000).map((width) => Math.sign(width - usual))).toEqual([0, 1, 0]);
});

test('a long entry leaves the columns before it as they are', () => {
  const text =
    'raft 1;servers 3;@0ms timeout S1;@100ms put x=1 via S1;@300ms put lock=A as "Ann takes the lock" via S1;@1s end';
  const widthsAt = (ms: number) =>
    partsOf(rowsOf(stage(text, ms * 1000))[0] as Drawn, 'body').map((body) => body.getAttribute('width'));
  const before = widthsAt(250);
  expect(before).toHaveLength(2);
  expect(widthsAt(500)).toEqual([...before, expect.not.stringMatching(`^${before[0]}$`)]);
});
