// Keeps the story of the run up to date for the stage: its steps, the one at the playhead, the pace at which they are shown, and where the
// stage stands still.

import type { Session } from '../engine/engine.ts';
import { exceptions, settingValue } from '../engine/settings.ts';
import { openingSteps } from '../explain/opening.ts';
import { outcome } from '../explain/outcome.ts';
import { type Flight, type StoryStep, StoryTeller } from '../explain/steps.ts';
import type { Frame } from '../generated/engine.ts';
import type { Action } from './actions.ts';
import { type Pace, paceOf } from './pace.ts';
import type { State } from './state.ts';

/** What the stage needs to know about the run around the playhead. */
export interface StoryView {
  readonly steps: readonly StoryStep[];
  /** The index of the step at the playhead. */
  readonly at: number;
  readonly pace: Pace;
  /** When the stage stands still next. `null` if the scenario has an end, and while it is not known. */
  readonly restUs: number | null;
  /** Whether the next frame of the page will know more of the story. */
  readonly isReading: boolean;
  /** The messages that the steps are about. */
  readonly flights?: readonly Flight[];
  /** Whether the steps are only the author's, so that nothing else may be said. */
  readonly isOwn?: boolean;
}

/**
 * How long the engine may look ahead within one frame of the page, and how many events the story reads then. The frame that answers
 * a command has other work too.
 */
const BUDGET_MS = 8;
const BUDGET_EVENTS = { answering: 100, playing: 500, paused: 2_500 };
/** The engine looks ahead in slices of this length, so that it simulates little more than the story reads. */
const SLICE_US = 1_000_000;
/** The story of a scenario with an end is read this many events ahead of the playhead. */
const AHEAD_EVENTS = 20_000;
/** The story of a long run begins this many events before the playhead, so that it is as quick to tell as a short one. */
const PAST_EVENTS = 1_000;
/** How many entries at the end of the logs such a story knows. */
const PAST_ENTRIES = 16;
/** The logs get this much time after the last step to become equal. */
const SETTLING_US = [1_000, 1_000_000] as const;
/** A run that never calms down stands still after this many steps. */
const MOST_STEPS = 12;
/** Where there is nothing more to tell, *Continue* shows this many heartbeats, one each second. */
const HEARTBEATS = 4;

export class StoryBuilder {
  #branch = -1;
  #text = '';
  #teller: StoryTeller | null = null;
  /** The steps that have been read, and the outcome if nothing follows them. */
  #steps: readonly StoryStep[] = [];
  #pace: Pace = [];
  #isOpening = false;

  /** The story at the playhead. Simulates ahead of it, so that the next steps are known. `text` is the scenario as it runs. */
  build(
    session: Session,
    frame: Frame,
    text: string,
    { playing = false, isOpening = false } = {},
  ): StoryView {
    if (isOpening !== this.#isOpening) this.#teller = null;
    this.#isOpening = isOpening;
    const teller = this.#tellerFor(session, frame, text);
    const knownUs = teller.knownUs;
    const mode = !playing ? 'paused' : this.#steps.length === 0 ? 'answering' : 'playing';
    const isReading = readAhead(teller, session, frame, BUDGET_EVENTS[mode]);
    if (teller.knownUs > knownUs || this.#steps.length === 0) this.#arrange(teller, frame);
    const next = this.#steps.findIndex((step) => step.atUs > frame.atUs);
    const at = Math.max(0, (next < 0 ? this.#steps.length : next) - 1);
    const steps = this.#steps.map((step, i) =>
      i === at && (step.kind === 'outcome' || isOvertaken(step, frame))
        ? { ...step, ...outcome(frame) }
        : step,
    );
    const restUs = frame.scenarioEndUs === null ? nextRest(steps, teller.commandedUs, frame) : null;
    return { steps, at, pace: this.#pace, restUs, isReading, flights: teller.flights };
  }

  /** The teller so far, or a new one if the run has changed or the playhead has left its part of the run. */
  #tellerFor(session: Session, { branch, seq, atUs }: Frame, text: string): StoryTeller {
    const teller = this.#teller;
    const isNear = teller && (teller.steps[0]?.atUs ?? 0) <= atUs && seq < teller.seq + 2 * PAST_EVENTS;
    if (isNear && branch === this.#branch && text === this.#text) return teller;
    this.#branch = branch;
    this.#text = text;
    this.#teller = new StoryTeller(session, earlierFrame(session));
    this.#teller.readOn(atUs);
    this.#steps = [];
    return this.#teller;
  }

  #arrange(teller: StoryTeller, frame: Frame): void {
    const { steps, flights, changedUs, commandedUs, knownUs } = teller;
    const last = steps.at(-1);
    if (!last || frame.scenarioEndUs !== null) {
      this.#steps = this.#isOpening ? openingSteps(frame.scenarioEndUs ?? 0) : [...steps];
      this.#pace = paceOf({ steps: this.#steps, flights });
      return;
    }
    // Until it is known what follows, the last step does not hurry on.
    const isCalm = knownUs >= calmUs(teller, frame);
    const [least, most] = SETTLING_US;
    const toldUs = isCalm ? Math.max(last.atUs, commandedUs) : last.atUs;
    const atUs = toldUs + (isCalm ? Math.min(Math.max(changedUs - toldUs, least), most) : least);
    const told = [...steps.slice(0, -1), { ...last, untilUs: atUs }];
    const end: StoryStep = {
      seq: last.seq + 1,
      atUs,
      untilUs: atUs,
      kind: 'outcome',
      text: '',
      aside: null,
      claims: [],
    };
    this.#steps = isCalm ? [...told, end] : told;
    this.#pace = paceOf({ steps: told, flights }, isCalm ? longest(frame, 'heartbeat') / 1e6 : undefined);
  }
}

/** Whether the picture has left the term that a step names, because the story does not tell every election. */
const isOvertaken = ({ claims }: StoryStep, { servers }: Frame): boolean =>
  claims.some(
    (claim) =>
      claim.type === 'term' && servers.some(({ id, term }) => claim.names.includes(id) && term > claim.term),
  );

/** Simulates and reads what the stage needs to know, but at most about this many events. Returns whether it needs more. */
function readAhead(teller: StoryTeller, session: Session, frame: Frame, events: number): boolean {
  const { atUs, seq, scenarioEndUs } = frame;
  const lastSeq = teller.seq + events;
  for (;;) {
    // Each new step may have further consequences.
    const wantedUs = scenarioEndUs ?? Math.max(calmUs(teller, frame), atUs + 1);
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
function calmUs({ steps, commandedUs }: StoryTeller, frame: Frame): number {
  const waitUs = Math.min(longest(frame, 'client-timeout'), LONGEST_WAIT_US);
  return Math.max(steps.at(-1)?.atUs ?? 0, commandedUs) + 2 * longest(frame, 'election-timeout') + waitUs;
}

function nextRest(steps: readonly StoryStep[], commandedUs: number, frame: Frame): number | null {
  const rests = steps
    .filter(({ atUs }) => atUs >= commandedUs)
    .filter(({ kind }, i) => kind === 'outcome' || (i + 1) % MOST_STEPS === 0);
  const next = rests.find(({ atUs }) => atUs > frame.atUs);
  const last = rests.at(-1);
  if (next || last?.kind !== 'outcome') return next?.atUs ?? null;
  const everyUs = HEARTBEATS * longest(frame, 'heartbeat');
  return frame.atUs + everyUs - ((frame.atUs - last.atUs) % everyUs);
}

/** The frame with which the story of a long run begins. */
function earlierFrame(session: Session): Frame | undefined {
  const [seq, atUs] = [session.seq(), session.atUs()];
  const fromUs = seq > 2 * PAST_EVENTS ? session.events(seq - PAST_EVENTS, 1)[0]?.atUs : undefined;
  if (fromUs === undefined) return undefined;
  session.seek(Math.max(0, fromUs - 1));
  const frame = session.frame(0, PAST_ENTRIES, true);
  session.seek(atUs);
  while (session.seq() > seq) session.stepBack(); // the playhead was between two moments of one time
  return frame;
}

/** Whether there is nothing more to tell. */
export const isTold = ({ steps, at }: StoryView): boolean => steps[at]?.kind === 'outcome';

/** Whether the last step has come: the outcome, or the end of a scenario. */
export const isAtRest = (story: StoryView, { scenarioEndUs }: Frame): boolean =>
  isTold(story) || (scenarioEndUs !== null && !story.isReading && story.at === story.steps.length - 1);

/** Whether the story has told nothing since this event, apart from the author's captions and the outcome. */
export const isLatest = (seq: number, { steps, at }: StoryView): boolean =>
  steps
    .slice(0, at + 1)
    .every((step) => step.seq <= seq || step.kind === 'caption' || step.kind === 'outcome');

/** Goes on: plays if the run is paused, else skips to the next step. Readers who prefer reduced motion go from step to step. */
export function continueStory(
  { prefersStill, scene: { playing } }: State,
  { steps, at, restUs }: StoryView,
): Action {
  const atUs = steps[at + 1]?.atUs ?? restUs;
  if (atUs !== null && (playing || prefersStill))
    return { type: 'stepChosen', atUs, playing: playing && atUs !== restUs };
  return { type: prefersStill ? 'jumpedToEnd' : 'playToggled' };
}

/** Goes back to the beginning of the step, or to the previous one if the playhead has just reached this one. */
export function rewindStory({ scene: { playing, atUs } }: State, { steps, at }: StoryView): Action {
  const [step, before] = [steps[at], steps[at - 1]];
  const isNew = !step || atUs - step.atUs <= (step.untilUs - step.atUs) / 4;
  return { type: 'stepChosen', atUs: (isNew ? before : step)?.atUs ?? 0, playing };
}
