// Turns an edit into the plan of a replay: the part of the run that stays as it is, and the moves to adapt after it.
// The author's captions, expectations and `end` describe the unedited run, so no plan keeps them.

import { editScenario, parseScenario, type ScenarioChanges } from '../../base/engine/engine.ts';
import { hasSteps, isMoveByMove, timedSettings } from '../../base/engine/scenario.ts';
import { leaderWait } from '../../base/engine/settings.ts';
import type { Command, Scenario, Setting, TimedCommand } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { isWriteSetting } from '../../run/scenario/direct-write.ts';
import { withoutCommands } from '../../run/scenario/edit-steps.ts';
import { FRESH_RUN_US } from '../../run/scenario/fresh-run.ts';
import { afterSharedPast, type Correspondence } from './adapt.ts';
import { movesToRetry, type RunEdit, type UnplayedMoves } from './edits.ts';
import { isWrite, type Renumbering, renumberingOf } from './renumbering.ts';
import { withReplacedFaults } from './repairs.ts';
import { RULE_OPTIONS, type RuleSet, rulesOf, settingsOf } from './rule-sets.ts';
import { canReplay, movesOf, type RunMove } from './run-moves.ts';
import { statedMove } from './stated-move.ts';
import { commandsFor } from './typed/to-commands.ts';

/** The run that the visitor edits. */
export interface EditedRun {
  readonly text: string;
  readonly scenario: Scenario;
  /** How far they have watched it. */
  readonly seenUs: number;
  readonly unplayed: UnplayedMoves | null;
}

export interface ReplayPlan {
  /** What *Undo* calls the edit. */
  readonly label: string;
  /** The new scenario without `moves`. */
  readonly baseText: string;
  /** The scenario in which `moves` were made. */
  readonly earlierText: string;
  readonly moves: readonly RunMove[];
  /** How much later they are played than in that scenario. */
  readonly delayUs: number;
  readonly correspondence: Correspondence;
  readonly renumbering: Renumbering;
  /** Where the playhead lands. With `afterFork`, it is the time of the fork before `delayUs`, unless `baseText` has one. */
  readonly untilUs: number;
  /** Only with *Move by move* on: the moves that follow `moves` and the fork. */
  readonly afterFork?: readonly RunMove[];
}

/** After this many election timeouts, the outcome of a move is usually complete, even with a split vote. */
const TIMEOUTS_TO_SETTLE = 3;

/** `null` if the edit would change nothing. */
export function planOf(edit: RunEdit, run: EditedRun): ReplayPlan | null {
  if (edit.type === 'startOver') return startingOver(run);
  if (!canReplay(run.scenario)) return null;
  switch (edit.type) {
    case 'leaveOut':
      return leavingOut(edit.atUs, run);
    case 'rules':
      return underRules(edit.rules, run);
    case 'playAgain':
      return run.unplayed && playingAgain(run.unplayed, run);
    case 'size':
    case 'system':
      return null;
  }
}

/** The first moment at which the start is complete. */
export function readyUs(scenario: Scenario): number {
  const lastUs = movesOf(scenario).start.at(-1)?.atUs;
  return lastUs === undefined ? 0 : Math.max(lastUs, FRESH_RUN_US);
}

function startingOver(run: EditedRun): ReplayPlan | null {
  const { start, moves } = movesOf(run.scenario);
  if (moves.length === 0) return null;
  const baseText = edited(run, { script: start });
  return { ...defaultsFor(run), label: 'starting over', baseText, untilUs: readyUs(run.scenario) };
}

function leavingOut(atUs: number, run: EditedRun): ReplayPlan | null {
  const { start, moves } = movesOf(run.scenario);
  const index = moves.findIndex((move) => move.atUs === atUs);
  const left = moves[index]?.commands;
  if (!left) return null;

  // A message that is no longer held needs no delivery.
  const { heldMessages } = afterSharedPast(left);
  const later = without(
    moves.slice(index + 1),
    (one) => one.type === 'handle' && heldMessages.has(one.message),
  );
  // The first write brings the settings that all writes rely on.
  const settings = left.some(isWrite)
    ? left.filter((one) => one.type === 'set' && isWriteSetting(one.setting))
    : [];
  const nextWrite = later.find(({ commands }) => commands.some(isWrite));
  return {
    ...defaultsFor(run),
    label: `leaving out move ${index + 1}`,
    baseText: edited(run, { script: [...start, ...moves.slice(0, index).flatMap(linesOf)] }),
    moves: later.map((move) =>
      move === nextWrite ? { ...move, commands: [...settings, ...move.commands] } : move,
    ),
    correspondence: sharedUntil(atUs, run.scenario),
  };
}

function underRules(rules: RuleSet, run: EditedRun): ReplayPlan | null {
  const { scenario } = run;
  const { start } = movesOf(scenario);
  const differingFrom = (others: RuleSet): RuleSet =>
    RULE_OPTIONS.filter((rule) => rules.includes(rule) !== others.includes(rule));
  // Only what the visitor has switched changes. Asking for the present rules applies those that a move has set from the start.
  let changed = differingFrom(rulesOf(scenario));
  if (changed.length === 0) changed = differingFrom(rulesOf(scenario, start.at(-1)?.atUs ?? 0));
  if (changed.length === 0) return null;

  const added = settingsOf(changed.filter((rule) => rules.includes(rule)));
  // A move that chooses another way to read stays, with or without leases.
  const isSwitched = ({ name, value }: Setting): boolean =>
    settingsOf(changed).some((one) => one.name === name && (name !== 'reads' || one.value === value));
  return underSettings(added, isSwitched, run);
}

/** The settings that are `added` apply from the start, in place of all that are switched. */
export function underSettings(
  added: readonly Setting[],
  isSwitched: (old: Setting) => boolean,
  run: EditedRun,
): ReplayPlan {
  const { scenario } = run;
  const { start, moves } = movesOf(scenario);
  const isSwitch = (command: Command): boolean => command.type === 'set' && isSwitched(command.setting);
  const others = scenario.settings.filter(
    (old) => !isSwitched(old) && !added.some(({ name }) => name === old.name),
  );
  const settings = [...others, ...added];
  const plan = { ...defaultsFor(run), label: 'the change of rules', moves: without(moves, isSwitch) };

  if (hasSteps(scenario)) {
    const text = editScenario(run.text, { settings, ...withoutCommands(scenario, isSwitch) });
    return { ...plan, baseText: editScenario(text, { captions: [], expects: [] }) };
  }
  const last = start.at(-1);
  if (last?.command.type !== 'steer')
    return {
      ...plan,
      baseText: edited(run, { settings, script: start.filter(({ command }) => !isSwitch(command)) }),
    };
  // What steps have resolved into cannot be replayed, so the rules begin where the steps end.
  const removed = new Set(
    timedSettings(scenario).flatMap(({ setting }) => (isSwitched(setting) ? setting.name : [])),
  );
  for (const { name } of added) removed.delete(name);
  const reset = Array.from(removed, (name): Setting => ({ name, value: DEFAULTS[name] }));
  const switches = linesOf({ atUs: last.atUs, commands: [...added, ...reset].map(asCommand) });
  const past = start.slice(0, -1).filter(({ atUs, command }) => atUs < last.atUs || !isSwitch(command));
  return { ...plan, baseText: edited(run, { script: [...past, ...switches, last] }) };
}

function playingAgain(unplayed: UnplayedMoves, run: EditedRun): ReplayPlan | null {
  const moves = movesToRetry(unplayed);
  const [first, last] = [moves[0], moves.at(-1)];
  if (!first || !last) return null;

  const present = movesOf(run.scenario);
  const script = [...present.start, ...present.moves.flatMap(linesOf)];
  const waitUs = settleUs(run.scenario);
  const restingSinceUs = Math.max(script.at(-1)?.atUs ?? 0, unplayed.reason === 'noLeader' ? first.atUs : 0);
  const delayUs = Math.max(0, Math.max(run.seenUs + 1, restingSinceUs + waitUs) - first.atUs);
  const earlier = parseScenario(unplayed.text);
  const known = unplayed.correspondence ?? sharedUntil(first.atUs, earlier);
  let { faults } = known;
  if (unplayed.reason === 'replaced')
    faults = withReplacedFaults(faults, sharedUntil(Infinity, run.scenario).faults);
  const plan: ReplayPlan = {
    label: unplayed.reason === 'replaced' ? 'playing the rest' : 'playing the moves again',
    baseText: isMoveByMove(run.scenario) ? run.text : edited(run, { script }),
    earlierText: withFixedTimes(unplayed.text, earlier),
    moves,
    renumbering: renumberingOf(moves, script),
    delayUs,
    // The run may have been edited since, so no message number is certain.
    correspondence: { ...known, faults, heldMessages: new Set() },
    untilUs: last.atUs + delayUs + waitUs,
  };
  if (isMoveByMove(run.scenario) || !moves.some(needsSteps)) return plan;
  // *Move by move* goes on where it was on in the earlier run.
  const afterFork = moves.filter(({ typed }) => typed);
  const untilUs = (afterFork[0] ?? first).atUs - 1;
  return { ...plan, moves: moves.filter(({ typed }) => !typed), afterFork, untilUs };
}

/** Whether a move decides who gets a message, which its commands alone do not. */
function needsSteps({ typed }: RunMove): boolean {
  if (!typed || typed.steps.every(({ kind }) => kind === 'wait')) return false;
  const move = statedMove(typed);
  return move === null || commandsFor(move) === null;
}

export function defaultsFor({ text, scenario, seenUs }: EditedRun): Omit<ReplayPlan, 'label' | 'baseText'> {
  const { moves } = movesOf(scenario);
  const lastUs = moves.at(-1)?.atUs;
  const settledUs = lastUs === undefined ? readyUs(scenario) : lastUs + settleUs(scenario);
  const hasEnd = scenario.script.at(-1)?.command.type === 'end';
  return {
    earlierText: withFixedTimes(text, scenario),
    moves: [],
    delayUs: 0,
    renumbering: new Map(),
    correspondence: sharedUntil(moves[0]?.atUs ?? 0, scenario),
    untilUs: Math.max(seenUs, hasEnd ? scenario.endUs : settledUs),
  };
}

const settleUs = (scenario: Scenario): number =>
  TIMEOUTS_TO_SETTLE * leaderWait(timedSettings(scenario).map(({ setting }) => setting)).maxUs;

export function sharedUntil(untilUs: number, { settings, script }: Scenario): Correspondence {
  const past = script.filter(({ atUs }) => atUs < untilUs).map(({ command }) => command);
  return afterSharedPast([...settings.map(asCommand), ...past]);
}

/** A move with a range of times is listed at its earliest one, so a replay plays and compares it there. */
function withFixedTimes(text: string, { script, fork }: Scenario): string {
  if (fork || script.every(({ atUs, latestUs }) => atUs === latestUs)) return text;
  return editScenario(text, {
    script: script.map((line) => ({ ...line, latestUs: line.atUs })),
    expects: [],
  });
}

const edited = ({ text }: EditedRun, changes: ScenarioChanges): string =>
  editScenario(text, { ...changes, expects: [], experiment: null });

const without = (moves: readonly RunMove[], isRemoved: (command: Command) => boolean): RunMove[] =>
  moves
    .map(({ atUs, commands }) => ({ atUs, commands: commands.filter((command) => !isRemoved(command)) }))
    .filter(({ commands }) => commands.length > 0);

export const linesOf = ({ atUs, commands }: RunMove): TimedCommand[] =>
  commands.map((command) => ({ atUs, latestUs: atUs, command }));

const asCommand = (setting: Setting): Command => ({ type: 'set', setting });
