// Decides whether a figure needs logs and clients that its author has not asked for.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasCommand, hasSteps } from '../../../base/engine/scenario.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import { namesOf } from '../../../diagrams/annotations/targets.ts';
import type { Scenario, ToldStepFrame } from '../../../generated/engine.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { type CaptionTopic, isAbout } from '../../../run/explain/topics.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { frameAt } from '../../../stage/state/frames.ts';

/** Whether a step's line or its result is about this. An aside is too incidental to add to the picture. */
function mentions(topic: CaptionTopic, { text, result }: ToldStepFrame): boolean {
  const clauses = result?.phrases[0] ?? [];
  return isAbout(topic, { text }) || isAbout(topic, { text, phrases: { clauses, asides: [] } });
}

/** Whether a step, or a caption of the timed run before the steps, is about this. */
function speaksOf(topic: CaptionTopic, { steps, script, fork }: Scenario): boolean {
  for (const { command } of script.slice(0, fork?.pastCommands ?? 0))
    if (command.type === 'say' && isAbout(topic, command)) return true;
  return steps.some((step) => mentions(topic, step));
}

/** Whether any server has an entry after any step. A new leader's lone no-op counts only if the story speaks of logs. */
export function* hasEntries(sessions: readonly SessionView[]): Sliced<boolean> {
  for (const session of sessions) {
    const scenario = session.scenario();
    const isAboutLogs = speaksOf('logs', scenario);
    for (const { result } of scenario.steps.toReversed()) {
      if (!result) continue;
      const { servers } = yield* frameAt(session, result.toUs, null);
      const count = servers.reduce((sum, { lastIndex }) => sum + lastIndex, 0);
      const isLoneNoOp = count === 1 && servers.some(({ log }) => log[0]?.kind === 'noop');
      if (count > 0 && (isAboutLogs || !isLoneNoOp)) return true;
    }
  }
  return false;
}

/** Every write has a client, but steps need not mention it. Only a client shows the answer to a read. */
export function isAboutClients(
  { names, buttons, isPlayable, caption, goal }: Scene,
  scenario: Scenario,
): boolean {
  if (!hasSteps(scenario) || scenario.clients > 1 || buttons?.length || isPlayable || goal) return true;
  return (
    speaksOf('clients', scenario) ||
    [...Object.keys(names ?? {}), caption ?? ''].some((text) => isAbout('clients', { text })) ||
    hasCommand(scenario, (command) => 'operation' in command && isRead(command.operation)) ||
    hasCommand(
      scenario,
      (command) => command.type === 'note' && namesOf(command.target).some((id) => id.startsWith('C')),
    )
  );
}
