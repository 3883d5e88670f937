// Puts the servers of a frame on the grid. A view chooses the geometry and the layers.

import { svg, type TemplateResult } from 'lit-html';
import type { Label } from '../../base/translations/labels.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { downReason } from '../../run/explain/server-down.ts';
import { isHidden, labelOf, translated } from '../appearance.ts';
import { round } from '../geometry.ts';
import { shownName } from '../large-clusters.ts';
import { classes } from '../selectable.ts';
import { BOLT } from '../signs.ts';
import { textWidth } from '../text-size.ts';
import { type Dispatch, serverColour, type Ui } from '../types.ts';
import { clipped, type LogGrid, nameEnd, rowHead } from './grid.ts';
import { HEAD_WIDTH } from './layout.ts';
import type { LegendItem } from './legend.ts';

/** The space between the cells of a row. */
export const GAP = 4;
export const FONT_SIZE = 11;

export interface LogsView {
  readonly grid: LogGrid;
  readonly layers: readonly LogLayer[];
  readonly hasOnlyTerms?: boolean;
  /** The committed entries up to this index are pale. */
  readonly settledIndex?: number;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

/** One kind of sign: how it is drawn in a server's row, and how the legend explains it. */
export interface LogLayer {
  draw(server: ServerFrame, view: LogsView): unknown;
  legend?(frame: Frame, ui: Ui): LegendItem[];
}

/** A column to the right of the logs. */
export interface LogAside extends Pick<LogLayer, 'legend'> {
  readonly heading?: Label;
  /** Draws the entries, the removed ones too, if they do not stand in one line. */
  readonly entries?: LogLayer;
  /** How much of its width is space on its left. */
  readonly inset?: number;
  /** The least vertical space that it needs between the entries of two logs. */
  readonly spaceBetween?: number;
  width(total: number): number;
  lowestRow(frame: Frame): number;
  draw(server: ServerFrame, left: number, width: number, view: LogsView): unknown;
}

export const legendItems = (
  layers: readonly Pick<LogLayer, 'legend'>[],
  frame: Frame,
  ui: Ui,
): LegendItem[] => layers.flatMap((layer) => layer.legend?.(frame, ui) ?? []);

/** The items in the language of a figure; none if it hides the legend. */
export const styledLegend = (items: readonly LegendItem[], ui: Ui): LegendItem[] =>
  isHidden(ui, 'legend')
    ? []
    : items.map((item) => ({ ...item, texts: item.texts.map((text) => translated(ui, text)) }));

export function logRow(
  s: ServerFrame,
  y: number,
  head: TemplateResult,
  name: string,
  view: LogsView,
): TemplateResult {
  const drawn = view.layers.map((layer) => layer.draw(s, view));
  return svg`<g class=${classes('log-row', s.up ? s.role : 'crashed', serverColour(s))} role="group" aria-label=${name}
    transform="translate(0 ${round(y)})">${view.ui.appearance ? svg`<g data-name=${s.id}>${head}</g>` : head}${clipped(drawn, view.grid.row, view.grid)}</g>`;
}

const CROWN = svg`<path class="crown" d="M-6 4L-7 -3L-3 0L0 -4.5L3 0L7 -3L6 4Z" />`;
const CRASH = svg`<path class="bolt" d="M0 0${BOLT}" transform="scale(0.85)" />`;

function signOf({ up, role, removed, unpowered }: ServerFrame): TemplateResult | null {
  if (up) return role === 'leader' ? CROWN : null;
  return removed || unpowered ? null : CRASH;
}

function noteOf(s: ServerFrame, ui: Ui): string {
  if (!s.up) return translated(ui, downReason(s));
  return s.twoPhase || isHidden(ui, 'term-numbers') ? '' : labelOf(ui, 'term #', s.term);
}

/** The name and term of a server. A leader's crown and a crashed server's bolt take the place of the badge. */
export const serverHead = (s: ServerFrame, grid: LogGrid, ui: Ui, badge?: TemplateResult): TemplateResult =>
  rowHead(shownName(s, ui), grid, noteOf(s, ui), signOf(s) ?? badge);

/** The width of the row heads. A detailed one has room for a badge, and for the longest note. */
export function headWidth({ servers }: Frame, isDetailed: boolean, ui: Ui): number {
  const names = Math.max(...servers.map((s) => nameEnd(shownName(s, ui), FONT_SIZE)));
  const notes = ui.appearance ? servers.map((s) => textWidth(noteOf(s, ui)) + 6) : [];
  return isDetailed ? Math.max(names + 16, HEAD_WIDTH, ...notes) : names + 2;
}
