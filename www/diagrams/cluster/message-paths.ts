// Computes the paths of messages through the cluster diagram. A message to another island ends at the shore of its own.

import {
  type Box,
  edgePoint,
  exitPoint,
  interpolate,
  isInBox,
  type Path,
  type Point,
  pathAround,
  shorten,
} from '../geometry.ts';
import type { Name } from '../types.ts';
import { areApart, type ClusterLayout, centreOf, groundOf } from './layout.ts';

export interface MessagePath extends Path {
  readonly endsAtShore: boolean;
}

/** How far a message keeps to the right of its link, so that the two directions do not overlap. */
const SIDE_OFFSET = 4;
/** The distance between a server's circle and the end of links and messages, just outside its timer ring. */
export const SERVER_CLEARANCE = 10;
/** A client is as wide as its text, and at least this wide. */
export const NARROWEST_CLIENT = 60;

const cache = new WeakMap<ClusterLayout, MessagePath[]>();

/** The path of a message between two lanes: servers from 0, then clients. `null` if one of them is not in the diagram. */
export function messagePath(layout: ClusterLayout, from: number, to: number): MessagePath | null {
  const { names } = layout;
  const [sender, receiver] = [names[from], names[to]];
  if (sender === undefined || receiver === undefined) return null;
  const paths = cache.get(layout) ?? [];
  cache.set(layout, paths);
  paths[from * names.length + to] ??= findPath(layout, sender, receiver);
  return paths[from * names.length + to] as MessagePath;
}

/** The same by names. */
export const pathOf = (layout: ClusterLayout, { from, to }: { from: Name; to: Name }): MessagePath | null =>
  messagePath(layout, layout.names.indexOf(from), layout.names.indexOf(to));

function findPath(layout: ClusterLayout, from: Name, to: Name): MessagePath {
  const [a, b] = [linkEnd(layout, from, to), linkEnd(layout, to, from)];
  const island = areApart(from, to, layout) ? groundOf(from, layout) : undefined;
  const arch = island ? undefined : layout.arch?.(a.at, b.at);
  if (arch) return { ...arch, endsAtShore: false };
  const [start, end] = island
    ? shorten(a.at, shoreOf(island.box, a.at, b.at), a.distance, 0)
    : shorten(a.at, b.at, a.distance, b.distance, SIDE_OFFSET);
  const others = layout.servers.filter((_, i) => ![from, to].includes(layout.names[i] as Name));
  return {
    ...pathAround(start, end, others, layout.r + SERVER_CLEARANCE),
    endsAtShore: island !== undefined,
  };
}

/** A partition can also run through a region. */
const shoreOf = (box: Box, from: Point, to: Point): Point =>
  isInBox(to, box) ? interpolate(from, to, 0.5) : exitPoint(box, from, to);

/** The point at which links to a server or client end, seen from another one, and the distance to keep from it. */
function linkEnd(layout: ClusterLayout, name: Name, other: Name): { at: Point; distance: number } {
  const at = centreOf(name, layout);
  const room = layout.clients[layout.names.indexOf(name) - layout.servers.length];
  if (!room) return { at, distance: layout.r + SERVER_CLEARANCE };
  const target = centreOf(other, layout);
  // In a column of clients, a link that leaves at the top or bottom would seem to belong to the next client.
  const isCovered = layout.clients.some(({ x, y }) => x === room.x && (y - room.y) * (target.y - at.y) > 0);
  if (isCovered && Math.abs(target.x - at.x) > room.width / 2)
    return {
      at: { x: at.x + Math.sign(target.x - at.x) * (room.width / 2 + SIDE_OFFSET), y: at.y },
      distance: 0,
    };
  const box = { ...room, x: at.x - NARROWEST_CLIENT / 2, width: NARROWEST_CLIENT };
  return { at: edgePoint(box, target), distance: 4 };
}
