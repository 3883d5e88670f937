// A client's lane: each operation is a bar from its start to its end, with its result.

import { svg } from 'lit-html';
import type { OpFrame } from '../../generated/engine.ts';
import { round } from '../geometry.ts';
import { rowsOf } from '../space-time/client-lanes.ts';
import { fittingText } from './band.ts';
import type { Row, Sheet } from './sheet.ts';
import { operationTexts } from './words.ts';

const lookOf = ({ stale, outcome }: OpFrame): string =>
  stale ? 'bad' : outcome === 'ok' ? 'good' : outcome === 'failed' ? 'warn' : 'unanswered';

/** Narrower bars share one path, so that a long load stays cheap. */
const LEAST_BAR = 5;
/** If operations are closer than this on average, a label beside one could belong to its neighbour. */
const LEAST_DISTANCE = 40;

export const isUnusual = ({ stale, outcome }: OpFrame): boolean => stale || outcome !== 'ok';

export function drawClient(sheet: Sheet, lane: Row, all: readonly OpFrame[], knownUs: number): void {
  const periodOf = (op: OpFrame) => ({ fromUs: op.invokedUs, toUs: op.returnedUs ?? knownUs });
  const ops = all.filter((op) => sheet.shows(periodOf(op)));
  const rows = rowsOf(ops);
  const count = Math.max(1, ...rows.counts.values());
  const pitch = lane.height / count;
  const ticks = new Map<string, string>();
  const unnamed = [];
  for (const [i, op] of ops.entries()) {
    const row = {
      y: round(lane.y + (rows.of[i] ?? 0) * pitch),
      height: round(count > 1 ? 0.85 * pitch : pitch),
    };
    const box = sheet.box(periodOf(op), row);
    const look = lookOf(op);
    const [full = ''] = operationTexts(sheet.ui, op);
    const texts = count === 1 && fittingText([full], box.width, sheet.fontSize) ? [full] : [];
    if (box.width >= LEAST_BAR)
      sheet.band({ ...box, width: box.width - 0.5 }, { look: `bar ${look}`, term: 0, texts });
    else {
      sheet.occupy(box);
      ticks.set(look, `${ticks.get(look) ?? ''}M${box.x} ${box.y}h${box.width}v${box.height}H${box.x}Z`);
    }
    if (texts.length === 0) unnamed.push({ op, box });
  }
  // Sorted so that a stale read is drawn last.
  for (const [look, d] of [...ticks].sort(([a], [b]) => Number(a === 'bad') - Number(b === 'bad')))
    sheet.shapes.push(svg`<path class="bars ${look}" d=${d} />`);

  const isDense = ops.length * LEAST_DISTANCE > sheet.scale.right - sheet.scale.left;
  unnamed.sort(
    (a, b) => Number(b.op.stale) - Number(a.op.stale) || Number(isUnusual(b.op)) - Number(isUnusual(a.op)),
  );
  for (const { op, box } of unnamed) {
    if (isDense && !isUnusual(op)) break;
    const spots = [
      { x: box.x - 5, side: 'end' },
      { x: box.x + box.width + 5, side: 'start' },
    ] as const;
    const [texts, style] = [operationTexts(sheet.ui, op), { look: lookOf(op), isBold: true }];
    if (sheet.label(texts, spots, lane, style) || count > 1 || !fittingText(texts, box.width, sheet.fontSize))
      continue;
    sheet.band({ ...box, width: box.width - 0.5 }, { look: `bar ${style.look}`, term: 0, texts });
  }
}
