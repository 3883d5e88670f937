// Finds election timeouts with which no leader is elected, or none lasts.

import { type Settings, settingValue } from '../engine/settings.ts';
import { duration } from './format.ts';
import { usOf } from './steps/settings.ts';

export interface BadTiming {
  /** Whether a leader can last once it is elected. */
  readonly doLeadersLast: boolean;
  /** What is wrong, in one sentence. */
  readonly cause: string;
}

const rangeOf = (settings: Settings, name: string) => {
  const [min = '', max = min] = settingValue(settings, name).split('..');
  return { minUs: usOf(min), maxUs: usOf(max) };
};

export function badTiming(settings: Settings): BadTiming | null {
  const timeout = rangeOf(settings, 'election-timeout');
  const latency = rangeOf(settings, 'latency');
  const heartbeatUs = rangeOf(settings, 'heartbeat').maxUs;
  if (timeout.maxUs < heartbeatUs)
    return {
      doLeadersLast: false,
      cause: `The timeout is shorter than the ${duration(heartbeatUs)} between heartbeats.`,
    };
  if (timeout.maxUs < 2 * latency.minUs)
    return { doLeadersLast: true, cause: 'The timeout is over before a vote can come back.' };
  if (timeout.maxUs - timeout.minUs < latency.minUs)
    return { doLeadersLast: true, cause: 'The timeouts are so alike that the votes split.' };
  return null;
}
