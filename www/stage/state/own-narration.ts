// The narration of a figure without automatic narration. Its steps are the author's sentences. Time passes evenly, so that timers can be
// watched, and slows down for important messages and for reading.

import { hasSteps } from '../../base/engine/scenario.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { NO_CAPTION } from '../../run/explain/caption.ts';
import { sayLines, shownCaption } from '../../run/explain/say-lines.ts';
import type { Flight, NarrationStep } from '../../run/explain/steps.ts';
import { hasOwnNarration, type Scene } from '../scene/scene.ts';
import type { NarrationView } from './narration.ts';
import { type Pace, paceOf, readingSeconds, type Stretch } from './pace.ts';
import { slots } from './slots.ts';
import type { State } from './state.ts';

/** How many seconds it takes to watch the longest election timeout, and an important message. */
const TIMEOUT_S = 4;
const CROSSING_S = 0.7;
/** Apart from reading, a clip lasts at least and at most this many seconds. */
const CLIP_S = { least: 3, most: 40 };
/** On a very fast network, full slow motion would look like a frozen picture. */
const MOST_SLOWDOWN = 50;

/** A paused figure that is silent or a storyboard needs nothing of the automatic narration, which takes a third of the time of a rerun. */
export function needsNoNarration(state: State): boolean {
  const { narration, playing } = state.scene;
  const plan = slots.authored?.(state)?.plan;
  return plan !== undefined && (narration === 'none' || plan.form.kind === 'stills') && !playing;
}

/** As much of the automatic narration as the scene and Next leave. */
export function shownNarration(
  automatic: NarrationView,
  state: State,
  frame: Frame,
  scenario: Scenario,
): NarrationView {
  const { scene } = state;
  if (!advancesToSentence(state))
    return hasOwnNarration(scene) ? ownNarration(automatic, frame, scenario, scene) : automatic;
  const keepsResults = scene.stops === 'all' && !hasOwnNarration(scene);
  const narration = keepsResults
    ? withoutReplacedResults(automatic)
    : ownNarration(automatic, frame, scenario, scene);
  return hasSteps(scenario) ? betweenStops(narration, scene) : narration;
}

/** Whether Next is playing in a figure with the author's sentences. On the way to the next one, automatic ones would only hold the reader up. */
function advancesToSentence(state: State): boolean {
  const figure = slots.authored?.(state);
  return (
    state.scene.playing && figure?.isAdvancing === true && figure.plan.stops.some(({ isSaid }) => isSaid)
  );
}

/** With `stops: all`, Next keeps the automatic sentences, but does not wait at a result that the author's sentence replaces. */
function withoutReplacedResults(narration: NarrationView): NarrationView {
  const saidUs = new Set(narration.steps.filter(({ kind }) => kind === 'caption').map(({ atUs }) => atUs));
  const pace = narration.pace.map((one) => (saidUs.has(one.fromUs + 1) ? { ...one, speed: Infinity } : one));
  return { ...narration, pace };
}

/** A `say` among steps is about the picture at its stop, so it goes when that moves. Only with `stops: all` do the steps speak on the way. */
export function betweenStops(narration: NarrationView, { stops }: Scene): NarrationView {
  const step = narration.steps[narration.at];
  if (!step || (stops === 'all' && step.kind !== 'caption')) return narration;
  return {
    ...narration,
    isOwn: true,
    steps: narration.steps.with(narration.at, { ...step, ...NO_CAPTION, claims: [] }),
  };
}

export const NO_NARRATION: NarrationView = {
  steps: [],
  at: 0,
  pace: [],
  restUs: null,
  isReading: false,
};

/** Replaces the automatic narration. Only its important messages and its claims about the author's sentences are kept. */
export function ownNarration(
  automatic: NarrationView,
  frame: Frame,
  scenario: Scenario,
  scene: Scene,
): NarrationView {
  const isSilent = scene.narration === 'none';
  const { fromUs, toUs } = scene.clip ?? { fromUs: 0, toUs: frame.scenarioEndUs ?? Infinity };
  const sentences = new Map([[0, '']]);
  if (!isSilent) for (const { atUs, text } of sayLines(scenario)) sentences.set(atUs, text);
  // Without this, a story that Raft forbids would simply break off.
  const stop = isSilent ? undefined : automatic.steps.find(({ kind }) => kind === 'stopped');
  if (stop) sentences.set(stop.atUs, stop.text);
  const times = [...sentences.keys()];
  const at = times.findLastIndex((atUs) => atUs <= frame.atUs);
  // Only the run knows whether the current sentence still holds.
  const current = isSilent || frame.saidHolds === false ? { text: '' } : shownCaption(scenario, frame);
  const steps = [...sentences].map(([atUs, text], i): NarrationStep => {
    if (atUs === stop?.atUs) return stop;
    const told =
      i === at && current.text !== ''
        ? automatic.steps.find((one) => one.kind === 'caption' && one.atUs === atUs)
        : undefined;
    return {
      seq: i,
      kind: 'caption',
      atUs,
      untilUs: times[i + 1] ?? toUs,
      ...(i === at ? current : { text }),
      aside: null,
      claims: told?.claims ?? [],
    };
  });
  const own = { ...automatic, steps, at, restUs: null, isOwn: true };
  if (hasSteps(scenario)) return { ...own, pace: paceWithoutResults(automatic, isSilent) };

  const reading = steps.map(({ atUs, untilUs, text }) => {
    const shownUs = Math.min(untilUs, toUs) - Math.max(atUs, fromUs);
    return { fromUs: atUs, speed: shownUs > 0 ? shownUs / 1e6 / readingSeconds(text) : Infinity };
  });
  const motion = motionPace(automatic.flights ?? [], scenario, (toUs - fromUs) / 1e6);
  return { ...own, pace: slowerOf(motion, reading) };
}

/** Steps have no timers to watch. They keep their own pace, without the time to read what is not shown. */
function paceWithoutResults({ steps, flights = [] }: NarrationView, isSilent: boolean): Pace {
  const shown = steps.map((step) =>
    step.kind === 'caption' && !isSilent ? step : { ...step, ...NO_CAPTION },
  );
  return paceOf({ steps: shown, flights });
}

/** `length` is that of the clip, in simulated seconds. */
function motionPace(flights: readonly Flight[], { settings }: Scenario, length: number): Pace {
  // The timeout is that of the start. Otherwise a slider for it would seem to have no effect.
  const even = Math.min(
    settingValue(settings, 'election-timeout').maxUs / 1e6 / TIMEOUT_S,
    length / CLIP_S.least,
  );
  const slowest = Math.max(even / MOST_SLOWDOWN, Number.isFinite(length) ? length / CLIP_S.most : 0, 1e-6);
  const from = (fromUs: number, speed: number) => ({
    fromUs,
    speed: Math.max(slowest, Math.min(speed, even)),
  });
  const pace = [from(0, even)];
  let busyUntilUs = 0;
  for (const { sentUs, arrivesUs } of flights) {
    if (arrivesUs <= busyUntilUs) continue;
    pace.push(
      from(Math.max(sentUs, busyUntilUs), (arrivesUs - sentUs) / 1e6 / CROSSING_S),
      from(arrivesUs, even),
    );
    busyUntilUs = arrivesUs;
  }
  return pace;
}

/** At each moment, the lowest speed of these paces. */
function slowerOf(...paces: readonly Pace[]): Pace {
  const changes = paces.flatMap((pace, which) => pace.map((stretch) => ({ ...stretch, which })));
  const speeds = paces.map(() => Infinity);
  const slower: Stretch[] = [];
  for (const { fromUs, speed, which } of changes.sort((a, b) => a.fromUs - b.fromUs)) {
    speeds[which] = speed;
    slower.push({ fromUs, speed: Math.min(...speeds) });
  }
  return slower;
}
