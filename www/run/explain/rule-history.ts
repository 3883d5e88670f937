// Finds the rules that were off earlier in a run, and whether Raft keeps its promises in all of it.

import type { EventLookup } from '../../base/engine/causes.ts';
import { hasCommand, timedSettings } from '../../base/engine/scenario.ts';
import type { Command, Scenario, TraceEvent } from '../../generated/engine.ts';
import { DISK_REPLACEMENTS } from '../../generated/faults.ts';
import { type RulesOff, switchOf } from './rules-off.ts';

export const ALL_ON: RulesOff = new Set();

/** What a scenario does to the promises of Raft. */
interface Breaches {
  /** In the order of time. */
  readonly switches: readonly { readonly atUs: number; readonly rule: string; readonly isOff: boolean }[];
  readonly isSound: boolean;
}

const known = new WeakMap<Scenario, Breaches>();

const losesData = (command: Command): boolean =>
  command.type === 'recover' || (command.type === 'fault' && DISK_REPLACEMENTS.includes(command.fault));

function breachesOf(scenario: Scenario): Breaches {
  let breaches = known.get(scenario);
  if (!breaches) {
    const settings = timedSettings(scenario);
    const switches = settings.flatMap(({ atUs, setting }) =>
      switchOf(setting).map((one) => ({ atUs, ...one })),
    );
    const lies = settings.some(({ setting }) => setting.name === 'disk' && setting.value === 'lies');
    breaches = {
      switches,
      isSound: !lies && !switches.some(({ isOff }) => isOff) && !hasCommand(scenario, losesData),
    };
    known.set(scenario, breaches);
  }
  return breaches;
}

/** The rules that were off when an event happened. At equal times, commands come first. */
export function rulesOffAt(event: Pick<TraceEvent, 'atUs'>, lookup: EventLookup): RulesOff {
  const { switches } = breachesOf(lookup.scenario());
  if (switches.length === 0) return ALL_ON;
  const off = new Set<string>();
  for (const { atUs, rule, isOff } of switches) {
    if (atUs > event.atUs) break;
    if (isOff) off.add(rule);
    else off.delete(rule);
  }
  return off;
}

/**
 * Whether Raft keeps its promises in the whole run: no rule is ever switched off, servers rely only on synced data, no disk is wiped, and
 * no majority is given up.
 */
export const isSound = (lookup: EventLookup): boolean => breachesOf(lookup.scenario()).isSound;
