// Draws the read latencies of each read mode on one logarithmic axis, and the whole comparison as one picture.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { clamp, round } from '../../diagrams/geometry.ts';
import type { ReadTable, WayRow } from '../../generated/engine.ts';
import { duration, time } from '../../run/explain/format.ts';
import { wayName } from '../../run/explain/ways-to-read.ts';

/** The columns of the comparison: heading, explanation and formatted value. */
export const COLUMNS: readonly (readonly [
  heading: string,
  explanation: string,
  format: (mode: WayRow) => string,
])[] = [
  [
    'answered',
    'The percentage of reads that were answered',
    ({ reads }) => percentage(reads.ok, reads.asked),
  ],
  ['p50', 'Half of the answered reads took at most this long', ({ reads }) => formatLatency(reads.p50Us)],
  [
    'p99',
    '99 % of the answered reads took at most this long. Requires at least 100 reads',
    ({ reads }) => formatLatency(reads.p99Us),
  ],
  [
    'msgs',
    'Additional messages per read, compared with the same run without reads. Known at the end of the run',
    ({ messagesPerRead: n }) => (n === null ? '–' : n.toFixed(1)),
  ],
];

/** Whether a mode's writes and reads are linearizable. It gets no tick for a lucky run, or for a run in which it answered nothing. */
export function modeVerdict(way: WayRow): readonly [look: string, mark: string, words: string] {
  const { reads, stale, linearizable, promises } = way;
  if (reads.asked === 0) return ['', '', '–'];
  if (stale > 0) return ['bad', '✗', `${stale} stale`];
  if (linearizable === 'no') return ['bad', '✗', 'not linearizable'];
  if (reads.ok === 0) return ['', '', 'no answer'];
  if (linearizable !== 'yes') return ['', '?', 'unknown'];
  return promises ? ['good', '✓', 'linearizable'] : ['', '', 'no guarantee'];
}

/** A logarithmic axis of latencies. Positions run from 0 to 1. */
export interface Axis {
  readonly from: number;
  readonly to: number;
  x(us: number): number;
  us(x: number): number;
}

/** The end of the histogram bin that begins at `us`. There are eight bins per doubling. */
export const binEnd = (us: number): number =>
  us + Math.max(1, 2 ** (Math.floor(Math.log2(Math.max(1, us))) - 3));

export function latencyAxis(ways: readonly WayRow[]): Axis {
  const times = ways.flatMap(({ took }) => took.map(([us]) => us));
  const from = Math.max(1, (times.length > 0 ? Math.min(...times) : 1000) * 0.8);
  const to = Math.max(from * 10, ...times.map((us) => binEnd(us) * 1.1));
  const span = Math.log(to / from);
  return {
    from,
    to,
    x: (us) => clamp(Math.log(Math.max(us, 1) / from) / span, 0, 1),
    us: (x) => Math.round(from * Math.exp(clamp(x, 0, 1) * span)),
  };
}

export const HISTOGRAM_HEIGHT = 18;
/** The least distance between two labels, as a share of the axis. */
const MIN_LABEL_DISTANCE = 0.36;

/** A histogram of latencies, with a line at the median and a shorter line at the 99th percentile. */
export function histogram({ took, reads }: WayRow, axis: Axis, pointUs: number | null): TemplateResult {
  const highest = Math.max(1, ...took.map(([, count]) => count));
  const x = (us: number) => round(axis.x(us) * 200);
  const bars = took.map(([us, count]) => {
    const [left, right] = [x(us), Math.max(x(binEnd(us)), x(us) + 0.8)];
    return `M${left} ${HISTOGRAM_HEIGHT}V${round(HISTOGRAM_HEIGHT - 2 - (count / highest) * (HISTOGRAM_HEIGHT - 5))}H${right}V${HISTOGRAM_HEIGHT}z`;
  });
  const line = (us: number | null, look: string, from: number) =>
    us === null ? nothing : svg`<path class=${look} d="M${x(us)} ${from}V${HISTOGRAM_HEIGHT}" />`;
  return svg`<path class="base" d="M0 ${HISTOGRAM_HEIGHT - 0.5}H200" /><path class="hill" d=${bars.join('')} />
    ${line(reads.p50Us, 'p50', 0)}${line(reads.p99Us, 'p99', 8)}${line(pointUs, 'point', 0)}`;
}

/** The whole comparison as one picture, for export. If the runs are not over yet, it says how far they have come. */
export function readComparisonPicture({ ways, atUs, endUs, warning }: ReadTable): TemplateResult {
  const axis = latencyAxis(ways);
  const [pitch, top, left, axisWidth] = [30, 34, 406, 400];
  /** The x coordinates of the columns: read mode, figures, verdict. */
  const columns = [14, 134, 206, 252, 300];
  const shown = COLUMNS.slice(0, columns.length - 2);
  const textRow = (y: number, texts: readonly string[], look: string) =>
    texts.map(
      (one, n) => svg`<text class=${n === 0 ? look : 'caption start'} x=${columns[n]} y=${y}>${one}</text>`,
    );
  const verdict = (way: WayRow) => modeVerdict(way).slice(1).join(' ').trim();
  const row = (way: WayRow, i: number) => {
    const y = top + pitch * i;
    return svg`${textRow(y + 20, [wayName(way.mode), ...shown.map(([, , format]) => format(way)), verdict(way)], 'export-text start')}
      <g class="hills" transform="translate(${left} ${y}) scale(${axisWidth / 200} ${(pitch - 6) / HISTOGRAM_HEIGHT})">${histogram(way, axis, null)}</g>`;
  };
  const marks = axisMarks(axis).map(
    (us) =>
      svg`<text class="caption" x=${round(left + axis.x(us) * axisWidth)} y=${top - 12}>${duration(us)}</text>`,
  );
  const bottom = top + pitch * ways.length;
  return svg`<svg class="picture" width=${left + axisWidth + 16} height=${bottom + (warning === null ? 8 : pitch)}>
    ${textRow(top - 12, [atUs < endUs ? `to ${time(atUs)}` : 'reads', ...shown.map(([heading]) => heading), 'verdict'], 'caption start')}${marks}${ways.map(row)}${warning === null ? nothing : textRow(bottom + 18, [warning], 'caption start')}</svg>`;
}

/** Round times for the axis, far enough apart for their labels. */
export function axisMarks(axis: Axis): number[] {
  const marks: number[] = [];
  for (let power = 1; power < axis.to; power *= 10)
    for (const us of [power, 2 * power, 5 * power])
      if (
        us >= axis.from &&
        axis.x(us) - axis.x(marks.at(-1) ?? 0) >= (marks.length && MIN_LABEL_DISTANCE) &&
        us <= axis.to
      )
        marks.push(us);
  return marks;
}

/** How many reads were answered within `us`, as precisely as the histogram's bins allow. */
export const answeredWithin = ({ took }: WayRow, us: number): number =>
  took.reduce((sum, [shortest, count]) => (binEnd(shortest) - 1 <= us ? sum + count : sum), 0);

export const percentage = (part: number, whole: number): string =>
  whole === 0 ? '–' : `${((100 * part) / whole).toFixed(part === whole || part === 0 ? 0 : 1)} %`;

/** Formats a latency in ms. */
export const formatLatency = (us: number | null): string =>
  us === null ? '–' : us >= 99_950 ? String(Math.round(us / 1000)) : (us / 1000).toFixed(1);

export function latencySummary({ mode, reads }: WayRow): string {
  if (reads.p50Us === null) return `${wayName(mode)}: no read answered yet`;
  const tail = reads.p99Us === null ? '' : `, 99 % at most ${duration(reads.p99Us)}`;
  return `${wayName(mode)}: half of ${reads.ok} answered reads took at most ${duration(reads.p50Us)}${tail}`;
}
