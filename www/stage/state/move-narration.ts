// Arranges the narration of a stage that is played move by move. After the fork, each move has two sentences: its label while it plays,
// and then the result of its step. A move takes a second or two, whatever its simulated length.

import type { WhatIfLabel } from '../../base/translations/what-if.ts';
import type { Scenario, ScenarioFork } from '../../generated/engine.ts';
import { resultCaption } from '../../run/explain/caption.ts';
import { isReported, resultSentence } from '../../run/explain/steps/results.ts';
import type { Flight, NarrationStep } from '../../run/explain/steps.ts';
import { movesOf } from '../moves/run-moves.ts';
import { captionClause, statedMove } from '../moves/stated-move.ts';
import { clauseOf } from '../moves/typed/kinds.ts';
import type { NarrationView } from './narration.ts';
import { type Pace, partsOf } from './pace.ts';

/** In seconds: how long a message takes to cross, all the time without messages, a whole move, and a result that another move follows. */
const MOVE_S = { crossing: 0.4, idle: 0.8, longest: 2, result: 1.2 };

const AT_FORK = resultCaption({
  clauses: [['time waits for your move' satisfies WhatIfLabel, []]],
  asides: [['no election timer fires until you let it run' satisfies WhatIfLabel, []]],
});

type Told = Omit<NarrationStep, 'seq' | 'untilUs' | 'claims'>;

/** By the pace of the automatic narration, which is a new array whenever more of the run has been read. */
const arranged = new WeakMap<Pace, Pick<NarrationView, 'steps' | 'pace'>>();

export function withMoves(automatic: NarrationView, scenario: Scenario, atUs: number): NarrationView {
  const { fork, endUs } = scenario;
  if (!fork) return automatic;
  const own = arranged.get(automatic.pace) ?? arrange(automatic, scenario, fork);
  arranged.set(automatic.pace, own);
  const steps = [...automatic.steps.filter((step) => step.atUs < fork.atUs), ...own.steps];
  const at = steps.findLastIndex((step) => step.atUs <= atUs);
  return { ...automatic, steps, at: Math.max(0, at), pace: own.pace, restUs: endUs, isPaceFixed: true };
}

function arrange(
  automatic: NarrationView,
  scenario: Scenario,
  fork: ScenarioFork,
): Pick<NarrationView, 'steps' | 'pace'> {
  const sentences = sentencesOf(scenario, fork);
  const steps: NarrationStep[] = [];
  const pace = automatic.pace.filter(({ fromUs }) => fromUs < fork.atUs);
  let read = 0;
  for (const [i, told] of sentences.entries()) {
    while ((automatic.steps[read + 1]?.atUs ?? Infinity) <= told.atUs) read += 1;
    const untilUs = sentences[i + 1]?.atUs ?? told.atUs;
    const step = { ...told, seq: automatic.steps[read]?.seq ?? 0, untilUs, claims: [], isSteered: true };
    steps.push(step);
    pace.push(...paceOfStep(step, automatic.flights ?? []));
  }
  return { steps, pace };
}

function sentencesOf(scenario: Scenario, fork: ScenarioFork): Told[] {
  const sentences: Told[] = [{ ...AT_FORK, kind: 'outcome', atUs: fork.atUs }];
  for (const { atUs, typed } of movesOf(scenario).moves) {
    // The earlier steps of a move only prepare its last one.
    const last = typed?.steps.findLast(({ result }) => isReported(result));
    if (!typed || !last?.result) continue;
    const move = statedMove(typed);
    let label = resultCaption({ clauses: move ? [clauseOf(move)] : [], asides: [] });
    if (typed.caption) label = resultCaption({ clauses: [captionClause(typed.caption)], asides: [] });
    if (atUs < last.result.toUs) sentences.push({ ...label, kind: 'running', atUs });
    sentences.push(resultSentence(last.text, last.result));
  }
  return sentences;
}

function paceOfStep(step: NarrationStep, flights: readonly Flight[]): Pace {
  const { atUs, untilUs, kind } = step;
  const lengthUs = untilUs - atUs;
  if (lengthUs === 0) return [{ fromUs: atUs, speed: 1 }];
  if (kind !== 'running') return [{ fromUs: atUs, speed: lengthUs / 1e6 / MOVE_S.result }];

  const own = flights.filter(({ sentUs, arrivesUs }) => sentUs < untilUs && arrivesUs > atUs);
  const parts = partsOf(step, own).map(({ fromUs, us, speed }) => ({
    fromUs,
    us,
    seconds: speed === null ? (us / lengthUs) * MOVE_S.idle : (us / 1e6 / speed) * MOVE_S.crossing,
  }));
  const haste = Math.max(1, parts.reduce((sum, { seconds }) => sum + seconds, 0) / MOVE_S.longest);
  return parts.map(({ fromUs, us, seconds }) => ({ fromUs, speed: (us / 1e6 / seconds) * haste }));
}
