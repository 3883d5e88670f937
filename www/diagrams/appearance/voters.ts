// The layer `voters`: an outline around each set of voters that must agree, and a count of how many of them do.

import { svg } from 'lit-html';
import type { Label } from '../../base/translations/labels.ts';
import {
  type Frame,
  type LogCell,
  type Majority,
  ONE_BY_ONE,
  type ServerFrame,
} from '../../generated/engine.ts';
import {
  currentConfiguration,
  isMajority,
  leaderOf,
  leadersOf,
  majorities,
  reachedBy,
} from '../../run/explain/quorum.ts';
import { type ClusterLayer, type LayerView, labelOf, nameOf } from '../appearance.ts';
import { committedIn, entryAt, isSameEntry } from '../changes/compare.ts';
import { isLand } from '../cluster/zones.ts';
import { type Box, interpolate, type Point, round } from '../geometry.ts';
import { type ConfirmedCopies, countCopies } from '../logs/copies.ts';
import { grown } from '../segments.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth } from '../text-size.ts';
import type { Ui } from '../types.ts';
import { joinedOutline } from './joined-outline.ts';
import { cellWithLayers, hasArrowLayer } from './rows.ts';

const DOT_PITCH = 11;
const WIDEST_COUNT = 340;

export const VOTERS: ClusterLayer = {
  room: { above: 11, below: 11, beside: 3, edge: 20 },
  reserved(view) {
    const width = Math.min(WIDEST_COUNT, view.layout.size.width);
    const line = (x: number, baseline: number) => ({ x, y: baseline - 12, width, height: 16 });
    return [
      ...rowBoxes(view),
      line(0, countBaseline(false, view)),
      line(0, onlyCountBaseline(view)),
      line(view.layout.size.width - width, countBaseline(true, view)),
    ];
  },
  place(view) {
    const placed = rivalSets(view) ?? agreedSets(view);
    return {
      boxes: placed.map(({ box }) => box),
      outlines: placed.flatMap(({ edges }) => edges),
      draw: () => placed.map(({ drawn }) => drawn),
    };
  },
};

function agreedSets(view: LayerView) {
  const { sets, label } = tally(view);
  const titles: Label[] = sets.length > 1 ? ['old voters', 'new voters'] : ['voters'];
  return [...sets].reverse().map((set, i) => voterSet(set, titles[i] as Label, label, i > 0, view));
}

/** If two leaders each reach a majority of different voters, each gets its own outline. That takes a broken rule. */
function rivalSets(view: LayerView) {
  const { whole: frame } = view;
  const rivals = leadersOf(frame).flatMap(({ id, configuration }) => {
    const [set, outgoing] = majorities(configuration, reachedBy(frame, id), 'commit');
    return set && !outgoing && isMajority([set]) ? [{ id, set }] : [];
  });
  if (rivals.length !== 2 || rivals[0]?.set.voters.join() === rivals[1]?.set.voters.join()) return null;
  return rivals.map(({ id, set }, i) => voterSet(set, 'leader', '# of # reachable', i > 0, view, id));
}

/** The entry whose copies another case still counts, if this one has committed it. */
export function countedInOtherCase(frame: Frame, other: Frame): LogCell | undefined {
  const entry = confirmedCopies(other, {})?.entry;
  if (!entry || confirmedCopies(frame, {}) || holdersOf(entry, frame).length === 0) return undefined;
  return frame.servers.some((server) => committedIn(server) >= entry.index) ? entry : undefined;
}

/** A snapshot that covers the index has the committed entry. */
function holdersOf(entry: LogCell, { servers }: Frame): string[] {
  const inLog = servers.filter((server) => {
    const own = entryAt(server, entry.index);
    return own && isSameEntry(own, entry);
  });
  const isCommitted = inLog.some((server) => committedIn(server) >= entry.index);
  const inSnapshot = ({ snapshot }: ServerFrame) => isCommitted && (snapshot?.lastIndex ?? 0) >= entry.index;
  return servers.filter((server) => inLog.includes(server) || inSnapshot(server)).map(({ id }) => id);
}

/** Counts what the cluster waits for: votes in an election, or confirmed copies of the leader's last entry. Otherwise, who is available. */
function tally({ whole: frame, ui }: LayerView): { sets: readonly Majority[]; label: Label } {
  const running = frame.servers.filter(({ up }) => up);
  const count = (ids: readonly string[]) => majorities(currentConfiguration(frame), ids, 'commit');
  const entry = ui.spotlight?.countedEntry;
  if (entry) return { sets: count(holdersOf(entry, frame)), label: '# of # have the entry' };
  const leader = leaderOf(frame);
  if (leader) {
    const copies = confirmedCopies(frame, ui);
    const reachable = majorities(leader.configuration, reachedBy(frame, leader.id), 'commit');
    // After a failure, the question is whether a majority is left, unless the sentence is about an entry.
    const isAboutCopies =
      ui.spotlight?.entries || reachable.every(({ counted, voters }) => counted.length === voters.length);
    if (isAboutCopies && copies?.leader === leader.id)
      return { sets: copies.sets, label: '# of # confirmed' };
    return { sets: reachable, label: '# of # reachable' };
  }
  const [candidate] = running
    .filter(({ role, votes }) => role === 'candidate' && votes.length > 0)
    .sort((a, b) => b.term - a.term || b.votes.length - a.votes.length);
  if (!candidate) return { sets: count(running.map(({ id }) => id)), label: '# of # up' };
  return {
    sets: majorities(candidate.configuration, candidate.votes, 'election'),
    label: '# of # votes',
  };
}

/** The count of the new voters stands at the bottom right, the other one at the top left. */
function voterSet(
  { voters, counted, needed }: Majority,
  title: Label,
  label: Label,
  isNew: boolean,
  view: LayerView,
  owner?: string,
) {
  const { layout, ui } = view;
  const heading = labelOf(ui, title) + (owner ? ` ${nameOf(ui, owner)}` : '');
  const dots = voters.length > ONE_BY_ONE ? [] : voters;
  const dotsWidth = dots.length * DOT_PITCH + 4;
  // Missing votes and copies may still be on their way, unless their servers are down.
  const possible = view.whole.servers.filter(
    ({ id, up }) => counted.includes(id) || (up && voters.includes(id)),
  );
  const isLost = (label === '# of # reachable' ? counted : possible).length < needed;
  let count = labelOf(ui, label, counted.length, voters.length);
  if (counted.length >= needed) count += ' ✓';
  if (isLost) count += ' ✗';
  const verdict = isLost ? ` ${labelOf(ui, 'no majority')}` : '';
  const text = fitted(
    [`${heading}: ${count}${verdict}`, `${heading}: ${count}`],
    Math.min(WIDEST_COUNT + 14, layout.size.width) - dotsWidth - 28,
    11.5,
    true,
  );
  const width = dotsWidth + textWidth(text, 11.5, true);
  const [start, direction] = isNew ? [layout.size.width - 14, -1] : [14, 1];
  const y = round(title === 'voters' ? onlyCountBaseline(view) : countBaseline(isNew, view));
  const drawn = svg`<g class=${classes('voters', isNew && 'incoming', isLost && 'no-majority')} role="img" aria-label="${heading}${owner ? `, ${labelOf(ui, 'voters')}` : ''} ${voters.map((id) => nameOf(ui, id)).join(', ')}: ${count}${verdict}">
    <path class=${classes('set', layout.grounds.some(isLand) && 'on-land')} d=${outline(voters, isNew, view)} />
    ${dots.map((_, i) => svg`<circle class=${classes('dot', i < counted.length && 'counted')} r="3.6" cx=${start + (isNew ? 8 - dotsWidth : 4) + i * DOT_PITCH} cy=${y - 4} />`)}
    <text x=${start + direction * dotsWidth} y=${y}>${text}</text></g>`;
  return {
    drawn,
    edges: outlineEdges(voters, isNew, view),
    box: { x: isNew ? start - width : start, y: y - 12, width, height: 16 },
  };
}

/** Above the servers, a count leaves this much room for the messages that arc over them. */
const MESSAGE_ROOM = 36;

/** A count is at the edge of the picture, but stays near its set if the picture is much higher than the servers. */
export function countBaseline(isNew: boolean, { layout, ui }: LayerView, above = MESSAGE_ROOM): number {
  const edge = isNew
    ? Math.max(...layout.grounds.map(({ box }) => box.y + box.height)) + 15
    : Math.min(...layout.grounds.map(({ box }) => box.y)) - 7;
  if (
    layout.grounds.some(isLand) ||
    (hasArrowLayer(ui) && !isNew) ||
    !ui.appearance?.hidden.includes('clients')
  )
    return edge;
  const cell = cellWithLayers(layout, ui);
  const tops = layout.servers.map(({ y }) => y - cell.top);
  return isNew
    ? Math.min(edge, Math.max(...tops) + cell.height + 24)
    : Math.max(edge, Math.min(...tops) - above);
}

/** High arches would separate a count from its set, so it stands below if no other count is there. */
function onlyCountBaseline(view: LayerView): number {
  if (!hasArrowLayer(view.ui) || view.layout.grounds.some(isLand)) return countBaseline(false, view);
  return Math.max(...rowBoxes(view).map(({ y, height }) => y + height)) + 11;
}

/** What the outlines of each row can enclose. */
export function rowBoxes({ layout, ui }: LayerView): Box[] {
  const cell = cellWithLayers(layout, ui);
  return [...new Set(layout.servers.map(({ y }) => y))].map((y) => {
    const xs = layout.servers.filter((at) => at.y === y).map(({ x }) => x);
    const [left, right] = [Math.min(...xs), Math.max(...xs)];
    return {
      x: left - cell.width / 2 - 2,
      y: y - cell.top,
      width: right - left + cell.width + 4,
      height: cell.height,
    };
  });
}

export const outline = (members: readonly string[], isNew: boolean, view: LayerView): string =>
  outlineCorners(members, isNew, view).map(rounded).join('');

/** The sides of an outline as thin boxes, and its rounded corners. */
export function outlineEdges(members: readonly string[], isNew: boolean, view: LayerView): Box[] {
  const between = (a: Point, b: Point): Box => ({
    x: Math.min(a.x, b.x),
    y: Math.min(a.y, b.y),
    width: Math.abs(a.x - b.x) + 1,
    height: Math.abs(a.y - b.y) + 1,
  });
  return outlineCorners(members, isNew, view).flatMap((corners) =>
    corners.flatMap((at, i) => [between(at, corners.at(i - 1) as Point), grown(between(at, at), CORNER / 2)]),
  );
}

/** One shape, unless a partition or a row without members divides it. It passes the servers between them as a narrow band: the new set below, the old one above. */
function outlineCorners(members: readonly string[], isNew: boolean, { layout, ui }: LayerView): Point[][] {
  const cell = cellWithLayers(layout, ui);
  // The two sets differ by a few pixels on each side, so that their outlines never coincide.
  const half = cell.width / 2 + (isNew ? -1 : 2);
  const seats = layout.servers.map((at, i) => ({ ...at, isMember: members.includes(layout.names[i] ?? '') }));
  const shapes: Point[][] = [];
  let hasRowAbove = false;
  for (const y of new Set(seats.map((seat) => seat.y).sort((a, b) => a - b))) {
    const [top, bottom] = [y - cell.top, y - cell.top + cell.height];
    const [base, band, far] = isNew ? [bottom - 1, bottom - 4, top + 8] : [top + 1, top + 4, bottom - 8];
    const row = seats.filter((seat) => seat.y === y).sort((a, b) => a.x - b.x);
    const corners: Point[] = [];
    for (const [i, { x, isMember }] of row.entries()) {
      if (isMember && !row[i - 1]?.isMember) corners.push({ x: x - half, y: band }, { x: x - half, y: far });
      if (isMember && !row[i + 1]?.isMember) corners.push({ x: x + half, y: far }, { x: x + half, y: band });
    }
    const shape = corners.map((at, i) => (i === 0 || i === corners.length - 1 ? { ...at, y: base } : at));
    if (!isNew) shape.reverse();
    if (shape.length > 0) shapes.push(hasRowAbove ? joinedOutline(shapes.pop() ?? [], shape) : shape);
    hasRowAbove = shape.length > 0 && layout.grounds.length === 1;
  }
  return shapes;
}

/** A rounder corner would cut the last line of a server's labels. */
const CORNER = 22;

function rounded(corners: readonly Point[]): string {
  const written = ({ x, y }: Point) => `${round(x)} ${round(y)}`;
  const curves = corners.map((at, i) => {
    const towards = (step: number) => {
      const other = corners.at((i + step) % corners.length) as Point;
      return written(
        interpolate(at, other, Math.min(0.5, CORNER / Math.hypot(other.x - at.x, other.y - at.y))),
      );
    };
    return `${towards(-1)}Q${written(at)} ${towards(1)}`;
  });
  return `M${curves.join('L')}Z`;
}

/** The copies of a leader's last entry in the spotlight, or else of its newest entry while that is uncommitted. */
export function confirmedCopies(frame: Frame, { spotlight }: Pick<Ui, 'spotlight'>): ConfirmedCopies | null {
  const leaders = leadersOf(frame).sort((a, b) => b.term - a.term);
  const marked = ({ id, log }: ServerFrame) => log.findLast((cell) => spotlight?.entries?.(id, cell));
  const uncommitted = ({ log, lastIndex, commitIndex }: ServerFrame) =>
    log.find(({ index }) => index === lastIndex && index > commitIndex);
  for (const entryOf of [marked, uncommitted])
    for (const leader of leaders) {
      const entry = entryOf(leader);
      // A leader never commits an entry of an earlier term by counting its copies (§5.4.2).
      if (entry?.term === leader.term) return countCopies(entry, leader);
    }
  return null;
}
