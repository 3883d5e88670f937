// Draws one moment or one range of time for a file, and describes it. The page and the command line use the same functions.

import type { TemplateResult } from 'lit-html';
import { clusterDiagram } from '../diagrams/cluster/cluster.ts';
import { drawnCount } from '../diagrams/large-clusters.ts';
import { minLogsHeight } from '../diagrams/logs/layout.ts';
import { logsDiagram } from '../diagrams/logs/logs.ts';
import { readComparisonPicture } from '../diagrams/read-latencies.ts';
import { minSpaceTimeHeight } from '../diagrams/space-time/layout.ts';
import { spaceTimeDiagram } from '../diagrams/space-time/space-time.ts';
import { timeline } from '../diagrams/timeline.ts';
import type { SpaceTimeData, Ui } from '../diagrams/types.ts';
import { time } from '../explain/format.ts';
import type { Frame, Lanes, ReadTable } from '../generated/engine.ts';
import type { Source } from '../state/export-request.ts';
import type { PictureTexts } from './renderer.ts';

/** Sizes for diagrams that the page does not show at present. */
export const DEFAULT_SIZES = {
  cluster: { width: 520, height: 440 },
  logs: { width: 620, height: 330 },
  'space-time': { width: 920, height: 420 },
  timeline: { width: 920, height: 28 },
} as const;

const NAMES: Readonly<Record<Source, string>> = {
  cluster: 'Cluster',
  'space-time': 'Space-time diagram',
  logs: 'Logs',
  reads: 'Read modes',
  terms: 'Terms of the whole run',
  trace: 'Trace',
  history: 'History',
};

/** What pictures show. */
export interface PictureData {
  readonly frame: Frame;
  readonly ui: Ui;
  readonly spaceTime: SpaceTimeData;
  /** The whole known run, for the terms. */
  readonly outline: Lanes;
  readonly reads: ReadTable | null;
}

/** Draws a picture. Returns `null` if there are no reads to compare. */
export function drawPicture(
  source: Source,
  { frame, ui, spaceTime, outline, reads }: PictureData,
): TemplateResult | null {
  const ignoreInput = () => {};
  switch (source) {
    case 'space-time':
      return spaceTimeDiagram(spaceTime, ui, ignoreInput);
    case 'logs':
      return logsDiagram(frame, ui, ignoreInput);
    case 'terms':
      return timeline({ frame, lanes: outline }, ui, ignoreInput);
    case 'reads':
      return reads && readComparisonPicture(reads);
    default:
      return clusterDiagram(frame, ui, ignoreInput);
  }
}

/** The size on the page, but at least the size that the content needs. */
export function sizesOf(size: Ui['size'], frame: Frame): Ui['size'] {
  const sizeOf = (name: keyof Ui['size'], minHeight = 0) => {
    const { width, height } =
      size[name].width > 0 && size[name].height > 0 ? size[name] : DEFAULT_SIZES[name];
    return { width, height: Math.max(height, minHeight) };
  };
  return {
    cluster: sizeOf('cluster'),
    logs: sizeOf('logs', minLogsHeight(drawnCount(frame))),
    'space-time': sizeOf('space-time', minSpaceTimeHeight(drawnCount(frame), frame.clients.length)),
    timeline: sizeOf('timeline'),
  };
}

interface Shown {
  readonly window: Ui['window'];
  readonly reads: { readonly table: ReadTable | null; readonly running: boolean };
  readonly fingerprint: string;
}

/** The title and the description of a picture. */
export function describePicture(
  source: Source,
  { title, atUs, seed, servers }: Frame,
  { window: { fromUs, toUs }, reads, fingerprint }: Shown,
): PictureTexts {
  const when =
    source === 'space-time'
      ? `${time(fromUs)} to ${time(toUs)}`
      : source === 'reads'
        ? comparedRange(reads)
        : time(atUs);
  const roles = servers
    .map(({ id, up, role, term }) => `${id}: ${up ? role : 'down'}, term ${term}`)
    .join('; ');
  return {
    title: `${NAMES[source]}${title === '' ? '' : `: ${title}`}`,
    description: `${when}. ${roles}. Seed ${seed}, fingerprint ${fingerprint} at ${time(atUs)}. Made with Raft Playground.`,
  };
}

/** The part of the run that a comparison covers so far. */
const comparedRange = ({ table, running }: Shown['reads']): string =>
  running && table !== null ? `the run so far, to ${time(table.atUs)}` : 'the whole run';
