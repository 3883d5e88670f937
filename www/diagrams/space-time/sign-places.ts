// Places the signs of the events and commits in the space-time diagram.

import type { LaneMark, Lanes } from '../../generated/engine.ts';
import { withSpaces } from '../../run/explain/violations.ts';
import { captionText, labelOf } from '../appearance.ts';
import { type Box, type Point, round, type SpaceTimeLayout, xOf } from '../geometry.ts';
import type { SpaceTimeData, Ui } from '../types.ts';

/** A mark and its position. */
export interface PlacedSign extends Point {
  readonly mark: LaneMark;
  /** -1 for events of the whole cluster. */
  readonly lane: number;
}

/** The least distance between signs that do not touch. */
const MIN_SIGN_DISTANCE = 15;

/** An election has the words of the band that it begins. A figure's marks have them already. */
function reworded(mark: LaneMark, { spans }: Lanes, ui: Ui): LaneMark {
  if (mark.kind === 'violation') return { ...mark, text: withSpaces(mark.text) };
  if (mark.kind === 'said' && ui.translations) return { ...mark, text: captionText(ui, mark) };
  if (mark.kind !== 'elected' || ui.appearance) return mark;
  const span = spans.find(
    ({ server, fromUs, role }) => server === mark.server && fromUs === mark.atUs && role === 'leader',
  );
  return span ? { ...mark, text: labelOf(ui, 'leader, term #', span.term) } : mark;
}

export function placeSigns({ lanes, frame }: SpaceTimeData, layout: SpaceTimeLayout, ui: Ui): PlacedSign[] {
  const { scale } = layout;
  let nextFree = -Infinity;
  return lanes.marks
    .map((mark) => reworded(mark, lanes, ui))
    .map((mark) => {
      const lane = frame.servers.findIndex(({ id }) => id === mark.server);
      const at = round(xOf(scale, mark.atUs));
      // Marks of the whole cluster may be moved aside. This keeps a command and a comment on it both visible.
      const x =
        lane < 0 && at < nextFree && nextFree <= Math.min(at + MIN_SIGN_DISTANCE, scale.right)
          ? nextFree
          : at;
      if (lane < 0) nextFree = x + MIN_SIGN_DISTANCE;
      return { mark, lane, x, y: layout.lanes[lane] ?? layout.notesY };
    })
    .filter(({ x }) => x >= scale.left - 1 && x <= scale.right + 1);
}

/** The tick of each commit. It stands out on both sides of its lane. */
export function commitsOf({ lanes }: SpaceTimeData, layout: SpaceTimeLayout): Box[] {
  const ticks: Box[] = [];
  for (const [lane, atUs] of lanes.commits) {
    const x = round(xOf(layout.scale, atUs));
    if (x < layout.scale.left || x > layout.scale.right) continue;
    const reach = layout.edgeAt(lane, x) + 3.5;
    ticks.push({ x, y: round((layout.lanes[lane] as number) - reach), width: 1, height: 2 * reach });
  }
  return ticks;
}
