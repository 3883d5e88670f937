// The layer `regions`: a box with a name for each region of the scenario.

import { svg } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import type { ClusterLayer } from '../appearance.ts';
import { editableName } from '../appearance.ts';
import { areApart, type ClusterLayout } from '../cluster/layout.ts';
import { sideOf } from '../cluster/partition-sides.ts';
import { membersOf, type Zone } from '../cluster/zones.ts';
import { type Box, type Point, round } from '../geometry.ts';
import { lineBox, textWidth } from '../text-size.ts';
import { TITLE, ZONE_GAP } from './rows.ts';

export interface NamedRegion {
  readonly name: string;
  readonly members: readonly string[];
}

export interface TitledRegion extends NamedRegion {
  readonly title: string;
}

export const regionsLayer = (regions: readonly TitledRegion[]): ClusterLayer => ({
  room: {},
  zones: (frame) => regionZones(regions, frame),
  place({ layout, ui }) {
    const titles = layout.grounds.flatMap(({ title, region, box }) =>
      title ? { title, region, x: round(box.x + box.width / 2), y: round(box.y + TITLE.height) } : [],
    );
    return {
      boxes: titles.map(titleBox),
      draw: () => svg`<g class="regions" aria-hidden="true"><path class="divide" d=${divides(layout)} />
        ${titles.map(({ title, region, x, y }) => svg`<text data-name=${editableName(ui, region)} x=${x} y=${y} font-size=${TITLE.size}>${title}</text>`)}</g>`,
    };
  },
});

/** Bold Chinese characters reach up to 2 px higher than the box of an ordinary line. */
function titleBox(at: Point & { readonly title: string }): Box {
  const box = lineBox(at, textWidth(at.title, TITLE.size, true));
  return { ...box, y: box.y - 2, height: box.height + 2 };
}

/** A partition that runs through a region gives it a box on each side. The boxes of one side stand together. */
function regionZones(regions: readonly TitledRegion[], frame: Frame): Zone[] {
  const ids = [...frame.servers, ...frame.clients].map(({ id }) => id);
  const others = {
    name: '',
    title: '',
    members: ids.filter((id) => !regions.some(({ members }) => members.includes(id))),
  };
  const bySide = new Map<number, Zone[]>();
  for (const { name, title, members } of [...regions, others]) {
    const present = ids.filter((id) => members.includes(id));
    // A client that reaches all sides needs no box of its own.
    const placeOf = (id: string) =>
      sideOf(id.startsWith('C') && sideOf(id, frame) < 0 ? (present[0] ?? id) : id, frame);
    for (const side of new Set(present.map(placeOf))) {
      const here = (letter: string) => present.filter((id) => id.startsWith(letter) && placeOf(id) === side);
      const kind = side >= 0 ? 'island' : title ? 'site' : 'whole';
      bySide.set(side, [
        ...(bySide.get(side) ?? []),
        { kind, title, region: name, servers: here('S'), clients: here('C') },
      ]);
    }
  }
  return [...bySide.values()].flat();
}

/** Regions stand apart anyway, so a line shows where a partition separates two neighbours. */
function divides(layout: ClusterLayout): string {
  let path = '';
  for (const [i, one] of layout.grounds.entries())
    for (const other of layout.grounds.slice(i + 1)) {
      if (!areApart(membersOf(one)[0] ?? '', membersOf(other)[0] ?? '', layout)) continue;
      const [a, b] = [one.box, other.box];
      const [left, right] = [Math.max(a.x, b.x), Math.min(a.x + a.width, b.x + b.width)];
      if (a.y === b.y && left - right < ZONE_GAP + 1)
        path += `M${round(b.x - ZONE_GAP / 2)} ${round(a.y)}v${round(a.height)}`;
      else if (left < right && b.y - a.y - a.height < ZONE_GAP + 1)
        path += `M${round(left)} ${round(b.y - ZONE_GAP / 2)}H${round(right)}`;
    }
  return path;
}
