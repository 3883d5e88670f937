// Draws logs as the paper does, with the fate of each entry and the chances of each server. For a screen reader, it is a grid.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { FATE_NAMES } from '../../explain/logs/answers.ts';
import {
  highestTerm,
  isDown,
  isSameCell,
  isSameEntry,
  logOf,
  shownIndex,
  termAt,
} from '../../explain/logs/table.ts';
import type { Cell, Fate } from '../../generated/outlook.ts';
import { type Box, round } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { type Size, termClass } from '../types.ts';
import { keyAction } from './keys.ts';
import { FOOT_WIDTH, layOutTable, type TableLayout, termType, VOTES_HEADING } from './layout.ts';
import { box, label, strike } from './shapes.ts';
import { canAddEntry, canAddServer, type LogTable, type TableAction } from './types.ts';
import { choiceBox, spokenVerdict, verdict } from './verdicts.ts';

/** A table has at least so many columns, so that the first entries move nothing. */
const FEWEST_COLUMNS = 4;
const FATE_CLASSES: Readonly<Record<Fate, string>> = {
  Safe: 'safe',
  CanBeLost: 'open',
  WillBeLost: 'doomed',
};

interface Drawing {
  readonly table: LogTable;
  readonly layout: TableLayout;
  readonly act: (action: TableAction) => void;
}

export function tableLayout(table: LogTable, area: Size): TableLayout {
  const { asked, candidacies, fates, choosing, isEditable = false } = table;
  const longest = Math.max(...asked.logs.map(({ length }) => length));
  const columns = Math.max(FEWEST_COLUMNS, longest + Number(isEditable));
  const digits = Math.max(String(highestTerm(asked)).length, String(shownIndex(asked, longest)).length - 1);
  const side = choosing === 'servers' ? 'boxes' : candidacies ? 'verdicts' : 'none';
  return layOutTable(
    { rows: asked.logs.length, columns, digits, side, hasFoot: isEditable || !!fates },
    area,
  );
}

export function logTable(table: LogTable, area: Size, act: Drawing['act']): TemplateResult {
  const layout = tableLayout(table, area);
  const { width, height, zoom } = layout;
  const pressed = (event: KeyboardEvent) => {
    const action = event.ctrlKey || event.metaKey || event.altKey ? null : keyAction(event.key, table);
    if (action === null || event.defaultPrevented) return;
    event.preventDefault();
    act(action);
  };
  return svg`<svg class="picture log-table" width=${Math.floor(width * zoom)} height=${Math.floor(height * zoom)} viewBox="0 0 ${width} ${height}"
      role="grid" aria-label="Logs: the term of each entry" tabindex="0" aria-readonly=${!table.isEditable} aria-multiselectable=${table.choosing === 'entries'}
      aria-activedescendant=${table.cursor ? idOf(table.cursor) : nothing} @keydown=${pressed}>${tableContent(table, layout, act)}</svg>`;
}

export function tableContent(table: LogTable, layout: TableLayout, act: Drawing['act']): TemplateResult {
  const drawing = { table, layout, act };
  return svg`${safeGround(drawing)}${header(drawing)}${table.asked.logs.map((_, at) => row(at + 1, drawing))}${foot(drawing)}`;
}

const idOf = ({ server, index }: Cell): string => `cell-${server}-${index}`;

/** The place of a cell. That of index 0 has the server's name. */
const placeOf = ({ server, index }: Cell, { left, top, row, cell }: TableLayout): Box => ({
  x: index === 0 ? 0 : left + (index - 1) * cell.width,
  y: top + (server - 1) * row,
  width: index === 0 ? left - 2 : cell.width,
  height: cell.height,
});

const fateAt = ({ fates }: LogTable, { server, index }: Cell): Fate | undefined =>
  fates?.[server - 1]?.[index - 1];

/** One shape behind all safe entries. */
function safeGround({ table, layout }: Drawing): TemplateResult {
  const rows = (table.fates ?? []).map((fates, at) => {
    const { x, y, height } = placeOf({ server: at + 1, index: 1 }, layout);
    const width = fates.filter((fate) => fate === 'Safe').length * layout.cell.width;
    return width > 0 ? `M${round(x)} ${round(y)}h${width}v${height}h${-width}z` : '';
  });
  return svg`<path class="safe-ground" aria-hidden="true" d=${rows.join('')} />`;
}

function header({ table: { asked }, layout }: Drawing): TemplateResult {
  const { type, top, cell, width, verdicts } = layout;
  const longest = Math.max(...asked.logs.map(({ length }) => length));
  const indexes = Array.from({ length: longest }, (_, at) => at + 1);
  const size = Math.min(
    type,
    Math.floor((cell.width - 5) / textWidth(String(shownIndex(asked, longest)), 1)),
  );
  const y = top / 2 - 1;
  return svg`<g aria-hidden="true">${indexes.map((index) => {
    const { x } = placeOf({ server: 1, index }, layout);
    return label(String(shownIndex(asked, index)), { x: x + cell.width / 2, y }, size, 'soft');
  })}${verdicts === 'beside' ? label(VOTES_HEADING, { x: width - 2, y }, type - 2, 'soft end') : nothing}</g>`;
}

function row(server: number, drawing: Drawing): TemplateResult {
  const { table, layout, act } = drawing;
  const own = { server, index: 0 };
  const place = placeOf(own, layout);
  const candidacy = table.choosing === 'servers' ? undefined : table.candidacies?.[server - 1];
  const isChosen = table.chosen?.some((cell) => isSameCell(cell, own)) ?? false;
  const isWrong = table.wrong?.some((cell) => isSameCell(cell, own)) ?? false;
  const look = classes('server-name', isDown(table.asked, server) && 'stays-down');
  const name = `S${server}${candidacy ? `: ${spokenVerdict(candidacy, table.asked)}` : ''}${isWrong ? '; you answered otherwise' : ''}`;
  const choose = () => act({ type: 'chosen', cell: own });
  const band = { x: 0, y: place.y, width: layout.width, height: layout.row };
  const next = { server, index: logOf(table.asked, server).length + 1 };
  return svg`<g role="row" aria-label="Log of S${server}">
    ${isChosen && table.choosing !== 'servers' ? box(band, 1, 'band') : nothing}
    ${gridCell(own, { role: 'rowheader', name, look, isChosen, isWrong }, drawing, label(`S${server}`, centreOf(place), layout.type, 'strong'))}
    ${logOf(table.asked, server).map((_, at) => entry({ server, index: at + 1 }, drawing))}
    ${canAddEntry(table, server) ? addition(next, `Add an entry to S${server}`, drawing) : nothing}
    ${candidacy ? svg`<g class=${classes('verdict', isWrong && 'wrong')} aria-hidden="true" @click=${choose}>${verdict(candidacy, table.asked, place.y, layout)}</g>` : nothing}
    ${table.choosing === 'servers' ? choiceBox(server, isChosen, place.y, layout, choose) : nothing}
  </g>`;
}

const centreOf = ({ x, y, width, height }: Box) => ({ x: x + width / 2, y: y + height / 2 });

/** The space around the box of an entry. */
const marginIn = ({ cell }: TableLayout): number => Math.max(1.5, Math.min(cell.width, cell.height) / 10);

function entry(cell: Cell, drawing: Drawing): TemplateResult {
  const { table, layout } = drawing;
  const term = termAt(table.asked, cell) ?? 0;
  const fate = fateAt(table, cell);
  const isChosen = table.chosen?.some((other) => isSameEntry(table.asked, other, cell)) ?? false;
  const isWrong = table.wrong?.some((other) => isSameCell(other, cell)) ?? false;
  const place = placeOf(cell, layout);
  const margin = marginIn(layout);
  const name = [
    `S${cell.server}, index ${shownIndex(table.asked, cell.index)}`,
    term === 0 ? 'a hole' : `term ${term}`,
    ...(fate ? [FATE_NAMES[fate]] : []),
    ...(isWrong ? ['marked red'] : []),
  ].join(', ');
  const look = classes('log-entry', termClass(term), fate && FATE_CLASSES[fate]);
  const text = term === 0 ? '' : String(term);
  const size = termType(layout.cell, text);
  const shapes = svg`${box(place, margin, 'frame')}${fate === 'WillBeLost' ? strike(place, margin, text, size) : nothing}${label(text, centreOf(place), size, 'term')}`;
  return gridCell(cell, { role: 'gridcell', name, look, isChosen, isWrong }, drawing, shapes);
}

function addition(cell: Cell, name: string, drawing: Drawing): TemplateResult {
  const { layout } = drawing;
  const place = cell.index > 0 ? placeOf(cell, layout) : footPlace(layout, cell.server);
  const text = cell.index > 0 ? '+' : isFootWide(layout) ? '+ server' : `+ S${cell.server}`;
  const shapes = svg`${box(place, marginIn(layout), 'frame')}${label(text, centreOf(place), layout.type - 1, 'soft')}<title>${name}</title>`;
  return gridCell(cell, { role: 'gridcell', name, look: 'addition', place }, drawing, shapes);
}

const isFootWide = ({ width, type }: TableLayout): boolean => width >= (FOOT_WIDTH + 3) * type;

function footPlace(layout: TableLayout, server: number): Box {
  const { y } = placeOf({ server, index: 0 }, layout);
  return {
    x: 0,
    y: y + 2,
    width: (isFootWide(layout) ? 6 : 3.6) * layout.type,
    height: layout.height - y - 2,
  };
}

interface CellLook {
  readonly role: 'gridcell' | 'rowheader';
  readonly name: string;
  readonly look: string;
  readonly isChosen?: boolean;
  readonly isWrong?: boolean;
  readonly place?: Box;
}

function gridCell(
  cell: Cell,
  looks: CellLook,
  { table, layout, act }: Drawing,
  shapes: TemplateResult,
): TemplateResult {
  const { role, name, look, isChosen = false, isWrong, place = placeOf(cell, layout) } = looks;
  const isCursor = isSameCell(table.cursor, cell);
  return svg`<g id=${idOf(cell)} role=${role} aria-label=${name} aria-selected=${isChosen} class=${classes(look, isChosen && 'chosen', isCursor && 'cursor')}
      ${ref(isCursor ? reveal : undefined)} @click=${() => act({ type: 'chosen', cell })}>${box(place, 0.5, 'hit')}${isWrong ? box(place, 0.5, 'fault') : nothing}${shapes}</g>`;
}

/** Scrolls to the cursor after it has moved. */
const reveal = (element?: Element): void =>
  queueMicrotask(() => element?.scrollIntoView({ block: 'nearest', inline: 'nearest' }));

/** The cell that adds a server, and the legend. */
function foot(drawing: Drawing): TemplateResult {
  const { table, layout } = drawing;
  const server = table.asked.logs.length + 1;
  const place = footPlace(layout, server);
  const { y } = centreOf(place);
  const size = layout.type - 1;
  let x = canAddServer(table) ? place.width + layout.type : layout.left + 2;
  const legend = (Object.keys(FATE_NAMES) as Fate[]).map((fate) => {
    const sample = { x, y: y - 0.6 * size, width: 1.4 * size, height: 1.2 * size };
    x += textWidth(FATE_NAMES[fate], size) + 2.5 * size;
    return svg`<g class="sample ${FATE_CLASSES[fate]}">${box(sample, 0.5, 'frame')}${fate === 'WillBeLost' ? strike(sample, 0.5, '', 0) : nothing}
      ${label(FATE_NAMES[fate], { x: sample.x + 1.8 * size, y }, size, 'start')}</g>`;
  });
  return svg`${canAddServer(table) ? svg`<g role="row">${addition({ server, index: 0 }, 'Add a server', drawing)}</g>` : nothing}
    ${table.fates?.length ? svg`<g aria-hidden="true">${legend}</g>` : nothing}`;
}
