// Chooses the steps of a move that are worth stopping at. Playback still tells the others.

import type { SessionView } from '../../../base/engine/engine.ts';
import { refusesAppend } from '../../../diagrams/trace-queries/stop-messages.ts';
import type { NarrationStep, StepKind } from '../../../run/explain/steps.ts';

/** A move has more stops than this only if more of its steps are essential. */
const USUAL_STOPS = 3;

/** An `essential` step is always a stop. A `cause`, and then a `detail`, is one while the move has few. */
type Weight = 'essential' | 'cause' | 'detail' | 'none';

const WEIGHTS: Readonly<Record<StepKind, Weight>> = {
  start: 'essential',
  opening: 'essential',
  caption: 'essential',
  result: 'essential',
  stopped: 'essential',
  elected: 'essential',
  steppedDown: 'essential',
  stalemate: 'essential',
  committed: 'essential',
  violation: 'essential',
  violating: 'essential',
  refused: 'essential',
  timeout: 'cause',
  lost: 'cause',
  written: 'cause',
  gaveUp: 'cause',
  learned: 'cause',
  incident: 'detail',
  requested: 'detail',
  readRequested: 'detail',
  answered: 'detail',
  appended: 'detail',
  votesRequested: 'detail',
  votesGranted: 'detail',
  heartbeats: 'none',
  running: 'none',
  waiting: 'none',
  outcome: 'none',
};

const CAMPAIGNING: readonly StepKind[] = ['timeout', 'refused', 'lost'];

/** These are still stops while one election follows another. */
const NEWS: readonly StepKind[] = ['caption', 'committed', 'violation', 'violating'];

export function weightOf(step: NarrationStep, session: SessionView): Weight {
  const { kind, claims, way } = step;
  const changesCluster = claims.some(
    ({ type }) => type === 'removed' || type === 'process' || type === 'apart',
  );
  const isResultOfRead = way !== undefined;
  return changesCluster || isResultOfRead || refusesAppend(step, session) ? 'essential' : WEIGHTS[kind];
}

/** `all` are the steps of one move, which is made at `moveUs`. */
export function worthStopping(
  all: readonly NarrationStep[],
  moveUs: number,
  session: SessionView,
): NarrationStep[] {
  const steps = withoutEndlessElections(all);
  const weighing = (weight: Weight) => steps.filter((step) => weightOf(step, session) === weight);
  const kept = new Set([...steps.filter(({ atUs }) => atUs === moveUs), ...weighing('essential')]);
  for (const step of [...weighing('cause'), ...weighing('detail')]) {
    const isRepetition = [...kept].some(({ kind }) => kind === step.kind && kind !== 'incident');
    if (kept.size < USUAL_STOPS && !isRepetition) kept.add(step);
  }
  for (const step of campaignsAround(steps, kept)) kept.add(step);
  return steps.filter((step) => kept.has(step) && WEIGHTS[step.kind] !== 'none');
}

/** A stop in the middle of an election needs the rest of it: "S3 starts an election in term 2" cannot be followed by "S4 wins term 3". */
function campaignsAround(steps: readonly NarrationStep[], kept: ReadonlySet<NarrationStep>): NarrationStep[] {
  const needed: NarrationStep[] = [];
  let campaigns: NarrationStep[] = [];
  for (const step of steps) {
    if (CAMPAIGNING.includes(step.kind)) campaigns.push(step);
    if (step.kind === 'elected' && campaigns.some((one) => kept.has(one))) needed.push(...campaigns);
    // A caption tells what has led to it.
    if (step.kind === 'elected' || step.kind === 'caption') campaigns = [];
  }
  return needed;
}

/** If the narration says again and again that elections fail, the leaders in between are no news. */
function withoutEndlessElections(steps: readonly NarrationStep[]): readonly NarrationStep[] {
  const failures = steps.filter(({ kind }) => kind === 'stalemate');
  const [first, , ...later] = failures.filter(({ text }) => text === failures.at(-1)?.text);
  const last = later.at(-1);
  if (!first || !last) return steps;
  return steps.filter(({ atUs, kind }) => atUs <= first.atUs || atUs >= last.atUs || NEWS.includes(kind));
}
