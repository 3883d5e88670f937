// Places notes around the cluster. They avoid everything that a layout can have at any moment, so they stand still while the run plays.

import type { Annotation, AnnotationTarget } from '../../run/scenario/annotations.ts';
import { clearPart, shores } from '../appearance/arrow-paths.ts';
import { labelRoom } from '../appearance/label-room.ts';
import { hasArrowLayer, roomFor } from '../appearance/rows.ts';
import { type LayerView, withNames } from '../appearance.ts';
import { type ClusterLayout, centreOf } from '../cluster/layout.ts';
import { hasLinkLayer } from '../cluster/links.ts';
import { NARROWEST_CLIENT, pathOf } from '../cluster/message-paths.ts';
import { boxesOf } from '../cluster/server-room.ts';
import { isLand } from '../cluster/zones.ts';
import { type Box, pointOnPath } from '../geometry.ts';
import { boxAround, type Place } from '../keep-clear.ts';
import { grown, type Segment, segmentsOf } from '../segments.ts';
import { freeNumber, type Key, type KeyItem, layOutKey, numberLabel, showTogether } from './key.ts';
import { type AnnotationLabel, annotationLabel, breaksWord, pointerStart } from './label.ts';
import { placeOnArrow } from './on-arrow.ts';
import { type Anchor, findPlace, type Placement, type Surroundings } from './search.ts';

/** The heights that notes add to a cluster. */
export interface Margins {
  readonly top: number;
  readonly bottom: number;
  readonly key: number;
}

export interface ClusterPlaces {
  /** The label of each note, or its number. */
  readonly placed: ReadonlyMap<Annotation, Placement>;
  readonly key: Key;
  readonly needed: Margins;
}

const LABEL_WIDTHS = [230, 150, 110, 80];
const NARROWEST_ON_ARROW = 58;
/** A note stands in the way of messages only if that shortens its line by this much. */
const OVER_LINK_COST = 25;
const MOST_LINES = 3;
/** How far a server's timer reaches beyond its circle. */
const TIMER = 7;

/** Where the servers, the clients and their layers end. Legends follow. */
export const contentBottom = ({ layout, ui }: LayerView): number =>
  Math.max(...layout.grounds.map(({ box }) => box.y + box.height)) + roomFor(ui, 'edge');

/** Earlier notes choose first. They may reach into the margins that are `allowed`, and avoid the page's `buttons`. */
export function placeInCluster(
  notes: readonly Annotation[],
  view: LayerView,
  allowed: Margins,
  buttons: readonly Box[],
): ClusterPlaces {
  const offArrow = ({ placed }: ClusterPlaces) =>
    notes.filter((note) => note.target.kind === 'link' && !placed.get(note)?.isOnArrow);
  const places = placeInOrder(notes, view, allowed, buttons);
  const late = offArrow(places);
  if (late.length === 0 || notes.length === 1) return places;
  // A note that has found its arrow taken may fit if it chooses first.
  const again = placeInOrder([...new Set([...late, ...notes])], view, allowed, buttons);
  return offArrow(again).length < late.length ? again : places;
}

function placeInOrder(
  notes: readonly Annotation[],
  view: LayerView,
  allowed: Margins,
  buttons: readonly Box[],
): ClusterPlaces {
  const { layout, ui } = view;
  const area = { x: 1, y: 1, width: layout.size.width - 2, height: contentBottom(view) - 1 };
  const bounds = { ...area, y: area.y - allowed.top, height: area.height + allowed.top + allowed.bottom };
  const placed = new Map<Annotation, Placement>();
  const keyed: KeyItem[] = [];
  const reserved = [...reservedBoxes(view), ...buttons];
  const links = notes.length > 0 ? linkSegments(layout) : [];
  for (const note of notes) {
    const others = [...placed].filter(([other]) => showTogether(note, other)).map(([, place]) => place);
    const pointers = others
      .filter(({ isOnArrow }) => !isOnArrow)
      .map(({ label, anchor }): Segment => [pointerStart(label, anchor), anchor]);
    const solids = [...solidBoxes(note.target, layout), ...others.map(({ label }) => label)];
    const around: Surroundings = { area, bounds, reserved, solids, lines: [...pointers, ...links] };
    const anchors = anchorsOf(note.target, layout);
    const text = withNames(ui, note.text);
    const ways = waysToWrap(text, area.width, LABEL_WIDTHS);
    const own = segmentsOfNote(note, layout);
    const beside = notes.filter((other) => other !== note && showTogether(note, other));
    const noted = beside.flatMap((other) => segmentsOfNote(other, layout));
    const tips = beside.flatMap(({ target }) => arrowOf(target, layout).slice(-1));
    const overLinks = { ...around, lines: [...pointers, ...noted, ...own] };
    const onArrow = placeOnArrow(
      waysToWrap(text, area.width, [...LABEL_WIDTHS, NARROWEST_ON_ARROW]),
      arrowOf(note.target, layout),
      around,
      [...pointers, ...noted],
      tips,
      hasArrowLayer(ui),
    );
    let place = onArrow || findPlace(ways, anchors, around);
    // Unless a layer draws them, links are only ways for messages, which go around a note.
    if (!onArrow && !hasLinkLayer(ui) && !hasArrowLayer(ui)) {
      const nearer = findPlace(ways, anchors, overLinks);
      if (nearer && nearer.cost + OVER_LINK_COST < (place?.cost ?? Infinity)) place = nearer;
    }
    if (!place) {
      const number = freeNumber(note, keyed);
      // A number is small enough to interrupt a link.
      place = findPlace([numberLabel(number)], anchors, overLinks);
      keyed.push(place ? { note, number } : { note });
    }
    if (place) placed.set(note, place);
  }
  const key = layOutKey(keyed, Math.min(layout.size.width, ...buttons.map(({ x }) => x)), ui);
  const labels = [...placed.values()].map(({ label }) => label);
  const top = Math.max(0, ...labels.map(({ y }) => area.y - y));
  const bottom = Math.max(0, ...labels.map(({ y, height }) => y + height - area.y - area.height));
  return { placed, key, needed: { top, bottom, key: key.height } };
}

function waysToWrap(text: string, room: number, widths: readonly number[]): AnnotationLabel[] {
  const ways: AnnotationLabel[] = [];
  for (const width of widths) {
    const label = annotationLabel(text, Math.min(width, room));
    if (ways.length > 0 && (label.lines.length > MOST_LINES || breaksWord(label, text))) break;
    if (label.lines.length !== ways.at(-1)?.lines.length) ways.push(label);
  }
  return ways;
}

/** The clients, and the servers with their crowns, votes and labels. A line may pass those of its own server, with gaps. */
function solidBoxes(target: AnnotationTarget, layout: ClusterLayout): Box[] {
  const { r, names, servers, clients } = layout;
  const others = names
    .slice(0, servers.length)
    .filter((id) => target.kind !== 'endpoint' || target.name !== id);
  const circle = { width: 2 * (r + 3), height: 2 * (r + 3) };
  return [
    ...clients,
    ...others.flatMap((id) => [boxAround(centreOf(id, layout), circle), ...signsOf(id, layout)]),
  ];
}

/** The room above a server for its crown or votes, and that below it for its labels. */
function signsOf(id: string, layout: ClusterLayout): Box[] {
  const at = centreOf(id, layout);
  const above = boxAround({ x: at.x, y: at.y - layout.r - 11 }, { width: 46, height: 16 });
  const [, text] = boxesOf(at, layout);
  if (!text) return [above];
  const width = Math.max(text.width, labelRoom(id, layout));
  return [above, { ...text, x: at.x - width / 2, width }];
}

function reservedBoxes(view: LayerView): Box[] {
  const { layout, ui } = view;
  return [
    ...layout.servers.flatMap((at) => boxesOf(at, layout).slice(0, 1)),
    ...layout.grounds.filter(isLand).map(({ heading }) => heading),
    ...layout.names.slice(0, layout.servers.length).flatMap((id) => signsOf(id, layout)),
    ...shores(layout),
    ...(ui.appearance?.layers ?? []).flatMap(
      (layer) => layer.reserved?.(view) ?? layer.place(view, []).boxes,
    ),
  ];
}

function segmentsBetween(link: { from: string; to: string }, layout: ClusterLayout): Segment[] {
  const path = pathOf(layout, link);
  return path ? segmentsOf(path) : [];
}

const segmentsOfNote = ({ target }: Annotation, layout: ClusterLayout): Segment[] =>
  target.kind === 'link' ? segmentsBetween(target, layout) : [];

/** The part of a link that is always drawn. Other targets have none. */
function arrowOf(target: AnnotationTarget, layout: ClusterLayout): Place[] {
  const path = target.kind === 'link' && pathOf(layout, target);
  return path ? clearPart(path, solidBoxes(target, layout)) : [];
}

/** The ways that messages and arrows can take. */
function linkSegments(layout: ClusterLayout): Segment[] {
  const segments: Segment[] = [];
  for (const from of layout.names)
    for (const to of layout.names) {
      if (from !== to && (from.startsWith('S') || to.startsWith('S')))
        segments.push(...segmentsBetween({ from, to }, layout));
    }
  return segments;
}

/** None if the layout does not have the target. */
function anchorsOf(target: AnnotationTarget, layout: ClusterLayout): Anchor[] {
  if (target.kind === 'link') {
    const path = pathOf(layout, target);
    if (!path) return [];
    const points = arrowOf(target, layout);
    return [0.5, 0.35, 0.65, 0.2, 0.8].flatMap((share) => {
      const at = points[Math.floor(share * points.length)] ?? pointOnPath(path, share);
      return [-90, 90].map((side) => ({ ...at, turn: at.turn + side, cost: 80 * Math.abs(share - 0.5) }));
    });
  }
  if (target.kind !== 'endpoint' || !layout.names.includes(target.name)) return [];
  const { x, y } = centreOf(target.name, layout);
  const client = layout.clients[layout.names.indexOf(target.name) - layout.servers.length];
  if (client) {
    // Its width changes with its text, so only its top and bottom are certain.
    const { height } = grown(client, 0.5);
    return [0, -1, 1].flatMap((side) =>
      [-1, 1].map((down) => ({
        x: x + (side * NARROWEST_CLIENT) / 3,
        y: y + (down * height) / 2,
        turn: down * (90 - 20 * side),
        cost: 4 * Math.abs(side),
      })),
    );
  }
  return [-48, -132, -25, -155, 0, 180, 30, 150, -90, 90].map((turn, i) => {
    const angle = (turn * Math.PI) / 180;
    const distance = layout.r + TIMER / 2;
    return { x: x + distance * Math.cos(angle), y: y + distance * Math.sin(angle), turn, cost: i / 2 };
  });
}
