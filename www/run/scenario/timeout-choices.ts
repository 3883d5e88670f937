// The prepared choices of the panel Timeouts. Each shows what one mistake in the election timeout does.

import { exceptions, isSameValue, type Settings } from '../../base/engine/settings.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Command, Frame, Setting, TimeRange } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { isMajority, leaderOf, majorities } from '../explain/quorum.ts';
import { fault } from './commands.ts';
import { cancelFailover, FAILOVER, type PresetContext, stopWriter } from './preset-effects.ts';
import { applySystem, hasAll, systemLike } from './system-presets.ts';

export interface TimeoutChoice {
  readonly name: string;
  readonly timeout: TimeRange;
  /** Whether the effect shows only in an election, so that the leader has to crash. */
  readonly crashes: boolean;
}

export const TIMEOUT_CHOICES: readonly TimeoutChoice[] = [
  { name: translatable('Default'), timeout: DEFAULTS['election-timeout'], crashes: false },
  { name: translatable('Too similar'), timeout: { minUs: 150_000, maxUs: 152_000 }, crashes: true },
  { name: translatable('Too short'), timeout: { minUs: 20_000, maxUs: 40_000 }, crashes: false },
  { name: translatable('Too long'), timeout: { minUs: 2_000_000, maxUs: 4_000_000 }, crashes: true },
];

const timeoutOf = ({ timeout }: TimeoutChoice): Setting => ({ name: 'election-timeout', value: timeout });

/** The sliders' other settings. A choice sets each only if it differs, so that its move names what has changed. */
const HEARTBEAT: Setting = { name: 'heartbeat', value: DEFAULTS.heartbeat };
const LATENCY: Setting = { name: 'latency', value: DEFAULTS.latency };

/** Regions keep their latencies, so the panel has no slider for them. */
const otherSliders = ({ regions }: Frame): Setting[] => (regions ? [HEARTBEAT] : [HEARTBEAT, LATENCY]);

/** Whether all servers and links have these settings. */
const haveAll = (now: Settings, settings: Settings): boolean =>
  hasAll(now, settings) &&
  settings.every(({ name, value }) => exceptions(now, name).every((own) => isSameValue(own.value, value)));

/** Whether every slider of the panel stands where a choice puts it. */
export const isChosen = (choice: TimeoutChoice, frame: Frame): boolean =>
  haveAll(frame.settings, [timeoutOf(choice), ...otherSliders(frame)]);

/** The commands of a choice at this moment. It replaces all settings of a real system, because PreVote would hide its effect. */
export function choiceCommands(choice: TimeoutChoice, run: PresetContext): readonly Command[] {
  const { frame } = run;
  const differing = otherSliders(frame).filter((setting) => !haveAll(frame.settings, [setting]));
  const settings = [timeoutOf(choice), ...differing];
  const stop = stopWriter(run);
  // After a slider has moved, only its client is left to tell that a system was chosen.
  const set =
    systemLike(frame.settings) === null && stop.length === 0
      ? settings.map((setting): Command => ({ type: 'set', setting }))
      : applySystem({ settings }, frame.settings);
  return [...set, ...stop, ...(choice.crashes ? crashCommands(frame) : cancelFailover(run))];
}

/** Crashes the leader once every follower has set a timer with the new timeout. Restarts servers that the next election needs. */
function crashCommands(frame: Frame): readonly Command[] {
  const leader = leaderOf(frame);
  const up = frame.servers.filter(({ up }) => up).map(({ id }) => id);
  const down = frame.servers.filter(({ up, removed }) => !up && !removed).map(({ id }) => id);
  const survivors = up.filter((id) => id !== (leader?.id ?? up[0]));
  const isStuck = down.length > 0 && !isMajority(majorities(frame.configuration, survivors, 'election'));
  const crash: Command = { type: 'procedure', procedure: FAILOVER };
  return isStuck ? [fault('restart', down), crash] : [crash];
}
