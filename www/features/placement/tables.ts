// The words and numbers of the two tables. The panel, the picture and the Markdown all show these.

import { t, translatable } from '../../base/translations/t.ts';
import { roundTripText } from '../../diagrams/regions/round-trips.ts';
import { tList } from '../../run/explain/in-language.ts';
import { WAYS, WAYS_TO_READ, type Way } from '../../run/explain/ways-to-read.ts';
import type { CaseName } from '../reads/state.ts';
import { type IdleCluster, longestUs } from './idle-cluster.ts';
import type { OperationKind, Playable, Trial } from './latency-trials.ts';
import { LOSS_SEEDS, type Loss } from './loss-trials.ts';
import type { Placement } from './placement.ts';
import { SYSTEM_READS } from './system-reads.ts';

export interface Text {
  readonly text: string;
  readonly isWarning?: boolean;
  /** The run that has this result. */
  readonly run?: Playable | undefined;
}

export interface Cell extends Text {
  /** A second, smaller line. */
  readonly note?: Text | undefined;
  /** The length of its bar, from 0 to 1. */
  readonly share?: number;
}

export interface Table {
  readonly heading: string;
  /** Without that of the rows' own heads. */
  readonly columns: readonly string[];
  /** Each begins with its head. */
  readonly rows: readonly (readonly Cell[])[];
}

export type Titles = (region: string) => string;

const PENDING: Cell = { text: '' };
/** An election timeout should be several round trips long (§5.6). */
const LEAST_ROUND_TRIPS = 4;

const STALE_IF: Readonly<Record<CaseName, string>> = {
  follower: translatable('stale if a follower is cut off'),
  replaced: translatable('stale if the leader is replaced'),
  frozen: translatable('stale if the leader freezes'),
};

export function timeText(us: number): string {
  if (!Number.isFinite(us)) return '–';
  return us < 999_500 ? roundTripText(us) : `${(us / 1e6).toFixed(1)}\u00a0s`;
}

function operationHead(kind: OperationKind, { stale, cluster: { system } }: Placement): Cell {
  if (kind === 'write') return { text: t('A write') };
  const name = t(WAYS_TO_READ[kind].name);
  const text =
    system && SYSTEM_READS[system]?.includes(kind) === false ? t('# (not in #)', name, system) : name;
  const found = stale?.get(kind);
  if (found) return { text, note: { text: t(STALE_IF[found.name]), isWarning: true, run: found } };
  return { text, note: { text: stale ? t('never stale in these cases') : t(WAYS_TO_READ[kind].how) } };
}

export function latencyTable(placement: Placement, titleOf: Titles): Table {
  const { cluster, leaderPlace, latencies, operations } = placement;
  const places = cluster.places.filter(({ client }) => client);
  const all = [...latencies.values()].flatMap((row) => Array.from(row.values(), ({ us }) => us));
  const longest = Math.max(1, ...all.filter(Number.isFinite));
  const cell = (run?: Trial): Cell =>
    run ? { text: timeText(run.us), run, share: Number.isFinite(run.us) ? run.us / longest : 0 } : PENDING;
  return {
    heading: t('With the leader in #, a client waits', titleOf(leaderPlace.name)),
    columns: places.map(({ name }) => titleOf(name)),
    rows: operations.map((kind) => [
      operationHead(kind, placement),
      ...places.map(({ name }) => cell(latencies.get(kind)?.get(name))),
    ]),
  };
}

function withWorst({ median, worst }: Loss['outage']): Cell {
  const text = Number.isFinite(worst.us) ? t('worst: #', timeText(worst.us)) : t('worst: no leader');
  return { text: timeText(median.us), run: median, note: { text, run: worst } };
}

function readsText(reads: readonly Way[]): string {
  if (reads.length === WAYS.length) return t('all|reads');
  return reads.length === 0 ? t('none|reads') : tList(reads.map((way) => t(WAYS_TO_READ[way].name)));
}

function lossCells({ survives, outage, write, reads }: Loss): Cell[] {
  const read = { text: readsText(reads) };
  if (!survives)
    return [{ text: t('the cluster stops'), isWarning: true, run: outage.median }, { text: '–' }, read];
  return [
    outage.worst.us === 0 ? { text: t('no outage'), run: outage.median } : withWorst(outage),
    withWorst(write),
    read,
  ];
}

export function lossTable({ cluster, losses }: Placement, titleOf: Titles): Table {
  const columns = [t('No writes for'), t('Then a commit takes'), t('Reads that work')];
  const rows = [];
  for (const { name, servers } of cluster.places) {
    const loss = losses.get(name);
    if (servers.length > 0)
      rows.push([{ text: titleOf(name) }, ...(loss ? lossCells(loss) : columns.map(() => PENDING))]);
  }
  return { heading: t('If a region is lost'), columns, rows };
}

/** Split votes happen with any timeouts, so they are mentioned only if the distances are their likely cause. */
export function electionsWarning({ timeout, settings }: IdleCluster, count: number): string {
  if (count === 0 || timeout.minUs >= LEAST_ROUND_TRIPS * 2 * longestUs(settings, 'latency')) return '';
  return t(
    'The election timeout is too short for these distances. Needless elections in the simulated runs: #.',
    count,
  );
}

export function warningOn({ cluster, losses }: Placement): string {
  return electionsWarning(
    cluster,
    [...losses.values()].reduce((sum, loss) => sum + loss.needlessElections, 0),
  );
}

export const methodText = (): string =>
  t('Simulated in an idle cluster. The times are medians; a loss is played # times.', LOSS_SEEDS);

export function markdownOf(tables: readonly Table[], remarks: readonly string[]): string {
  const escaped = (text: string) => text.replace(/[\\|*_`<[\]]/g, '\\$&').replaceAll('\u00a0', ' ');
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  const cellText = ({ text, note }: Cell) => escaped(note ? `${text} (${note.text})` : text);
  const parts = tables.map(({ heading, columns, rows }) =>
    [
      `**${escaped(heading)}**`,
      '',
      line(['', ...columns.map(escaped)]),
      line(['---', ...columns.map(() => '---')]),
      ...rows.map((row) => line(row.map(cellText))),
    ].join('\n'),
  );
  return `${[...parts, ...remarks].join('\n\n')}\n`;
}
