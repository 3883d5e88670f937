// Draws the logs at the end of one term of a story, as the paper's Figure 8 does. What the term has added is outlined.

import { svg, type TemplateResult } from 'lit-html';
import { clamp } from '../../../diagrams/geometry.ts';
import { cellAt, cellShapes, nameEnd, rowHead, translate } from '../../../diagrams/logs/grid.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { type Size, termClass } from '../../../diagrams/types.ts';
import type { Reign } from '../../../generated/outlook.ts';
import { termGrid } from './layout.ts';

const LARGEST_TYPE = 15;

/** The room for the names of the servers. */
export const namesWidth = (widestName: string): number => Math.max(30, nameEnd(widestName, LARGEST_TYPE) - 2);

export function reignLogs(
  { term, leader, writes, copies, logs }: Reign,
  cell: Size,
  left: number,
): TemplateResult {
  const count = Math.max(...logs.map(({ length }) => length));
  const grid = termGrid(left, count, cell, clamp(Math.floor(cell.height / 2), 11, LARGEST_TYPE));
  const rows = logs.map((log, at) => {
    const leads = at + 1 === leader;
    const firstNew = leads
      ? log.length - writes + 1
      : (copies.find(({ server }) => server === at + 1)?.from ?? Infinity);
    const entries = log.map(
      (own, i) =>
        svg`<g class=${classes('entry', termClass(own), i + 1 >= firstNew && 'marked')} transform=${translate(cellAt(i + 1, grid))}>${cellShapes({ term: own }, grid)}</g>`,
    );
    return svg`<g class=${classes('log-row', termClass(term), leads && 'leader')} transform="translate(0 ${at * grid.row})">${rowHead(`S${at + 1}`, grid)}${entries}</g>`;
  });
  return svg`<svg class="picture logs reign" aria-hidden="true" width=${left + count * grid.column} height=${logs.length * grid.row}>${rows}</svg>`;
}
