// Finds the texts of the cluster diagram and their boxes. Everything else is drawn around them.

import type { ServerFrame } from '../../generated/engine.ts';
import type { PlacedLayer } from '../appearance.ts';
import type { Box, Point } from '../geometry.ts';
import { boxAround } from '../keep-clear.ts';
import { lineBox } from '../text-size.ts';
import { clientBounds } from './client.ts';
import { type Census, censuses, headingBoxes } from './islands.ts';
import type { Ground } from './layout.ts';
import { healBox } from './marks.ts';
import type { Scene } from './scene.ts';
import { labelsOf, type ServerLabels } from './server-labels.ts';
import type { ServerLayout } from './server-room.ts';

export interface Lettering {
  /** The labels of each server. */
  readonly labels: readonly ServerLabels[];
  readonly lands: ReadonlyMap<Ground, Census>;
  readonly layers: readonly PlacedLayer[];
  /** The servers with their labels, the clients, the headings of the islands, and the button. */
  readonly boxes: readonly Box[];
}

export function letteringOf(scene: Scene): Lettering {
  const { whole, frame, layout, ui } = scene;
  const labels = frame.servers.map((server) => labelsOf({ server, layout, frame: whole, ui }));
  const lands = censuses(layout, whole, ui);
  // A small circle has its term outside.
  const side = layout.r < 15 ? 2 * layout.r + 14 : 2 * layout.r + 4;
  const ofServer = (at: Point, i: number): Box[] => [
    boxAround(at, { width: side, height: side }),
    ...signAbove(frame.servers[i] as ServerFrame, at, layout),
    ...(labels[i]?.lines ?? []).map(({ x = 0, y, width }) => lineBox({ x: at.x + x, y: at.y + y }, width)),
  ];
  const boxes = [
    ...layout.servers.flatMap(ofServer),
    ...frame.clients.map((client, i) => clientBounds(client, layout.clients[i] as Box, ui)),
    ...headingBoxes(lands),
    ...[healBox(frame, layout, ui) ?? []].flat(),
  ];
  const layers: PlacedLayer[] = [];
  for (const layer of [
    ui.regions ?? [],
    ui.annotations ?? [],
    ui.appearance?.layers ?? [],
    ui.stop?.layer ?? [],
  ].flat()) {
    const placed = layer.place(
      scene,
      boxes,
      layers.flatMap(({ outlines = [] }) => outlines),
    );
    layers.push(placed);
    boxes.push(...placed.boxes);
  }
  // The notes choose their places first, but are drawn last, so that no group's tint lies over them.
  if (ui.annotations) layers.push(...layers.splice(ui.regions ? 1 : 0, 1));
  return { labels, lands, layers, boxes };
}

/** The crown, the votes or the bolt of a server. They are no text, but a message would hide what they say. */
function signAbove({ role, up }: ServerFrame, { x, y }: Point, { r }: ServerLayout): Box[] {
  if (!up) return [boxAround({ x, y: y - r - 10 }, { width: 14, height: 16 })];
  if (role === 'follower') return [];
  return [boxAround({ x, y: y - r - 10 }, { width: role === 'leader' ? 22 : 46, height: 16 })];
}
