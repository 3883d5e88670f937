// Compares the run on the page with the lesson's own run.

import { editScenario, parseCommands, parseScenario } from '../../../base/engine/engine.ts';
import { identityOf, isWithoutEffect } from '../../../base/engine/scenario.ts';
import type { TimedCommand } from '../../../generated/engine.ts';

/** A lesson compares the same few runs after each move of the playhead: its own, the reader's, and those at the start of its steps. */
const CACHED_RUNS = 16;
const cache = new Map<string, ReadonlyMap<string, number>>();

/** What influences the servers in a scenario, each part with the time from which it does. */
function effectsOf(text: string): ReadonlyMap<string, number> {
  const cached = cache.get(text);
  if (cached) return cached;
  const start = editScenario(text, { title: '', script: [], expects: [] });
  const script = parseScenario(text).script.filter(({ command }) => !isWithoutEffect(command));
  const effects = new Map([[start, 0], ...script.map((timed) => [identityOf(timed), timed.atUs] as const)]);
  if (cache.size >= CACHED_RUNS) cache.clear();
  cache.set(text, effects);
  return effects;
}

/** The time at which the runs of two scenarios begin to differ; infinite if they are the same. */
export function firstDifferenceUs(one: string, other: string): number {
  if (one === other) return Number.POSITIVE_INFINITY;
  const [left, right] = [effectsOf(one), effectsOf(other)];
  const different = [...left, ...right].filter(([part]) => !left.has(part) || !right.has(part));
  return Math.min(Number.POSITIVE_INFINITY, ...different.map(([, atUs]) => atUs));
}

export const hasCommand = (text: string, timed: TimedCommand): boolean =>
  effectsOf(text).has(identityOf(timed));

/** The last command of a scenario that the original lacks. */
export function lastAddedCommand(text: string, original: string): TimedCommand | null {
  const known = effectsOf(original);
  const { script } = parseScenario(text);
  const added = script.findLast((timed) => !isWithoutEffect(timed.command) && !known.has(identityOf(timed)));
  return added ?? null;
}

/** The same scenario with the commands that a lesson has written. The expectations belong to the run without them. */
export function withCommands(text: string, atUs: number, lines: string): string {
  const given = parseCommands(text, lines).map((command) => ({ atUs, latestUs: atUs, command }));
  const script = [...parseScenario(text).script, ...given].sort((a, b) => a.atUs - b.atUs);
  return editScenario(text, { script, expects: [] });
}

/** The same scenario without its commands after a time. It still ends when it did. */
export function withoutFuture(text: string, atUs: number): string {
  const script = parseScenario(text).script.filter((one) => one.atUs <= atUs || one.command.type === 'end');
  return editScenario(text, { script, expects: [] });
}
