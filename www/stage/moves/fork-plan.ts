// The plan of a replay with *Move by move* on. The past before the fork is edited like any other run, and the typed moves follow it.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { withForkMoves, writtenMoves } from '../../base/engine/fork.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import type { ScenarioFork, Setting } from '../../generated/engine.ts';
import { isWriteSetting } from '../../run/scenario/direct-write.ts';
import { FRESH_RUN } from '../../run/scenario/fresh-run.ts';
import { systemPresets } from '../../run/scenario/system-presets.ts';
import { afterSharedPast } from './adapt.ts';
import type { RunEdit } from './edits.ts';
import { isServerId, renamed } from './names.ts';
import { defaultsFor, type EditedRun, planOf, type ReplayPlan, sharedUntil, underSettings } from './plan.ts';
import { movesOf } from './run-moves.ts';

/** `null` if the edit would change nothing. */
export function planWithFork(edit: RunEdit, run: EditedRun, fork: ScenarioFork): ReplayPlan | null {
  const { moves } = movesOf(run.scenario);
  const typed = moves.filter((move) => move.typed);
  const thenTyped = (plan: ReplayPlan | null): ReplayPlan | null =>
    plan && { ...plan, earlierText: run.text, untilUs: fork.atUs, afterFork: typed };

  switch (edit.type) {
    case 'startOver': {
      if (moves.length === 0) return null;
      const plan = planOf(edit, pastOf(run, fork)) ?? keepingUntil(0, run, fork);
      return { ...plan, label: 'starting over', afterFork: [] };
    }
    case 'leaveOut': {
      const index = moves.findIndex(({ atUs }) => atUs === edit.atUs);
      if (!moves[index]?.typed) return thenTyped(planOf(edit, pastOf(run, fork)));
      const label = `leaving out move ${index + 1}`;
      return { ...keepingUntil(edit.atUs, run, fork), label, afterFork: moves.slice(index + 1) };
    }
    case 'playAgain': {
      const plan = planOf(edit, run);
      return plan && { ...plan, moves: [], afterFork: plan.moves };
    }
    case 'rules':
      return thenTyped(planOf(edit, pastOf(run, fork)));
    case 'size':
      return edit.servers === run.scenario.servers
        ? null
        : thenTyped(resized(edit.servers, pastOf(run, fork)));
    case 'system': {
      // A system has another time scale, in which the times of the past mean nothing. So its moves become typed moves too.
      const plan = likeSystem(edit.id, pastOf(run, fork));
      const untilUs = Math.min(fork.atUs, (plan.moves[0]?.atUs ?? Infinity) - 1);
      return { ...plan, earlierText: run.text, untilUs, moves: [], afterFork: [...plan.moves, ...typed] };
    }
  }
}

/** A past of steps keeps its fork, which follows those steps whenever they end. */
function pastOf({ text: whole, scenario }: EditedRun, fork: ScenarioFork): EditedRun {
  const text = fork.isTimed
    ? editScenario(whole, { script: scenario.script.slice(0, fork.pastCommands) })
    : withForkMoves(whole, scenario, []);
  return { text, scenario: parseScenario(text), seenUs: fork.atUs, unplayed: null };
}

function keepingUntil(atUs: number, run: EditedRun, fork: ScenarioFork): Omit<ReplayPlan, 'label'> {
  const { text, scenario } = run;
  const kept = writtenMoves(scenario).filter((_, i) => (fork.moves[i]?.fromUs ?? Infinity) < atUs);
  return {
    ...defaultsFor(run),
    baseText: withForkMoves(text, scenario, kept),
    correspondence: sharedUntil(atUs, scenario),
  };
}

function resized(servers: number, past: EditedRun): ReplayPlan {
  const { start, moves } = movesOf(past.scenario);
  const plan = {
    ...defaultsFor(past),
    label: 'the change of size',
    moves,
    correspondence: afterSharedPast([]),
  };
  if (isMoveByMove(past.scenario))
    return { ...plan, baseText: editScenario(past.text, { servers, captions: [], expects: [] }) };
  // A fixed start fits only the cluster for which it was made.
  const isFixed = start.at(-1)?.command.type === 'steer';
  // If the first leader no longer exists, S1 takes its part. The engine removes other lines that name a missing server.
  const fitted = (name: string): string =>
    isServerId(name) && Number(name.slice(1)) > servers ? 'S1' : name;
  const script = (isFixed ? parseScenario(FRESH_RUN).script : start).map((line) =>
    ['timeout', 'operation'].includes(line.command.type)
      ? { ...line, command: renamed(line.command, fitted) }
      : line,
  );
  // A title such as “Your run: five servers” would be wrong.
  return { ...plan, baseText: editScenario(past.text, { title: '', servers, script }) };
}

/** What only other systems set returns to its default. */
function likeSystem(id: string | null, past: EditedRun): ReplayPlan {
  const added = systemPresets().find((system) => system.id === id)?.settings ?? [];
  const names = new Set(systemPresets().flatMap(({ settings }) => settings.map(({ name }) => name)));
  const isReplaced = (setting: Setting): boolean => names.has(setting.name) && !isWriteSetting(setting);
  return underSettings(added, isReplaced, past);
}
