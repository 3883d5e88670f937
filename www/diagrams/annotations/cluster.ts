// Gives the cluster margins for the author's notes, and draws them.

import { svg } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { type Annotation, annotationsAt } from '../../run/scenario/annotations.ts';
import { type BoxOnArrow, clearPart, marksAbove, withoutServers } from '../appearance/arrow-paths.ts';
import type { LayerView, PlacedLayer } from '../appearance.ts';
import { layoutOf } from '../cluster/cluster.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { healBox } from '../cluster/marks.ts';
import { pathOf } from '../cluster/message-paths.ts';
import { type Box, interpolate, type Path, type Point, shorten } from '../geometry.ts';
import { boxAround, lineWithGaps } from '../keep-clear.ts';
import { summarizeBySide } from '../large-clusters.ts';
import { arrowOn } from '../spotlight.ts';
import type { Ui } from '../types.ts';
import { type ClusterPlaces, contentBottom, type Margins, placeInCluster } from './cluster-places.ts';
import { drawAnnotation, pointerPath, pointerStart } from './label.ts';
import { spokenAnnotation } from './spoken.ts';

export const NO_MARGINS: Margins = { top: 0, bottom: 0, key: 0 };

export const totalOf = ({ top, bottom, key }: Margins): number => top + bottom + key;

const scaled = ({ top, bottom, key }: Margins, factor: number): Margins => ({
  top: top * factor,
  bottom: bottom * factor,
  key: key * factor,
});

/** The layout without notes, in what the margins leave of the diagram. If they leave little, the whole drawing is scaled down instead. */
export function innerLayout(whole: Frame, ui: Ui, margins: Margins): ClusterLayout {
  const { width, height } = ui.size.cluster;
  const cluster = { width, height: Math.max(height - totalOf(margins), Math.min(height, 80)) };
  return layoutOf(whole, { ...ui, annotations: undefined, size: { ...ui.size, cluster } });
}

/** Margins are in pixels of the diagram, which shows its layout enlarged by `zoom`. */
function placeAround(
  notes: readonly Annotation[],
  whole: Frame,
  layout: ClusterLayout,
  ui: Ui,
  allowed: Margins,
) {
  const zoom = ui.size.cluster.width / layout.size.width;
  const view = { whole, frame: summarizeBySide(whole, ui), layout, ui };
  // The button stays in the corner, wherever that will be.
  const heal = !ui.isEnlarged && healBox(whole, layout, ui);
  const places = placeInCluster(
    notes,
    view,
    scaled(allowed, 1 / zoom),
    heal ? [{ ...heal, height: 1000 }] : [],
  );
  const { top, bottom, key } = scaled(places.needed, zoom);
  return {
    view,
    places,
    zoom,
    needed: { top: Math.ceil(top), bottom: Math.ceil(bottom), key: Math.ceil(key) },
  };
}

/** What the notes need around a cluster that fills `ui.size.cluster`, with at most `most` pixels above it and below it. */
export function marginsFor(notes: readonly Annotation[], whole: Frame, ui: Ui, most: number): Margins {
  return placeAround(notes, whole, innerLayout(whole, ui, NO_MARGINS), ui, {
    top: most,
    bottom: most,
    key: 0,
  }).needed;
}

export interface AnnotatedCluster {
  readonly layout: ClusterLayout;
  readonly places: ClusterPlaces;
  /** The origins of the notes' places and of the key. */
  readonly top: number;
  readonly keyTop: number;
}

/** If the key needs more than its margin, the servers give way. */
export function annotateCluster(
  notes: readonly Annotation[],
  whole: Frame,
  ui: Ui,
  margins: Margins,
): AnnotatedCluster {
  const { view, places, zoom, needed } = placeAround(
    notes,
    whole,
    innerLayout(whole, ui, margins),
    ui,
    margins,
  );
  if (needed.key > margins.key) return annotateCluster(notes, whole, ui, { ...margins, key: needed.key });
  const inLayout = scaled(margins, 1 / zoom);
  const top = Math.floor(inLayout.top);
  const layout = movedDown(view.layout, top, Math.floor(totalOf(inLayout)));
  return { layout, places, top, keyTop: top + contentBottom(view) + places.needed.bottom };
}

const lowered = <Shape extends Point>(shape: Shape, by: number): Shape => ({ ...shape, y: shape.y + by });

function movedDown(layout: ClusterLayout, by: number, addedHeight: number): ClusterLayout {
  const { size, grounds, servers, clients, arch } = layout;
  function loweredArch(from: Point, to: Point): Path | undefined {
    const path = arch?.(lowered(from, -by), lowered(to, -by));
    return (
      path && {
        start: lowered(path.start, by),
        control: lowered(path.control, by),
        end: lowered(path.end, by),
      }
    );
  }
  return {
    ...layout,
    size: { ...size, height: size.height + addedHeight },
    grounds: grounds.map((one) => ({ ...one, box: lowered(one.box, by), heading: lowered(one.heading, by) })),
    servers: servers.map((at) => lowered(at, by)),
    clients: clients.map((box) => lowered(box, by)),
    ...(arch && { arch: loweredArch }),
  };
}

/** The notes of the frame's moment. */
export function shownInCluster({ places, top, keyTop }: AnnotatedCluster, view: LayerView): PlacedLayer {
  const shown = <Value>(all: ReadonlyMap<Annotation, Value>) =>
    annotationsAt([...all.keys()], view.whole.atUs).map((note) => [note, all.get(note) as Value] as const);
  const placed = shown(places.placed).map(([note, { label, anchor, isOnArrow = false }]) => ({
    note,
    label: { ...lowered(label, top), isOnArrow },
    anchor: lowered(anchor, top),
  }));
  const keyed = shown(places.key.labels).map(([note, label]) => ({ note, label: lowered(label, keyTop) }));
  return {
    boxes: [...placed, ...keyed].map(({ label }) => label),
    outlines: placed.flatMap(({ label, anchor }) =>
      label.isOnArrow ? [] : dotted(pointerStart(label, anchor), anchor),
    ),
    draw: (texts) => [
      placed.map((one) =>
        drawAnnotation(
          one.label,
          spokenAnnotation(one.note, view.ui),
          pointerOf(one.note, one, view, [...texts, ...marksAbove(view)]),
        ),
      ),
      keyed.map(
        ({ note, label }) =>
          svg`<g aria-hidden=${places.placed.has(note)}>${drawAnnotation(label, spokenAnnotation(note, view.ui))}</g>`,
      ),
    ],
  };
}

/** Small boxes along a line, so close that no text fits between them. */
function dotted(from: Point, to: Point): Box[] {
  const count = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 8);
  return Array.from({ length: count }, (_, i) =>
    boxAround(interpolate(from, to, i / count), { width: 3, height: 3 }),
  );
}

/** An idle link is invisible, so a note draws its link as an arrow, unless the layer `arrows` has one there. */
function pointerOf(
  { target }: Annotation,
  { label, anchor }: { label: BoxOnArrow; anchor: Point },
  { layout, ui }: LayerView,
  texts: readonly Box[],
): string {
  const path = target.kind === 'link' && pathOf(layout, target);
  if (!path) return pointerPath(label, anchor, withoutServers(texts, layout));
  const pointer = label.isOnArrow ? '' : pointerPath(label, anchor, texts);

  const points = arrowOn(target, ui.spotlight) ? [] : clearPart(path, texts);
  const [before, tip] = points.slice(-2);
  if (!before || !tip) return pointer;
  const [left, right] = [-4, 4].map((aside) => shorten(tip, before, 7, 0, aside)[0]) as [Point, Point];
  return pointer + lineWithGaps(points, texts) + lineWithGaps([left, tip, right], []);
}
