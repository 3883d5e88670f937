// The height that a puzzle in a post needs besides its picture. features/puzzles/view/puzzle-figure.css has the same sizes.

import { wrapped } from '../../../diagrams/text-size.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { PADDING } from '../state/outline.ts';
import type { Surroundings } from '../state/surroundings.ts';

/** A position is drawn smaller and then enlarged, so that its labels of 11 px get 12. */
export const POSITION_ZOOM = 1.1;

const TASK = { size: 17, line: 23, margins: 32 };
const GOAL_LINE = 26;
/** The rest of the card, the sentence, and the moves with room for a choice of servers or a hint. All of them wrap in a narrow column. */
const REST = [
  { below: 330, height: 450 },
  { below: 440, height: 400 },
  { below: 620, height: 350 },
  { below: Infinity, height: 320 },
];

/** `width` is that of the figure's content. */
export function besidesPosition(
  { task, goal }: Pick<Scene, 'task' | 'goal'>,
  width: number,
  { hasCard }: Surroundings,
): number {
  const taskLines = Math.max(1, wrapped(task ?? '', width - TASK.margins, TASK.size).length);
  const goalLines = (goal ?? '').split(/ (?:and|then) /).length;
  const rest = REST.find(({ below }) => width < below)?.height ?? 0;
  return taskLines * TASK.line + goalLines * GOAL_LINE + rest + (hasCard ? 2 * PADDING : 0);
}
