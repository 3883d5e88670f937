// Arranges the rows of a timeline. Their heights follow from the choice alone, so that nothing moves when the run changes.

import { ONE_BY_ONE, type TimelineLanes } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import type { Annotation } from '../../run/scenario/annotations.ts';
import { namesOf } from '../annotations/targets.ts';
import { isHidden, nameOf, type Styled } from '../appearance.ts';
import type { TimeScale, Window } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { placeAnnotations, type TimelineAnnotation } from './annotations.ts';
import { NOTE_PITCH } from './faults.ts';
import { LEASE } from './leases.ts';
import { NARROW, type Row } from './sheet.ts';

export type TimelineLayer = 'timers' | 'leases' | 'outages' | 'leaders' | 'members';

/** These are drawn in the servers' own lanes. */
export const SERVER_LAYERS = ['timers', 'leases', 'members'] as const;

/** What a timeline shows. */
export interface TimelineChoice {
  readonly window: Window;
  readonly layers: readonly string[];
  /** With the hidden ones. */
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  /** It keeps room for a cluster of this size. */
  readonly mostServers: number;
  /** The number of rows for the names of faults. */
  readonly noteRows: number;
  /** For the clients whose concurrent operations each get a full row. */
  readonly clientRows?: ReadonlyMap<string, number>;
  readonly annotations: readonly Annotation[];
  /** The notes that the reader's changes have removed. Their room stays. */
  readonly formerAnnotations?: readonly Annotation[];
  /** Whether the window follows the playhead. */
  readonly isMoving: boolean;
  readonly hasAxis: boolean;
  /** If it is one of several cases: its label, and those of all. */
  readonly caseLabel?: string | undefined;
  readonly caseLabels?: readonly string[] | undefined;
}

export interface Lane extends Row {
  readonly name: string;
  /** One server or client, or the servers that share the lane. */
  readonly ids: readonly string[];
  /** The row of the layer `members`, above it. */
  readonly members?: Row | null;
}

export interface TimelineLayout {
  readonly height: number;
  readonly scale: TimeScale;
  readonly axis: Row | null;
  /** The lowest row for the names of faults. */
  readonly notes: Row | null;
  /** The label of a case. In a wide picture it shares the row of the notes. */
  readonly heading: (Row & { readonly name: string }) | null;
  /** Above the lane of the leaders, for the extent of each term. */
  readonly terms: Row | null;
  readonly leaders: Lane | null;
  readonly servers: readonly Lane[];
  /** The part that the servers' lanes take, and a little more. */
  readonly cluster: Row;
  readonly outages: Row | null;
  readonly clients: readonly Lane[];
  readonly annotations: readonly TimelineAnnotation[];
}

export const NAME_SIZE = 13;
/** With `members`, the roles are a low strip below the configurations. */
const MEMBERS = { height: 26, gap: 1, roles: 16 };
const HEIGHTS = { axis: 22, notes: 20, terms: 26, brackets: 32, gapLengths: 15, leaders: 30, client: 20 };
const CLIENT_GAP = 8;
/** Longer names are shortened. */
const GUTTER_SHARE = 0.28;

export const hasLayer = ({ layers }: Pick<TimelineChoice, 'layers'>, layer: TimelineLayer): boolean =>
  layers.includes(layer);

/** Of a large cluster, the servers that lead, fail or stand for election get lanes, and the rest share the last one. */
function serverGroups(servers: readonly string[], { lanes }: TimelineLanes): string[][] {
  if (servers.length <= ONE_BY_ONE) return servers.map((id) => [id]);
  const weights = new Map<string, number>();
  for (const { server, role, up, outage } of lanes.spans) {
    const weight = role === 'leader' ? 3 : !up || outage ? 2 : role === 'follower' ? 0 : 1;
    weights.set(server, Math.max(weight, weights.get(server) ?? 0));
  }
  const ranked = servers.toSorted((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0));
  const own = ranked.slice(0, ONE_BY_ONE - 1);
  return [...servers.filter((id) => own.includes(id)).map((id) => [id]), ranked.slice(own.length)];
}

/** The lanes for which a timeline keeps room, and the axis that their names leave. */
export function outlineOf(ui: Styled, choice: TimelineChoice, width: number) {
  const { caseLabel = null, caseLabels = [] } = choice;
  const hasLeaders = hasLayer(choice, 'leaders');
  const hasServers = !hasLeaders || SERVER_LAYERS.some((layer) => hasLayer(choice, layer));
  const all = Array.from({ length: hasServers ? choice.mostServers : 0 }, (_, i) => serverName(i + 1));
  const possible = all.filter((id) => !isHidden(ui, id));
  const clientIds = choice.clients.filter((id) => !isHidden(ui, id));
  const count = Math.min(possible.length, ONE_BY_ONE);
  const isSingle = count + clientIds.length + Number(hasLeaders) === 1;
  // The widest name that any run can have, so that the axes of all cases and of all positions of a slider agree.
  const names =
    isSingle && caseLabel !== null ? caseLabels : [...possible, ...clientIds].map((id) => nameOf(ui, id));
  const ofAnyCase = caseLabel !== null && !isSingle ? ['+99', ...(ui.appearance?.names.values() ?? [])] : [];
  const widest = Math.max(0, ...[...names, ...ofAnyCase].map((name) => textWidth(name, NAME_SIZE, true)));
  const left = widest > 0 ? Math.round(Math.min(widest + 12, GUTTER_SHARE * width)) : 1;
  return { count, clientIds, isSingle, scale: { ...choice.window, left, right: width - 1 } };
}

/** The height of a server's lane, and the gap between two. */
function laneSize(choice: TimelineChoice, count: number): { height: number; gap: number } {
  const hasTimers = hasLayer(choice, 'timers');
  if (hasLayer(choice, 'members') && !hasTimers) return { height: MEMBERS.roles, gap: 10 };
  const height = count > 5 || (choice.caseLabel !== undefined && !hasTimers) ? 22 : 28;
  // The label of a timer reaches into the gap above its lane.
  return { height, gap: hasTimers || hasLayer(choice, 'leases') ? 12 : height === 22 ? 7 : 10 };
}

export function layOutTimeline(
  ui: Styled,
  choice: TimelineChoice,
  data: TimelineLanes,
  width: number,
): TimelineLayout {
  const { caseLabel = null, noteRows, isMoving } = choice;
  const [hasLeaders, hasOutages] = [hasLayer(choice, 'leaders'), hasLayer(choice, 'outages')];
  const { count, clientIds, isSingle, scale } = outlineOf(ui, choice, width);
  const isShown = (id: string) => !isHidden(ui, id);
  const ownName = (name: string) => (isSingle ? (caseLabel ?? name) : name);

  let y = 0;
  const take = (height: number, gap = 0): Row => {
    y += height + gap;
    return { y: y - height - gap, height };
  };
  const annotations: TimelineAnnotation[] = [];
  let unplaced = [...choice.annotations, ...(choice.formerAnnotations ?? [])].filter(({ target }) =>
    namesOf(target).every(isShown),
  );
  const annotate = (id: string | undefined) => {
    const own = unplaced.filter(({ target }) => namesOf(target)[0] === id);
    const { placed, height } = placeAnnotations(ui, own, { y, scale, isMoving });
    unplaced = unplaced.filter((one) => !own.includes(one));
    annotations.push(...placed);
    y += height;
  };
  const axis = choice.hasAxis ? take(HEIGHTS.axis) : null;
  const hasHeading = caseLabel !== null && !isSingle;
  if (hasHeading && !axis) y += 8;
  const ownRow = hasHeading && noteRows > (width < NARROW ? 0 : 1) ? take(HEIGHTS.notes) : null;
  y += Math.max(0, noteRows - 1) * NOTE_PITCH;
  const notes = noteRows > 0 || hasHeading ? take(HEIGHTS.notes, 4) : null;
  const heading = hasHeading && notes ? { ...(ownRow ?? notes), name: caseLabel } : null;
  if (hasLayer(choice, 'timers') && !notes) y += 6;
  const top = y;
  const terms =
    hasLeaders && caseLabel === null && !isHidden(ui, 'term-numbers') ? take(HEIGHTS.terms) : null;
  const leaders = hasLeaders ? { ...take(HEIGHTS.leaders), name: ownName(''), ids: [] } : null;
  const gapLengths = hasLeaders && hasOutages ? take(HEIGHTS.gapLengths, caseLabel === null ? 0 : 4) : null;
  if (leaders && count > 0) y += 12;
  const { height, gap } = laneSize(choice, count);
  const groups = serverGroups(choice.servers.filter(isShown), data);
  const servers: Lane[] = [];
  for (let i = 0; i < count; i++) {
    const ids = groups[i] ?? [];
    if (i > 0) y += gap;
    if (ids.length === 1) annotate(ids[0]);
    const members = hasLayer(choice, 'members') ? take(MEMBERS.height, MEMBERS.gap) : null;
    const row = take(height, hasLayer(choice, 'leases') ? LEASE.gap + LEASE.height : 0);
    const name = ids.length > 1 ? `+${ids.length}` : ownName(nameOf(ui, ids[0] ?? ''));
    if (ids.length > 0) servers.push({ ...row, members, name, ids });
  }
  const clusterTop = Math.max(0, top - 4);
  const bottom = leaders && count === 0 ? leaders.y + leaders.height : y;
  const cluster = { y: clusterTop, height: bottom + 3 - clusterTop };
  if (hasOutages && !hasLeaders) y += 10;
  const outages = gapLengths ?? (hasOutages ? take(HEIGHTS.brackets) : null);
  if (y > top && clientIds.length > 0) y += outages ? 6 : 14;
  const clients = clientIds.map((id) => {
    annotate(id);
    return {
      ...take(HEIGHTS.client * (choice.clientRows?.get(id) ?? 1), CLIENT_GAP),
      name: ownName(nameOf(ui, id)),
      ids: [id],
    };
  });
  if (y === bottom) y += caseLabel === null ? 4 : 10;
  const below = placeAnnotations(ui, unplaced, { y, scale, isMoving, topY: clusterTop });
  const rows = { axis, notes, heading, terms, leaders, servers, cluster, outages, clients };
  return { ...rows, scale, height: y + below.height, annotations: [...annotations, ...below.placed] };
}
