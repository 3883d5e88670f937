// What a challenge asks for: the run to find, its start, and how commands are counted.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { identityOf, isWithoutEffect } from '../../base/engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';
import { preparesWrite } from '../../run/scenario/direct-write.ts';
import { movesOf, startMovesOf } from '../../stage/moves/run-moves.ts';
import type { FoundRun } from './search.ts';

/** The rules whose search finds no solution. Links to a challenge are shown before any search has run. */
export const RULES_WITHOUT_CHALLENGE: readonly string[] = [
  // Bad luck alone does the harm.
  'one-vote',
  'count-voters-once',
  'timer-on-vote',
  // The harm violates no property.
  'leave-joint',
  'promote-caught-up',
  'serve-strangers',
  'transfer-caught-up',
  'transfer-refuses-proposals',
];

/** The run that the reader looks for: without luck if there is one, because luck cannot be repeated by hand. */
export function solutionOf({
  best,
  plain,
}: Readonly<Record<'best' | 'plain', FoundRun | null>>): FoundRun | null {
  const run = plain ?? best;
  const canBeSeen = run?.harm === 'violation'; // the playground shows only violations of properties
  return run !== null && run.commands > 0 && canBeSeen ? run : null;
}

/** The commands of a run, without those that only explain or end it. */
export const commandsOf = (text: string): readonly TimedCommand[] =>
  parseScenario(text).script.filter(({ command }) => !isWithoutEffect(command));

/** The same cluster before anybody does anything. */
export const startOf = (text: string): string =>
  editScenario(text, { title: 'Challenge', script: [], expects: [] });

/**
 * How many commands a reader has used since this start, and until this time. Another seed, size or setting at the start counts as one,
 * and so does a move of *Move by move*. The settings that *Write* brings along are free.
 */
export function commandsUsed(now: Scenario, start: Scenario, untilUs = Infinity): number {
  const known = new Set(start.settings.map(identityOf));
  const header = ['protocol', 'servers', 'voters', 'clients', 'seed'] as const;
  let used = header.filter((part) => now[part] !== start[part]).length;
  used += now.settings.filter((setting) => !known.has(identityOf(setting))).length;
  for (const { atUs, commands, typed } of [...startMovesOf(now), ...movesOf(now).moves]) {
    if (atUs > untilUs) break;
    const own = commands.filter((command) => !preparesWrite({ atUs, latestUs: atUs, command }, now.script));
    used += typed ? 1 : own.length;
  }
  return used;
}
