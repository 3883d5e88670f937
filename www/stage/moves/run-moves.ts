// A run is a start and a list of moves. A move is the commands of one instant, which is what one click gives. After the fork of
// *Move by move*, it is the steps below one `move` line. All follow from the scenario alone, so a link, an embed and a reload have the same.
//
// A replay plays those moves again after an edit (edits.ts), such as other rules. It usually elects other leaders, so it cannot keep the
// servers' names: "crash S1" would hit a follower. replay.ts therefore plays one move at a time, and adapts each to the cluster as it
// then is (adapt.ts). The result is an ordinary scenario.

import { beginsWithSteps, isWithoutEffect } from '../../base/engine/scenario.ts';
import type { Command, Scenario, TimedCommand, ToldStepFrame } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { withIsolationsAsPartitions } from '../../run/scenario/partition.ts';
import type { Groups } from './sides.ts';

export interface RunMove {
  /** Identifies the move within its run. */
  readonly atUs: number;
  readonly commands: readonly Command[];
  /** The sides of the network just before the move, as far as the text tells. Only `movesOf` gives them. */
  readonly groups?: Groups;
  /** Only after the fork. Then `commands` are what the steps have resolved into. */
  readonly typed?: TypedPart;
}

export interface TypedPart {
  /** The words of the `move` line, which stated-move.ts checks. Empty without such a line. */
  readonly words: readonly string[];
  /** Only those that act. A replay plays these, and so drops a caption that may have become false. */
  readonly steps: readonly ToldStepFrame[];
  /** The text of the move's first `say`. Empty if it has none. */
  readonly caption: string;
  /** When the last step is complete. */
  readonly endUs: number;
}

/** Captions, notes and `end` are in neither part. */
export interface RunMoves {
  readonly start: readonly TimedCommand[];
  readonly moves: readonly RunMove[];
}

/** No election timer fires before this time by default, so an earlier `timeout` only chooses the first leader. */
const SETUP_US = DEFAULTS['election-timeout'].minUs;

const cache = new WeakMap<Scenario, RunMoves>();

/** All moves of a run, including those that are ahead of the playhead. */
export function movesOf(scenario: Scenario): RunMoves {
  let found = cache.get(scenario);
  if (!found) {
    const { fork, script } = scenario;
    const past = script.filter(
      ({ atUs, command }, i) =>
        !isWithoutEffect(command) && (!fork || (fork.isTimed ? i < fork.pastCommands : atUs <= fork.atUs)),
    );
    const length = beginsWithSteps(scenario) ? past.length : startLength(past);
    found = {
      start: past.slice(0, length),
      moves: withGroups([...groupByTime(past.slice(length)), ...typedMoves(scenario)], scenario),
    };
    cache.set(scenario, found);
  }
  return found;
}

function withGroups(moves: readonly RunMove[], scenario: Scenario): RunMove[] {
  const { script } = withIsolationsAsPartitions(scenario);
  let groups: Groups = [];
  let next = 0;
  return moves.map((move) => {
    for (let line = script[next]; line && line.atUs < move.atUs; line = script[++next]) {
      if (line.command.type === 'partition') groups = line.command.groups;
      if (line.command.type === 'heal') groups = [];
    }
    return { ...move, groups };
  });
}

function typedMoves({ fork, steps: all, script }: Scenario): RunMove[] {
  const moves: RunMove[] = [];
  let next = 0;
  for (const { words, firstStep, endStep, fromUs, toUs } of fork?.moves ?? []) {
    const steps = all.slice(firstStep, endStep).filter(({ kind }) => kind === 'action' || kind === 'wait');
    if (fromUs === null || toUs === null || steps.length === 0) continue;
    const commands: Command[] = [];
    let caption = '';
    for (let line = script[next]; line && line.atUs <= toUs; line = script[++next]) {
      const { atUs, command } = line;
      if (atUs < fromUs || command.type === 'steer') continue;
      if (command.type === 'say' && !command.condition) caption ||= command.text;
      if (!isWithoutEffect(command)) commands.push(command);
    }
    moves.push({ atUs: fromUs, commands, typed: { words, steps, caption, endUs: toUs } });
  }
  return moves;
}

/** The start, as if it were moves. Steps drop and deliver messages to get their result, but nobody has asked for those commands. */
export function startMovesOf(scenario: Scenario): RunMove[] {
  const { start } = movesOf(scenario);
  const first = start.findIndex(({ command }) => command.type === 'steer');
  const isSteering = ({ command: { type } }: TimedCommand, i: number): boolean =>
    first >= 0 && i >= first && ['steer', 'handle', 'plan'].includes(type);
  return groupByTime(start.filter((line, i) => !isSteering(line, i)));
}

/** Replays rely on the roles and the settings of the built-in Raft. */
export const canReplay = ({ protocol, program }: Scenario): boolean =>
  protocol === 'raft' && program === null;

export function groupByTime(script: readonly TimedCommand[]): RunMove[] {
  const moves: { atUs: number; commands: Command[] }[] = [];
  for (const { atUs, command } of script) {
    const last = moves.at(-1);
    if (last?.atUs === atUs) last.commands.push(command);
    else moves.push({ atUs, commands: [command] });
  }
  return moves;
}

/** How many commands set the cluster up. */
function startLength(script: readonly TimedCommand[]): number {
  // Steps resolve into commands that fit only the run for which they were made, so those are no moves.
  const steered = script.findLastIndex(({ command }) => command.type === 'steer') + 1;
  if (steered > 0) return steered;

  const atZero = script.filter(({ atUs }) => atUs === 0);
  const [next, afterNext] = script.slice(atZero.length);
  if (!next || next.atUs >= SETUP_US || next.atUs === afterNext?.atUs) return atZero.length;
  const { command } = next;
  const hasElection = atZero.some((line) => line.command.type === 'timeout');
  const isWrite = command.type === 'operation' && command.operation.type === 'Put';
  const isSetup = hasElection ? isWrite : command.type === 'timeout';
  return atZero.length + (isSetup ? 1 : 0);
}
