// Folds away the panels that follow a fork, without moving those above it.

import type { FigurePanel } from '../../figures/layout/panels.ts';
import type { PanelFold } from '../../figures/layout/story.ts';
import type { FigurePlan } from '../../figures/state/plan.ts';
import type { Still } from '../../figures/state/storyboard.ts';
import type { ForkPoint } from '../attempts.ts';

/** `undefined` in the player, and before the first stop. */
export function stillAt({ form }: FigurePlan, point: ForkPoint): Still | undefined {
  if (form.kind !== 'stills') return undefined;
  return form.stills.findLast(
    ({ caseIndex, frame }) => (caseIndex ?? point.caseIndex) === point.caseIndex && frame.atUs <= point.atUs,
  );
}

export function foldOf(
  { caseIndex, caption }: FigurePanel,
  lastShared: Still | undefined,
  columns: number,
): PanelFold | undefined {
  if (!lastShared) return 'gone';
  const rowOf = (position: number) => Math.floor(position / columns);
  const [number, last] = [Number(caption?.mark), Number(lastShared.mark)];
  if (lastShared.caseIndex === null) {
    if (caseIndex !== null || rowOf(number - 1) > rowOf(last - 1)) return 'gone';
    return number > last ? 'blank' : undefined;
  }
  if (caseIndex === null) return undefined;
  if (rowOf(caseIndex) < rowOf(lastShared.caseIndex)) return 'faded';
  if (rowOf(caseIndex) > rowOf(lastShared.caseIndex) || number > last) return 'gone';
  return caseIndex === lastShared.caseIndex ? undefined : 'faded';
}
