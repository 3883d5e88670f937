// Keeps the narration of the run up to date for the stage: its steps, the one at the playhead, the pace at which they are shown, and where an
// embedded stage stops.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Frame } from '../../generated/engine.ts';
import { mentions } from '../../run/explain/claims.ts';
import { INVITATION, splitAtFirstPicture } from '../../run/explain/opening.ts';
import { outcome, writeOutcome } from '../../run/explain/outcome.ts';
import type { ScriptedNarrator as Narrator } from '../../run/explain/scripted-narrator.ts';
import type { NarrationStep } from '../../run/explain/steps.ts';
import { writtenSteps } from '../../run/explain/written-stories.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../run/scenario/fresh-run.ts';
import {
  hasEnded,
  idleSpeedOf,
  longest,
  type NarrationOptions,
  type NarrationView,
  outcomeAfter,
  withoutNarrator,
} from './narration.ts';
import { type Pace, paceOf, withPromptEffects } from './pace.ts';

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
export const PAST_EVENTS = 1_000;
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
/** A stage that runs on reads ahead by this many heartbeats at once. */
const STRIDE = 10;
/** An endless narration starts afresh after this many events, so that its cost does not grow. */
const LONGEST_EVENTS = 20_000;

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
    if (Teller === null) return withoutNarrator(frame, text, options, outcome(frame));
    const teller = this.#tellerFor(Teller, session, frame, text);
    const knownUs = teller.knownUs;
    const mode = !playing ? 'paused' : this.#steps.length === 0 ? 'answering' : 'playing';
    const isReading = readAhead(teller, session, frame, BUDGET_EVENTS[mode]);
    if (teller.knownUs > knownUs || this.#steps.length === 0) this.#arrange(teller, frame);
    const next = this.#steps.findIndex((step) => step.atUs > frame.atUs);
    const at = Math.max(0, (next < 0 ? this.#steps.length : next) - 1);
    const steps = this.#steps.map((step, i) => (i === at ? asOfNow(step, frame, teller) : step));
    if (options.tellsWrite && steps[at]?.kind === 'outcome') {
      const ofWrite = teller.failoverIn(frame, session) ?? writeOutcome(frame, teller.commandedUs);
      if (ofWrite) steps[at] = { ...steps[at], repeatsAnalysis: false, ...ofWrite };
    }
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
    const written = writtenSteps(this.#options.builtIn ?? '', endUs);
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

/** Playback does not skip ahead to a client's much later timeout. Until then, the stage describes the current state. */
function withLulls(steps: readonly NarrationStep[], frame: Frame): NarrationStep[] {
  const settlingUs = SETTLING_HEARTBEATS * longest(frame, 'heartbeat');
  return steps.flatMap((step, i) => {
    const settledUs = step.atUs + settlingUs;
    if (steps[i + 1]?.kind !== 'gaveUp' || step.untilUs < settledUs + settlingUs) return step;
    return [{ ...step, untilUs: settledUs }, outcomeAfter(step, settledUs, step.untilUs)];
  });
}

/** The step at the playhead, with a sentence that is true there. */
function asOfNow(step: NarrationStep, frame: Frame, { changedUs, start }: Narrator): NarrationStep {
  const hasExpired = frame.atUs >= (step.expiresUs ?? Infinity);
  if (step.kind === 'outcome' && step.untilUs > step.atUs) return { ...step, ...outcome(frame) }; // a lull
  const asOutcome = () => ({
    ...step,
    explainedIn: undefined,
    way: undefined,
    ...outcome(frame, changedUs <= frame.atUs),
  });
  // A narration that begins in the middle of a run first says how things stood then.
  const isResumed = step.kind === 'start' && start.seq > 0;
  if (step.kind === 'outcome' || hasExpired || isResumed) return asOutcome();
  if (!hasEnded(frame) || step.atUs > (frame.scenarioEndUs ?? 0) || frame.ended) return step;
  // A link to this moment would not read back as far as the last sentence.
  const isLongAgo = step.kind !== 'opening' && frame.seq > step.seq + PAST_EVENTS;
  if (isLongAgo && frame.atUs > (frame.scenarioEndUs ?? 0)) return { ...asOutcome(), expiresUs: frame.atUs };
  // Nothing fades under the last sentence of a narration.
  return {
    ...step,
    claims: [...step.claims, mentions(...[...frame.servers, ...frame.clients].map(({ id }) => id))],
  };
}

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

/** Nobody waits for a client that tries longer than this. */
const LONGEST_WAIT_US = 10_000_000;

/** If nothing is to be told until this time, no election and no client's timeout is still to come. */
export function calmUs({ steps, commandedUs }: Narrator, frame: Frame): number {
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

/** The frame with which the narration of a long run begins: so many events before `beforeSeq`. */
export function earlierFrame(
  session: SessionView,
  { scenarioEndUs }: Frame,
  events = PAST_EVENTS,
  beforeSeq = session.seq(),
): Frame | undefined {
  const [seq, atUs] = [session.seq(), session.atUs()];
  const fromUs = beforeSeq > 2 * events ? session.events(beforeSeq - events, 1)[0]?.atUs : undefined;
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
