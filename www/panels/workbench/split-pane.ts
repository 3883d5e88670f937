// Two panes with a divider between them. The reader can drag the divider or move it with the arrow keys.

import { html, type TemplateResult } from 'lit-html';
import { clamp } from '../../diagrams/geometry.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { Divider } from '../../state/layout.ts';
import { type PaneSize, paneSizeOf } from '../../state/pane-sizes.ts';
import type { State } from '../../state/state.ts';

/** The panes are next to each other (`columns`) or one above the other (`rows`). */
interface SplitOptions {
  readonly name: Divider;
  readonly direction: 'columns' | 'rows';
  /** What the divider changes, for example `Width of the cluster`. */
  readonly label: string;
  /** The length that the second pane needs, in px. On a wide page it gets it if the first can spare it, until the reader moves the divider. */
  readonly needed?: number;
}

/** How far an arrow key moves the divider, as a share of the available length. */
const STEP = 0.02;

export function splitPane(
  { name, direction, label, needed = 0 }: SplitOptions,
  state: State,
  dispatch: Dispatch,
  first: TemplateResult,
  second: TemplateResult,
): TemplateResult {
  const size = paneSizeOf(name, { ...state, ...state.scene });
  const moveTo = (share: number | null) =>
    dispatch({
      type: 'dividerMoved',
      divider: name,
      share: share === null ? null : clamp(share, size.min, size.max),
    });
  const percent = (share: number) => Math.round(share * 100);
  // The style is set as a property, because the embedding page may forbid style attributes.
  return html`<div class="divided ${direction}" .style=${`--share:${size.share};--needed:${name in state.paneSizes || state.layout !== 'wide' ? 0 : needed}px`}>${first}
    <div class="divider" role="separator" tabindex="0" aria-orientation=${direction === 'columns' ? 'vertical' : 'horizontal'} aria-label=${label}
      title="${label}: drag or use the arrow keys. Double-click to reset" aria-valuenow=${percent(size.share)} aria-valuemin=${percent(size.min)}
      aria-valuemax=${percent(size.max)} aria-valuetext="${percent(size.share)} %" @pointerdown=${startDrag}
      @pointermove=${(event: PointerEvent) => drag(event, direction, moveTo)}
      @dblclick=${() => moveTo(null)} @keydown=${(event: KeyboardEvent) => moveByKey(event, size, moveTo)}></div>
    ${second}</div>`;
}

export const startDrag = (event: PointerEvent): void => {
  (event.currentTarget as Element).setPointerCapture(event.pointerId);
  event.preventDefault(); // otherwise dragging would select text
  (event.currentTarget as HTMLElement).focus({ preventScroll: true });
};

const drag = (
  event: PointerEvent,
  direction: SplitOptions['direction'],
  moveTo: (share: number) => void,
): void => {
  const divider = event.currentTarget as HTMLElement;
  if (event.buttons === 0 || !divider.hasPointerCapture(event.pointerId)) return;
  const panes = divider.parentElement?.getBoundingClientRect();
  const { width, height } = divider.getBoundingClientRect();
  if (!panes) return;
  moveTo(
    direction === 'columns'
      ? (event.clientX - panes.left - width / 2) / (panes.width - width)
      : (event.clientY - panes.top - height / 2) / (panes.height - height),
  );
};

const moveByKey = (
  event: KeyboardEvent,
  { share, min, max }: PaneSize,
  moveTo: (share: number | null) => void,
): void => {
  const targets: Record<string, number | null> = {
    ArrowLeft: share - STEP,
    ArrowUp: share - STEP,
    ArrowRight: share + STEP,
    ArrowDown: share + STEP,
    Home: min,
    End: max,
    Enter: null,
  };
  const target = targets[event.key];
  if (target === undefined) return;
  event.preventDefault();
  event.stopPropagation(); // otherwise the arrow keys would also step through the run
  moveTo(target);
};
