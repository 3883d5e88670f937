// The prepared choices of the panel Timeouts. Each shows what one mistake in the election timeout does.

import { defaultOf, settingValue } from '../engine/settings.ts';
import { canDecide, leaderOf } from '../explain/quorum.ts';
import type { Frame } from '../generated/engine.ts';
import { roundMs } from './read-question.ts';
import { isSameValue, rangeOf } from './setting-values.ts';
import { applySystem, systemLike } from './system-presets.ts';

export interface TimeoutChoice {
  readonly name: string;
  readonly timeout: string;
  /** Whether the effect shows only in an election, so that the leader has to crash. */
  readonly crashes: boolean;
}

export const TIMEOUT_CHOICES: readonly TimeoutChoice[] = [
  { name: 'Usual', timeout: defaultOf('election-timeout'), crashes: false },
  { name: 'Too alike', timeout: '150ms..152ms', crashes: true },
  { name: 'Too short', timeout: '20ms..40ms', crashes: false },
  { name: 'Too long', timeout: '2s..4s', crashes: true },
];

/** The settings of a choice, without the word `set`. */
const settingsOf = ({ timeout }: TimeoutChoice): readonly string[] => [
  `election-timeout ${timeout}`,
  `heartbeat ${defaultOf('heartbeat')}`,
];

/** Whether the cluster has the times of a choice. */
export const isChosen = (choice: TimeoutChoice, { settings }: Frame): boolean =>
  settingsOf(choice).every((setting) => {
    const [name = '', value = ''] = setting.split(' ');
    return isSameValue(settingValue(settings, name), value);
  });

/** The commands of a choice at this moment. It replaces all settings of a real system, because PreVote would hide its effect. */
export function choiceLines(choice: TimeoutChoice, frame: Frame): string {
  const settings = settingsOf(choice);
  const set =
    systemLike(frame.settings) === null
      ? settings.map((one) => `set ${one}`).join('\n')
      : applySystem({ settings }, frame.settings);
  return choice.crashes ? `${set}\n${crashLines(frame)}` : set;
}

/** Crashes the leader once every follower has set a timer with the new timeout. Restarts servers that the next election needs. */
function crashLines(frame: Frame): string {
  const leader = leaderOf(frame);
  const up = frame.servers.filter(({ up }) => up).map(({ id }) => id);
  const down = frame.servers.filter(({ up }) => !up).map(({ id }) => id);
  const survivors = up.filter((id) => id !== (leader?.id ?? up[0]));
  const isStuck = down.length > 0 && !canDecide(frame, survivors, 'election-majority');
  const electionMs = leader ? 0 : Math.ceil(rangeOf(frame.settings, 'election-timeout')[1] / 1000);
  const crash = `+${electionMs + roundMs(frame)}ms crash ${leader?.id ?? 'leader'}`;
  return isStuck ? `restart ${down.join(' ')}\n${crash}` : crash;
}
