// Lets the user scroll the logs of a stage, by whole columns: with the counters of the entries that are left out, and as in the drawer.

import { nothing, svg } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { clamp, round } from '../geometry.ts';
import type { Dispatch, Ui } from '../types.ts';
import { columnAt, type LogGrid } from './grid.ts';
import { onKey, scrollListeners, scrollTo } from './scroll.ts';

interface Plan {
  /** The columns that are shown until the user scrolls. */
  readonly grid: LogGrid;
  readonly right: number;
  /** Where the rows end. */
  readonly legendTop: number;
}

/** The first index to show, the listeners of the diagram, and the control. `null` if the columns show all of the logs. */
export function stageScroll(last: number, plan: Plan, ui: Ui, dispatch: Dispatch) {
  const { grid, right, legendTop: bottom } = plan;
  const { count, left } = grid;
  const maxFrom = Math.max(grid.from, last + 1 - count);
  if (maxFrom <= 1) return null;
  const exact = ui.logFollows ? grid.from : clamp(ui.logFrom, 1, maxFrom);
  const from = Math.round(exact);
  const range = { from: exact, maxFrom, count, columnWidth: grid.column };
  // Following would return to the spotlight, which need not be at the end.
  const scrolled: Dispatch = (action) =>
    dispatch(
      action.type === 'logScrolled' && grid.from < maxFrom
        ? { ...action, from: action.from ?? maxFrom }
        : action,
    );
  const end = columnAt(from + count, { ...grid, from });
  // A page back shows the texts of the entries that had only their terms.
  const step = count - 1 - (grid.onlyTerms?.size ?? 0);
  const page = (direction: number, x: number, width: number, arrowX: number) =>
    svg`<g class=${direction < 0 ? 'earlier' : 'later'} @click=${() => scrollTo(from + direction * step, range, scrolled)}>
      <rect class="hit" x=${round(x)} y="-2" width=${round(width)} height=${round(bottom)} rx="5" />
      <path d="M${round(arrowX)} 3l${4 * direction} 4l${-4 * direction} 4" /><title>${t(direction < 0 ? 'Earlier entries' : 'Later entries')}</title></g>`;
  const slider = svg`<g class="paging" role="slider" tabindex="0" aria-label=${t('First entry shown')} aria-valuemin="1" aria-valuemax=${maxFrom}
      aria-valuenow=${from} aria-valuetext=${t('entries # to # of #', from, Math.min(last, from + count - 1), last)}
      @keydown=${(event: KeyboardEvent) => onKey(event, { ...range, from }, scrolled)}>
    <rect class="focus" x="1" y="-0.5" width=${round(right - 2)} height="15" rx="5" />
    ${from > 1 ? page(-1, 0, left, left - 8) : nothing}${from < maxFrom ? page(1, end, right - end, end + 8) : nothing}
  </g>`;
  const listeners = scrollListeners(range, scrolled);
  return { ...listeners, click: { handleEvent: listeners.click, capture: true }, from, slider };
}
