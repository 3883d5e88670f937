// The pictures `logs` and `terms`, and their layers.

import { svg, type TemplateResult } from 'lit-html';
import { isHidden } from '../diagrams/appearance.ts';
import { drawnCount } from '../diagrams/large-clusters.ts';
import { COPIES_HEIGHT } from '../diagrams/logs/copies.ts';
import { COMMIT_INDEX, DETAILS, STORAGE } from '../diagrams/logs/details.ts';
import type { LogsLook } from '../diagrams/logs/stage-logs.ts';
import type { LayerDefinition } from '../diagrams/show.ts';
import { NARROW, PADDING } from '../state/figure/outline.ts';
import type { Painting, PictureChoice } from '../state/figure/painters.ts';
import { filledArea, withSize } from './areas.ts';
import type { PictureDefinition, StageRequest } from './definition.ts';
import { PLAIN } from './plain.ts';

const LAYERS = {
  indexes: { label: 'Indexes', about: "The leader's nextIndex and matchIndex.", look: { hasIndexes: true } },
  values: { label: 'Values', about: 'The values that each server stores.', look: { hasValues: true } },
  disks: { label: 'Disks', about: 'A line under the entries that are on disk.', look: { layers: [STORAGE] } },
} satisfies Record<string, LayerDefinition & { look: LogsLook }>;

export const logs: PictureDefinition = {
  about: 'the entries of each server',
  traits: { time: 'moment' },
  layers: LAYERS,
  button: { label: 'Logs', isCommon: true },
  styles: '',
  paint: (_session, _scene, choice) => painting({}, choice),
  // As in a figure, a screen that chooses its details has to ask for the disks.
  onStage: (request) =>
    onStage({ layers: request.viewModel.ui.appearance ? [COMMIT_INDEX] : DETAILS }, request),
};

export const terms: PictureDefinition = {
  about: 'logs with only the terms, as in the paper',
  traits: { time: 'moment' },
  layers: { indexes: LAYERS.indexes, disks: LAYERS.disks },
  button: { label: 'Logs as terms' },
  styles: '',
  paint: (_session, _scene, choice) => painting({ hasOnlyTerms: true }, choice),
  onStage: (request) => onStage({ hasOnlyTerms: true }, request),
};

/** Logs that have a wide figure to themselves are enlarged, to match the size of its other text. */
const ZOOM = 1.3;
/** The heights of a log alone and with a cluster, of the legend, and of the indexes together with a line of replaced entries. */
const HEIGHTS = { row: 34, compactRow: 26, legend: 38, rest: 34 };

function chosenLook(base: LogsLook, { layers, hasCluster }: PictureChoice): LogsLook {
  const chosen = { ...base, isGrouped: hasCluster };
  const marks = new Set(base.layers);
  for (const [word, { look }] of Object.entries<{ look: LogsLook }>(LAYERS)) {
    if (!layers.some((layer) => layer === word)) continue;
    Object.assign(chosen, look);
    for (const mark of look.layers ?? []) marks.add(mark);
  }
  return { ...chosen, layers: [...marks] };
}

function onStage(base: LogsLook, request: StageRequest): TemplateResult {
  const { frame, ui } = request.viewModel;
  return filledArea('logs', ui, (zoomed) =>
    PLAIN.logs(frame, zoomed, request.dispatch, chosenLook(base, request)),
  );
}

function painting(base: LogsLook, choice: PictureChoice): Painting {
  const { hasCluster } = choice;
  const chosen = chosenLook(base, choice);
  return {
    column: 'side',
    draw(ui, width, frame, room) {
      const look = {
        ...chosen,
        isPlain: hasCluster || isHidden(ui, 'roles'),
        hasCopies: !chosen.hasOnlyTerms && frame.protocol === 'raft' && !isHidden(ui, 'legend'),
      };
      const zoom = width + 2 * PADDING >= NARROW ? ZOOM : 1;
      const size = {
        width: Math.floor(width / zoom),
        height:
          drawnCount(room.frame) * (hasCluster ? HEIGHTS.compactRow : HEIGHTS.row) +
          HEIGHTS.rest +
          (look.hasCopies ? COPIES_HEIGHT : 0) +
          (isHidden(ui, 'legend') ? 0 : HEIGHTS.legend),
      };
      const height = Math.round(size.height * zoom);
      const drawn = PLAIN.logs(frame, withSize(ui, 'logs', size), () => {}, look);
      return {
        height,
        svg: svg`<svg width=${width} height=${height} viewBox="0 0 ${size.width} ${size.height}">${drawn}</svg>`,
      };
    },
  };
}
