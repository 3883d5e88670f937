// Draws the cluster at one moment: servers on a ring or on the islands of a partition, their links, messages in flight, and clients.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { withoutHeartbeats } from '../appearance/heartbeats.ts';
import { isHidden, withNames } from '../appearance.ts';
import { type Box, type Point, within } from '../geometry.ts';
import { glide } from '../glide.ts';
import { summarizeBySide } from '../large-clusters.ts';
import { moving } from '../motion.ts';
import { repeat } from '../repeat.ts';
import { classes, dispatching } from '../selectable.ts';
import type { Dispatch, Name, Ui } from '../types.ts';
import { caption } from './caption.ts';
import { client, extraForNames } from './client.ts';
import { GESTURE_EFFECTS, gestureListeners } from './gestures.ts';
import { bridges, islands } from './islands.ts';
import {
  arrangementOf,
  type ClusterLayout,
  centreOf,
  type Ground,
  groundOf,
  layOutCluster,
} from './layout.ts';
import { type Lettering, letteringOf } from './lettering.ts';
import { links } from './links.ts';
import { cutMarks, healButton } from './marks.ts';
import { FADE_US, lostMessage, message } from './message.ts';
import { pathOf } from './message-paths.ts';
import { clickMessage, pressMessage, recordPositions, releaseMessage } from './message-picking.ts';
import { placeMessages, type Traffic } from './message-places.ts';
import { isCut } from './partition-sides.ts';
import type { Scene } from './scene.ts';
import { server } from './server.ts';
import { noteCount, type ServerLabels } from './server-labels.ts';
import { violationMarks } from './violation.ts';
import { zonesOf } from './zones.ts';

/** Where the diagram has the servers and clients of this frame. */
export const layoutOf = (whole: Frame, ui: Ui): ClusterLayout =>
  ui.regions?.layOut?.(whole, ui.size.cluster, ui) ??
  ui.annotations?.layOutCluster(whole, ui) ??
  ui.appearance?.layOutCluster(summarizeBySide(whole, ui), ui.size.cluster, ui) ??
  layOutCluster(
    zonesOf(summarizeBySide(whole, ui)),
    ui.size.cluster,
    ui.isEnlarged,
    (r) => noteCount(ui, r),
    ui.isSteady,
    extraForNames(whole.clients, ui),
  );

function sceneOf(whole: Frame, ui: Ui, dispatch: Scene['dispatch']): Scene {
  const summary = summarizeBySide(ui.stop?.shownPart(whole) ?? whole, ui);
  const visible = isHidden(ui, 'heartbeats') ? withoutHeartbeats(summary) : summary;
  const frame = isHidden(ui, 'clients') ? withoutClients(visible) : visible;
  return { whole, frame, layout: layoutOf(whole, ui), ui, dispatch };
}

/** How many labels of the layers lack room. */
export const crowdedLabels = (whole: Frame, ui: Ui): number =>
  letteringOf(sceneOf(whole, ui, () => {})).layers.reduce((sum, { flaws = 0 }) => sum + flaws, 0);

/** `backdrop` lies on the islands, behind everything else. */
export const clusterDiagram = (
  whole: Frame,
  ui: Ui,
  dispatch: Dispatch,
  backdrop?: unknown,
): TemplateResult => {
  const scene = sceneOf(whole, ui, dispatch);
  const { frame, layout } = scene;
  const lettering = once(() => letteringOf(scene));
  const taken = once(() => [
    ...lettering().boxes,
    ...lettering().layers.flatMap(({ shafts = [] }) => shafts),
  ]);
  const trafficAt = (atUs: number) => placeMessages(scene, taken(), atUs);
  const positionsAt = (atUs: number) => () => trafficAt(atUs).messages;
  const listeners = pointerListeners(scene);
  const { width, height } = ui.size.cluster;
  // Messages move between renderings. Everything else changes only with a new frame.
  const inputs = [
    frame,
    layout,
    ui.selection,
    ui.partitionChoice,
    ui.site,
    ui.regions,
    ui.pickable,
    ui.gesture,
    ui.highlight,
    ui.spotlight,
    ui.motion,
  ];
  return svg`<svg class=${classes('picture cluster', ui.isEnlarged && 'enlarged', ui.partitionChoice && 'choosing-sides', ui.gesture && (ui.gesture.type === 'loop' ? 'gesturing' : 'dragging'))} width=${width} height=${height} viewBox="0 0 ${layout.size.width} ${layout.size.height}"
      role="group" aria-label=${t('Cluster')} @pointerdown=${listeners.down} @pointermove=${listeners.move} @pointerup=${listeners.up} @pointercancel=${listeners.cancel} @touchmove=${listeners.hold}
      .positions=${moving(ui, (atUs) => recordPositions(ui.motion ? positionsAt(atUs) : null))}
      @click=${{ handleEvent: listeners.click, capture: true }} .glides=${glide(ui.glides ? (ui.spotlight?.quorums ? layout.arrangement : arrangementOf(zonesOf(whole))) : null, ui.gesture?.type === 'line')} >
    ${guard(inputs, () => belowMessages(scene, lettering(), backdrop))}
    ${guard(inputs, () => moving(ui, (atUs) => drawTraffic(scene, trafficAt(atUs), atUs), frame.atUs))}
    ${guard(inputs, () => aboveMessages(scene))}
  </svg>`;
};

/** Computes a value when it is first needed. */
function once<T>(compute: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}

function withoutClients(frame: Frame): Frame {
  const isBetweenServers = ({ from, to }: { from: Name; to: Name }) =>
    from.startsWith('S') && to.startsWith('S');
  const [messages, lost] = [frame.messages.filter(isBetweenServers), frame.lost.filter(isBetweenServers)];
  return { ...frame, clients: [], messages, lost, cuts: frame.cuts.filter(isBetweenServers) };
}

function belowMessages(
  scene: Scene,
  { labels, lands, layers, boxes }: Lettering,
  backdrop?: unknown,
): TemplateResult {
  const { whole, frame, layout, ui, dispatch } = scene;
  const { gesture } = ui;
  const absent = ui.spotlight?.absent ?? [];
  const effect = gesture && GESTURE_EFFECTS.value?.effectOf(gesture, scene);
  // A dragged server or client follows the pointer, unless the drag would cut a link.
  const placeOf = (name: Name): Point =>
    gesture?.type === 'line' && gesture.from === name && gesture.to === null
      ? within(layout.size, gesture.at, layout.r)
      : centreOf(name, layout);
  const isInMinority = (name: Name): boolean =>
    lands.get(groundOf(name, layout) as Ground)?.isMinority ?? false;
  return svg`<rect class="ground" width=${layout.size.width} height=${layout.size.height} @click=${dispatching(dispatch, { type: 'selectionCleared' })} />
    ${frame.clients.length > 0 ? bridges(layout, boxes, absent) : nothing}
    ${islands(lands, effect?.island, frame, ui)}${backdrop}${layers.map((layer) => layer.draw(boxes))}
    ${ui.isRecorded ? nothing : links(scene, boxes)}
    ${cutMarks(frame, layout, ui, boxes)}${ui.stop && layers.map(({ buttons }) => buttons)}
    ${GESTURE_EFFECTS.value?.drawGesture(gesture, Boolean(effect), layout)}
    ${frame.servers.map((s, i) => server({ server: s, at: placeOf(s.id), labels: labels[i] as ServerLabels, layout, frame: whole, ui, dispatch }))}
    ${frame.clients.map((c, i) => (absent.includes(c.id) ? nothing : client({ client: c, at: placeOf(c.id), isInMinority: isInMinority(c.id), room: layout.clients[i] as Box, ui, dispatch })))}`;
}

function drawTraffic(scene: Scene, { messages, texts }: Traffic, atUs: number): TemplateResult {
  const { frame, layout, ui, dispatch } = scene;
  // Messages are keyed by id, so that clicks and the focus stay with their message.
  return svg`${repeat(
    // In a figure, the cross of a cut link also stands for the messages that it drops.
    frame.lost.filter((m) => atUs - m.lostUs < FADE_US && !(ui.appearance && isCut(m, frame))),
    (m) => m.id,
    (m) => mapIfPresent(pathOf(layout, m), (path) => lostMessage(m, path, texts, scene, atUs)),
  )}
    ${violationMarks(frame, layout, ui, messages)}
    ${repeat(
      messages,
      (placed) => placed.message.id,
      (placed) => message(placed, ui, dispatch),
    )}`;
}

function aboveMessages(scene: Scene): TemplateResult {
  const { frame, layout, ui, dispatch } = scene;
  const hint = ui.gesture && GESTURE_EFFECTS.value?.effectOf(ui.gesture, scene)?.hint;
  return svg`${caption(frame, layout, ui, hint ? withNames(ui, hint) : null)}
    ${ui.isRecorded ? ui.labels?.cluster(scene.whole, ui) : ui.isEnlarged ? nothing : healButton(frame, layout, ui, dispatch)}`;
}

const mapIfPresent = <T, R>(value: T | null, draw: (value: T) => R): R | undefined =>
  value === null ? undefined : draw(value);

function pointerListeners(scene: Scene) {
  const gestures = gestureListeners(scene);
  return {
    ...gestures,
    cancel: gestures.up,
    down(event: PointerEvent): void {
      gestures.down(event);
      pressMessage(event, scene);
    },
    up(event: PointerEvent): void {
      gestures.up(event);
      releaseMessage(event, scene);
    },
    /** Runs before the listeners of the diagram's parts. They get no click that ends a drag or picks a moving message. */
    click(event: MouseEvent): void {
      const isDragEnd = gestures.endsDrag(event);
      if (clickMessage(event, scene) || isDragEnd) event.stopPropagation();
    },
  };
}
