// Undo for a run that was opened again from its link, as after a reload. The new session takes all commands for the author's, but the
// scenario as it was first opened tells which are the visitor's.

import { commandText, editScenario, parseScenario } from '../../engine/engine.ts';
import type { Command, Scenario, ScenarioFork } from '../../generated/engine.ts';
import { groupByTime } from '../../moves/run-moves.ts';
import { catalogNameOf } from '../../scenario/catalog.ts';
import { hasSameHeader, readersCommands } from '../../scenario/readers-start.ts';
import { type ScenarioText, UNDO_SWITCHING_ON } from '../../state/state.ts';
import type { RestoredCommand } from '../run/scenario-history.ts';

/** The engine adds these to a command, to end the author's captions and steps. */
const isEnding = (command: Command): boolean =>
  command.type === 'steer' || ((command.type === 'say' || command.type === 'note') && command.text === '');

/** Commands of the same time come from one click, so they are undone together. */
export function lastCommandIn(text: string, origin: ScenarioText): RestoredCommand | null {
  const run = parseScenario(text);
  if (run.fork) return lastMoveIn(text, run, run.fork, origin);
  const added = [...readersCommands(run, origin.opened)];
  const moves = groupByTime(added.filter(({ command }) => !isEnding(command)));
  const { atUs, commands = [] } = moves.at(-1) ?? {};
  if (!atUs) return null; // no click gives a command at time 0
  // What typed moves have resolved into is a fixed start, and a part of it would leave the timers held.
  if (run.script.some((line) => line.command.type === 'steer' && line.atUs > atUs)) return null;
  return {
    undoable: { kind: 'command', label: commands.map(commandText).join('; ') },
    beforeUs: atUs - 1,
    undone() {
      // This also brings back the author's steps and captions, which the first command has removed.
      if (moves.length === 1 && hasSameHeader(run, origin.opened))
        return { text: origin.canonicalAtOpening, preset: catalogNameOf(origin.text), previous: null };
      const script = run.script.filter(
        (timed) => timed.atUs !== atUs || timed.command.type === 'steer' || !added.includes(timed),
      );
      const before = editScenario(text, { script });
      return { text: before, preset: null, previous: lastCommandIn(before, origin) };
    },
  };
}

/** The last typed move, or else the fork, if that is the visitor's. */
function lastMoveIn(
  text: string,
  { steps, script }: Scenario,
  fork: ScenarioFork,
  origin: ScenarioText,
): RestoredCommand | null {
  const hasMoves = fork.moves.length > 0;
  if (!hasMoves && origin.opened.fork) return null;
  const previous = fork.moves.at(-2);
  const kept = steps.slice(0, previous?.endStep ?? fork.step + (hasMoves ? 1 : 0)).map((step) => step.text);
  return {
    undoable: hasMoves ? { kind: 'command', label: 'the last move' } : UNDO_SWITCHING_ON,
    beforeUs: previous?.toUs ?? fork.atUs,
    undone() {
      const before = editScenario(
        text,
        kept.length > 0 ? { steps: kept } : { script: script.slice(0, fork.pastCommands) },
      );
      return { text: before, preset: null, previous: lastCommandIn(before, origin) };
    },
  };
}
