// Draws the cluster at one moment: servers on a ring or on the islands of a partition, their links, messages in flight, and clients.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { repeat } from 'lit-html/directives/repeat.js';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { type Box, type Point, pointOnPath, shorten, within } from '../geometry.ts';
import { glide } from '../glide.ts';
import { summarizeBySide, summarizeRows } from '../large-clusters.ts';
import { classes, dispatching } from '../selectable.ts';
import { type ClusterDiagram, type Name, serverColour, type Ui } from '../types.ts';
import { caption } from './caption.ts';
import { client } from './client.ts';
import { effectOf, gestureListeners, localPoint, type Scene } from './gestures.ts';
import { bridges, censuses, islands } from './islands.ts';
import { areApart, arrangementOf, type ClusterLayout, centreOf, groundOf, layOutCluster } from './layout.ts';
import { cutMarks, drawGesture, healButton } from './marks.ts';
import { lostMessage, message, progressOf } from './message.ts';
import { pathOf, SERVER_CLEARANCE } from './message-paths.ts';
import { messageAt, movingMessages } from './moving-messages.ts';
import { isBlocked } from './partition-sides.ts';
import { server } from './server.ts';
import { violationMarks } from './violation.ts';
import { zonesOf } from './zones.ts';

/** Where the diagram has the servers and clients of this frame. */
export const layoutOf = (whole: Frame, ui: Ui): ClusterLayout =>
  layOutCluster(zonesOf(summarizeBySide(whole, ui)), ui.size.cluster, ui.isEnlarged);

export const clusterDiagram: ClusterDiagram = (whole, wholeUi, dispatch) => {
  const frame = summarizeBySide(whole, wholeUi);
  const flights = wholeUi.flights && summarizeRows(wholeUi.flights, whole, frame);
  const ui = { ...wholeUi, flights };
  const layout = layoutOf(whole, ui);
  const scene = { whole, frame, layout, ui, dispatch };
  const listeners = gestureListeners(scene);
  const { width, height } = ui.size.cluster;
  // During playback messages move in every rendering. Everything else changes only with a new frame.
  const inputs = [frame, layout, ui.selection, ui.partitionChoice, ui.site, ui.gesture, ui.highlight];
  return svg`<svg class=${classes('picture cluster', ui.isEnlarged && 'enlarged', ui.partitionChoice && 'choosing-sides', ui.gesture && 'gesturing')} width=${width} height=${height} viewBox="0 0 ${layout.size.width} ${layout.size.height}"
      role="group" aria-label="Cluster" @pointerdown=${listeners.down} @pointermove=${listeners.move} @pointerup=${listeners.up} @pointercancel=${listeners.up} @touchmove=${listeners.hold}
      @click=${{ handleEvent: clickListener(listeners.endsDrag, scene), capture: true }} .glides=${glide(ui.glides ? arrangementOf(zonesOf(whole)) : null, ui.gesture?.type === 'line')} >
    ${guard(inputs, () => belowMessages(scene))}
    ${
      flights
        ? movingMessages(flights, layout, ui.atUs)
        : repeat(
            frame.messages,
            (m) => m.id, // keyed by id, so that clicks and the focus stay with their message
            (m) => mapIfPresent(pathOf(layout, m), (path) => message(m, path, frame.atUs, ui, dispatch)),
          )
    }
    ${guard(inputs, () => aboveMessages(scene))}
  </svg>`;
};

function belowMessages(scene: Scene): TemplateResult {
  const { whole, frame, layout, ui, dispatch } = scene;
  const { gesture } = ui;
  const lands = censuses(layout, whole);
  const effect = gesture && effectOf(gesture, scene);
  // A dragged server or client follows the pointer, unless the drag would cut a link.
  const placeOf = (name: Name): Point =>
    gesture?.type === 'line' && gesture.from === name && gesture.to === null
      ? within(layout.size, gesture.at, layout.r)
      : centreOf(name, layout);
  const groundClasses = (name: Name): string => {
    const ground = groundOf(name, layout);
    const census = ground && lands.get(ground);
    return classes(census && 'ashore', census?.isMinority && 'minority');
  };
  return svg`<rect class="ground" width=${layout.size.width} height=${layout.size.height} @click=${dispatching(dispatch, { type: 'selectionCleared' })} />
    ${bridges(layout)}
    ${islands(lands, effect?.island)}
    ${ui.isRecorded ? nothing : links(scene)}
    ${cutMarks(frame, layout)}
    ${drawGesture(gesture, effect !== null, layout)}
    ${frame.servers.map((s) => server({ server: s, at: placeOf(s.id), ground: groundClasses(s.id), layout, frame: whole, ui, dispatch }))}
    ${frame.clients.map((c, i) => client({ client: c, at: placeOf(c.id), ground: groundClasses(c.id), room: layout.clients[i] as Box, ui, dispatch }))}
    ${repeat(
      frame.lost,
      (m) => m.id,
      (m) => mapIfPresent(pathOf(layout, m), (path) => lostMessage(m, path, frame.atUs, ui, dispatch)),
    )}`;
}

function aboveMessages(scene: Scene): TemplateResult {
  const { frame, layout, ui, dispatch } = scene;
  return svg`${violationMarks(frame, layout, ui, (m) => mapIfPresent(pathOf(layout, m), (path) => pointOnPath(path, progressOf(m, frame.atUs))))}
    ${caption(frame, layout, ui, (ui.gesture && effectOf(ui.gesture, scene)?.hint) ?? null)}
    ${ui.isRecorded ? ui.labels?.cluster(scene.whole, ui) : ui.isEnlarged ? nothing : healButton(frame, layout, dispatch)}`;
}

const mapIfPresent = <T, R>(value: T | null, draw: (value: T) => R): R | undefined =>
  value === null ? undefined : draw(value);

/**
 * Handles clicks before the parts of the diagram do. The click that ends a drag selects nothing. During playback a
 * click near a message selects it.
 */
const clickListener =
  (endsDrag: (event: MouseEvent) => boolean, { layout, ui, dispatch }: Scene) =>
  (event: MouseEvent): void => {
    const { flights, atUs } = ui;
    const isDragEnd = endsDrag(event);
    const message =
      isDragEnd || flights === null ? undefined : messageAt(flights, layout, atUs, localPoint(event, layout));
    if (message) dispatch({ type: 'messageSelected', id: message.id, seq: message.seq });
    if (isDragEnd || message) event.stopPropagation();
  };

/** Describes a link: whole, cut in this direction, cut in the other one, cut in both. */
const CUT_TEXTS = ['', ', cut in this direction', ', cut in the other direction', ', cut'];

const leads = (leader: ServerFrame, other: ServerFrame): boolean =>
  leader.up &&
  other.up &&
  leader.role === 'leader' &&
  other.leader === leader.id &&
  other.term === leader.term;

/**
 * Draws a line for every pair of servers that no partition separates, in the leader's colour if one follows the other. Only the links of
 * the selected server are in the tab order.
 */
const links = ({ frame, layout, ui: { selection }, dispatch }: Scene): TemplateResult[] =>
  frame.servers.flatMap((one, i) =>
    frame.servers.slice(i + 1).flatMap((other, j) => {
      if (areApart(one.id, other.id, layout)) return [];
      const [a, b] = [layout.servers[i] as Point, layout.servers[i + 1 + j] as Point];
      const [start, end] = shorten(a, b, layout.r + SERVER_CLEARANCE, layout.r + SERVER_CLEARANCE);
      const isNear = selection?.type === 'server' && (selection.id === one.id || selection.id === other.id);
      const [from, to] = isNear && selection.id === other.id ? [other.id, one.id] : [one.id, other.id];
      const cutState = (isBlocked(from, to, frame) ? 1 : 0) + (isBlocked(to, from, frame) ? 2 : 0);
      const isChosen =
        selection?.type === 'link' && [selection.from, selection.to].every((id) => id === from || id === to);
      const isLed = cutState === 0 && (leads(one, other) || leads(other, one));
      const select = dispatching(dispatch, { type: 'linkSelected', from, to });
      return svg`<g class=${classes('link', cutState === 3 && 'cut', !(one.up && other.up) && 'down', isLed && `led ${serverColour(one)}`, isChosen && 'selected')} role="button"
          tabindex=${isNear || isChosen ? 0 : -1} aria-label="Link ${from} to ${to}${CUT_TEXTS[cutState]}" @click=${select} @keydown=${select}>
        <line class="hit" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
        <line class="wire" x1=${start.x} y1=${start.y} x2=${end.x} y2=${end.y} />
      </g>`;
    }),
  );
