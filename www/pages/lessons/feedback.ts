// Tells the reader what their latest move in a task did, and why the task is not done yet.
// That follows from the run and the playhead alone, so it survives a reload, *Undo* and a link.

import { parseCommands } from '../../engine/engine.ts';
import { identityOf } from '../../engine/scenario.ts';
import type { TimedCommand } from '../../generated/engine.ts';
import type { ConditionContext } from '../../lessons/conditions.ts';
import type { Goal, TaskButton } from '../../lessons/lesson.ts';
import type { ReaderMove } from '../../lessons/move.ts';
import type { MoveFeedback } from '../../lessons/progress.ts';
import { withNames } from './commands.ts';

/** Whether a command of this scenario comes from a `replay`. That is the solution, and needs no comment. */
export const isReplayOf = (button: TaskButton, { atUs, command }: TimedCommand, scenario: string): boolean =>
  button.replayFromUs === atUs &&
  parseCommands(scenario, button.command).some((one) => identityOf(one) === identityOf(command));

export function feedbackOn(move: ReaderMove, { reasons }: Goal, context: ConditionContext): MoveFeedback {
  const result = move.describe();
  for (const { when, text } of reasons) {
    if (when && !when.holds({ ...context, move })) continue;
    const reason = withNames(text, context.frame);
    if (reason !== null) return { result, reason };
  }
  return { result, reason: null };
}
