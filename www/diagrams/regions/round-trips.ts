// The round trips between regions, as the run has them at the playhead.

import { settingValue } from '../../base/engine/settings.ts';
import type { Frame } from '../../generated/engine.ts';

const isServer = (id: string): boolean => id.startsWith('S');

/** The mean over all links between these members, there and back. `null` if they are all clients, which have no links. */
export function roundTripUs(
  some: readonly string[],
  others: readonly string[],
  { settings }: Pick<Frame, 'settings'>,
): number | null {
  let [sum, count] = [0, 0];
  for (const one of some)
    for (const other of others) {
      if (!isServer(one) && !isServer(other)) continue;
      for (const link of [
        { from: one, to: other },
        { from: other, to: one },
      ]) {
        const { minUs, maxUs } = settingValue(settings, 'latency', link);
        sum += (minUs + maxUs) / 2;
      }
      count += 1;
    }
  return count > 0 ? Math.round(sum / count) : null;
}

/** `0.5 ms`, `12 ms` or `235 ms`. */
export const roundTripText = (us: number): string =>
  `${us < 9950 ? Number((us / 1000).toFixed(1)) : Math.round(us / 1000)}\u00a0ms`;
