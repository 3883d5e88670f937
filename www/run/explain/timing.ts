// Finds election timeouts with which no leader is elected, or none lasts.

import { exceptions, type Settings, settingValue } from '../../base/engine/settings.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { duration } from './format.ts';
import { phraseOf } from './phrases.ts';

export interface BadTiming {
  /** Whether a leader can last once it is elected. */
  readonly doLeadersLast: boolean;
  /** What is wrong, in one sentence. Failing elections come first, because heartbeats matter only once somebody leads. */
  readonly cause: Phrase;
  /** Why a leader does not last; `null` if it does. */
  readonly whyDeposed: Phrase | null;
}

export function badTiming(settings: Settings): BadTiming | null {
  if (exceptions(settings, 'election-timeout').length > 0) return null;
  const timeout = settingValue(settings, 'election-timeout');
  const latency = settingValue(settings, 'latency');
  const heartbeatUs = settingValue(settings, 'heartbeat');
  const doLeadersLast = timeout.maxUs >= heartbeatUs;
  const whyDeposed = doLeadersLast
    ? null
    : phraseOf('the timeout is shorter than the # between heartbeats', duration(heartbeatUs));
  let cause = whyDeposed;
  if (timeout.maxUs < 2 * latency.minUs) cause = phraseOf('the timeout expires before a vote can come back');
  else if (timeout.maxUs - timeout.minUs < latency.minUs)
    cause = phraseOf('the timeouts are so similar that the votes split');
  else if (!doLeadersLast && (timeout.minUs + timeout.maxUs) / 2 <= 2 * latency.maxUs)
    cause = phraseOf('servers often time out before an election can finish');
  return cause === null ? null : { doLeadersLast, cause, whyDeposed };
}
