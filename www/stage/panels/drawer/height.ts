// The height of the drawer, and the handle that changes it. `drawerShare` is its share of the page's height, and 1 fills the stage.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import type { Action } from '../../state/actions.ts';
import { isStacked } from '../../state/page-shape.ts';
import { isDrawerFull, type State } from '../../state/state.ts';
import type { PageProps } from '../card.ts';

/** The drawer's head and a few lines, in px. */
const LEAST = 140;
/** What the cluster, the sentence and the bottom bar need. A higher drawer fills the stage. */
const REST = 380;
/** At 1366×768, this leaves the cluster's smallest text 12 px. */
const USUAL_SHARE = 0.325;
/** A lesson needs more room for its text, and an upright page for the logs below its cluster. */
const SMALLER_SHARE = 0.27;
/** How far an arrow key moves the handle, in px. */
const STEP = 24;

const resize = (share: number | null): Action => ({ type: 'drawerResized', share });

export const toggleFull = (state: State): Action => resize(isDrawerFull(state) ? null : 1);

const mostOf = ({ page }: State): number => Math.max(LEAST, page.height - REST);

export function heightOf({ state }: PageProps): number {
  const isCrowded = state.scene.mode.type === 'lesson' || isStacked(state.page);
  const share = state.drawerShare ?? (isCrowded ? SMALLER_SHARE : USUAL_SHARE);
  return Math.round(clamp(share * state.page.height, LEAST, mostOf(state)));
}

function startDrag(event: PointerEvent): void {
  const handle = event.currentTarget as HTMLElement;
  handle.setPointerCapture(event.pointerId);
  event.preventDefault(); // otherwise dragging would select text
  handle.focus({ preventScroll: true });
}

export function heightHandle(props: PageProps): TemplateResult {
  const { state, dispatch } = props;
  const [height, most] = [heightOf(props), mostOf(state)];
  const now = isDrawerFull(state) ? most + STEP : height;
  const moveTo = (px: number) =>
    dispatch(resize(px >= most + STEP ? 1 : clamp(px, LEAST, most) / state.page.height));
  const drag = ({ currentTarget, pointerId, clientY }: PointerEvent) => {
    const handle = currentTarget as HTMLElement;
    if (!handle.hasPointerCapture(pointerId)) return;
    // A drawer that fills the stage stands above the sentence, so its own lower edge would not hold still.
    const main = handle.closest('.stage-main');
    const footer = main?.querySelector('.stage-footer')?.getBoundingClientRect();
    moveTo((footer?.top ?? main?.getBoundingClientRect().bottom ?? 0) - clientY);
  };
  const moveByKey = (event: KeyboardEvent) => {
    const targets: Record<string, number | null> = {
      ArrowUp: now + STEP,
      ArrowDown: now - STEP,
      Home: LEAST,
      End: most + STEP,
      Enter: now > LEAST ? LEAST : null, // collapses the drawer, or restores its usual height
    };
    const target = targets[event.key];
    if (target === undefined) return;
    event.preventDefault();
    event.stopPropagation(); // otherwise the key would also move through the run
    if (target === null) dispatch(resize(null));
    else moveTo(target);
  };
  return html`<div class="drawer-handle" role="separator" tabindex="0" aria-controls="drawer" aria-orientation="horizontal" aria-label=${t('Height of the drawer')}
    title=${t('Drag, or use the arrow keys. Double-click to reset')} aria-valuemin=${LEAST} aria-valuemax=${most + STEP} aria-valuenow=${now}
    aria-valuetext=${isDrawerFull(state) ? t('Fills the stage') : t('# pixels', height)} @pointerdown=${startDrag} @pointermove=${drag}
    @dblclick=${() => dispatch(resize(null))} @keydown=${moveByKey}></div>`;
}
