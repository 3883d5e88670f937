// Decides for a whole figure into how many lines its long entries are broken. So its height stays the same while it plays.

import type { Frame, Scenario } from '../../generated/engine.ts';
import { operationText } from '../appearance.ts';
import type { Ui } from '../types.ts';
import { cellLines, wrappedWidth } from './cell-text.ts';
import { cellWidth } from './grid.ts';
import { lastIndexOf } from './layout.ts';
import { FONT_SIZE, GAP } from './rows.ts';
import { USUAL_TEXT } from './stage-columns.ts';

const MOST_LINES = 3;

/** The fewest lines with which the scenario's operations fit side by side in this room. `frames` tell how long the logs get. */
export function linesOfEntries({ script }: Scenario, frames: readonly Frame[], room: number, ui: Ui): number {
  const texts = script.flatMap(({ command }) => {
    if (command.type !== 'operation' || command.operation.type === 'Read') return [];
    const { operation, words } = command;
    return { text: words ?? operationText(ui, operation), isProse: words !== undefined };
  });
  const usual = cellWidth(undefined, USUAL_TEXT, FONT_SIZE) + GAP;
  // Without a series, no frame shows the end of the run. It will have at least a no-op.
  const others = Math.max(ui.series ? 0 : 1, ...frames.map((frame) => lastIndexOf(frame) - texts.length));
  const widthWith = (lines: number) =>
    texts.reduce(
      (sum, text) => sum + Math.max(usual, cellWidth(undefined, text, FONT_SIZE, lines) + GAP),
      others * usual,
    );
  let most = 1;
  while (most < MOST_LINES && widthWith(most) > room) most += 1;
  const used = texts.map(
    (text) => cellLines(text, wrappedWidth(text, most, FONT_SIZE), most, FONT_SIZE).length,
  );
  return Math.max(1, ...used);
}
