// Finds election timeouts with which no leader is elected, or none lasts.

import { exceptions, type Settings, settingValue } from '../engine/settings.ts';
import { duration } from './format.ts';

export interface BadTiming {
  /** Whether a leader can last once it is elected. */
  readonly doLeadersLast: boolean;
  /** What is wrong, in one sentence. */
  readonly cause: string;
}

export function badTiming(settings: Settings): BadTiming | null {
  if (exceptions(settings, 'election-timeout').length > 0) return null;
  const timeout = settingValue(settings, 'election-timeout');
  const latency = settingValue(settings, 'latency');
  const heartbeatUs = settingValue(settings, 'heartbeat');
  if (timeout.maxUs < heartbeatUs)
    return {
      doLeadersLast: false,
      cause: `The timeout is shorter than the ${duration(heartbeatUs)} between heartbeats.`,
    };
  if (timeout.maxUs < 2 * latency.minUs)
    return { doLeadersLast: true, cause: 'The timeout expires before a vote can come back.' };
  if (timeout.maxUs - timeout.minUs < latency.minUs)
    return { doLeadersLast: true, cause: 'The timeouts are so similar that the votes split.' };
  return null;
}
