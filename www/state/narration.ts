// Keeps the narration of the run up to date for the stage: its steps, the one at the playhead, the pace at which they are shown, and where an
// embedded stage stops.

import type { SessionView } from '../engine/engine.ts';
import { exceptions, settingValue } from '../engine/settings.ts';
import { mentions } from '../explain/claims.ts';
import { INVITATION, openingSteps, splitAtFirstPicture } from '../explain/opening.ts';
import { outcome } from '../explain/outcome.ts';
import type { ScriptedNarrator as Narrator } from '../explain/scripted-narrator.ts';
import type { Flight, NarrationStep } from '../explain/steps.ts';
import type { Frame } from '../generated/engine.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../scenario/fresh-run.ts';
import type { Action } from './actions.ts';
import { type Pace, paceOf, withPromptEffects } from './pace.ts';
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
}

/**
 * How long the engine may look ahead within one frame of the page, and how many events the narration reads then. The frame that answers
 * a command has other work too.
 */
const BUDGET_MS = 8;
const BUDGET_EVENTS = { answering: 100, playing: 500, paused: 2_500 };
/** The engine looks ahead in slices of this length, so that it simulates little more than the narration reads. */
const SLICE_US = 1_000_000;
/** The narration of a scenario with an end is read this many events ahead of the playhead. */
const AHEAD_EVENTS = 20_000;
/** The narration of a long run begins this many events before the playhead, so that it is as quick to tell as a short one. */
const PAST_EVENTS = 1_000;
/** How many entries at the end of the logs such a narration knows. */
const PAST_ENTRIES = 16;
/** The logs get this much time after the last step to become equal. */
const SETTLING_US = [1_000, 1_000_000] as const;
/** After a step, all servers usually know of its result within this many heartbeats. */
const SETTLING_HEARTBEATS = 2.5;
/** A run that never calms down stands still after this many steps. */
const MOST_STEPS = 12;
/** Where there is nothing more to tell, *Continue* shows this many heartbeats, one each second. */
const HEARTBEATS = 4;
/** A stage that runs on shows a heartbeat this often. A message then takes most of a second, so it can be clicked. */
const HEARTBEAT_S = 3;
/** Such a stage reads ahead by this many heartbeats at once. */
const STRIDE = 10;
/** An endless narration starts afresh after this many events, so that its cost does not grow. */
const LONGEST_EVENTS = 20_000;

interface NarrationOptions {
  readonly playing?: boolean;
  /** The name of the built-in scenario, as long as the user has not changed it. */
  readonly builtIn?: string | null;
  readonly runsOn?: boolean;
  /** The outcome of a crash says what became of the latest write, or suggests one. */
  readonly tellsFailover?: boolean;
  /** Clients are neither mentioned nor drawn. */
  readonly omitsClients?: boolean;
}

export class NarrationBuilder {
  readonly #narrator: () => typeof Narrator | null;
  #branch = -1;
  #text = '';
  #teller: Narrator | null = null;
  /** The steps that have been read, and the outcome if nothing follows them. */
  #steps: readonly NarrationStep[] = [];
  #pace: Pace = [];
  #options: NarrationOptions = {};

  /** `narrator` returns `null` while that code is loading. */
  constructor(narrator: () => typeof Narrator | null) {
    this.#narrator = narrator;
  }

  /** The narration at the playhead. Simulates ahead of it, so that the next steps are known. `text` is the scenario as it runs. */
  build(session: SessionView, frame: Frame, text: string, options: NarrationOptions = {}): NarrationView {
    const { playing, builtIn, runsOn, omitsClients } = options;
    const before = this.#options;
    if (builtIn !== before.builtIn || runsOn !== before.runsOn || omitsClients !== before.omitsClients)
      this.#teller = null;
    this.#options = options;
    const Teller = this.#narrator();
    if (Teller === null) return withoutNarrator(frame, text, options);
    const teller = this.#tellerFor(Teller, session, frame, text);
    const knownUs = teller.knownUs;
    const mode = !playing ? 'paused' : this.#steps.length === 0 ? 'answering' : 'playing';
    const isReading = readAhead(teller, session, frame, BUDGET_EVENTS[mode]);
    if (teller.knownUs > knownUs || this.#steps.length === 0) this.#arrange(teller, frame);
    const next = this.#steps.findIndex((step) => step.atUs > frame.atUs);
    const at = Math.max(0, (next < 0 ? this.#steps.length : next) - 1);
    const steps = this.#steps.map((step, i) => (i === at ? asOfNow(step, frame, teller) : step));
    const failover = options.tellsFailover && steps[at]?.kind === 'outcome' && teller.failoverIn(frame);
    if (failover && steps[at]) steps[at] = { ...steps[at], ...failover };
    if (omitsClients && steps[at]) steps[at] = { ...steps[at], unnamed: ['clients'] };
    if (text === FRESH_RUN && frame.atUs >= FRESH_RUN_US && steps[at])
      steps[at] = { ...steps[at], ...outcome(frame), kind: 'outcome', ...INVITATION };
    const restUs = isEndless(frame) ? nextRest(steps, teller.commandedUs, frame) : null;
    return {
      steps,
      at,
      pace: this.#pace,
      restUs,
      isReading,
      flights: teller.flights,
    };
  }

  /** The teller so far, or a new one if the run has changed or the playhead has left its part of the run. */
  #tellerFor(Teller: typeof Narrator, session: SessionView, frame: Frame, text: string): Narrator {
    const { branch, seq, atUs } = frame;
    const teller = this.#teller;
    const isNear = teller && teller.start.atUs <= atUs && seq < teller.seq + 2 * PAST_EVENTS;
    const isLong = teller && isEndless(frame) && seq > teller.start.seq + LONGEST_EVENTS;
    if (isNear && !isLong && teller instanceof Teller && branch === this.#branch && text === this.#text)
      return teller;
    this.#branch = branch;
    this.#text = text;
    this.#teller = new Teller(session, earlierFrame(session, frame), this.#options.omitsClients);
    this.#teller.readOn(atUs);
    this.#steps = [];
    return this.#teller;
  }

  #arrange(teller: Narrator, frame: Frame): void {
    const { steps, flights, changedUs, commandedUs, knownUs } = teller;
    const last = steps.at(-1);
    const endUs = frame.scenarioEndUs ?? -1;
    const idleSpeed = idleSpeedOf(frame, this.#options);
    const written = openingSteps(this.#options.builtIn ?? '', endUs);
    // Past its end, a narration keeps its last sentence as long as nothing changes.
    if (!last || written || Math.max(changedUs, last.atUs) <= endUs) {
      this.#steps = written ?? steps.map((step) => ({ ...step, untilUs: Math.min(step.untilUs, endUs) }));
      this.#pace = paceOf(
        written ? { steps: splitAtFirstPicture(written), flights: [] } : { steps: this.#steps, flights },
        knownUs >= endUs ? idleSpeed : undefined,
      );
      return;
    }
    // Until it is known what follows, the last step does not hurry on.
    const isCalm = knownUs >= calmUs(teller, frame);
    const [least, most] = SETTLING_US;
    const toldUs = isCalm ? Math.max(last.atUs, commandedUs) : last.atUs;
    // A stage that runs on need not rush through changes that never end, such as the elections of a minority.
    const isRestless = this.#options.runsOn && changedUs - toldUs > most;
    const settlingUs = isRestless ? longest(frame, 'heartbeat') : Math.max(changedUs - toldUs, least);
    const atUs = toldUs + (isCalm ? Math.min(settlingUs, most) : least);
    let told = [...steps.slice(0, -1), { ...last, untilUs: atUs }];
    if (this.#options.runsOn) told = withLulls(told, frame);
    this.#steps = isCalm ? [...told, outcomeAfter(last, atUs, atUs)] : told;
    this.#pace = paceOf({ steps: told, flights }, isCalm ? idleSpeed : undefined);
    if (this.#options.runsOn) this.#pace = withPromptEffects(this.#pace, told);
  }
}

const idleSpeedOf = (frame: Frame, { runsOn }: NarrationOptions): number =>
  longest(frame, 'heartbeat') / 1e6 / (runsOn ? HEARTBEAT_S : 1);

/** Until the narrator has loaded, a written narration plays as usual. Any other run only says how things stand. */
function withoutNarrator(frame: Frame, text: string, options: NarrationOptions): NarrationView {
  const written = openingSteps(options.builtIn ?? '', frame.scenarioEndUs ?? -1);
  const steps = written ?? [
    { ...outcomeAfter(frame, 0, 0), ...outcome(frame), ...(text === FRESH_RUN && INVITATION) },
  ];
  return {
    steps,
    at: steps.findLastIndex(({ atUs }) => atUs <= frame.atUs),
    pace: paceOf({ steps: splitAtFirstPicture(steps), flights: [] }, idleSpeedOf(frame, options)),
    restUs: null,
    isReading: false,
  };
}

const outcomeAfter = ({ seq }: Pick<NarrationStep, 'seq'>, atUs: number, untilUs: number): NarrationStep => ({
  seq: seq + 1,
  atUs,
  untilUs,
  kind: 'outcome',
  text: '',
  aside: null,
  claims: [],
});

/** That a client gives up much later is not worth rushing to. Until then, the stage says how things stand. */
function withLulls(steps: readonly NarrationStep[], frame: Frame): NarrationStep[] {
  const settlingUs = SETTLING_HEARTBEATS * longest(frame, 'heartbeat');
  return steps.flatMap((step, i) => {
    const settledUs = step.atUs + settlingUs;
    if (steps[i + 1]?.kind !== 'gaveUp' || step.untilUs < settledUs + settlingUs) return step;
    return [{ ...step, untilUs: settledUs }, outcomeAfter(step, settledUs, step.untilUs)];
  });
}

/** The step at the playhead, with a sentence that is true there. */
function asOfNow(step: NarrationStep, frame: Frame, { changedUs }: Narrator): NarrationStep {
  const hasExpired = frame.atUs >= (step.expiresUs ?? Infinity);
  if (step.kind === 'outcome' && step.untilUs > step.atUs) return { ...step, ...outcome(frame) }; // a lull
  const asOutcome = () => ({ ...step, explainedIn: undefined, ...outcome(frame, changedUs <= frame.atUs) });
  if (step.kind === 'outcome' || hasExpired) return asOutcome();
  if (!hasEnded(frame) || step.atUs > (frame.scenarioEndUs ?? 0) || frame.ended) return step;
  // A link to this moment would not read back as far as the last sentence.
  const isLongAgo = step.kind !== 'opening' && frame.seq > step.seq + PAST_EVENTS;
  if (isLongAgo && frame.atUs > (frame.scenarioEndUs ?? 0)) return asOutcome();
  // Nothing fades under the last sentence of a narration.
  return {
    ...step,
    claims: [...step.claims, mentions(...[...frame.servers, ...frame.clients].map(({ id }) => id))],
  };
}

/** Whether the playhead is at the scenario's end, or past it. */
export const hasEnded = ({ atUs, scenarioEndUs }: Frame): boolean => atUs >= (scenarioEndUs ?? Infinity);

/** Whether the scenario has no end, or the run has gone past it. */
const isEndless = (frame: Frame): boolean =>
  frame.scenarioEndUs === null || (hasEnded(frame) && !frame.ended);

function nextStride(atUs: number, frame: Frame): number {
  const strideUs = STRIDE * longest(frame, 'heartbeat');
  return Math.ceil(Math.max(atUs, 1) / strideUs) * strideUs;
}

/** Simulates and reads what the stage needs to know, but at most about this many events. Returns whether it needs more. */
function readAhead(teller: Narrator, session: SessionView, frame: Frame, events: number): boolean {
  const { atUs, seq } = frame;
  const scenarioEndUs = isEndless(frame) ? null : frame.scenarioEndUs;
  const lastSeq = teller.seq + events;
  for (;;) {
    // Each new step may have further consequences.
    const wantedUs =
      scenarioEndUs ?? Math.max(calmUs(teller, frame), nextStride(atUs + longest(frame, 'heartbeat'), frame));
    const knowsEnough =
      scenarioEndUs === null
        ? (teller.steps.at(-MOST_STEPS)?.atUs ?? 0) > atUs
        : teller.seq > seq + AHEAD_EVENTS;
    const { knownUs } = teller;
    if (knownUs >= wantedUs || knowsEnough) return false;
    if (teller.seq >= lastSeq) return true;
    const toUs = Math.min(wantedUs, knownUs + SLICE_US);
    teller.readOn(Math.min(toUs, session.lookAhead(toUs, BUDGET_MS)), lastSeq - teller.seq);
    if (teller.knownUs === knownUs) return false; // the history has reached its limit
  }
}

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

/** Nobody waits for a client that tries longer than this. */
const LONGEST_WAIT_US = 10_000_000;

/** If nothing is to be told until this time, no election and no client's timeout is still to come. */
function calmUs({ steps, commandedUs }: Narrator, frame: Frame): number {
  const waitUs = Math.min(longest(frame, 'client-timeout'), LONGEST_WAIT_US);
  return Math.max(steps.at(-1)?.atUs ?? 0, commandedUs) + 2 * longest(frame, 'election-timeout') + waitUs;
}

function nextRest(steps: readonly NarrationStep[], commandedUs: number, frame: Frame): number | null {
  const rests = steps
    .filter(({ atUs }) => atUs >= commandedUs)
    .filter(({ kind }, i) => kind === 'outcome' || (i + 1) % MOST_STEPS === 0);
  const next = rests.find(({ atUs }) => atUs > frame.atUs);
  const last = rests.at(-1);
  if (next || last?.kind !== 'outcome') return next?.atUs ?? null;
  const everyUs = HEARTBEATS * longest(frame, 'heartbeat');
  return frame.atUs + everyUs - ((frame.atUs - last.atUs) % everyUs);
}

/** The frame with which the narration of a long run begins. */
function earlierFrame(session: SessionView, { scenarioEndUs }: Frame): Frame | undefined {
  const [seq, atUs] = [session.seq(), session.atUs()];
  const fromUs = seq > 2 * PAST_EVENTS ? session.events(seq - PAST_EVENTS, 1)[0]?.atUs : undefined;
  if (fromUs === undefined) return undefined;
  // Seeking back over the scenario's end would discard everything after it.
  const earlier = atUs >= (scenarioEndUs ?? Infinity) && !session.isOver() ? session.copy() : session;
  earlier.seek(Math.max(0, fromUs - 1));
  const frame = earlier.frame(0, PAST_ENTRIES, true);
  if (earlier !== session) {
    earlier.free();
    return frame;
  }
  session.seek(atUs);
  while (session.seq() > seq) session.stepBack(); // the playhead was between two moments of one time
  return frame;
}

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
  if (atUs !== null && (playing || prefersStill))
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

/** For a presenter: like {@link nextStep}, but a stop that an author has prepared also pauses the run. */
export function nextSlide(state: State, narration: NarrationView): Action {
  const next = nextStop(narration.steps, narration.at);
  const isPrepared = next?.kind === 'caption' || next?.kind === 'result';
  return isPrepared ? { type: 'stepChosen', atUs: next.atUs, playing: false } : nextStep(state, narration);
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
