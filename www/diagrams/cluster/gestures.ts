// Turns drags in the cluster diagram into commands. Dragging an election timer to zero makes it fire. Dragging a server or client to
// another island moves it there, and dragging it into the water splits it off. Dragging it onto a server that it reaches cuts that
// direction of their link, or mends it. A loop around servers opens the menu of that group. A drag of a few pixels is a click. For the
// keyboard there are the T key and the menus.

import { Lazy } from '../../base/engine/lazy.ts';
import { isInBox, type Point } from '../geometry.ts';
import type { Gesture, Name } from '../types.ts';
import { nearestServer } from './gesture-reach.ts';
import { areApart, type ClusterLayout, centredIn } from './layout.ts';
import type { Scene } from './scene.ts';

type Effects = typeof import('./gesture-effects.ts');

export const GESTURE_EFFECTS = new Lazy<Effects>(() => import('./gesture-effects.ts'));

/** A pointer that moves less than this, in pixels, is a click and not a drag. */
const CLICK_TOLERANCE = 6;
/** How far outside a server's circle its timer can be grabbed. */
const TIMER_REACH = 11;
/** The distance between the points of a loop. */
const POINT_DISTANCE = 5;

/** A drag that is in progress or has just ended. */
interface Drag {
  readonly start: Point;
  /** The current gesture. It is stored here because the pointer may move more often than the page renders. */
  gesture: Gesture;
  moved: boolean;
}

const drags = new WeakMap<EventTarget, Drag>();

export const gestureListeners = (context: Scene) => {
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

const down = (event: PointerEvent, context: Scene): void => {
  const diagram = event.currentTarget as Element;
  drags.delete(diagram);
  if (event.button !== 0 || !event.isPrimary) return;
  const start = localPoint(event, context.layout);
  const gesture = gestureAt(start, context);
  // A finger on the background scrolls the page, unless the stage fills it or the reader chooses the servers of a partition.
  const scrolls =
    event.pointerType === 'touch' && !context.ui.isEnlarged && context.ui.partitionChoice === null;
  if (gesture.type === 'loop' && scrolls) return;
  GESTURE_EFFECTS.request();
  drags.set(diagram, { start, gesture, moved: false });
};

const gestureAt = (at: Point, { frame, layout }: Scene): Gesture => {
  const nearest = nearestServer(at, layout);
  const server = frame.servers[nearest.i];
  if (server && nearest.distance < layout.r) return { type: 'line', from: server.id, to: null, at };
  if (server?.up && server.electionTimer && nearest.distance < layout.r + TIMER_REACH)
    return { type: 'timer', server: server.id, left: 1 };
  const client = frame.clients[layout.clients.findIndex((box) => isInBox(at, box))];
  return client ? { type: 'line', from: client.id, to: null, at } : { type: 'loop', points: [at] };
};

const move = (event: PointerEvent, context: Scene): void => {
  const diagram = event.currentTarget as Element;
  const drag = drags.get(diagram);
  if (!drag || event.buttons === 0) return;
  const at = localPoint(event, context.layout);
  if (!drag.moved && Math.hypot(at.x - drag.start.x, at.y - drag.start.y) < CLICK_TOLERANCE) return;
  // Replayed events have no active pointer that could be captured.
  if (event.isTrusted && !diagram.hasPointerCapture(event.pointerId))
    diagram.setPointerCapture(event.pointerId);
  drag.moved = true;
  drag.gesture = follow(drag.gesture, at, context);
  context.dispatch({ type: 'gestured', gesture: drag.gesture });
};

const follow = (gesture: Gesture, at: Point, context: Scene): Gesture => {
  switch (gesture.type) {
    case 'timer':
      return { ...gesture, left: timerLeftAt(gesture, at, context) };
    case 'line': {
      const to = targetOf(gesture.from, at, context);
      return { ...gesture, at, to: to !== null && areApart(gesture.from, to, context.layout) ? null : to };
    }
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
  { frame, layout }: Scene,
): number => {
  const middle = layout.servers[frame.servers.findIndex(({ id }) => id === server)] as Point;
  const turn = Math.atan2(at.x - middle.x, middle.y - at.y) / (2 * Math.PI);
  const share = turn < 0 ? turn + 1 : turn;
  if (left < 0.4 && share > 0.6) return 0;
  return left > 0.7 && share < 0.2 && left < 1 ? 1 : share;
};

/** The server or client at which a line from `from` may end here. Clients are linked to servers only. */
const targetOf = (from: Name, at: Point, { frame, layout }: Scene): Name | null => {
  const nearest = nearestServer(at, layout);
  const server = nearest.distance < layout.r + TIMER_REACH ? frame.servers[nearest.i]?.id : undefined;
  if (server !== undefined) return server === from ? null : server;
  if (from.startsWith('C')) return null;
  return frame.clients[layout.clients.findIndex((box) => isInBox(at, box))]?.id ?? null;
};

const up = (event: PointerEvent, context: Scene): void => {
  const drag = drags.get(event.currentTarget as Element);
  if (!drag?.moved) return;
  context.dispatch({ type: 'gestured', gesture: null });
  if (event.type === 'pointercancel') return;
  const finish = ({ effectOf }: Effects) => {
    const effect = effectOf(drag.gesture, context);
    if (effect) context.dispatch(effect.action);
  };
  if (GESTURE_EFFECTS.value) finish(GESTURE_EFFECTS.value);
  else GESTURE_EFFECTS.load().then(finish, () => {}); // offline, the drag does nothing
};

/** The position of the pointer in the units of the diagram, which may be enlarged and centred in its element. */
export const localPoint = (event: MouseEvent, { size }: ClusterLayout): Point => {
  const box = (event.currentTarget as Element).getBoundingClientRect();
  const { zoom, left, top } = centredIn(box.width > 0 ? box : size, size);
  return { x: (event.clientX - box.left - left) / zoom, y: (event.clientY - box.top - top) / zoom };
};
