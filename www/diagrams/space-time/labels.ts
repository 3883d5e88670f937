// Places the texts of the space-time diagram's events. A text covers no other text, sign, band or lost message. It takes the place
// where it interrupts the fewest lines, and is left out if it has none. Then its sign still has it as a title.

import type { LaneMark } from '../../generated/engine.ts';
import { type Box, clamp, isInBox, overlap, type SpaceTimeLayout } from '../geometry.ts';
import { grown } from '../segments.ts';
import { fitted, textWidth } from '../text-size.ts';
import { type DrawnArrow, isStopped, TIP_RADIUS, tipOf } from './arrows.ts';
import { FONT_SIZE, isCrossing, SIGN_RADIUS, textBox } from './layout.ts';
import type { PlacedSign } from './sign-places.ts';

export interface MarkLabel {
  readonly sign: PlacedSign;
  readonly text: string;
  readonly box: Box;
  readonly isLeft: boolean;
}

/** A text, and the side of its sign on which it stands. */
interface Choice {
  readonly text: string;
  readonly isLeft: boolean;
  readonly isBelow: boolean;
}

export interface Surroundings {
  readonly layout: SpaceTimeLayout;
  readonly arrows: readonly DrawnArrow[];
  /** What a text must not cover, besides the crosses of lost messages. */
  readonly solids: readonly Box[];
}

/** The labels of major events are placed first, and may interrupt any number of lines. They are bold in space-time.css. */
const MAJOR: readonly LaneMark['kind'][] = ['violation', 'elected', 'crashed', 'poweredOff'];
/** The labels of faults may also interrupt any number of lines. */
const FAULTS: readonly LaneMark['kind'][] = ['paused', 'disk', 'clockJumped', 'truncated'];
/** Events whose label is shortened to its first word if there is no room. */
const NAMED_BY_FIRST_WORD: readonly LaneMark['kind'][] = [
  'steppedDown',
  'configuration',
  'snapshot',
  'clockJumped',
  'disk',
  'cut',
  'healed',
  'setting',
];
/** What it costs to interrupt a line or to displace its head, and the most that another label may cost. */
const COST = { heartbeat: 1, message: 4, head: 3, most: 18 };
/** A comment is not shortened to less than this. */
const LEAST_COMMENT_WIDTH = 90;

const isMajor = ({ mark }: PlacedSign): boolean => MAJOR.includes(mark.kind);

export function placeLabels(signs: readonly PlacedSign[], around: Surroundings): MarkLabel[] {
  const solids = [...around.solids];
  const room = { ...around, solids };
  const labels: MarkLabel[] = [];
  for (const sign of [...signs.filter(isMajor), ...signs.filter((one) => !isMajor(one))]) {
    const choice = bestChoice(sign, room);
    if (!choice) continue;
    const box = boxOf(sign, choice, room.layout);
    labels.push({ sign, box, text: choice.text, isLeft: choice.isLeft });
    solids.push({ ...box, x: box.x - 4, width: box.width + 8 });
  }
  return labels;
}

function boxOf(sign: PlacedSign, { text, isLeft, isBelow }: Choice, layout: SpaceTimeLayout): Box {
  const width = textWidth(text, FONT_SIZE, isMajor(sign));
  const distance = SIGN_RADIUS + 2;
  const x = isLeft ? sign.x - distance - width : sign.x + distance;
  if (sign.lane < 0) return textBox(x, sign.y, width);
  const edge = Math.max(layout.edgeAt(sign.lane, x), layout.edgeAt(sign.lane, x + width));
  const rise = Math.max(clamp(layout.pitch / 2, 9, 13), edge + FONT_SIZE / 2 + 1);
  return textBox(x, sign.y + (isBelow ? rise : -rise), width);
}

export function isFree(box: Box, { layout, arrows, solids }: Surroundings): boolean {
  const { scale, top, lanes, notesY } = layout;
  if (box.x < scale.left || box.x + box.width > scale.right || box.y < top) return false;
  if (lanes.some((y) => y < notesY && y > box.y - 2 && y < box.y + box.height + 2)) return false;
  if (solids.some((solid) => overlap(box, solid))) return false;
  const near = grown(box, TIP_RADIUS);
  const isNote = box.y + box.height > notesY;
  return (
    isNote || !arrows.some((arrow) => !arrow.isCalm && isStopped(arrow.arrow) && isInBox(tipOf(arrow), near))
  );
}

export function costOf(box: Box, arrows: readonly DrawnArrow[]): number {
  let cost = 0;
  const near = grown(box, TIP_RADIUS);
  for (const arrow of arrows) {
    if (!isCrossing(arrow.ends, near)) continue;
    if (isCrossing(arrow.ends, box)) cost += arrow.isCalm ? COST.heartbeat : COST.message;
    if (!arrow.isCalm && isInBox(tipOf(arrow), near)) cost += COST.head;
  }
  return cost;
}

/** The ways to write a label, the fullest first. */
function textsOf({ mark, x }: PlacedSign, { layout, solids }: Surroundings): string[] {
  const [firstWord = ''] = mark.text.split(/[ ,，]/);
  // The label of several settings must not seem to name them all if it has only the first.
  const [first, ...others] = mark.kind === 'setting' ? mark.text.split(', ') : [];
  if (others.length > 0) return [mark.text, `${first}, …`, `${firstWord}, …`];
  if (NAMED_BY_FIRST_WORD.includes(mark.kind)) return [mark.text, firstWord];
  if (mark.kind !== 'said') return [mark.text];
  const later = solids.filter(
    (one) => one.x > x && one.y < layout.notesY && one.y + one.height > layout.notesY,
  );
  const room = Math.min(layout.scale.right, ...later.map((one) => one.x)) - x - SIGN_RADIUS - 6;
  return room < LEAST_COMMENT_WIDTH ? [mark.text] : [fitted([mark.text], room, FONT_SIZE)];
}

function bestChoice(sign: PlacedSign, room: Surroundings): Choice | null {
  // The outcome of an election timeout follows soon on the right. A comment on the left would seem to belong to the one before.
  const { kind } = sign.mark;
  const sides = kind === 'timeout' ? [true, false] : kind === 'said' ? [false] : [false, true];
  for (const text of textsOf(sign, room)) {
    let best: Choice | null = null;
    let least = isMajor(sign) || FAULTS.includes(kind) || sign.lane < 0 ? Infinity : COST.most + 1;
    for (const isBelow of sign.lane < 0 ? [false] : [false, true])
      for (const isLeft of sides) {
        const choice = { text, isLeft, isBelow };
        const box = boxOf(sign, choice, room.layout);
        const cost = isFree(box, room) ? costOf(box, room.arrows) : Infinity;
        if (cost < least) [best, least] = [choice, cost];
      }
    if (best) return best;
  }
  return null;
}
