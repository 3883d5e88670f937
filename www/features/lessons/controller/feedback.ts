// Tells the reader what their latest move in a task did, and why the task is not done yet.
// That follows from the run and the playhead alone, so it survives a reload, *Undo* and a link.

import { parseCommands } from '../../../base/engine/engine.ts';
import { identityOf } from '../../../base/engine/scenario.ts';
import { tIfLabel } from '../../../base/translations/t.ts';
import type { TimedCommand } from '../../../generated/engine.ts';
import type { ConditionContext } from '../../../run/conditions/conditions.ts';
import { withNames } from '../../../run/conditions/placeholders.ts';
import type { Goal, TaskButton } from '../lesson.ts';
import { hasCommand } from './original-run.ts';

/** Whether the reader's latest command comes from this replay, and the scenario has all its other commands too. */
export function isReplayOf(button: TaskButton, { atUs, command }: TimedCommand, scenario: string): boolean {
  if (button.replayFromUs !== atUs) return false;
  const commands = parseCommands(scenario, button.command);
  return (
    commands.some((one) => identityOf(one) === identityOf(command)) &&
    commands.every((one) => hasCommand(scenario, { atUs, latestUs: atUs, command: one }))
  );
}

/** Why the task is not done; `null` if the lesson does not say. */
export function reasonFor({ reasons }: Goal, context: ConditionContext): string | null {
  for (const { when, text } of reasons) {
    if (when && !when.holds(context)) continue;
    const reason = withNames(tIfLabel(text), context.frame);
    if (reason !== null) return reason;
  }
  return null;
}
