// Writes the labels of messages into the diagrams. A label appears only where it covers no other one.

import { svg, type TemplateResult } from 'lit-html';
import { layoutOf } from '../../diagrams/cluster/cluster.ts';
import { pathOf } from '../../diagrams/cluster/message-paths.ts';
import { progressOf } from '../../diagrams/cluster/message-places.ts';
import { boxesOf } from '../../diagrams/cluster/server-room.ts';
import { type Box, overlap, type Point, pointOnPath, round, xOf } from '../../diagrams/geometry.ts';
import type { Arrow } from '../../diagrams/message-rows.ts';
import { classes } from '../../diagrams/selectable.ts';
import { arrowEnds, visibleArrows } from '../../diagrams/space-time/arrows.ts';
import { monospaceWidth } from '../../diagrams/text-size.ts';
import { type Labels, termClass } from '../../diagrams/types.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import { causesOf } from './explain.ts';
import type { Replay } from './replay.ts';
import type { JudgeState } from './state.ts';

const [FONT_SIZE, HEIGHT, LONGEST] = [10, 13, 24];
/** So many messages around the playhead may get a label in the space-time diagram. */
const MOST_TRIED = 60;

interface Label {
  readonly text: string;
  readonly term: number;
  readonly isInFocus: boolean;
  /** The points beside which it may stand, the best first. */
  readonly points: readonly Point[];
}

interface Room {
  readonly left: number;
  readonly right: number;
  readonly taken: Box[];
  /** Between a point and its text. */
  readonly distance: number;
  /** Between two labels in a row. */
  readonly margin: number;
}

/** The selected message, or else the one that the step before the playhead sends, receives or reacts to. */
function messageInFocus(replay: Replay, { selection, atUs }: JudgeState): number | undefined {
  if (selection?.type === 'message') return selection.id;
  const at = replay.stepAt(atUs);
  const steps = at < 0 ? [] : [at, ...causesOf(replay, at)];
  return steps.flatMap((step) => replay.step(step).message ?? [])[0];
}

export function labelsOf(replay: Replay, state: JudgeState): Labels {
  const { atUs } = state;
  const focus = replay.run.messages.length > 0 ? messageInFocus(replay, state) : undefined;
  const labelOf = (id: number, points: readonly Point[]): Label[] => {
    const { label, term = 0 } = replay.run.messages[id] ?? {};
    const isInFocus = id === focus;
    return label ? [{ text: shortened(label, LONGEST), term, isInFocus, points }] : [];
  };
  return {
    cluster(frame, ui) {
      const layout = layoutOf(frame, ui);
      const flying = frame.messages.flatMap((message) => {
        const path = pathOf(layout, message);
        return path ? { id: message.id, at: pointOnPath(path, progressOf(message, frame.atUs)) } : [];
      });
      const taken = [
        ...layout.servers.flatMap((at) => boxesOf(at, layout)),
        ...flying.map(({ at }) => ({ x: at.x - 7, y: at.y - 7, width: 14, height: 14 })),
      ];
      const labels = flying.flatMap(({ id, at }) => labelOf(id, [at]));
      return draw(labels, { left: 0, right: layout.size.width, taken, distance: 11, margin: 0 }, false);
    },
    spaceTime({ arrows, frame }, layout, texts) {
      const { lanes, scale, pitch } = layout;
      // Messages that have just arrived come first.
      const distance = ({ sentUs, endUs }: Arrow) =>
        endUs <= atUs ? atUs - endUs : 4 * Math.min(Math.abs(sentUs - atUs), endUs - atUs);
      const isInFocus = ({ id }: Arrow) => id === focus;
      const near = visibleArrows(arrows, layout)
        .arrows.toSorted((a, b) => Number(isInFocus(b)) - Number(isInFocus(a)) || distance(a) - distance(b))
        .slice(0, MOST_TRIED);
      const rows = lanes.slice(1).map((y) => y - pitch * 0.6);
      const labels = near.flatMap((arrow) => {
        const [x1, y1, x2, y2] = arrowEnds(arrow, layout, frame.endUs);
        const shares = rows.map((y) => (y - y1) / (y2 - y1)).filter((share) => share > 0 && share < 1);
        const points = (shares.length > 0 ? shares : [0.6])
          .sort((a, b) => b - a)
          .map((share) => ({ x: x1 + (x2 - x1) * share, y: y1 + (y2 - y1) * share }));
        return labelOf(arrow.id, points);
      });
      const taken = [...texts];
      taken.push({ x: xOf(scale, atUs) - 1, y: 0, width: 2, height: layout.bottom });
      return draw(labels, { ...scale, taken, distance: 5, margin: 22 }, true);
    },
  };
}

/** A dot says which of several arrows a label belongs to. The label of the message in focus may cover other things. */
function draw(labels: readonly Label[], room: Room, hasDots: boolean): TemplateResult {
  const { left, right, taken, distance, margin } = room;
  const sorted = labels.toSorted((a, b) => Number(b.isInFocus) - Number(a.isInFocus));
  const drawn = sorted.flatMap(({ text, term, isInFocus, points }) => {
    const width = monospaceWidth(text, FONT_SIZE);
    const offsets: [number, number][] = [
      [-distance - width, 0],
      [distance, 0],
    ];
    if (!hasDots) offsets.push([-width / 2, -distance - 5], [-width / 2, distance + 5]);
    const places = points
      .flatMap((at) =>
        offsets.map(([x, y]) => ({
          at,
          box: { x: at.x + x, y: at.y + y - HEIGHT / 2, width, height: HEIGHT },
        })),
      )
      .filter(({ at, box }) => Math.min(at.x, box.x) >= left && Math.max(at.x, box.x + width) <= right);
    const place = places.find(({ box }) => !taken.some((other) => overlap(other, box)));
    const { at, box } = place ?? (isInFocus ? places[0] : undefined) ?? {};
    if (!at || !box) return [];
    taken.push({ ...box, x: box.x - margin, width: width + 2 * margin });
    return svg`<g class=${classes('message-label', termClass(term), isInFocus && 'chosen')}>
      <rect x=${round(box.x - 2)} y=${round(box.y)} width=${round(width + 4)} height=${HEIGHT} rx="3" />
      <circle cx=${round(at.x)} cy=${round(at.y)} r=${hasDots ? 2.6 : 0} />
      <text x=${round(box.x + width / 2)} y=${round(box.y + 10)}>${text}</text></g>`;
  });
  return svg`<g aria-hidden="true">${drawn}</g>`;
}
