// The pictures `logs` and `terms`, and their layers.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { SessionView } from '../../../base/engine/engine.ts';
import { isHidden, operationText } from '../../../diagrams/appearance.ts';
import type { StopChanges } from '../../../diagrams/changes/compare.ts';
import { placeDeletions } from '../../../diagrams/changes/deletions.ts';
import { logMarks } from '../../../diagrams/changes/marks.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { drawnCount, summarizeBySide } from '../../../diagrams/large-clusters.ts';
import { STATE_MACHINES, STATE_ROW, spokenStates, VALUES } from '../../../diagrams/logs/asides.ts';
import { CELL_LINE } from '../../../diagrams/logs/cell-text.ts';
import { COUNT_WIDTH } from '../../../diagrams/logs/copies.ts';
import { COMMIT_INDEX, DETAILS, STORAGE } from '../../../diagrams/logs/details.ts';
import { sample } from '../../../diagrams/logs/legend.ts';
import { repairLook, spokenChecks } from '../../../diagrams/logs/repair.ts';
import { headWidth, type LogLayer, styledLegend } from '../../../diagrams/logs/rows.ts';
import { SHELVES, SHELVES_ROW, SHELVES_WITH_VOTES, spokenShelves } from '../../../diagrams/logs/shelves.ts';
import { GROUP_GAP, type LogsLook, layOutLogs, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import { linesOfEntries } from '../../../diagrams/logs/wrapping.ts';
import type { LogPosition, LostWrite } from '../../../diagrams/past.ts';
import type { LayerDefinition } from '../../../diagrams/show.ts';
import type { RemovedEntry } from '../../../diagrams/spotlight.ts';
import styles from '../../../diagrams/style/logs-layers.css?inline';
import { logChecksIn } from '../../../diagrams/trace-queries/log-checks.ts';
import { lostWritesIn, spokenLosses } from '../../../diagrams/trace-queries/lost-writes.ts';
import { withRemovedLogs } from '../../../diagrams/trace-queries/removed-logs.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { isInitialEntry } from '../../../run/explain/operation.ts';
import { filledArea, withSize } from '../../../stage/panels/stage/fitted-area.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { hasPlayButton } from '../state/outline.ts';
import type { FigureRoom, Painting, PaintRequest, PictureChoice } from '../state/painters.ts';
import { FigureAnnotations, notedEntriesIn } from './annotations.ts';
import { refuseTogether, requireRaft, requireServers } from './checks.ts';
import type { PictureDefinition, StageRequest } from './definition.ts';
import { keptFor } from './kept.ts';
import { changesOfStills } from './logs-changes.ts';
import { entriesLegend, latestTerm, stopFrames } from './logs-legend.ts';

const LAYERS = {
  indexes: { label: 'Indexes', about: "The leader's nextIndex and matchIndex.", look: { hasIndexes: true } },
  values: { label: 'Values', about: 'The values that each server stores.', look: { aside: VALUES } },
  state: {
    label: 'State machines',
    about:
      "Each server's state machine, with an arrow from the last entry that it has applied, as in the paper's Figure 1.",
    look: { aside: STATE_MACHINES },
  },
  disks: { label: 'Disks', about: 'A line under the entries that are on disk.', look: { layers: [STORAGE] } },
  shelves: {
    label: 'Memory and disk',
    about:
      'Two shelves for each server. An entry drops from memory to the disk when it is synced, and a power failure empties the upper shelf. Memory includes the page cache.',
    look: { aside: SHELVES },
  },
  repair: {
    label: 'Log repair',
    about:
      "The two entries that a leader and a follower have compared last, with the follower's answers so far: “no” or “match”. It shows one follower at a time, until its log is repaired.",
    look: {},
  },
} satisfies Record<string, LayerDefinition & { look: LogsLook }>;

export const logs: PictureDefinition = {
  about: 'the entries of each server',
  traits: { time: 'moment' },
  layers: LAYERS,
  button: { label: 'Logs', isCommon: true },
  styles,
  paint: (session, scene, request) => painting({}, session, scene, request),
  // As in a figure, a screen that chooses its details has to ask for the disks.
  onStage(request) {
    if (request.isLesson) return onStage({ isPlain: request.hasCluster, isGuided: true }, request);
    return onStage({ layers: request.viewModel.ui.appearance ? [COMMIT_INDEX] : DETAILS }, request);
  },
};

export const terms: PictureDefinition = {
  about: 'logs with only the terms, as in the paper',
  traits: { time: 'moment' },
  layers: { indexes: LAYERS.indexes, disks: LAYERS.disks, repair: LAYERS.repair },
  button: { label: 'Logs as terms' },
  styles: '',
  paint: (session, scene, request) => painting({ hasOnlyTerms: true }, session, scene, request),
  onStage: (request) => onStage({ hasOnlyTerms: true }, request),
};

/** Logs that have a wide figure to themselves are enlarged, to match the size of its other text. */
const ZOOM = { fromWidth: 500, most: 1.3 };
/** The heights of a log alone and with a cluster, of the legend, and of the indexes together with a line of replaced entries. */
const HEIGHTS = { row: 34, compactRow: 29, legend: 38, rest: 34 };

function leastWidthOf({ hasOnlyTerms, aside }: LogsLook): number {
  if (hasOnlyTerms) return 200;
  if (aside === SHELVES) return 165; // two cases stand side by side on a phone
  return aside ? 360 : 300;
}

function checkLayers(layers: PictureChoice['layers'], scenario: Scenario): void {
  refuseTogether(layers, 'state', 'values');
  refuseTogether(layers, 'shelves', 'state');
  refuseTogether(layers, 'shelves', 'values');
  for (const layer of ['state', 'repair'] as const) if (layers.includes(layer)) requireRaft(layer, scenario);
}

function spokenAside({ aside }: LogsLook, frame: Frame, ui: Ui): string[] {
  if (aside === SHELVES) return spokenShelves(summarizeBySide(frame, ui).servers, ui);
  return aside === STATE_MACHINES ? spokenStates(summarizeBySide(frame, ui), ui) : [];
}

function rowHeight({ layers, hasCluster }: PictureChoice): number {
  if (layers.includes('shelves')) return SHELVES_ROW;
  if (layers.includes('state')) return STATE_ROW;
  return hasCluster ? HEIGHTS.compactRow : HEIGHTS.row;
}

function chosenLook(base: LogsLook, { layers, hasCluster }: PictureChoice): LogsLook {
  const chosen = { ...base, hasCluster, isGrouped: hasCluster };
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
  const lost = lostOnStage(request.viewModel, '')(frame);
  let chosen = chosenLook(base, request);
  if (request.isLesson && chosen.aside === SHELVES) chosen = { ...chosen, aside: SHELVES_WITH_VOTES };
  const isGrouped = request.hasCluster && !ui.spotlight?.keepsOrder;
  const struck = struckWrites(ui, lost, frame);
  const repair =
    request.layers.includes('repair') && repairLook(checksOnStage(request.viewModel, '')(frame), ui);
  const look = { ...chosen, ...repair, isGrouped, layers: layersWithLosses(chosen, struck), scrolls: true };
  return filledArea('logs', withLosses(ui, struck), (zoomed) =>
    stageLogs(frame, zoomed, look, request.dispatch),
  );
}

const lostOnStage = keptFor(lostWritesIn);
const checksOnStage = keptFor(logChecksIn);

function painting(base: LogsLook, session: SessionView, scene: Scene, request: PaintRequest): Painting {
  const [{ hasCluster, layers }, scenario] = [request, session.scenario()];
  requireServers(base.hasOnlyTerms ? 'terms' : 'logs', scenario, request);
  checkLayers(layers, scenario);
  const checksAt = layers.includes('repair') ? logChecksIn(session) : null;
  const stops = stopFrames(session, scene, request);
  const entries = scenario.protocol === 'raft' && { entries: entriesLegend(stops) };
  const chosen = chosenLook({ ...base, ...entries }, request);
  const lostWrites = lostWritesIn(session);
  const hasLoss = (frame: Frame) => lostWrites(frame).length > 0;
  const hasLegend =
    !stops || layers.length > 0 || latestTerm(stops, false) > 0 || (request.stills ?? stops).some(hasLoss);
  const sharesLegend = Boolean(request.stills ?? request.caseLabels);
  const notes = new FigureAnnotations(session, scenario, request);
  const changes = changesOfStills(scene, request);
  const withNoted = notedEntriesIn(session, notes, changes, request.stills);
  const linesAt = (width: number, isPlain: boolean, ui: Ui, { frame }: FigureRoom): number => {
    const beside = headWidth(frame, !isPlain, ui) + COUNT_WIDTH + (chosen.aside?.width(width) ?? 0) + 2;
    return linesOfEntries(scenario, ui.series ?? [frame], width - beside, ui);
  };
  return {
    ...(!layers.includes('state') && { column: 'side' }),
    leastWidth: leastWidthOf(chosen),
    draw(ui, width, given, room) {
      const frame = ui.logFollows ? withNoted(given) : given;
      const lost = lostWrites(frame);
      const struck = struckWrites(ui, lost, frame);
      const zoom = clamp(width / ZOOM.fromWidth, 1, ZOOM.most);
      const isPlain = hasCluster || isHidden(ui, 'roles');
      const lines = chosen.hasOnlyTerms ? 1 : linesAt(Math.floor(width / zoom), isPlain, ui, room);
      const hasLegendBelow = scene.isPlayable && !ui.isStill;
      const look = {
        ...chosen,
        ...(checksAt && repairLook(checksAt(frame), ui)),
        layers: layersWithLosses(chosen, struck),
        isPlain,
        lines,
        sharesLegend: sharesLegend || hasLegendBelow,
        showsNews: looksLikeStage(scene, ui),
        changed: changes.get(frame.atUs),
        hasCopies: !chosen.hasOnlyTerms && frame.protocol === 'raft' && !isHidden(ui, 'legend'),
      };
      const isExplained = hasLegend && !isHidden(ui, 'legend') && !hasLegendBelow;
      const legend = isExplained && !sharesLegend ? HEIGHTS.legend : 0;
      const { annotations, height: added, spoken } = notes.inLogs(frame, ui, room, Math.floor(width / zoom));
      const needed =
        drawnCount(request.appearance.shownPart(room.frame)) *
          (rowHeight(request) + (lines - 1) * CELL_LINE) +
        HEIGHTS.rest +
        (sharesLegend && hasCluster ? spareHeight(room) : legend) +
        (look.footer ?? 0) +
        added;
      const size = { width: Math.floor(width / zoom), height: Math.min(needed, room.height ?? needed) };
      const height = Math.round(size.height * zoom);
      const isStill = ui.isStill || !hasPlayButton(scene);
      const sized = withSize({ ...withLosses(ui, struck), annotations, isStill }, 'logs', size);
      const shown = { frame: withRemovedLogs(session, frame), ui: sized };
      const atStop = request.changesAt?.(frame);
      // A storyboard tries several grids, and renders only one.
      const drawn = guard([shown], () => markedLogs(shown.frame, sized, look, atStop, lost));
      const layout = () => layOutLogs(frame, sized, look);
      const facts = [...spokenAside(chosen, frame, ui), ...spokenChecks(checksAt?.(frame) ?? [], ui)];
      // Otherwise the cluster says it.
      if (!hasCluster || isHidden(ui, 'clients')) facts.push(...spokenLosses(lost, ui));
      return {
        height,
        svg: svg`<svg width=${width} height=${height} viewBox="0 0 ${size.width} ${size.height}">${drawn}</svg>`,
        annotations: spoken,
        shown,
        changes: atStop,
        description: facts.join('; '),
        flaws: () => croppedColumns(layout(), look),
        ...(isExplained && sharesLegend && { legend: () => legendOf(layout(), ui) }),
      };
    },
  };
}

/** The embed and the image of a run keep the stage's column of overwritten entries. */
const looksLikeStage = ({ isRecap }: Scene, { overwritten = [] }: Ui): boolean =>
  isRecap || overwritten.length > 0;

function markedLogs(
  frame: Frame,
  ui: Ui,
  look: LogsLook,
  changes: StopChanges | undefined,
  lost: readonly LostWrite[],
): TemplateResult {
  const dispatch = ui.dispatch ?? (() => {});
  if (!changes) return stageLogs(frame, ui, look, dispatch);
  const deleted: RemovedEntry[] = [];
  const told = [...(ui.spotlight?.removed ?? [])];
  for (const entry of changes.deleted) {
    const isSame = (one: LogPosition | RemovedEntry | null) =>
      one?.index === entry.index && one.term === entry.term;
    const isHarmless = Boolean(entry.isHarmless) && !lost.some(({ position }) => isSame(position));
    const at = told.findIndex((one) => one.server === entry.server && isSame(one));
    // A sentence already has a place for the entries that it is about.
    if (told[at]) told[at] = { ...told[at], isHarmless };
    else deleted.push({ ...entry, isHarmless });
  }
  const judged = ui.spotlight?.removed ? { ...ui, spotlight: { ...ui.spotlight, removed: told } } : ui;
  const placed = deleted.length > 0 ? placeDeletions(deleted, layOutLogs(frame, ui, look), ui) : undefined;
  // The cluster marks the servers themselves. A mark on an entry would cover both of its shelves.
  const marked = changes.marked.filter(({ index }) => (index ? look.aside !== SHELVES : !look.hasCluster));
  const backdrop: LogsLook['backdrop'] = (grid, rows) => [
    logMarks(marked, grid, rows),
    rows.map(({ server, y }) => placed?.drawBeside(server.id, grid, y)),
  ];
  return stageLogs(frame, withLosses(judged, placed?.inColumns ?? []), { ...look, backdrop }, dispatch);
}

/** A partition and a line of replaced entries take their room from the legend. Without one, they would change the form of the cells. */
function spareHeight({ frame, partitions }: FigureRoom): number {
  const sides = Math.max(1, ...partitions.map((groups) => groups?.length ?? 1));
  return 2 * drawnCount(frame) + Math.ceil((sides - 1) * GROUP_GAP * HEIGHTS.row);
}

type LogsLayout = ReturnType<typeof layOutLogs>;

const legendOf = ({ lastIndex, items }: LogsLayout, ui: Ui) => (lastIndex > 0 ? styledLegend(items, ui) : []);

/** A column also counts if its commands have lost their texts. */
function croppedColumns({ frame, lastIndex, plan }: LogsLayout, { hasOnlyTerms }: LogsLook): number {
  const hasTexts = frame.servers.some(({ log }) =>
    log.some((cell) => cell.kind !== 'noop' && !isInitialEntry(cell)),
  );
  if (plan.isNarrow && hasTexts && !hasOnlyTerms) return lastIndex;
  return Math.max(0, lastIndex - plan.grid.count);
}

/** Explains the entries that `withLosses` strikes out. */
const LOST: LogLayer = {
  draw: () => nothing,
  legend: () => [
    {
      mark: svg`${sample('removed')}<path class="strike" d="M-6 4.5L6 -4.5" />`,
      texts: ['acknowledged, then lost', 'lost'],
    },
  ],
};

const layersWithLosses = ({ layers = [] }: LogsLook, lost: readonly RemovedEntry[]): readonly LogLayer[] =>
  lost.length > 0 ? [...layers, LOST] : layers;

/** A lost write is struck out in the first log that had it and has it no longer. If all those are hidden, any log without it will do. */
function struckWrites(ui: Ui, lost: readonly LostWrite[], frame: Frame): RemovedEntry[] {
  return lost.flatMap(({ position, operation }) => {
    if (!position) return [];
    const { index, term } = position;
    const { servers } = summarizeBySide(frame, ui);
    const holders = position.servers.flatMap((id) => servers.find((one) => one.id === id) ?? []);
    const server = (holders.length > 0 ? holders : servers).find(
      ({ log, snapshot }) =>
        !log.some((cell) => cell.index === index && cell.term === term) &&
        !(snapshot?.lastTerm === term && snapshot.lastIndex >= index),
    );
    return server ? { server: server.id, index, term, text: operationText(ui, operation) } : [];
  });
}

function withLosses(ui: Ui, struck: readonly RemovedEntry[]): Ui {
  if (struck.length === 0) return ui;
  const removed = [...(ui.spotlight?.removed ?? [])];
  for (const entry of struck) {
    const at = removed.findIndex(({ server, index }) => server === entry.server && index === entry.index);
    const told = removed[at];
    if (!told) removed.push(entry);
    else if (told.term === entry.term) removed[at] = { ...told, isHarmless: false };
  }
  return { ...ui, spotlight: { ...ui.spotlight, removed } };
}
