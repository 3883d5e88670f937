// The narration as the stage sees it, and the actions that move through it. narration-builder.ts makes it from the run.

import { exceptions, settingValue } from '../../base/engine/settings.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { Frame } from '../../generated/engine.ts';
import type { Caption } from '../../run/explain/caption.ts';
import { narrated } from '../../run/explain/caption.ts';
import { INVITATION, openingSteps, splitAtFirstPicture } from '../../run/explain/opening.ts';
import { named, phraseOf, termOf } from '../../run/explain/phrases.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import type { Flight, NarrationStep } from '../../run/explain/steps.ts';
import { FRESH_RUN } from '../../run/scenario/fresh-run.ts';
import type { Action } from './actions.ts';
import { type Pace, paceOf } from './pace.ts';
import { runsOn } from './running.ts';
import type { State } from './state.ts';

/** What the stage needs to know about the run around the playhead. */
export interface NarrationView {
  readonly steps: readonly NarrationStep[];
  /** The index of the step at the playhead. */
  readonly at: number;
  readonly pace: Pace;
  /** Where a stage that does not run on stops next. `null` before the end of a scenario, and while it is not known. */
  readonly restUs: number | null;
  /** Whether the next frame of the page will know more of the narration. */
  readonly isReading: boolean;
  /** The messages that the steps are about. */
  readonly flights?: readonly Flight[];
  /** Whether the steps are only the author's, so that nothing else may be said. */
  readonly isOwn?: boolean;
  /** Whether the pace holds even if the reader has chosen a speed. */
  readonly isPaceFixed?: boolean;
  /** Only the playground's own stage has stops, and only after the opening. */
  readonly route?: StopRoute;
}

/** The way from stop to stop, which stops/route.ts makes. */
export interface StopRoute {
  /** Whether the stage is paused at a stop. */
  readonly isAtStop: boolean;
  toStop(by: 1 | -1): Action;
  toMove(by: 1 | -1): Action;
  /** The steps of all stops, for the progress dots. `null` if the run is too long for that. */
  all(): NarrationStep[] | null;
}

export interface NarrationOptions {
  readonly playing?: boolean;
  /** The name of the built-in scenario, as long as the user has not changed it. */
  readonly builtIn?: string | null;
  readonly runsOn?: boolean;
  /** The outcome of a write or a crash says what became of the latest write, or suggests one. */
  readonly tellsWrite?: boolean;
  /** Clients are neither mentioned nor drawn. */
  readonly omitsClients?: boolean;
}

/** A stage that runs on shows a heartbeat this often. A message then takes most of a second, so it can be clicked. */
const HEARTBEAT_S = 3;

export const idleSpeedOf = (frame: Frame, { runsOn }: NarrationOptions): number =>
  longest(frame, 'heartbeat') / 1e6 / (runsOn ? HEARTBEAT_S : 1);

/** Until the narrator has loaded, the opening plays as usual. Any other run says at most how things stand. */
export function withoutNarrator(
  frame: Frame,
  text: string,
  options: NarrationOptions,
  outcome: Caption = narrated(leaderClause(frame)),
): NarrationView {
  const written = openingSteps(options.builtIn ?? '', frame.scenarioEndUs ?? -1);
  const steps = written ?? [
    { ...outcomeAfter(frame, 0, 0), ...outcome, ...(text === FRESH_RUN && INVITATION) },
  ];
  return {
    steps,
    at: steps.findLastIndex(({ atUs }) => atUs <= frame.atUs),
    pace: paceOf({ steps: splitAtFirstPicture(steps), flights: [] }, idleSpeedOf(frame, options)),
    restUs: null,
    isReading: false,
  };
}

/** Stands in for the outcome if a visitor interrupts the opening before that code has arrived. */
function leaderClause(frame: Frame): Phrase {
  if (frame.protocol !== 'raft') return phraseOf('# is the coordinator', named('S1'));
  const leader = leaderOf(frame);
  return leader
    ? phraseOf('# is the leader in term #', named(leader.id), termOf(leader.term))
    : phraseOf('there is no leader');
}

export const outcomeAfter = (
  { seq }: Pick<NarrationStep, 'seq'>,
  atUs: number,
  untilUs: number,
): NarrationStep => ({
  seq: seq + 1,
  atUs,
  untilUs,
  kind: 'outcome',
  text: '',
  aside: null,
  claims: [],
});

/** Whether the playhead is at the scenario's end, or past it. */
export const hasEnded = ({ atUs, scenarioEndUs }: Frame): boolean => atUs >= (scenarioEndUs ?? Infinity);

/** The value of a setting in µs. Of a range, the end; of several servers, the longest. */
export const longest = (
  { settings }: Frame,
  name: 'election-timeout' | 'heartbeat' | 'client-timeout',
): number =>
  Math.max(
    ...[settingValue(settings, name), ...exceptions(settings, name).map(({ value }) => value)].map((value) =>
      typeof value === 'number' ? value : value.maxUs,
    ),
  );

/** Whether there is nothing more to tell. */
export const isTold = ({ steps, at }: NarrationView): boolean => steps[at]?.kind === 'outcome';

/** Whether the last step has come: the outcome, or the end of a scenario. */
export const isAtRest = (narration: NarrationView, { scenarioEndUs }: Frame): boolean =>
  isTold(narration) ||
  (scenarioEndUs !== null && !narration.isReading && narration.at === narration.steps.length - 1);

/** Whether the narration has told nothing since this event, apart from the author's captions and the outcome. */
export const isLatest = (seq: number, { steps, at }: NarrationView): boolean =>
  steps
    .slice(0, at + 1)
    .every((step) => step.seq <= seq || step.kind === 'caption' || step.kind === 'outcome');

/** Skipping goes from result to result, because a step that has only just begun shows nothing new. */
export const isStop = ({ kind }: NarrationStep): boolean => kind !== 'running' && kind !== 'waiting';

const nextStop = (steps: readonly NarrationStep[], at: number) => steps.slice(at + 1).find(isStop);

/** Goes on: plays if the run is paused, else skips to the next step. Readers who prefer reduced motion go from step to step. */
export function continueNarration(state: State, { steps, at, restUs }: NarrationView): Action {
  const {
    prefersStill,
    scene: { playing },
  } = state;
  const nextUs = nextStop(steps, at)?.atUs;
  if (playing && runsOn(state))
    return {
      type: 'stepChosen',
      atUs: nextUs ?? Math.max(state.scene.atUs, steps[at]?.untilUs ?? 0),
      playing,
    };
  const atUs = nextUs ?? restUs;
  if (atUs !== null && (playing || prefersStill || atUs === state.scene.atUs))
    return { type: 'stepChosen', atUs, playing: playing && atUs !== restUs };
  return { type: prefersStill ? 'jumpedToEnd' : 'playToggled' };
}

/** Skips to the next step, also while the run is paused. */
export function nextStep(state: State, narration: NarrationView): Action {
  const next = nextStop(narration.steps, narration.at);
  return next && !state.scene.playing
    ? { type: 'stepChosen', atUs: next.atUs, playing: false }
    : continueNarration(state, narration);
}

/** Goes back to the beginning of the step, or to the previous one if the playhead has just reached this one. */
export function rewindNarration({ scene: { playing, atUs } }: State, { steps, at }: NarrationView): Action {
  const [step, before] = [steps[at], steps.slice(0, at).findLast(isStop)];
  const isNew =
    !step ||
    step.kind === 'outcome' ||
    !isStop(step) ||
    atUs >= step.untilUs ||
    atUs - step.atUs <= (step.untilUs - step.atUs) / 4;
  return { type: 'stepChosen', atUs: (isNew ? before : step)?.atUs ?? 0, playing };
}
