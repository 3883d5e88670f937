// Finds where the reader's own story begins in a run.

import { identityOf } from '../../base/engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';
import { titleSourceOf } from './links.ts';

/** The last whole millisecond before the first command that is not in the scenario as it was opened, in µs. `null` if there is none. */
export function readersStartUs(run: Scenario, opened: Scenario): number | null {
  const [first] = readersCommands(run, opened);
  return first ? Math.max(0, Math.ceil(first.atUs / 1000) - 1) * 1000 : null;
}

/** The commands that are not in the scenario as it was opened. */
export function* readersCommands({ script, steps }: Scenario, opened: Scenario): Generator<TimedCommand> {
  if (steps.length > 0) return; // a command would have replaced them by times
  const original = opened.script.map((timed) => ({ ...timed, identity: identityOf(timed.command) }));
  for (const timed of script) {
    const { atUs, command } = timed;
    const identity = identityOf(command);
    // The reader's first command replaces each range of times by the time that was drawn.
    const at = original.findIndex(
      (one) => one.identity === identity && one.atUs <= atUs && atUs <= one.latestUs,
    );
    if (at < 0) yield timed;
    else original.splice(at, 1);
  }
}

/** Ignores a title that the page has made, and the number of clients, which a command can raise. */
export function hasSameHeader(run: Scenario, opened: Scenario): boolean {
  if (titleSourceOf(run) === 'author' && run.title !== opened.title) return false;
  return headerOf(run) === headerOf(opened);
}

const headerOf = ({ protocol, servers, names, voters, seed, regions, settings }: Scenario): string =>
  identityOf({ protocol, servers, names, voters, seed, regions, settings });
