// Lays out and draws the pictures of a figure. The element, the prerendered picture, the exports and `raft picture` all use this.

import type { TemplateResult } from 'lit-html';
import { svg } from 'lit-html';
import { clusterHeight, needsFullWidth } from '../../diagrams/appearance/cluster-layout.ts';
import { isHidden } from '../../diagrams/appearance.ts';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { type Box, clamp } from '../../diagrams/geometry.ts';
import { drawnCount } from '../../diagrams/large-clusters.ts';
import { COPIES_HEIGHT } from '../../diagrams/logs/copies.ts';
import { STORAGE } from '../../diagrams/logs/details.ts';
import { type LogsLook, stageLogs } from '../../diagrams/logs/stage-logs.ts';
import type { Spotlight } from '../../diagrams/spotlight.ts';
import type { Size, Ui } from '../../diagrams/types.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import type { Frame } from '../../generated/engine.ts';
import { layersAfter } from '../../diagrams/show.ts';
import { type Sentence, sentenceOf, type ToldMoment } from '../sentence.ts';
import { spotlightOf } from '../spotlight.ts';
import { type FigurePicture, NARROW, PADDING } from './outline.ts';
import type { FigurePlan } from './plan.ts';

export interface PlacedPicture {
  readonly name: FigurePicture;
  readonly box: Box;
  /** An `<svg>` of the size of the box. */
  readonly svg: TemplateResult;
}

export interface FigureDrawing {
  readonly pictures: readonly PlacedPicture[];
  /** Of all pictures with their margins. It is the same at every moment. */
  readonly height: number;
  readonly sentence: Sentence;
}

/** The part of the width that the logs get beside the cluster. */
const LOGS_SHARE = { least: 0.4, most: 0.46 };
/** The logs get their larger share if that leaves the cluster as much room as on a phone. */
const CLUSTER_WIDTH = 340;
/** Logs that have a wide figure to themselves are enlarged, to match the size of its other text. */
const LOGS_ZOOM = 1.3;
/** The heights of a log alone and with a cluster, of the legend, and of the indexes together with a line of replaced entries. */
const LOGS = { row: 34, compactRow: 26, legend: 38, rest: 34 };

const isLogs = (name: FigurePicture | undefined) => name === 'logs' || name === 'terms';
const ignoreInput = () => {};

export function drawFigure(plan: FigurePlan, moment: ToldMoment, width: number): FigureDrawing {
  const { frame } = moment;
  const base: Ui = {
    ...moment.ui,
    appearance: plan.appearance,
    isOnStage: true,
    // Only automatic narration explains the marks of a violation.
    ...(moment.story?.isOwn && { highlight: NO_HIGHLIGHT }),
  };
  const sentence = sentenceOf({ ...moment, ui: base });
  const ui = { ...base, spotlight: { ...spotlightOf(sentence), ...layerSpotlight(plan, frame) } };
  const inner = Math.max(1, width - 2 * PADDING);
  const logsWidth = Math.round(
    clamp(inner - PADDING - CLUSTER_WIDTH, inner * LOGS_SHARE.least, inner * LOGS_SHARE.most),
  );
  const pictures: PlacedPicture[] = [];
  let y = PADDING;
  for (const row of rowsOf(plan, width)) {
    const widthOf = (name: FigurePicture) =>
      row.length === 1 ? inner : isLogs(name) ? logsWidth : inner - logsWidth - PADDING;
    const drawn = row.map((name) => ({ name, ...drawPicture(name, plan, frame, ui, widthOf(name)) }));
    const rowHeight = Math.max(...drawn.map(({ height }) => height));
    let x = PADDING;
    for (const { name, height, svg } of drawn) {
      pictures.push({
        name,
        svg,
        box: { x, y: y + Math.round((rowHeight - height) / 2), width: widthOf(name), height },
      });
      x += widthOf(name) + PADDING;
    }
    y += rowHeight + PADDING;
  }
  return { pictures, height: y, sentence };
}

/** In a wide figure, the cluster and the logs share a row. */
function rowsOf({ appearance, pictures, paintings }: FigurePlan, width: number): FigurePicture[][] {
  const rows: FigurePicture[][] = [];
  for (const name of pictures) {
    const last = rows.at(-1);
    if (width >= NARROW && !needsFullWidth({ appearance }) && isLogs(name) && last?.at(-1) === 'cluster')
      last.push(name);
    else if (name === 'cluster' || isLogs(name) || paintings[name]) rows.push([name]);
  }
  return rows;
}

function layerSpotlight({ show, key }: FigurePlan, { servers }: Frame): Spotlight {
  const layers = layersAfter('cluster', show);
  const stored = servers.flatMap(({ state }) => state.map((pair) => pair.key));
  return {
    ...(layers.includes('leases') && { hasLeases: true }),
    ...(layers.includes('values') && { key: stored.includes(key) ? key : (stored[0] ?? key) }),
  };
}

const sized = (ui: Ui, size: Size): Ui => ({ ...ui, size: { ...ui.size, cluster: size, logs: size } });

function drawPicture(name: FigurePicture, plan: FigurePlan, frame: Frame, ui: Ui, width: number) {
  const { paintings, room } = plan;
  if (paintings[name]) return paintings[name].draw(ui, width, frame);
  if (isLogs(name)) return drawLogs(name, plan, frame, ui, width);
  const steady = sized({ ...ui, spotlight: layerSpotlight(plan, frame) }, { width, height: 0 });
  const height = clusterHeight(room.frame, steady, room.partitions);
  return { height, svg: clusterDiagram(frame, sized(ui, { width, height }), ignoreInput) };
}

function drawLogs(
  name: 'logs' | 'terms',
  { show, pictures, room }: FigurePlan,
  frame: Frame,
  ui: Ui,
  width: number,
) {
  const layers = layersAfter(name, show);
  const hasCluster = pictures.includes('cluster');
  const look: LogsLook = {
    isPlain: hasCluster || isHidden(ui, 'roles'),
    isGrouped: hasCluster,
    hasCopies: name === 'logs' && frame.protocol === 'raft' && !isHidden(ui, 'legend'),
    hasOnlyTerms: name === 'terms',
    hasIndexes: layers.includes('indexes'),
    hasValues: layers.includes('values'),
    layers: layers.includes('disks') ? [STORAGE] : [],
  };
  const zoom = width + 2 * PADDING >= NARROW ? LOGS_ZOOM : 1;
  const size = {
    width: Math.floor(width / zoom),
    height:
      drawnCount(room.frame) * (hasCluster ? LOGS.compactRow : LOGS.row) +
      LOGS.rest +
      (look.hasCopies ? COPIES_HEIGHT : 0) +
      (isHidden(ui, 'legend') ? 0 : LOGS.legend),
  };
  const height = Math.round(size.height * zoom);
  const logs = stageLogs(frame, sized(ui, size), look, ignoreInput);
  return {
    height,
    svg: svg`<svg width=${width} height=${height} viewBox="0 0 ${size.width} ${size.height}">${logs}</svg>`,
  };
}
