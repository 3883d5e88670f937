// Fits the labels below a server into the room that its neighbours leave. An author's label can have any length.

import { currentConfiguration } from '../../run/explain/quorum.ts';
import type { LabelledServer } from '../appearance.ts';
import { type ClusterLayout, centreOf, groundOf } from '../cluster/layout.ts';
import { cellOf } from '../cluster/server-room.ts';
import { fitted, textWidth, wrapped } from '../text-size.ts';
import { roomFor } from './rows.ts';

/** How much wider than planned a label may get. */
const MOST_EXTRA = 32;

/** The greatest width of a label below this server. */
export function labelRoom(id: string, layout: ClusterLayout): number {
  const { x, y } = centreOf(id, layout);
  const cell = cellOf(layout);
  const ground = groundOf(id, layout)?.box ?? { x: 0, ...layout.size };
  let room = Math.min(cell.width + MOST_EXTRA, 2 * (x - ground.x) - 4, 2 * (ground.x + ground.width - x) - 4);
  for (const other of layout.servers)
    if (other.x !== x && Math.abs(other.y - y) < cell.height)
      room = Math.min(room, Math.abs(other.x - x) - 2);
  for (const client of layout.clients)
    if (client.y < y - cell.top + cell.height && client.y + client.height > y)
      room = Math.min(room, 2 * Math.max(client.x - x, x - client.x - client.width));
  return room;
}

/** On a ring of four, labels below the top server would take half of its arrows to the opposite one. They stand to its right instead. */
export function hasLabelsBeside({ server, layout, ui }: LabelledServer): boolean {
  const { servers, grounds, margins, size, r } = layout;
  const layers = ui.appearance?.layers ?? [];
  if (servers.length !== 4 || !margins || !layers.some(({ drawsArrows }) => drawsArrows)) return false;
  // Notes, islands and the layers of rows count on the usual place.
  if (ui.annotations || grounds.length > 1 || layers.some(({ room }) => room)) return false;
  const { x, y } = centreOf(server.id, layout);
  const isOnTop = servers.filter((other) => other.y > y + r).length === 3;
  return isOnTop && x + r + margins.text + MOST_EXTRA <= size.width;
}

export function fitLabels(
  labels: readonly string[],
  startsWithRole: boolean,
  { server, layout, frame, ui }: LabelledServer,
): readonly string[] {
  const { margins, lines } = layout;
  if (!margins) return labels;
  const hasOutlines = roomFor(ui, 'beside') > 0;
  // The estimate of a text's width is generous, and the English labels rely on that.
  const planned = margins.text + (hasOutlines ? 2 : 8);
  return labels.flatMap((label, i) => {
    const isLarge = i === 0 && startsWithRole && lines === 2;
    const size = isLarge ? 12 : 11;
    const width = textWidth(label, size, isLarge);
    if (width <= planned) return label;
    const { voters, outgoing } = currentConfiguration(frame);
    const isOutlined = hasOutlines && [...voters, ...outgoing].includes(server.id);
    const room = isOutlined ? planned : Math.max(planned, labelRoom(server.id, layout));
    // A server outside the outlines can use the height that they take.
    const hasFreeLine = labels.length === 1 && (lines === 2 || (hasOutlines && !isOutlined));
    // A single word breaks at its hyphen, as in "pre-candidate".
    const parts = wrapped(
      label.replace(/^\S+-(?=\S+$)/, '$& '),
      (room * textWidth(label, size)) / width,
      size,
    );
    return hasFreeLine && parts.length === 2 ? parts : fitted([label], room, size, isLarge);
  });
}
