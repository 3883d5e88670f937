// Draws the logs at the end of one term of a story, as the paper's Figure 8 does. What the term has added is filled.

import { svg, type TemplateResult } from 'lit-html';
import type { Reign } from '../../generated/outlook.ts';
import { classes } from '../selectable.ts';
import { type Size, termClass } from '../types.ts';
import { termType } from './layout.ts';
import { box, label } from './shapes.ts';

/** The room for the names of the servers. */
export const NAMES_WIDTH = 30;

export function reignLogs({ term, leader, writes, copies, logs }: Reign, cell: Size): TemplateResult {
  const margin = Math.max(1, Math.min(cell.width, cell.height) / 14);
  const rows = logs.map((log, at) => {
    const y = at * cell.height;
    const leads = at + 1 === leader;
    const firstNew = leads
      ? log.length - writes + 1
      : (copies.find(({ server }) => server === at + 1)?.from ?? Infinity);
    const entries = log.map((own, column) => {
      const place = { x: NAMES_WIDTH + column * cell.width, y, ...cell };
      const centre = { x: place.x + cell.width / 2, y: y + cell.height / 2 };
      return svg`<g class=${classes('log-entry', termClass(own), column + 1 >= firstNew && 'new')}>${box(place, margin, 'frame')}${label(String(own), centre, termType(cell, String(own)), 'term')}</g>`;
    });
    const name = { x: NAMES_WIDTH / 2 - 2, y: y + cell.height / 2 };
    return svg`<g class=${termClass(term)}>${label(`S${at + 1}`, name, Math.min(16, termType(cell, '1') + 1), leads ? 'term' : 'soft')}</g>${entries}`;
  });
  const width = NAMES_WIDTH + Math.max(...logs.map(({ length }) => length)) * cell.width;
  return svg`<svg class="picture log-table small" aria-hidden="true" width=${width} height=${logs.length * cell.height}>${rows}</svg>`;
}
