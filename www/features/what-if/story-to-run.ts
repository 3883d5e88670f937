// Makes a run from a shared story, so that its recipient can continue it on the stage.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { isWithoutEffect, startUsOf } from '../../base/engine/scenario.ts';
import type { Scenario, TimedCommand, ToldStepFrame } from '../../generated/engine.ts';
import { isServer } from '../../run/explain/format.ts';
import { lineOf, MOVES, type Move, readMove, serverSet } from '../../stage/moves/typed/kinds.ts';
import { saidStops } from '../../stage/state/stops/of-steps.ts';

interface TimedPast {
  readonly script: readonly TimedCommand[];
  readonly forkUs: number;
}

export const isActing = ({ kind }: ToldStepFrame): boolean => kind === 'action' || kind === 'wait';

export const moveLine = (words: readonly string[]): string => ['move', ...words].join(' ');

/** The header of `text`, a past with times or with steps, the fork, and these lines. Throws a refusal. */
export function withPastAndSteps(text: string, past: TimedPast | string[], lines: readonly string[]): string {
  const steps = ['move-by-move', ...lines];
  if (Array.isArray(past)) return editScenario(text, { steps: [...past, ...steps] });
  const timed = editScenario(text, { script: past.script, expects: [] });
  return editScenario(`${timed}@${past.forkUs}us move-by-move`, { steps });
}

/**
 * The story without its captions, which would be false with another size or other rules. If it has no fork, its moves begin after
 * `pastStops` panels.
 */
export function runOfStory(story: string, pastStops: number): string {
  const scenario = parseScenario(story);
  const { fork, steps, script } = scenario;
  const first = fork?.step ?? stepAfter(scenario, pastStops);
  const lines = markedMoves(steps.slice(first));
  if (fork?.isTimed) {
    const past = script.slice(0, fork.pastCommands).filter(({ command }) => !isWithoutEffect(command));
    return withPastAndSteps(story, { script: past, forkUs: fork.atUs }, lines);
  }
  const past = steps.slice(0, first).filter((step) => isActing(step) || step.kind === 'start');
  return withPastAndSteps(
    story,
    past.map(({ text }) => text),
    lines,
  );
}

/** A run whose timers were never held for a move, without its fork. Any other run stays as it is. */
export function withoutIdleFork(run: string): string {
  const { fork, script } = parseScenario(run);
  if (!fork?.isTimed || fork.moves.length > 0) return run;
  return editScenario(run, { script: script.slice(0, fork.pastCommands) });
}

/** When `run` shows this panel of its story. A caption among steps takes time, so after the fork only the steps can be matched. */
export function timeOfPanel(story: Scenario, panel: number, run: Scenario): number {
  const atUs = timeOfStop(story, panel);
  if (story.fork?.isTimed && atUs <= story.fork.atUs) return atUs;
  const played = story.steps.filter((step) => isActing(step) && step.result && step.result.toUs <= atUs);
  const steps = run.steps.filter(isActing);
  if (played.length >= steps.length) return run.endUs;
  return steps[played.length - 1]?.result?.toUs ?? startUsOf(run);
}

function timeOfStop(scenario: Scenario, number: number): number {
  const fromUs = startUsOf(scenario);
  return saidStops(scenario, { fromUs, toUs: scenario.endUs })[number - 1]?.atUs ?? fromUs;
}

function stepAfter(scenario: Scenario, stops: number): number {
  const atUs = timeOfStop(scenario, stops);
  return scenario.steps.findLastIndex(({ result }) => result && result.toUs <= atUs) + 1;
}

/** The steps with a `move` line before each move. *What if…?* writes none: each of its panels is one move, or a fault and a wait. */
function markedMoves(steps: readonly ToldStepFrame[]): string[] {
  const moves: { mark?: string; lines: string[] }[] = [{ lines: [] }];
  for (const step of steps) {
    const { kind, text, resultCaption } = step;
    if (kind === 'move') moves.push({ mark: text, lines: [] });
    else if (resultCaption.length > 0 || (kind === 'wait' && !moves.at(-1)?.mark)) moves.push({ lines: [] });
    if (isActing(step)) moves.at(-1)?.lines.push(text);
  }
  return moves
    .filter(({ lines }) => lines.length > 0)
    .flatMap(({ mark, lines }) => [mark ?? moveLine(moveBehind(lines) ?? []), ...lines]);
}

/** The canonical text leaves out the first client. */
const wordsOf = (line: string): string[] =>
  line.split(/ |(<?->)/).filter((word) => word && word !== 'try' && word !== 'C1');

/** Fills each kind of move with the words of the last step, and keeps one that writes that step again. */
function moveBehind(lines: readonly string[]): Move | undefined {
  const words = wordsOf(lines.at(-1) ?? '');
  const client = words.find((word) => /^C\d$/.test(word));
  const fitting: Move[] = [];
  for (const [kind, { values: types }] of Object.entries(MOVES)) {
    const servers = words.filter(isServer);
    const values = types.map((type) => {
      if (type === 'server') return servers.shift() ?? '';
      if (type === 'servers') return serverSet(servers);
      if (type === 'client') return client ?? 'C1';
      return words[client ? 2 : 1] ?? '';
    });
    const move = readMove([kind, ...values]);
    if (move && wordsOf(lineOf(move)).join() === words.join()) fitting.push(move);
  }
  // `add S4` promotes a learner, unless the steps before it have started that server.
  const isPrepared = lines.length > 1 && !client;
  return fitting.find(([kind]) => Boolean(MOVES[kind].preparation) === isPrepared) ?? fitting[0];
}
