// The history of a run that has opened from a link: the link's variations, and an *Undo* for its moves.

import { commandText, editScenario, isRefusal } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import type { Command, Scenario, ScenarioFork } from '../../generated/engine.ts';
import { catalogNameOf } from '../../run/scenario/catalog.ts';
import { readVariations } from '../../run/scenario/linked-variations.ts';
import { hasSameHeader, readersCommands } from '../../run/scenario/readers-start.ts';
import { groupByTime } from '../moves/run-moves.ts';
import { problem } from '../state/actions.ts';
import { withOthers, withText } from '../state/history/changes.ts';
import {
  type Change,
  type HistoryStep,
  MOST_STEPS,
  MOST_VARIATIONS,
  newVariation,
  type RunHistory,
  type Variation,
} from '../state/history/history.ts';
import { readScenarios, scenarioOf } from '../state/history/scenarios.ts';
import { roleInTalk } from '../state/history/talk.ts';
import { NO_MOVE_NOTES } from '../state/move-notes.ts';
import type { ScenarioText } from '../state/scenario-text.ts';
import { branchName, UNDO_SWITCHING_ON } from '../state/state.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

/** Gives the run the variations of a link's field `others`, in place of those that it has. Damaged ones are left out, with a notice. */
export function* addLinkedVariations(field: string, talk: string, store: Store, run: Run): Sliced {
  const { variations, isWhole } = readVariations(run.text, field);
  const valid: Variation[] = [];
  const ownId = store.state.history.present.current.id;
  for (const { text, name, order } of variations.slice(0, MOST_VARIATIONS)) {
    try {
      yield* readScenarios([text]);
      if (scenarioOf(text).program !== run.scenario.program) continue; // it would need another download
      valid.push({
        ...newVariation(ownId + order, editScenario(text, {})),
        name: branchName(name ?? ''),
        inTalk: roleInTalk(order, talk),
      });
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
    }
  }
  run.recorder.amend((present) => {
    const current = { ...present.current, inTalk: roleInTalk(0, talk) };
    return withOthers({ ...present, current, others: [] }, valid);
  });
  if (!isWhole || valid.length < Math.min(variations.length, MOST_VARIATIONS))
    store.apply(problem({ type: 'variationsDamaged' }));
}

/** The run before a change. */
interface EarlierText {
  readonly change: Change;
  readonly text: string;
  readonly atUs: number;
}

/** Lets *Undo* take back the typed moves, and the commands that the scenario did not have when it was opened as `origin`. */
export function withEarlierSteps(history: RunHistory, origin: ScenarioText): RunHistory {
  const { present } = history;
  const steps: HistoryStep[] = [];
  for (const { change, text, atUs } of earlierTexts(present.current.text, origin)) {
    const preset = text === origin.canonicalAtOpening ? catalogNameOf(origin.text) : null;
    const version = {
      ...withText(present, text, NO_MOVE_NOTES),
      atUs,
      origin: { ...present.origin, preset },
    };
    if (steps.unshift({ change, version }) === MOST_STEPS) break;
  }
  return { ...history, undo: [...history.undo, ...steps].slice(-MOST_STEPS) };
}

/** The latest comes first. */
function* earlierTexts(text: string, origin: ScenarioText): Generator<EarlierText> {
  const run = scenarioOf(text);
  const { fork } = run;
  if (!fork) {
    yield* beforeCommands(text, origin);
    return;
  }
  yield* beforeTypedMoves(text, run, fork);
  if (isMoveByMove(origin.opened)) return;
  const steps = run.steps.slice(0, fork.step).map((step) => step.text);
  const past = editScenario(
    text,
    steps.length > 0 ? { steps } : { script: run.script.slice(0, fork.pastCommands) },
  );
  yield { change: UNDO_SWITCHING_ON, text: past, atUs: fork.atUs };
  yield* beforeCommands(past, origin);
}

/** Cuts the text, because the engine would play the steps again for each move. */
function* beforeTypedMoves(text: string, { steps }: Scenario, fork: ScenarioFork): Generator<EarlierText> {
  const { statements } = outlineOf(text);
  const forkAt = statements.findIndex(({ keyword }) => keyword === 'move-by-move');
  for (let i = fork.moves.length - 1; i >= 0; i--) {
    const previous = fork.moves[i - 1];
    const firstStep = previous?.endStep ?? fork.step + 1;
    const from = statements[forkAt + firstStep - fork.step]?.from;
    const change: Change = {
      kind: 'command',
      label: steps[firstStep]?.text ?? '',
      moveUs: fork.moves[i]?.fromUs ?? 0,
    };
    yield { change, text: text.slice(0, from), atUs: previous?.toUs ?? fork.atUs };
  }
}

/** The engine adds these to a command, to end the author's captions and steps. */
const isEnding = (command: Command): boolean =>
  command.type === 'steer' || ((command.type === 'say' || command.type === 'note') && command.text === '');

/** Commands of the same time come from one click, so they are undone together. */
function* beforeCommands(text: string, origin: ScenarioText): Generator<EarlierText> {
  const run = scenarioOf(text);
  const added = new Set(readersCommands(run, origin.opened));
  const moves = groupByTime([...added].filter(({ command }) => !isEnding(command)));
  // What typed moves have resolved into is a fixed start, and a part of it would leave the timers held.
  const steeredUs = run.script.findLast(({ command }) => command.type === 'steer')?.atUs ?? 0;
  let { script } = run;
  for (const move of moves.toReversed()) {
    const { atUs, commands } = move;
    if (atUs === 0 || atUs < steeredUs) return; // no click gives a command at time 0
    script = script.filter((line) => line.atUs !== atUs || line.command.type === 'steer' || !added.has(line));
    // The text as it was opened also has the author's steps and captions, which the first command has removed.
    const isFirst = move === moves[0] && hasSameHeader(run, origin.opened);
    yield {
      change: { kind: 'command', label: commands.map(commandText).join('; '), moveUs: atUs },
      text: isFirst ? origin.canonicalAtOpening : editScenario(text, { script }),
      atUs: atUs - 1,
    };
  }
}
