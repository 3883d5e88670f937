// A repair follows its fault: *Restart* starts the server that the replayed *Crash* has hit, whatever the roles are by then.

import type { Command } from '../../generated/engine.ts';
import type { FaultName } from '../../generated/faults.ts';
import { namesIn, type Rename } from './names.ts';

/** The present server of each fault that the replay has applied. The keys come from `faultKey`. */
export type AppliedFaults = ReadonlyMap<string, string>;

/** A setting can be `either`: its first change counts as the fault, and later ones follow that. */
type FaultEffect = readonly [condition: string, does: 'begins' | 'ends' | 'either'];

const FAULT_EFFECTS: Readonly<Record<FaultName, FaultEffect>> = {
  crash: ['down', 'begins'],
  'power-off': ['down', 'begins'],
  restart: ['down', 'ends'],
  'power-on': ['down', 'ends'],
  pause: ['paused', 'begins'],
  freeze: ['paused', 'begins'],
  resume: ['paused', 'ends'],
  backup: ['backup', 'begins'],
  'restore-backup': ['backup', 'ends'],
  wipe: ['wiped', 'begins'],
};

function effectOf(command: Command): FaultEffect | null {
  switch (command.type) {
    case 'fault':
      return FAULT_EFFECTS[command.fault];
    case 'cut':
    case 'mend':
      return [`cut ${namesIn(command)}`, command.type === 'cut' ? 'begins' : 'ends'];
    case 'plan':
    case 'planAll':
      return [`plan ${namesIn(command)}`, command.handling === 'deliver' ? 'ends' : 'begins'];
    case 'procedure':
    case 'cancel':
      return [command.procedure.kind, command.type === 'cancel' ? 'ends' : 'begins'];
    case 'set':
      return [`set ${command.setting.name} ${namesIn(command)}`, 'either'];
    default:
      return null;
  }
}

const faultKey = (condition: string, earlierId: string): string => `${condition}: ${earlierId}`;

export function isRepair(command: Command, faults: AppliedFaults): boolean {
  const [condition = '', does] = effectOf(command) ?? [];
  if (does === 'either') return namesIn(command).some((name) => faults.has(faultKey(condition, name)));
  return does === 'ends';
}

/** How to rename a command: a repair by its fault, and all else `byRole`. Records in `faults` what the command begins or ends. */
export function followFault(command: Command, faults: Map<string, string>, byRole: Rename): Rename {
  const effect = effectOf(command);
  if (effect === null) return byRole;
  const [condition, does] = effect;
  const parts = new Map<string, string>();
  for (const name of namesIn(command)) {
    const key = faultKey(condition, name);
    const part = does === 'begins' ? byRole(name) : (faults.get(key) ?? byRole(name));
    parts.set(name, part);
    if (does === 'ends') faults.delete(key);
    else faults.set(key, part);
  }
  return (name) => parts.get(name) ?? name;
}

/** The faults of a run in which a move was replaced. A fault of the new move takes the place of one that the replaced move began. */
export function withReplacedFaults(earlier: AppliedFaults, present: AppliedFaults): AppliedFaults {
  const conditionOf = (key: string): string => key.slice(0, key.indexOf(':'));
  const added = [...present].filter(([key]) => !earlier.has(key));
  const faults = new Map(earlier);
  for (const key of earlier.keys()) {
    const at = present.has(key) ? -1 : added.findIndex(([one]) => conditionOf(one) === conditionOf(key));
    for (const [, server] of at < 0 ? [] : added.splice(at, 1)) faults.set(key, server);
  }
  return faults;
}
