// The tables as one still picture, for figures and images.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { round } from '../../diagrams/geometry.ts';
import { textWidth, wrapped } from '../../diagrams/text-size.ts';
import type { Cell, Table } from './tables.ts';

const [LARGE, USUAL, SMALL] = [15, 13, 11];
const [LINE, GAP] = [15, 8];

interface Drawn {
  readonly height: number;
  readonly svg: unknown;
}

function lines(text: string, look: string, x: number, top: number, width: number, size: number): Drawn {
  const all = text ? wrapped(text, width, look.includes('strong') ? size + 1.5 : size) : [];
  const pitch = Math.max(LINE, size + 4);
  return {
    height: all.length * pitch,
    svg: all.map(
      (line, i) =>
        svg`<text class=${look} x=${round(x)} y=${round(top + (i + 0.8) * pitch)} font-size=${size}>${line}</text>`,
    ),
  };
}

function cellAt(
  { text, note, share, isWarning }: Cell,
  look: string,
  x: number,
  top: number,
  width: number,
  size: number,
): Drawn {
  const value = lines(text, isWarning ? 'warn' : look, x, top, width, size);
  const below = lines(
    note?.text ?? '',
    note?.isWarning ? 'warn' : 'detail',
    x,
    top + value.height,
    width,
    SMALL,
  );
  const bar =
    share === undefined
      ? nothing
      : svg`<rect class="bar" x=${round(x)} y=${round(top + value.height + 3)} width=${round(Math.max(2, share * Math.min(width, 90)))} height="5" rx="2" />`;
  return {
    height: value.height + Math.max(below.height, share === undefined ? 0 : 9),
    svg: [value.svg, below.svg, bar],
  };
}

function tableAt({ heading, columns, rows }: Table, top: number, width: number): Drawn {
  const headWidths = rows.flatMap(([head]) => [
    textWidth(head?.text ?? '', USUAL, true),
    textWidth(head?.note?.text ?? '', SMALL),
  ]);
  const headWidth = Math.min(
    Math.max(...headWidths) + 2 * GAP,
    Math.max(0.25 * width, width - 78 * columns.length),
  );
  const pitch = (width - headWidth) / columns.length;
  const size = pitch < 60 ? SMALL : USUAL;
  const title = lines(heading, 'strong', 0, top, width, LARGE);
  const parts = [title.svg];
  let y = top + title.height + 4;
  for (const [n, row] of [[{ text: '' }, ...columns.map((text) => ({ text }))], ...rows].entries()) {
    const cells = row.map((cell, i) =>
      i === 0
        ? cellAt(cell, 'strong', 0, y + 4, headWidth - GAP, size)
        : cellAt(
            cell,
            n === 0 ? 'detail' : '',
            headWidth + (i - 1) * pitch,
            y + 4,
            pitch - GAP / 2,
            n === 0 ? SMALL : size,
          ),
    );
    if (n > 0) parts.push(svg`<path class="rule" d="M0 ${round(y)}H${width}" />`);
    parts.push(cells.map((cell) => cell.svg));
    y += Math.max(...cells.map(({ height }) => height)) + GAP;
  }
  return { height: y - top, svg: parts };
}

const spokenRow = (row: readonly Cell[], columns: readonly string[]): string =>
  row.map(({ text, note }, i) => [columns[i - 1], text, note?.text].filter(Boolean).join(' ')).join(', ');

export function placementDiagram(
  tables: readonly Table[],
  remark: string,
  width: number,
): { height: number; svg: TemplateResult } {
  const parts: unknown[] = [];
  let height = 0;
  for (const table of tables) {
    const drawn = tableAt(table, height, width);
    parts.push(drawn.svg);
    height += drawn.height + 2 * GAP;
  }
  const below = lines(remark, 'detail', 0, height - GAP, width, SMALL);
  height += below.height - GAP;
  const spoken = tables.flatMap(({ heading, columns, rows }) => [
    heading,
    ...rows.map((row) => spokenRow(row, columns)),
  ]);
  return {
    height,
    svg: svg`<svg class="picture placement-picture" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="img" aria-label=${[...spoken, remark].join('. ')}>${parts}${below.svg}</svg>`,
  };
}
