// Turns drags in the cluster diagram into commands. Dragging an election timer to zero makes it fire. A line from one
// server to another cuts that direction of their link, or mends it. A loop around servers opens the menu of that
// group. A drag of a few pixels is a click. For the keyboard there are the T key, the inspector of a link and the
// partition controls.

import type { Frame } from '../../generated/engine.ts';
import { partition } from '../../scenario/partition.ts';
import { type Box, isWithin, type Point } from '../geometry.ts';
import { alikeOf } from '../large-clusters.ts';
import type { Dispatch, Gesture, Name, Ui } from '../types.ts';
import { type ClusterLayout, centredIn } from './layout.ts';
import { FIRES_BELOW } from './server.ts';

/** A pointer that moves less than this, in pixels, is a click and not a drag. */
const CLICK_TOLERANCE = 6;
/** How far outside a server's circle its timer can be grabbed. */
const TIMER_REACH = 11;
/** The distance between the points of a loop. */
const POINT_DISTANCE = 5;

interface GestureContext {
  readonly frame: Frame;
  readonly layout: ClusterLayout;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

/** A drag that is in progress or has just ended. */
interface Drag {
  readonly start: Point;
  /** The current gesture. It is stored here because the pointer may move more often than the page renders. */
  gesture: Gesture;
  moved: boolean;
}

const drags = new WeakMap<EventTarget, Drag>();

export const gestureListeners = (frame: Frame, layout: ClusterLayout, ui: Ui, dispatch: Dispatch) => {
  const context = { frame, layout, ui, dispatch };
  return {
    down: (event: PointerEvent): void => down(event, context),
    move: (event: PointerEvent): void => move(event, context),
    up: (event: PointerEvent): void => up(event, context),
    /** Keeps the page still while a finger draws. Chromium ignores `touch-action` within an SVG. */
    hold: (event: TouchEvent): void => {
      if (drags.has(event.currentTarget as Element)) event.preventDefault();
    },
    /** Whether a click only ends a drag. */
    endsDrag: (event: MouseEvent): boolean => {
      const drag = drags.get(event.currentTarget as Element);
      drags.delete(event.currentTarget as Element);
      return drag?.moved ?? false;
    },
  };
};

const down = (event: PointerEvent, context: GestureContext): void => {
  const diagram = event.currentTarget as Element;
  drags.delete(diagram);
  if (event.button !== 0 || !event.isPrimary) return;
  const start = localPoint(event, context.ui);
  const gesture = gestureAt(start, context);
  // A finger on the background scrolls the page, except while the reader chooses the servers of a partition.
  const isLoop = gesture.type === 'loop';
  if (isLoop && event.pointerType === 'touch' && context.ui.partitionChoice === null) return;
  drags.set(diagram, { start, gesture, moved: false });
};

const gestureAt = (at: Point, { frame, layout }: GestureContext): Gesture => {
  const nearest = nearestServer(at, layout);
  const server = frame.servers[nearest.i];
  if (server && nearest.distance < layout.r) return { type: 'line', from: server.id, to: null, at };
  if (server?.up && server.electionTimer && nearest.distance < layout.r + TIMER_REACH)
    return { type: 'timer', server: server.id, left: 1 };
  const client = frame.clients[layout.clients.findIndex((box) => isInBox(at, box))];
  return client ? { type: 'line', from: client.id, to: null, at } : { type: 'loop', points: [at] };
};

const move = (event: PointerEvent, context: GestureContext): void => {
  const diagram = event.currentTarget as Element;
  const drag = drags.get(diagram);
  if (!drag || event.buttons === 0) return;
  const at = localPoint(event, context.ui);
  if (!drag.moved && Math.hypot(at.x - drag.start.x, at.y - drag.start.y) < CLICK_TOLERANCE) return;
  // Replayed events have no active pointer that could be captured.
  if (event.isTrusted && !diagram.hasPointerCapture(event.pointerId))
    diagram.setPointerCapture(event.pointerId);
  drag.moved = true;
  drag.gesture = follow(drag.gesture, at, context);
  context.dispatch({ type: 'gestured', gesture: drag.gesture });
};

const follow = (gesture: Gesture, at: Point, context: GestureContext): Gesture => {
  switch (gesture.type) {
    case 'timer':
      return { ...gesture, left: timerLeftAt(gesture, at, context) };
    case 'line':
      return { ...gesture, at, to: targetOf(gesture.from, at, context) };
    case 'loop': {
      const last = gesture.points[gesture.points.length - 1] as Point;
      const isFar = Math.hypot(at.x - last.x, at.y - last.y) >= POINT_DISTANCE;
      return isFar ? { ...gesture, points: [...gesture.points, at] } : gesture;
    }
  }
};

/** The share of a timer that is left when its end is dragged to `at`. It cannot jump over the top. */
const timerLeftAt = (
  { server, left }: Extract<Gesture, { type: 'timer' }>,
  at: Point,
  { frame, layout }: GestureContext,
): number => {
  const middle = layout.servers[frame.servers.findIndex(({ id }) => id === server)] as Point;
  const turn = Math.atan2(at.x - middle.x, middle.y - at.y) / (2 * Math.PI);
  const share = turn < 0 ? turn + 1 : turn;
  if (left < 0.4 && share > 0.6) return 0;
  return left > 0.7 && share < 0.2 && left < 1 ? 1 : share;
};

/** The server or client at which a line from `from` may end here. Clients are linked to servers only. */
const targetOf = (from: Name, at: Point, { frame, layout }: GestureContext): Name | null => {
  const nearest = nearestServer(at, layout);
  const server = nearest.distance < layout.r + TIMER_REACH ? frame.servers[nearest.i]?.id : undefined;
  if (server !== undefined) return server === from ? null : server;
  if (from.startsWith('C')) return null;
  return frame.clients[layout.clients.findIndex((box) => isInBox(at, box))]?.id ?? null;
};

const up = (event: PointerEvent, context: GestureContext): void => {
  const drag = drags.get(event.currentTarget as Element);
  if (!drag?.moved) return;
  context.dispatch({ type: 'gestured', gesture: null });
  const { gesture } = drag;
  const { frame, layout, ui, dispatch } = context;
  const line = event.type === 'pointercancel' ? null : commandOf(gesture, frame, layout);
  if (line === null) return;
  const names = groupOf(gesture, frame, layout, ui);
  dispatch(names === null ? { type: 'gestureDone', line } : { type: 'siteChosen', names });
};

/** The servers and clients whose menu a loop opens. `null` for other gestures, and if the reader has already asked for a partition. */
export const groupOf = (
  gesture: Gesture,
  frame: Frame,
  layout: ClusterLayout,
  { partitionChoice }: Ui,
): readonly Name[] | null => {
  if (gesture.type !== 'loop' || partitionChoice !== null) return null;
  const { servers, clients } = splitByLoop(gesture.points, frame, layout).inside;
  return [...servers, ...clients];
};

/** The scenario command that a gesture stands for if it ends now; `null` for none. */
export const commandOf = (gesture: Gesture, frame: Frame, layout: ClusterLayout): string | null => {
  switch (gesture.type) {
    case 'timer':
      return gesture.left < FIRES_BELOW ? `timeout ${gesture.server}` : null;
    case 'line': {
      const { from, to } = gesture;
      if (to === null) return null;
      const isCut = frame.cuts.some((cut) => cut.from === from && cut.to === to);
      return `${isCut ? 'mend' : 'cut'} ${from}->${to}`;
    }
    case 'loop':
      return partitionCommand(gesture.points, frame, layout);
  }
};

/**
 * A partition between the servers inside the loop and all others. Clients are included only if the loop holds one:
 * otherwise they reach every server.
 */
const partitionCommand = (loop: readonly Point[], frame: Frame, layout: ClusterLayout): string | null => {
  const { inside, outside } = splitByLoop(loop, frame, layout);
  return inside.servers.length === 0 || outside.servers.length === 0
    ? null
    : partition(
        [...inside.servers, ...inside.clients],
        [...outside.servers, ...(inside.clients.length > 0 ? outside.clients : [])],
      );
};

/** The servers and clients inside a loop and outside of it. */
const splitByLoop = (loop: readonly Point[], frame: Frame, layout: ClusterLayout) => {
  const middle = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });
  const servers = frame.servers.map((server, i) => ({
    names: alikeOf(server),
    isInside: isWithin(layout.servers[i] as Point, loop),
  }));
  const clients = frame.clients.map(({ id }, i) => ({
    names: [id],
    isInside: isWithin(middle(layout.clients[i] as Box), loop),
  }));
  const of = (all: typeof servers, isInside: boolean) =>
    all.filter((one) => one.isInside === isInside).flatMap(({ names }) => names);
  return {
    inside: { servers: of(servers, true), clients: of(clients, true) },
    outside: { servers: of(servers, false), clients: of(clients, false) },
  };
};

const nearestServer = (at: Point, { servers }: ClusterLayout): { i: number; distance: number } => {
  const distances = servers.map((p) => Math.hypot(at.x - p.x, at.y - p.y));
  const distance = Math.min(...distances);
  return { i: distances.indexOf(distance), distance };
};

const isInBox = ({ x, y }: Point, box: Box): boolean =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

/** The position of the pointer in the units of the diagram, which may be enlarged and centred in its element. */
export const localPoint = (event: MouseEvent, { size }: Ui): Point => {
  const box = (event.currentTarget as Element).getBoundingClientRect();
  const { zoom, left, top } = centredIn(box.width > 0 ? box : size.cluster, size.cluster);
  return { x: (event.clientX - box.left - left) / zoom, y: (event.clientY - box.top - top) / zoom };
};
