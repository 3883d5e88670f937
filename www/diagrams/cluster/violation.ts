// Outlines the servers, clients and messages involved in a violation, and marks them with an exclamation mark.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { nameOf } from '../appearance.ts';
import { type Box, type Point, round } from '../geometry.ts';
import { EXCLAMATION_MARK } from '../signs.ts';
import type { Ui } from '../types.ts';
import { clientBounds } from './client.ts';
import type { ClusterLayout } from './layout.ts';
import type { PlacedMessage } from './message-places.ts';

export const violationMarks = (
  frame: Frame,
  layout: ClusterLayout,
  ui: Ui,
  messages: readonly PlacedMessage[],
): TemplateResult[] => {
  const { names, events } = ui.highlight;
  if (events.size === 0) return [];
  const mark = (name: string, outline: TemplateResult, x: number, y: number) =>
    svg`<g class="in-violation inert" role="img" aria-label=${t('#: involved in the violation', nameOf(ui, name))}>${outline}<g transform="translate(${round(x)} ${round(y)})"><circle class="badge" r="7" /><path class="sign" d="M0 0${EXCLAMATION_MARK}" /></g></g>`;
  const r = layout.r + 9;
  // Two arcs leave room for a crown or votes at the top, and for the labels or the term of a small circle at the bottom.
  const [top, bottom] = [round(-r * 0.866), layout.r < 15 ? 2 : layout.r + 5];
  const side = (sign: number) =>
    `M${round(sign * r * 0.5)} ${top}A${r} ${r} 0 0 ${sign > 0 ? 1 : 0} ${round(sign * Math.sqrt(r * r - bottom * bottom))} ${bottom}`;
  return [
    ...frame.servers.map(({ id }, i) => {
      const { x, y } = layout.servers[i] as Point;
      return names.has(id)
        ? mark(
            id,
            svg`<path class="outline" transform="translate(${round(x)} ${round(y)})" d="${side(1)}${side(-1)}" />`,
            x + r * 0.71,
            y - r * 0.71,
          )
        : null;
    }),
    ...frame.clients.map((client, i) => {
      const { id } = client;
      const { x, y, width, height } = clientBounds(client, layout.clients[i] as Box, ui);
      const box = svg`<rect class="outline" x=${round(x - 1)} y=${round(y - 1)} width=${round(width + 2)} height=${height + 2} rx="13" />`;
      return names.has(id) ? mark(id, box, x + width, y + 3) : null;
    }),
    ...messages.map(({ message, at, size: { width, height } }) =>
      events.has(message.seq)
        ? svg`<rect class="in-violation outline inert" x=${round(at.x - width / 2 - 2)} y=${round(at.y - height / 2 - 2)} width=${width + 4} height=${height + 4} rx="11" />`
        : null,
    ),
  ].filter((drawn) => drawn !== null);
};
