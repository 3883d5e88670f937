// Draws logs as the paper does, with the fate of each entry and the chances of each server. For a screen reader, it is a grid.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { shortcutKey } from '../../../base/browser/shortcut-key.ts';
import { round } from '../../../diagrams/geometry.ts';
import {
  cellAt,
  cellShapes,
  indexHeader,
  type LogGrid,
  label,
  rowHead,
  termSize,
  translate,
} from '../../../diagrams/logs/grid.ts';
import { LEGEND_FONT_SIZE, LEGEND_LINE, logLegend, sample } from '../../../diagrams/logs/legend.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { textWidth } from '../../../diagrams/text-size.ts';
import { type Size, termClass } from '../../../diagrams/types.ts';
import type { Cell, Fate } from '../../../generated/outlook.ts';
import { serverName } from '../../../run/explain/format.ts';
import { FATE_NAMES } from '../explain/answers.ts';
import { highestTerm, isDown, isSameCell, isSameEntry, logOf, shownIndex, termAt } from '../explain/table.ts';
import { keyAction } from './keys.ts';
import { FOOT_WIDTH, layOutTable, type TableLayout, termGrid, VOTES_HEADING } from './layout.ts';
import { named, widestName } from './names.ts';
import { canAddEntry, canAddServer, type LogTable, type TableAction } from './types.ts';
import { choiceBox, spokenVerdict, verdict } from './verdicts.ts';

/** A table has at least so many columns, so that the first entries move nothing. */
const FEWEST_COLUMNS = 4;
const FATE_CLASSES: Readonly<Record<Fate, string>> = { Safe: 'safe', CanBeLost: '', WillBeLost: 'doomed' };
const FATE_LEGEND = [
  { mark: sample('safe'), texts: [FATE_NAMES.Safe] },
  { mark: sample(''), texts: [FATE_NAMES.CanBeLost] },
  {
    mark: svg`${sample('doomed')}<path class="strike" d="M-5 3.5L5 -3.5" />`,
    texts: [FATE_NAMES.WillBeLost],
  },
];

interface Drawing {
  readonly table: LogTable;
  readonly layout: TableLayout;
  readonly act: (action: TableAction) => void;
}

export function tableLayout(table: LogTable, area: Size): TableLayout {
  const { asked, candidacies, fates, choosing, isEditable = false } = table;
  const longest = Math.max(...asked.logs.map(({ length }) => length));
  const columns = Math.max(FEWEST_COLUMNS, longest + Number(isEditable));
  const highest = { highestTerm: highestTerm(asked), highestIndex: shownIndex(asked, longest) };
  const side = choosing === 'servers' ? 'boxes' : candidacies ? 'verdicts' : 'none';
  return layOutTable(
    {
      rows: asked.logs.length,
      columns,
      widestName: widestName(asked),
      ...highest,
      side,
      hasFoot: isEditable || !!fates,
    },
    area,
  );
}

export function logTable(table: LogTable, area: Size, act: Drawing['act']): TemplateResult {
  const layout = tableLayout(table, area);
  const { width, height, zoom } = layout;
  const pressed = (event: KeyboardEvent) => {
    const action =
      event.ctrlKey || event.metaKey || event.altKey ? null : keyAction(shortcutKey(event), table);
    if (action === null || event.defaultPrevented) return;
    event.preventDefault();
    act(action);
  };
  return svg`<svg class="picture logs log-table" width=${Math.floor(width * zoom)} height=${Math.floor(height * zoom)} viewBox="0 0 ${width} ${height}"
      role="grid" aria-label="Logs: the term of each entry" tabindex="0" aria-readonly=${!table.isEditable} aria-multiselectable=${table.choosing === 'entries'}
      aria-activedescendant=${table.cursor ? idOf(table.cursor) : nothing} @keydown=${pressed}>${tableContent(table, layout, act)}</svg>`;
}

export function tableContent(table: LogTable, layout: TableLayout, act: Drawing['act']): TemplateResult {
  const drawing = { table, layout, act };
  const { asked } = table;
  const count = Math.max(...asked.logs.map(({ length }) => length));
  const y = layout.top / 2 - 1;
  // The longer heading extends over the column that adds entries.
  const briefHeading = table.isEditable ? 'can win' : 'win?';
  const heading = layout.verdicts === 'brief' ? briefHeading : layout.verdicts === 'beside' && VOTES_HEADING;
  return svg`${safeGround(drawing)}${indexHeader({ ...layout, count }, y, (index) => shownIndex(asked, index))}
    ${heading ? svg`<g aria-hidden="true">${label(heading, { x: layout.width - 2, y }, layout.fontSize - 2, 'soft end')}</g>` : nothing}
    ${asked.logs.map((_, at) => row(at + 1, drawing))}${foot(drawing)}`;
}

const idOf = ({ server, index }: Cell): string => `cell-${server}-${index}`;

const rowTop = (server: number, { top, pitch }: TableLayout): number => round(top + (server - 1) * pitch);

/** One shape behind all safe entries. */
function safeGround({ table, layout }: Drawing): TemplateResult {
  const rows = (table.fates ?? []).map((fates, at) => {
    const width = fates.filter((fate) => fate === 'Safe').length * layout.column;
    return width > 0
      ? `M${round(layout.left)} ${rowTop(at + 1, layout)}h${width}v${layout.row}h${-width}z`
      : '';
  });
  return svg`<path class="safe-ground" aria-hidden="true" d=${rows.join('')} />`;
}

function row(server: number, drawing: Drawing): TemplateResult {
  const { table, layout, act } = drawing;
  const own = { server, index: 0 };
  const candidacy = table.choosing === 'servers' ? undefined : table.candidacies?.[server - 1];
  const isChosen = table.chosen?.some((cell) => isSameCell(cell, own)) ?? false;
  const isWrong = table.wrong?.some((cell) => isSameCell(cell, own)) ?? false;
  const look = classes('server-name', isDown(table.asked, server) && 'stays-down', isWrong && 'wrong');
  const name = `S${server}${candidacy ? `: ${spokenVerdict(candidacy, table.asked)}` : ''}${isWrong ? '; you answered differently' : ''}`;
  const choose = () => act({ type: 'chosen', cell: own });
  const head = svg`<rect class="hit" width=${round(layout.left)} height=${layout.row} />
    <rect class="focus" x="1.5" y="1.5" width=${round(layout.left - 3)} height=${layout.row - 3} rx="5" />${rowHead(named(table.asked, serverName(server)), layout)}`;
  const next = { server, index: logOf(table.asked, server).length + 1 };
  return svg`<g role="row" aria-label="Log of ${named(table.asked, serverName(server))}" transform="translate(0 ${rowTop(server, layout)})">
    ${isChosen && table.choosing !== 'servers' ? svg`<rect class="band" width=${layout.width} height=${layout.pitch} rx="6" />` : nothing}
    ${gridCell(own, { role: 'rowheader', name, look, isChosen }, drawing, head)}
    ${logOf(table.asked, server).map((_, at) => entry({ server, index: at + 1 }, drawing))}
    ${canAddEntry(table, server) ? addition(next, `Add an entry to S${server}`, '+', layout, drawing) : nothing}
    ${candidacy ? svg`<g class=${classes('verdict', isWrong && 'wrong')} aria-hidden="true" @click=${choose}>${verdict(candidacy, table.asked, layout)}</g>` : nothing}
    ${table.choosing === 'servers' ? choiceBox(named(table.asked, serverName(server)), isChosen, layout, choose) : nothing}
  </g>`;
}

/** Moves shapes to their cell. The whole place around the cell takes clicks. */
function inColumn(index: number, grid: LogGrid, shapes: TemplateResult): TemplateResult {
  const corner = cellAt(index, grid);
  return svg`<g transform=${translate(corner)}><rect class="hit" x=${-corner.y} y=${-corner.y} width=${grid.column} height=${grid.row} />${shapes}</g>`;
}

function entry(cell: Cell, drawing: Drawing): TemplateResult {
  const { table, layout } = drawing;
  const term = termAt(table.asked, cell) ?? 0;
  const fate = table.fates?.[cell.server - 1]?.[cell.index - 1];
  const isChosen = table.chosen?.some((other) => isSameEntry(table.asked, other, cell)) ?? false;
  const isWrong = table.wrong?.some((other) => isSameCell(other, cell)) ?? false;
  const name = [
    `S${cell.server}, index ${shownIndex(table.asked, cell.index)}`,
    term === 0 ? 'a gap' : `term ${term}`,
    ...(fate ? [FATE_NAMES[fate]] : []),
    ...(isWrong ? ['marked red'] : []),
  ].join(', ');
  const look = classes('entry', termClass(term), fate && FATE_CLASSES[fate]);
  const shapes = svg`${cellShapes({ term: term === 0 ? undefined : term, isWrong }, layout)}${fate === 'WillBeLost' ? strike(term, layout) : nothing}`;
  return gridCell(
    cell,
    { role: 'gridcell', name, look, isChosen },
    drawing,
    inColumn(cell.index, layout, shapes),
  );
}

/** A diagonal through a cell, which leaves out the term in its middle. */
function strike(term: number, grid: LogGrid): TemplateResult {
  const size = termSize(term, grid);
  const [x, y] = [grid.cell.width / 2, grid.cell.height / 2];
  const [dx, dy] = [x - 2, y - 2];
  const free = Math.min((textWidth(String(term), size, true) / 2 + 2) / dx, (0.38 * size + 2) / dy, 0.9);
  const half = (sign: number) =>
    `M${round(x + sign * dx)} ${round(y - sign * dy)}L${round(x + sign * dx * free)} ${round(y - sign * dy * free)}`;
  return svg`<path class="strike" d="${half(1)}${half(-1)}" />`;
}

function addition(cell: Cell, name: string, text: string, grid: LogGrid, drawing: Drawing): TemplateResult {
  const centre = { x: grid.cell.width / 2, y: grid.cell.height / 2 };
  const shapes = svg`${cellShapes({}, grid)}${label(text, centre, grid.fontSize - 1, 'soft')}<title>${named(drawing.table.asked, name)}</title>`;
  return gridCell(
    cell,
    { role: 'gridcell', name, look: 'addition' },
    drawing,
    inColumn(cell.index, grid, shapes),
  );
}

interface CellLook {
  readonly role: 'gridcell' | 'rowheader';
  readonly name: string;
  readonly look: string;
  readonly isChosen?: boolean;
}

function gridCell(
  cell: Cell,
  looks: CellLook,
  { table, act }: Drawing,
  shapes: TemplateResult,
): TemplateResult {
  const { role, name, look, isChosen = false } = looks;
  const isCursor = isSameCell(table.cursor, cell);
  return svg`<g id=${idOf(cell)} role=${role} aria-label=${named(table.asked, name)} aria-selected=${isChosen} class=${classes(look, isChosen && 'selected', isCursor && 'cursor')}
      ${ref(isCursor ? reveal : undefined)} @click=${() => act({ type: 'chosen', cell })}>${shapes}</g>`;
}

/** Scrolls to the cursor after it has moved. */
const reveal = (element?: Element): void =>
  queueMicrotask(() => element?.scrollIntoView({ block: 'nearest', inline: 'nearest' }));

/** The cell that adds a server, and the legend. */
function foot(drawing: Drawing): TemplateResult {
  const { table, layout } = drawing;
  const server = table.asked.logs.length + 1;
  const { fontSize } = layout;
  const top = rowTop(server, layout) + 2;
  const brief = table.asked.names?.length ? '+' : `+ S${server}`;
  const text = layout.width >= (FOOT_WIDTH + 3) * fontSize ? '+ server' : brief;
  const button = {
    width: round(textWidth(text, fontSize) + fontSize),
    height: round(layout.height - top - 1),
  };
  const buttonGrid = { ...termGrid(1, 1, button, fontSize), from: 0 };
  const legend = logLegend(FATE_LEGEND, Infinity, 1);
  const x = canAddServer(table) ? button.width + fontSize / 2 : layout.left;
  const scale = Math.min((fontSize - 0.5) / LEGEND_FONT_SIZE, (layout.width - x) / legend.width);
  const y = top + (button.height - scale * LEGEND_LINE) / 2;
  return svg`${canAddServer(table) ? svg`<g role="row" transform="translate(0 ${top})">${addition({ server, index: 0 }, 'Add a server', text, buttonGrid, drawing)}</g>` : nothing}
    ${table.fates?.length ? legend.draw(`${translate({ x, y })} scale(${scale.toFixed(2)})`) : nothing}`;
}
