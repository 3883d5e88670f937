// The lines that the editor offers for a scenario whose regions are known cities.

import { roundTripMs } from '../../diagrams/regions/cities.ts';
import { latencyLine, pairsOf } from '../../features/regions/layout-text.ts';

/** A `set latency` line for each pair of cities that the text has none for. */
export function missingLatencies(text: string): string[] {
  const regions = Array.from(text.matchAll(/^\s*region\s+(\S+)/gm), ([, name = '']) => name);
  const given = Array.from(text.matchAll(/^\s*set\s+latency\s+(\S+?)<?->(\S+)/gm), (line) => line.slice(1));
  const lines: string[] = [];
  for (const [one, other] of pairsOf(regions)) {
    const ms = roundTripMs(one, other);
    if (ms !== undefined && !given.some((ends) => ends.includes(one) && ends.includes(other)))
      lines.push(latencyLine(one, other, 1000 * ms));
  }
  return lines;
}
