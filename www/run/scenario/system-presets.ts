// The default settings of well-known systems, as far as the scenario language has them. Each system is a file in `scenarios/systems/`: a
// scenario without commands, which the command line and tests read too. Figures do not show its comments, so system-notes.ts has those.

import order from '../../../scenarios/systems/order?raw';
import { parseScenario } from '../../base/engine/engine.ts';
import { isSameValue, type Settings, settingValue } from '../../base/engine/settings.ts';
import type { Command, ServerFrame } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { isWriteSetting } from './direct-write.ts';
import { cancelFailover, type PresetContext, startWriter } from './preset-effects.ts';

export interface SystemPreset {
  /** The name of its file. */
  readonly id: string;
  readonly name: string;
  readonly settings: Settings;
}

const TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../../scenarios/systems/*.raft', {
  query: '?raw&bare',
  import: 'default',
  eager: true,
});

let presets: readonly SystemPreset[] | undefined;

/** The systems, in the order of the file `order`. The engine must be loaded. */
export function systemPresets(): readonly SystemPreset[] {
  presets ??= Array.from(order.matchAll(/^(\S+) +(.+)$/gm), ([, file = '', name = '']) => {
    const text = TEXTS[`../../../scenarios/systems/${file}.raft`] ?? '';
    return { id: file, name, settings: parseScenario(text).settings };
  });
  return presets;
}

/** The settings that a cluster with the settings `now` needs to be like a system. What only other systems set returns to its default. */
function settingsLike({ settings }: Pick<SystemPreset, 'settings'>, now: Settings): Settings {
  const others = new Set(systemPresets().flatMap((system) => system.settings.map(({ name }) => name)));
  for (const { name } of settings) others.delete(name);
  const defaults = Array.from(others, (name) => ({ name, value: DEFAULTS[name] }));
  return [...settings, ...defaults.filter((setting) => !hasAll(now, [setting]))];
}

/** Whether each of these settings is in force. */
export const hasAll = (now: Settings, settings: Settings): boolean =>
  settings.every(({ name, value }) => isSameValue(settingValue(now, name), value));

/** The commands that give a running cluster the settings of a system. */
export const applySystem = (system: Pick<SystemPreset, 'settings'>, now: Settings): readonly Command[] =>
  settingsLike(system, now).map((setting) => ({ type: 'set', setting }));

/** The name of the system whose settings a cluster has, or `null`. */
export function systemLike(now: Settings): string | null {
  // A system keeps its name after *Write* has changed a setting that the system leaves open.
  const others = now.filter((setting) => !isWriteSetting(setting));
  return systemPresets().find((system) => hasAll(now, settingsLike(system, others)))?.name ?? null;
}

/**
 * The commands after which a cluster runs like a system and there is something to see: a server starts an election if there is no leader,
 * and a client writes if none does.
 */
export function runLike(name: string, run: PresetContext): readonly Command[] {
  const system = systemPresets().find((one) => one.name === name);
  if (!system) return [];
  const { servers, settings } = run.frame;
  const up = servers.filter((server) => server.up);
  const hasLeader = up.some(({ role }) => role === 'leader');
  const [candidate] = [...up].sort(byLog);
  const commands = [...cancelFailover(run), ...applySystem(system, settings)];
  if (!hasLeader && candidate) commands.push({ type: 'timeout', server: candidate.id });
  return [...commands, ...startWriter(run)];
}

/** The server with the best chance to win an election comes first. */
const byLog = (a: ServerFrame, b: ServerFrame): number => b.lastIndex - a.lastIndex;
