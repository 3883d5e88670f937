// In free play, a write goes straight to a leader, once, and waits for no other write. Three settings make it so. The fresh run has them in
// its header. In other runs they become lines with the first write, so that links replay it and Undo removes them. The engine does not
// mark them in pictures (`view/write_settings.rs`).

import { givenFor } from '../../base/engine/settings.ts';
import type { Command, Frame, Scenario, Setting, TimedCommand } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { leaderOf, reachOf } from '../explain/quorum.ts';
import { cameWithPreset, runningLoads } from './script-lines.ts';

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

/** Whether a line came with a write: one of these settings, or the instant delivery of its request. */
export function preparesWrite({ atUs, command }: TimedCommand, script: Scenario['script']): boolean {
  const isSetting = command.type === 'set' && isWriteSetting(command.setting);
  const isDelivery = command.type === 'plan' && command.handling === 'deliver' && command.kind === 'Request';
  return (
    (isSetting || isDelivery) &&
    script.some((line) => line.atUs === atUs && line.command.type === 'operation')
  );
}

const lastChange = (name: Setting['name'], { script }: Scenario, nowUs: number): TimedCommand | undefined =>
  script.findLast(
    ({ atUs, command }) => atUs <= nowUs && command.type === 'set' && command.setting.name === name,
  );

/** The settings that a write still needs. A scenario keeps those that it has set itself, and a load keeps its clients as they are. */
export function writeSettings({ settings, atUs }: Frame, scenario: Scenario): Command[] {
  const hasLoad =
    runningLoads(scenario, atUs).length > 0 ||
    scenario.script.some((line) => line.atUs > atUs && isLoad(line.command));
  // The preset of a system resets these settings. Once another preset has replaced it, they are nobody's choice.
  const replacedUs =
    scenario.script.findLast(
      (line) => line.atUs <= atUs && line.command.type === 'stopLoad' && cameWithPreset(line.atUs, scenario),
    )?.atUs ?? -1;
  const isOpen = ({ name }: Setting) => {
    const given = givenFor(settings, name);
    if (!given) return true;
    const changedUs = lastChange(name, scenario, atUs)?.atUs ?? Infinity;
    return given.value === DEFAULTS[name] && changedUs <= replacedUs && cameWithPreset(changedUs, scenario);
  };
  return (hasLoad ? [STORAGE] : [STORAGE, ...OF_CLIENTS]).filter(isOpen).map(setting);
}

/** The clients' usual settings, if these commands start a load after a write. Without retries, a load would never find a new leader. */
export function loadSettings(commands: readonly Command[], scenario: Scenario, nowUs: number): Command[] {
  if (!commands.some(isLoad)) return [];
  const isInHeader = scenario.settings.filter(isWriteSetting).length > OF_CLIENTS.length;
  return OF_CLIENTS.flatMap(({ name }) => {
    const last = lastChange(name, scenario, nowUs);
    return (last ? preparesWrite(last, scenario.script) : isInHeader)
      ? [setting({ name, value: DEFAULTS[name] })]
      : [];
  });
}

/** The newest leader that a client reaches, even if it has been replaced. Without one, any running server that it reaches. */
export function serverFor(client: string, frame: Frame): string | null {
  const { unreachable } = reachOf(frame.reach, client);
  const servers = frame.servers.filter(({ id, up }) => up && !unreachable.includes(id));
  return (leaderOf({ servers }) ?? servers[0])?.id ?? null;
}
