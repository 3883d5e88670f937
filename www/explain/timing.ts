// Finds election timeouts with which no leader is elected, or none lasts.

import { exceptions, type Settings, settingValue } from '../engine/settings.ts';
import { duration } from './format.ts';

export interface BadTiming {
  /** Whether a leader can last once it is elected. */
  readonly doLeadersLast: boolean;
  /** What is wrong, in one sentence. Failing elections come first, because heartbeats matter only once somebody leads. */
  readonly cause: string;
  /** Why a leader does not last; `null` if it does. */
  readonly whyDeposed: string | null;
}

export function badTiming(settings: Settings): BadTiming | null {
  if (exceptions(settings, 'election-timeout').length > 0) return null;
  const timeout = settingValue(settings, 'election-timeout');
  const latency = settingValue(settings, 'latency');
  const heartbeatUs = settingValue(settings, 'heartbeat');
  const doLeadersLast = timeout.maxUs >= heartbeatUs;
  const whyDeposed = doLeadersLast
    ? null
    : `The timeout is shorter than the ${duration(heartbeatUs)} between heartbeats.`;
  let cause = whyDeposed;
  if (timeout.maxUs < 2 * latency.minUs) cause = 'The timeout expires before a vote can come back.';
  else if (timeout.maxUs - timeout.minUs < latency.minUs)
    cause = 'The timeouts are so similar that the votes split.';
  else if (!doLeadersLast && (timeout.minUs + timeout.maxUs) / 2 <= 2 * latency.maxUs)
    cause = 'Servers often time out before an election can finish.';
  return cause === null ? null : { doLeadersLast, cause, whyDeposed };
}
