// Outlines the servers, clients and messages involved in a violation, and marks them with a cross.

import { svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { type Box, type Point, round } from '../geometry.ts';
import type { Ui } from '../types.ts';
import { clientBounds } from './client.ts';
import type { ClusterLayout } from './layout.ts';

export const violationMarks = (
  frame: Frame,
  layout: ClusterLayout,
  ui: Ui,
  positionOf: (message: Frame['messages'][number]) => Point | undefined,
): TemplateResult[] => {
  const { names, events } = ui.highlight;
  if (events.size === 0) return [];
  const mark = (name: string, outline: TemplateResult, x: number, y: number) =>
    svg`<g class="in-violation inert" role="img" aria-label="${name}: involved in the violation">${outline}<g transform="translate(${round(x)} ${round(y)})"><circle class="badge" r="8" /><path class="sign" d="M-3.2 -3.2L3.2 3.2M3.2 -3.2L-3.2 3.2" /></g></g>`;
  const r = layout.r + 11;
  // Open at the top, where a crown or votes may be.
  const [dx, dy] = [round(r * 0.5), round(r * 0.866)];
  return [
    ...frame.servers.map(({ id }, i) => {
      const { x, y } = layout.servers[i] as Point;
      return names.has(id)
        ? mark(
            id,
            svg`<path class="outline" transform="translate(${round(x)} ${round(y)})" d="M${dx} ${-dy}A${r} ${r} 0 1 1 ${-dx} ${-dy}" />`,
            x + r * 0.71,
            y - r * 0.71,
          )
        : null;
    }),
    ...frame.clients.map((client, i) => {
      const { id } = client;
      const { x, y, width, height } = clientBounds(client, layout.clients[i] as Box);
      const box = svg`<rect class="outline" x=${round(x - 4)} y=${round(y - 4)} width=${round(width + 8)} height=${height + 8} rx="16" />`;
      return names.has(id) ? mark(id, box, x + width - 4, y - 1) : null;
    }),
    ...frame.messages.map((message) => {
      const position = events.has(message.seq) ? positionOf(message) : undefined;
      return position
        ? svg`<circle class="in-violation outline inert" cx=${round(position.x)} cy=${round(position.y)} r="13" />`
        : null;
    }),
  ].filter((drawn) => drawn !== null);
};
