// Draws the cluster at one moment: servers on an ellipse, the links between them, messages in flight, clients outside.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { settingValue } from '../../engine/settings.ts';
import type { Frame } from '../../generated/engine.ts';
import { type Path, type Point, pointOnPath, round, shorten } from '../geometry.ts';
import { namesOrCount, summarize, summarizeRows } from '../large-clusters.ts';
import { FATE_COLUMN, ROW_LENGTH } from '../message-rows.ts';
import { classes, dispatching } from '../selectable.ts';
import {
  type ClusterDiagram,
  type Dispatch,
  type Name,
  newestTerm,
  type Selection,
  termClass,
  type Ui,
} from '../types.ts';
import { clientBox } from './client.ts';
import { commandOf, gestureListeners, groupOf, localPoint } from './gestures.ts';
import { type ClusterLayout, layOutCluster } from './layout.ts';
import { LOG_END_WIDTH, logEnd } from './log-ends.ts';
import { glyph, lostMessage, message, progressOf } from './message.ts';
import { messagePath, SERVER_CLEARANCE } from './message-paths.ts';
import { type DrawnFields, legendOf } from './message-shapes.ts';
import { messageAt, movingMessages } from './moving-messages.ts';
import { drawGesture, healButton, partitionWalls } from './partition.ts';
import { HEAL_BUTTON, isBlocked, isPartitioned } from './partition-sides.ts';
import { server } from './server.ts';
import { sitesOf } from './sites.ts';
import { violationMarks } from './violation.ts';

/** In an enlarged diagram, larger circles than these would leave no way for the messages. */
const ENLARGED_RADIUS = 34;

const hasLogEnds = ({ isOnStage, hidesLogEnds }: Ui): boolean => isOnStage && !hidesLogEnds;

/** Where the diagram has the servers and clients of this frame. */
export const layoutOf = ({ servers, clients }: Frame, ui: Ui): ClusterLayout =>
  layOutCluster(
    servers.length,
    clients.length,
    ui.size.cluster,
    hasLogEnds(ui) ? LOG_END_WIDTH : 0,
    ui.isEnlarged ? ENLARGED_RADIUS : Infinity,
  );

export const clusterDiagram: ClusterDiagram = (whole, wholeUi, dispatch) => {
  const frame = summarize(whole, wholeUi);
  const flights = wholeUi.flights && summarizeRows(wholeUi.flights, whole, frame);
  const ui = { ...wholeUi, flights };
  const { size } = ui;
  const layout = layoutOf(frame, ui);
  const names = [...frame.servers, ...frame.clients].map(({ id }) => id);
  const pathOf = ({ from, to }: { from: Name; to: Name }): Path | null =>
    messagePath(layout, names.indexOf(from), names.indexOf(to));
  const listeners = gestureListeners(frame, layout, ui, dispatch);
  const { width, height } = size.cluster;
  // During playback messages move in every rendering. Everything else changes only with a new frame.
  const inputs = [frame, size, ui.selection, ui.partitionChoice, ui.site, ui.gesture, ui.highlight];
  return svg`<svg class=${classes('picture cluster', ui.isEnlarged && 'enlarged', ui.partitionChoice && 'choosing-sides', ui.gesture && 'gesturing')} width=${width} height=${height} viewBox="0 0 ${width} ${height}"
      role="group" aria-label="Cluster" @pointerdown=${listeners.down} @pointermove=${listeners.move} @pointerup=${listeners.up} @pointercancel=${listeners.up} @touchmove=${listeners.hold}
      @click=${{ handleEvent: clickListener(listeners.endsDrag, layout, ui, dispatch), capture: true }} >
    ${guard(
      inputs,
      () => svg`<rect class="ground" width=${width} height=${height} @click=${dispatching(dispatch, { type: 'selectionCleared' })} />
    ${ui.isRecorded ? nothing : links(frame, layout, ui.selection, dispatch)}
    ${partitionWalls(frame, layout, pathOf)}
    ${frame.servers.map((s, i) => server({ server: s, at: layout.servers[i] as Point, layout, frame: whole, ui, dispatch }))}
    ${hasLogEnds(ui) ? frame.servers.map((s, i) => logEnd(s, layout.servers[i] as Point, layout, ui, dispatch)) : nothing}
    ${frame.clients.map((c, i) => clientBox(c, layout.clients[i] as ClusterLayout['clients'][number], frame, ui, dispatch))}
    ${repeat(
      frame.lost,
      (m) => m.id,
      (m) => mapIfPresent(pathOf(m), (path) => lostMessage(m, path, frame.atUs, ui, dispatch)),
    )}`,
    )}
    ${
      flights
        ? movingMessages(flights, layout, ui.atUs)
        : repeat(
            frame.messages,
            (m) => m.id, // keyed by id, so that clicks and the focus stay with their message
            (m) => mapIfPresent(pathOf(m), (path) => message(m, path, frame.atUs, ui, dispatch)),
          )
    }
    ${guard(
      inputs,
      () => svg`${violationMarks(frame, layout, ui, (m) => mapIfPresent(pathOf(m), (path) => pointOnPath(path, progressOf(m, frame.atUs))))}
    ${drawGesture(ui.gesture, frame, layout)}
    ${caption(frame, layout, ui)}
    ${healButton(frame, layout, size.cluster, dispatch)}`,
    )}
  </svg>`;
};

const mapIfPresent = <T, R>(value: T | null, draw: (value: T) => R): R | undefined =>
  value === null ? undefined : draw(value);

/**
 * Handles clicks before the parts of the diagram do. The click that ends a drag selects nothing. During playback a
 * click near a message selects it.
 */
const clickListener =
  (
    endsDrag: ((event: MouseEvent) => boolean) | undefined,
    layout: ClusterLayout,
    ui: Ui,
    dispatch: Dispatch,
  ) =>
  (event: MouseEvent): void => {
    const { flights, atUs } = ui;
    const isDragEnd = endsDrag?.(event) ?? false;
    const message =
      isDragEnd || flights === null ? undefined : messageAt(flights, layout, atUs, localPoint(event, ui));
    if (message) dispatch({ type: 'messageSelected', id: message.id, seq: message.seq });
    if (isDragEnd || message) event.stopPropagation();
  };

/** Describes a link: whole, cut in this direction, cut in the other one, cut in both. */
const CUT_TEXTS = ['', ', cut in this direction', ', cut in the other direction', ', cut'];

/** Draws a line for every pair of servers. Only the links of the selected server are in the tab order. */
const links = (
  frame: Frame,
  layout: ClusterLayout,
  selection: Selection | null,
  dispatch: Dispatch,
): TemplateResult[] =>
  frame.servers.flatMap((one, i) =>
    frame.servers.slice(i + 1).map((other, j) => {
      const [a, b] = [layout.servers[i] as Point, layout.servers[i + 1 + j] as Point];
      const [start, end] = shorten(a, b, layout.r + SERVER_CLEARANCE, layout.r + SERVER_CLEARANCE);
      const isNear = selection?.type === 'server' && (selection.id === one.id || selection.id === other.id);
      const [from, to] = isNear && selection.id === other.id ? [other.id, one.id] : [one.id, other.id];
      const cutState = (isBlocked(from, to, frame) ? 1 : 0) + (isBlocked(to, from, frame) ? 2 : 0);
      const isChosen =
        selection?.type === 'link' && [selection.from, selection.to].every((id) => id === from || id === to);
      const select = dispatching(dispatch, { type: 'linkSelected', from, to });
      return svg`<g class=${classes('link', cutState === 3 && 'cut', !(one.up && other.up) && 'down', isChosen && 'selected')} role="button"
          tabindex=${isNear || isChosen ? 0 : -1} aria-label="Link ${from} to ${to}${CUT_TEXTS[cutState]}" @click=${select} @keydown=${select}>
        <line class="hit" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
        <line class="wire" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
      </g>`;
    }),
  );

/** The text below the diagram: the command of the current gesture, the sides of a partition, or the legend. */
const caption = (frame: Frame, layout: ClusterLayout, ui: Ui): TemplateResult | undefined => {
  if (!layout.caption) return undefined;
  const { x, y } = layout.caption;
  const { gesture, flights, isOnStage, isRecorded } = ui;
  const command = gesture && commandOf(gesture, frame, layout);
  const group = command && groupOf(gesture, frame, layout, ui);
  if (group)
    return svg`<text class="caption cut-text" x=${x} y=${y}>${namesOrCount(group)}: cut off, or far away?</text>`;
  if (command) return svg`<text class="caption cut-text mono" x=${x} y=${y}>${command}</text>`;
  const inBraces = (groups: readonly (readonly Name[])[]) =>
    groups.map((group) => `{${namesOrCount(group)}}`).join(' | ');
  if (frame.groups) return svg`<text class="caption cut-text" x=${x} y=${y}>${inBraces(frame.groups)}</text>`;
  const sites = sitesOf(frame);
  if (sites)
    return svg`<text class="caption" x=${x} y=${y}>${inBraces(sites.groups)} ${sites.latency.replace(/(\d)([mu]?s)/g, '$1 $2')} each way</text>`;
  return isOnStage || isRecorded ? undefined : legend(frame, flights, x, y);
};

/** Whether a message is held, and whether there are copies. Copies come and go, so a setting that allows them is enough. */
const activeMarks = ({ messages, settings }: Frame, flights: Ui['flights']): boolean[] => [
  messages.some(({ heldUs }) => heldUs !== null) ||
    (flights?.some((value, i) => i % ROW_LENGTH === FATE_COLUMN && value >= 0) ?? false),
  messages.some(({ copy }) => copy) || settingValue(settings, 'duplicate') !== '0%',
];

const legend = (frame: Frame, flights: Ui['flights'], x: number, y: number): TemplateResult => {
  const newest = newestTerm(frame);
  const all = legendOf(frame.protocol, ...activeMarks(frame, flights));
  const halfWidth = (shape: DrawnFields): number => (shape.heldUs === null ? 9 : 14);
  const itemWidth = ({ shape, text }: { shape: DrawnFields; text: string }): number =>
    text.length * 5.8 + 10 + 2 * halfWidth(shape);
  // Show as many items as fit, the most common ones first.
  const ends = all.map((_, i) => all.slice(0, i + 1).reduce((sum, item) => sum + itemWidth(item), 0));
  const available = 2 * x - 8 - (isPartitioned(frame) ? 2 * HEAL_BUTTON.width : 0);
  const items = all.filter((_, i) => (ends[i] as number) < available);
  let left = x - items.reduce((sum, item) => sum + itemWidth(item), 0) / 2;
  return svg`<g class="legend ${termClass(newest)}" aria-hidden="true">${items.map((item) => {
    const at = left + halfWidth(item.shape);
    left += itemWidth(item);
    return svg`<g class="message" transform="translate(${round(at)} ${y - 4})">${glyph(item.shape)}</g>
      <text class="caption start" x=${round(at + halfWidth(item.shape) + 2)} y=${y}>${item.text}</text>`;
  })}</g>`;
};
