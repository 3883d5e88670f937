// Writes a scenario as its difference from a similar one, so that a link can carry two runs: how many lines they share at the start and
// at the end, and the lines between.

import { type Engine, editScenario, parseScenario } from '../../base/engine/engine.ts';

/** The title is left out, because a link may give its run another one. */
function linesOf(engine: Engine, text: string): string[] {
  const link = engine.linkOf(editScenario(text, { title: '' })); // a link does not align its times
  return engine.readLink(link)?.text.split('\n') ?? [];
}

export const differenceOf = (engine: Engine, base: string, other: string): string =>
  lineDifference(linesOf(engine, base), linesOf(engine, other));

export function lineDifference(ours: readonly string[], theirs: readonly string[]): string {
  const most = Math.min(ours.length, theirs.length);
  let [head, tail] = [0, 0];
  while (head < most && ours[head] === theirs[head]) head += 1;
  while (head + tail < most && ours.at(-1 - tail) === theirs.at(-1 - tail)) tail += 1;
  return [`${head}.${tail}`, ...theirs.slice(head, theirs.length - tail)].join('\n');
}

/** `null` if the difference is damaged. */
export function withLineDifference(ours: readonly string[], difference: string): string[] | null {
  const [counts = '', ...between] = difference.split('\n');
  const [isValid, head, tail] = /^(\d+)\.(\d+)$/.exec(counts) ?? [];
  if (!isValid) return null;
  return [...ours.slice(0, Number(head)), ...between, ...ours.slice(ours.length - Number(tail))];
}

/** The other scenario, with the title of `base`. `null` if the difference is damaged. */
export function withDifference(engine: Engine, base: string, difference: string): string | null {
  try {
    const lines = withLineDifference(linesOf(engine, base), difference);
    if (lines === null) return null;
    return editScenario(lines.join('\n'), { title: parseScenario(base).title });
  } catch {
    return null;
  }
}
