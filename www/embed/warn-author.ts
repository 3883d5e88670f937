// Writes the warnings about an embed's text to the console, where they do not disturb its readers.

import { finishInSlices } from '../base/browser/time-slices.ts';
import { whenIdle } from '../base/engine/lazy.ts';
import { warningsOf } from '../features/figures/state/warnings.ts';
import type { SceneText } from '../stage/scene/scene.ts';

/** One mistake can repeat on thousands of lines. */
const MAX_WARNINGS = 20;

export async function warnAuthor(text: string, attributes: SceneText): Promise<void> {
  // A page can be idle just before the frame that first draws the figure.
  await new Promise(requestAnimationFrame);
  await whenIdle();
  // The element itself reports a text that cannot run.
  const warnings = await finishInSlices(warningsOf(text, attributes)).catch(() => []);
  const lines = text.split('\n');
  // A page can have many figures, so the number of a line is not enough to find it.
  for (const { line, message } of warnings.slice(0, MAX_WARNINGS))
    console.warn(`raft-playground: line ${line}: ${message}\n  ${lines[line - 1]?.trim()}`);
  if (warnings.length > MAX_WARNINGS)
    console.warn(`raft-playground: ${warnings.length - MAX_WARNINGS} more warnings are not shown.`);
}
