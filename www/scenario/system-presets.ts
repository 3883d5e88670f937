// The default settings of well-known systems, as far as the scenario language has them. Each system is a file in `scenarios/systems/`: a
// scenario without commands, which the command line and tests read too. The comment at its top has the differences that no setting
// expresses. The comment after each setting says where its value was found.

import order from '../../scenarios/systems/order?raw';
import { defaultOf, type Settings, settingValue } from '../engine/settings.ts';
import type { Frame, ServerFrame } from '../generated/engine.ts';
import { isSameValue } from './setting-values.ts';

export interface SystemPreset {
  readonly name: string;
  /** Settings without the word `set`. */
  readonly settings: readonly string[];
  /** Where the value of each setting was found, in the same order. */
  readonly sources: readonly string[];
  /** Differences that no setting expresses, and how long the system has no leader after a crash. */
  readonly notes: string;
}

const TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../scenarios/systems/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const SYSTEM_PRESETS: readonly SystemPreset[] = Array.from(
  order.matchAll(/^(\S+) +(.+)$/gm),
  ([, name, title = '']) => {
    const text = TEXTS[`../../scenarios/systems/${name}.raft`] ?? '';
    const lines = [...text.matchAll(/^set (.+?) *# (.+)$/gm)];
    return {
      name: title,
      settings: lines.map(([, setting = '']) => setting),
      sources: lines.map(([, , source = '']) => source),
      notes: Array.from(text.matchAll(/^# (.+)$/gm), ([, words]) => words).join(' '),
    };
  },
);

const nameOf = (setting: string): string => setting.split(' ', 1)[0] ?? '';
const wordsAfterName = (setting: string): string => setting.slice(nameOf(setting).length + 1);

/** The settings in which systems differ. */
const COMPARED = [...new Set(SYSTEM_PRESETS.flatMap(({ settings }) => settings.map(nameOf)))];

/** The settings that a cluster with the settings `now` needs to be like a system. What the system does not set returns to its default. */
const settingsLike = ({ settings }: Pick<SystemPreset, 'settings'>, now: Settings): readonly string[] => [
  ...settings,
  ...COMPARED.filter((name) => !settings.some((one) => nameOf(one) === name))
    .filter((name) => !isSameValue(settingValue(now, name), defaultOf(name)))
    .map((name) => `${name} ${defaultOf(name)}`),
];

/** The commands that give a running cluster the settings of a system. */
export const applySystem = (system: Pick<SystemPreset, 'settings'>, now: Settings): string =>
  settingsLike(system, now)
    .map((setting) => `set ${setting}`)
    .join('\n');

/** The name of the system whose settings a cluster has, or `null`. */
export function systemLike(now: Settings): string | null {
  const has = (setting: string) => isSameValue(settingValue(now, nameOf(setting)), wordsAfterName(setting));
  return SYSTEM_PRESETS.find((system) => settingsLike(system, now).every(has))?.name ?? null;
}

/** How often the client writes that {@link runLike} starts. */
const PACE = '500ms';

/**
 * The commands after which a cluster runs like a system and there is something to see: a server starts an election if there is no leader,
 * and a client writes if none does.
 */
export function runLike(name: string, text: string, frame: Frame): string {
  const system = SYSTEM_PRESETS.find((one) => one.name === name);
  if (!system) return '';
  const { servers, clients, atUs } = frame;
  const up = servers.filter((server) => server.up);
  const hasLeader = up.some(({ role }) => role === 'leader');
  const [candidate] = [...up].sort(byLog);
  const [client] = clients;
  return [
    applySystem(system, frame.settings),
    ...(hasLeader || !candidate ? [] : [`timeout ${candidate.id}`]),
    ...(isLoaded(text, atUs) || !client ? [] : [`load ${client.id} put every ${PACE}`]),
  ].join('\n');
}

/** The server with the best chance to win an election comes first. */
const byLog = (a: ServerFrame, b: ServerFrame): number => b.lastIndex - a.lastIndex;

/** Whether a client produces a continuous load at this time. */
function isLoaded(text: string, atUs: number): boolean {
  const active = new Map<string, boolean>();
  for (const [, digits, unit, client = '', what] of text.matchAll(/^@(\d+)(ms|us) +load (C\d) (\w+)/gm))
    if (Number(digits) * (unit === 'ms' ? 1000 : 1) <= atUs) active.set(client, what !== 'stop');
  return [...active.values()].includes(true);
}
