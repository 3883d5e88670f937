// Turns the buttons of a lesson's task into commands for the cluster as it is.

import { tIfLabel } from '../../../base/translations/t.ts';
import type { ConditionContext } from '../../../run/conditions/conditions.ts';
import { withNames } from '../../../run/conditions/placeholders.ts';
import type { TaskButton } from '../lesson.ts';
import type { OfferedCommand } from '../progress.ts';

/** The commands that a task offers at this moment, in order. Before the moment at which its step began, there is no context, and only replays are possible. */
export const offeredCommands = (
  buttons: readonly TaskButton[],
  context: ConditionContext | null,
): readonly OfferedCommand[] =>
  buttons.flatMap((button): OfferedCommand[] => {
    const { command, when, replayFromUs } = button;
    const label = tIfLabel(button.label);
    if (replayFromUs !== null) return [{ key: command, label, line: command, replayFromUs }];
    if (context === null || (when !== null && !when(context))) return [];
    const general = command.replace(/\b(CLIENT|PAIR)\b/g, '');
    const [key, words, line] = [general, label, command].map((text) => withNames(text, context.frame));
    return key && words && line ? [{ key, label: words, line, replayFromUs }] : [];
  });

/** *Do it for me* gives one command in this time, so that the reader can follow, and repeats a command only after the longer time. */
const HELP_PAUSE_US = 150_000;
const HELP_REPEAT_US = 600_000;

/** Chooses the commands with which *Do it for me* completes a task. */
export class TaskHelper {
  /** When it last gave each command, by its key, and any command. */
  readonly #given = new Map<string, number>();
  #lastGivenUs = Number.NEGATIVE_INFINITY;

  /** The first offered command that was not given lately; `undefined` if it is too early for another one. */
  choose(atUs: number, offered: () => readonly OfferedCommand[]): OfferedCommand | undefined {
    if (atUs < this.#lastGivenUs + HELP_PAUSE_US) return undefined;
    const next = offered().find(
      (one) => atUs >= (this.#given.get(one.key) ?? Number.NEGATIVE_INFINITY) + HELP_REPEAT_US,
    );
    if (!next) return undefined;
    this.#given.set(next.key, atUs);
    this.#lastGivenUs = atUs;
    return next;
  }
}
