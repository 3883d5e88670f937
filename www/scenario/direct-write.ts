// In free play, a write goes straight to a leader, once, and waits for no other write. Three settings make it so. They become lines of the
// scenario with the first write, so that links replay it and Undo removes them.

import { hasCommand } from '../engine/scenario.ts';
import { givenFor } from '../engine/settings.ts';
import { leaderOf, reachOf } from '../explain/quorum.ts';
import type { Command, Frame, Scenario, Setting, TimedCommand } from '../generated/engine.ts';
import { DEFAULTS } from '../generated/settings.ts';

/** The leader then sends an entry only from its disk, so there is a moment at which no other server can get it. */
const STORAGE = { name: 'storage', value: 'write-first' } as const;
const OF_CLIENTS = [
  { name: 'client-retry', value: 'never' },
  { name: 'client-window', value: 100 },
] as const;

const setting = (one: Setting): Command => ({ type: 'set', setting: one });
const isLoad = ({ type }: Command): boolean => type === 'load';

export const isWriteSetting = ({ name, value }: Setting): boolean =>
  [STORAGE, ...OF_CLIENTS].some((one) => one.name === name && one.value === value);

/** Whether a line is one of these settings, and came with a write. */
export const preparesWrite = ({ atUs, command }: TimedCommand, script: Scenario['script']): boolean =>
  command.type === 'set' &&
  isWriteSetting(command.setting) &&
  script.some((line) => line.atUs === atUs && line.command.type === 'operation');

/** The settings that a write still needs. A scenario keeps those that it has set itself, and a load keeps its clients as they are. */
export function writeSettings({ settings }: Frame, scenario: Scenario): Command[] {
  const wanted = hasCommand(scenario, isLoad) ? [STORAGE] : [STORAGE, ...OF_CLIENTS];
  return wanted.filter(({ name }) => !givenFor(settings, name)).map(setting);
}

/** The clients' usual settings, if these commands start a load after a write. Without retries, a load would never find a new leader. */
export function loadSettings(commands: readonly Command[], { script }: Scenario, nowUs: number): Command[] {
  if (!commands.some(isLoad)) return [];
  return OF_CLIENTS.flatMap(({ name }) => {
    const last = script.findLast(
      ({ atUs, command }) => atUs <= nowUs && command.type === 'set' && command.setting.name === name,
    );
    return last && preparesWrite(last, script) ? [setting({ name, value: DEFAULTS[name] })] : [];
  });
}

/** The newest leader that a client reaches, even if it has been replaced. Without one, any running server that it reaches. */
export function serverFor(client: string, frame: Frame): string | null {
  const { unreachable } = reachOf(frame.reach, client);
  const servers = frame.servers.filter(({ id, up }) => up && !unreachable.includes(id));
  return (leaderOf({ servers }) ?? servers[0])?.id ?? null;
}
