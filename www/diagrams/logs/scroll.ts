// Scrolls the logs: by wheel, by dragging them and by keys. Scrolling to the end follows it again.

import { clamp } from '../geometry.ts';
import type { Dispatch } from '../types.ts';
import type { LogRange } from './layout.ts';

export const scrollTo = (from: number, { maxFrom }: LogRange, dispatch: Dispatch): void =>
  dispatch({ type: 'logScrolled', from: from >= maxFrom ? null : Math.max(1, from) });

/** A pointer that moves less than this, in pixels, is a click and not a drag. */
const CLICK_TOLERANCE = 5;
/**
 * A released drag continues and slows down: `GLIDE_FACTOR` is the share of its speed left after each millisecond. It stops
 * below `MIN_GLIDE_SPEED` columns per ms.
 */
const GLIDE_FACTOR = 0.996;
const MIN_GLIDE_SPEED = 0.0008;

/** A drag, or the glide after it. */
interface Drag {
  x: number;
  at: number;
  from: number;
  /** In columns per ms. */
  speed: number;
  moved: boolean;
  frame: number;
}

/** The width of a column on the screen. A stage enlarges its diagrams. */
const columnPixels = ({ currentTarget }: Event, { columnWidth }: LogRange): number =>
  columnWidth * ((currentTarget as SVGSVGElement).getScreenCTM()?.a ?? 1);

const drags = new WeakMap<EventTarget, Drag>();

export const scrollListeners = (range: LogRange, dispatch: Dispatch) => ({
  wheel: (event: WheelEvent): void => onWheel(event, range, dispatch),
  down: (event: PointerEvent): void => {
    const diagram = event.currentTarget as Element;
    cancelAnimationFrame(drags.get(diagram)?.frame ?? 0);
    drags.delete(diagram);
    if (event.button !== 0 || !event.isPrimary || range.maxFrom <= 1) return;
    const { clientX: x, timeStamp: at } = event;
    drags.set(diagram, { x, at, from: range.from, speed: 0, moved: false, frame: 0 });
  },
  move: (event: PointerEvent): void => {
    const drag = drags.get(event.currentTarget as Element);
    if (!drag || event.buttons === 0) return;
    const columns = (drag.x - event.clientX) / columnPixels(event, range);
    if (!drag.moved && Math.abs(drag.x - event.clientX) < CLICK_TOLERANCE) return;
    if (!drag.moved) (event.currentTarget as Element).setPointerCapture(event.pointerId);
    drag.moved = true;
    drag.speed = columns / Math.max(1, event.timeStamp - drag.at);
    drag.from = clamp(drag.from + columns, 1, range.maxFrom);
    [drag.x, drag.at] = [event.clientX, event.timeStamp];
    scrollTo(drag.from, range, dispatch);
  },
  up: (event: PointerEvent): void => {
    const drag = drags.get(event.currentTarget as Element);
    if (drag?.moved && event.timeStamp - drag.at < 60 && !prefersReducedMotion())
      glide(drag, range, dispatch);
  },
  /** The click that ends a drag selects nothing. */
  click: (event: MouseEvent): void => {
    if (drags.get(event.currentTarget as Element)?.moved) event.stopImmediatePropagation();
  },
});

const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

const glide = (drag: Drag, range: LogRange, dispatch: Dispatch): void => {
  const step = (now: number): void => {
    const elapsed = Math.max(0, now - drag.at);
    drag.at = now;
    drag.from = clamp(drag.from + drag.speed * elapsed, 1, range.maxFrom);
    drag.speed *= GLIDE_FACTOR ** elapsed;
    scrollTo(drag.from, range, dispatch);
    if (Math.abs(drag.speed) > MIN_GLIDE_SPEED && drag.from > 1 && drag.from < range.maxFrom)
      drag.frame = requestAnimationFrame(step);
  };
  drag.frame = requestAnimationFrame(step);
};

/** A vertical wheel scrolls the logs too, unless the page or the card can scroll vertically. */
const onWheel = (event: WheelEvent, range: LogRange, dispatch: Dispatch): void => {
  const [x, y] = event.shiftKey ? [event.deltaX + event.deltaY, 0] : [event.deltaX, event.deltaY];
  const isVertical = Math.abs(y) >= Math.abs(x);
  if (event.ctrlKey || (isVertical && (y === 0 || isInsideScroller(event.currentTarget as Element)))) return;
  const unit = [1, 20, 400][event.deltaMode] ?? 1;
  const from = clamp(
    range.from + ((isVertical ? y : x) * unit) / columnPixels(event, range),
    1,
    range.maxFrom,
  );
  if (from === range.from) return;
  event.preventDefault();
  scrollTo(from, range, dispatch);
};

/** Whether the diagram is inside something that scrolls vertically. */
const isInsideScroller = (diagram: Element): boolean =>
  [diagram.parentElement, document.scrollingElement].some(
    (box) => box !== null && box.scrollHeight > box.clientHeight + 1,
  );

export const onKey = (event: KeyboardEvent, range: LogRange, dispatch: Dispatch): void => {
  const { from, maxFrom, count } = range;
  const to: Record<string, number> = {
    ArrowLeft: Math.ceil(from) - 1,
    ArrowRight: Math.floor(from) + 1,
    PageUp: from - count,
    PageDown: from + count,
    Home: 1,
    End: maxFrom,
  };
  const target = to[event.key];
  if (target === undefined) return;
  event.preventDefault();
  event.stopPropagation(); // otherwise the page's shortcuts would step as well
  scrollTo(target, range, dispatch);
};
