// A control of the stage gives all of its commands, even a setting that is already in force. The editor would warn about such a line,
// although nobody has typed it.

import { editScenario, openSession, parseScenario } from '../../base/engine/engine.ts';
import { hasSteps, identityOf } from '../../base/engine/scenario.ts';
import { finish, simulate } from '../../base/engine/sliced.ts';
import { warningsOf } from '../../features/figures/state/warnings.ts';
import type { Command, TimedCommand } from '../../generated/engine.ts';
import { YOUR_RUN } from '../../run/scenario/public-title.ts';
import type { State } from '../../stage/state/state.ts';
import { readingOf } from './reading.ts';

/** A longer run is compared only in part. */
const MOST_EVENTS = 200_000;

/** A request that the cluster refuses, such as a transfer, is part of the story. These commands are not, if they have no effect. */
function isDispensable(command: Command): boolean {
  if (command.type === 'procedure') return command.procedure.kind === 'failover';
  return ['set', 'fault', 'timeout', 'plan', 'partition', 'heal', 'stopLoad'].includes(command.type);
}

/** The same run without the lines that the page has written, and that have no effect. */
export function withoutIdleLines(run: string, { preset, written }: State): string {
  const scenario = parseScenario(run);
  const isAuthors = preset === null && !written.opened.title.startsWith(YOUR_RUN);
  const authors = new Set(isAuthors ? written.opened.script.map(identityOf) : []);
  const mayGo = (timed: TimedCommand) => isDispensable(timed.command) && !authors.has(identityOf(timed));
  if (hasSteps(scenario) || !scenario.script.some(mayGo)) return run;

  const warned = new Set(finish(warningsOf(run)).map(({ line }) => line));
  const idle = new Set<number>();
  for (const { line, timed } of readingOf(run).lines)
    if (timed && warned.has(line) && mayGo(timed)) idle.add(line);
  if (idle.size === 0) return run;
  const shorter = editScenario(
    run
      .split('\n')
      .filter((_, at) => !idle.has(at + 1))
      .join('\n'),
    {},
  );
  // Even a setting that keeps its value ends a lease.
  return isSameUntil(scenario.endUs, run, shorter) ? shorter : run;
}

/** Compares the servers' roles and the clients' answers. The fingerprints differ anyway, because a command is an event. */
function isSameUntil(endUs: number, ...texts: [string, string]): boolean {
  const sessions = texts.map((text) => openSession(text));
  try {
    let untilUs = endUs;
    for (const session of sessions) {
      finish(simulate(session, untilUs, () => session.eventCount() > MOST_EVENTS));
      untilUs = Math.min(untilUs, session.lookAhead(untilUs, 0));
    }
    const [one, other] = sessions.map((session) => {
      session.seek(untilUs);
      const { spans, ops } = session.lanes(0, untilUs);
      return identityOf([
        spans.map(({ server, fromUs }) => [server, fromUs]),
        ops.map(({ returnedUs, outcome, value }) => [returnedUs, outcome, value]),
      ]);
    });
    return one === other;
  } finally {
    for (const session of sessions) session.free();
  }
}
