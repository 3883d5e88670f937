// A leader's row counts what the leader counts.

import { beforeAll, expect, test } from 'vitest';
import { confirmedCopies } from '../../../diagrams/appearance/voters.ts';
import { BESIDE_CLUSTER, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import { drawElement } from '../../../embed/headless/elements.ts';
import { hidesRows, layOutTable } from '../../../features/ask/log-table/layout.ts';
import type { Frame } from '../../../generated/engine.ts';
import { isMajority, leaderOf } from '../../../run/explain/quorum.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { aUi } from '../../frames.ts';

beforeAll(startEngine);

const PLAIN = aUi(300, 290);
const spotlightOn = (index: number) =>
  aUi(300, 290, { spotlight: { entries: (_, cell) => cell.index === index } });

/** The frames after each event between 100 ms and 400 ms. S1 is elected at the start. */
function framesOf(header: string, script: string): Frame[] {
  const session = ENGINE.open(`raft 1\n${header}\n@0ms timeout S1\n${script}\n@400ms end`);
  const frames = [];
  session.seek(100_000);
  while (session.stepForward()) frames.push(session.frame(1, 20));
  session.free();
  return frames;
}

type Drawn = ReturnType<typeof drawElement>;
const partsOf = (element: Drawn, path: string): Drawn[] =>
  element.path.startsWith(path) ? [element] : element.children.flatMap((child) => partsOf(child, path));

/** Each count that is drawn, as its row and its text: `S1 2 of 5`. */
function countsIn(frames: readonly Frame[], ui = PLAIN): string[] {
  const rows = frames.flatMap((frame) =>
    partsOf(drawElement(stageLogs(frame, ui, BESIDE_CLUSTER, () => {})), '/g.log-row'),
  );
  const counts = rows.flatMap((row) =>
    partsOf(row, '/g.copies').map((count) => {
      const lines = partsOf(count, '/text.count').map(({ textContent }) => textContent);
      return `${partsOf(row, '/text.name')[0]?.textContent} ${lines.join(', ')}`;
    }),
  );
  return [...new Set(counts)];
}

test('an entry is counted until it is committed, and longer in the spotlight', () => {
  const frames = framesOf('', '@200ms C1 put x=1');
  expect(countsIn(frames)).toEqual(['S1 1 of 5', 'S1 2 of 5']);
  expect(countsIn(frames, spotlightOn(2))).toEqual([1, 2, 3, 4, 5].map((n) => `S1 ${n} of 5`));
});

test('a copy whose confirmation is lost does not count', () => {
  const frames = framesOf('servers 3', '@200ms cut S2->S1\n@200ms cut S3->S1\n@200ms C1 put x=1');
  expect(frames.at(-1)?.servers.map(({ lastIndex }) => lastIndex)).toEqual([2, 2, 2]);
  expect(countsIn(frames)).toEqual(['S1 1 of 3']);
});

test.each([
  ['a stalled disk', '', '@150ms stall S1 1s\n@200ms C1 put x=1', 'S1 2 of 5'],
  ['a learner', 'voters 3', '@100ms learner S4\n@200ms C1 put x=1', 'S1 1 of 3'],
  ['joint consensus', 'voters 3', '@100ms voters S1 S4 S5', 'S1 1/3 old, 1/3 new'],
])('with %s, an uncommitted entry never shows a majority', (_, header, script, count) => {
  const frames = framesOf(header, script);
  expect(countsIn(frames)).toContain(count);
  for (const frame of frames) {
    const copies = confirmedCopies(frame, PLAIN);
    if (copies) expect(isMajority(copies.sets), `at ${frame.atUs}`).toBe(false);
  }
});

test('a stale leader and its successor each count in their own row', () => {
  const script = '@100ms partition S1 S2 C1 | S3 S4 S5\n@110ms C1 put x=1 via S1\n@200ms timeout S3';
  const both = framesOf('', script).map((frame) => countsIn([frame]).join());
  expect(both).toContain('S1 2 of 5,S3 1 of 5');
});

test('an entry of an earlier term is not counted, even in the spotlight', () => {
  const frames = framesOf('', '@100ms crash S1\n@150ms timeout S2').filter((frame) => leaderOf(frame));
  const counted = frames.flatMap((frame) => confirmedCopies(frame, spotlightOn(1))?.entry.index ?? []);
  expect(new Set(counted)).toEqual(new Set([2]));
});

test('entries that were given as terms stay terms beside a written value', () => {
  const frame = framesOf('begin S1 log 1 1', '@200ms C1 put x=1').at(-1) as Frame;
  const drawn = drawElement(stageLogs(frame, aUi(600, 290, { isOnStage: true }), BESIDE_CLUSTER, () => {}));
  const contents = (element: typeof drawn): string[] =>
    element.path.startsWith('/text.content') ? [element.textContent] : element.children.flatMap(contents);
  expect(new Set(contents(drawn))).toEqual(new Set(['no-op', 'x=1']));
});

test('Ask the logs shows all seven logs of Figure 7 in an article on a phone', () => {
  const shape = { rows: 7, columns: 13, widestName: 'S1', highestTerm: 7, highestIndex: 12, hasFoot: true };
  const area = { width: 340, height: 260 };
  const layout = layOutTable({ ...shape, side: 'verdicts' }, area);
  expect(hidesRows(layout, 7, area)).toBe(false);
  expect(layout.width).toBeLessThanOrEqual(area.width);
});
