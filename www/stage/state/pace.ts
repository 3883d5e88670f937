// Chooses how fast a run plays, so that its narration can be followed: messages that matter take about a second to cross, every sentence can be
// read, and repetition passes quickly.

import { withAside } from '../../run/explain/caption.ts';
import type { Flight, Narration, NarrationStep } from '../../run/explain/steps.ts';
import { wordCount } from '../../run/explain/word-count.ts';

/** From `fromUs` on, the run plays at this speed, in simulated seconds per second. */
export interface Stretch {
  readonly fromUs: number;
  readonly speed: number;
}

/** The speeds of a whole run, in the order of time. */
export type Pace = readonly Stretch[];

/** Silent reading: 200 words a minute. */
const S_PER_WORD = 60 / 200;
/** How long a step lasts, in seconds. */
const SHORTEST_STEP_S = 1.5;
const LONGEST_STEP_S = 5;
/** How long the user waits at most for the effect of a command. */
const EFFECT_S = 1.8;
/** How long a message takes to cross; and how long at least, where a step would otherwise last too long. */
const CROSSING_S = 1;
const SHORTEST_CROSSING_S = 0.7;
/** How long repetition takes if there is no time left in the step. */
const REPETITION_S = [0.3, 1.5] as const;
/** The speed where no message is on its way and nothing repeats itself, and beyond the known part of the run. */
const SLOW = 1 / 80;
/** An interlude of this length is skipped. At the default latency, a message moves a quarter of its way meanwhile. */
const SKIPPED_US = 3_000;
/** Repetition begins and ends gently: it is played in this many pieces of equal duration. */
const PIECES = 12;
/** In a scenario with steps: how long a message takes to cross, all messages of a step at most, and a moment with nothing to read. */
const STEERED_S = { crossing: 0.6, longest: 4, glance: 0.4 };

/** A part of a step in which the same messages are on their way. */
interface Part {
  readonly fromUs: number;
  readonly us: number;
  /** The speed at which the fastest of these messages takes a second. `null` if there is none. */
  readonly speed: number | null;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, n) => total + n, 0);
const clamp = (n: number, least: number, most: number): number => Math.min(Math.max(n, least), most);

/** 200 words a minute, and a moment to notice the sentence. */
export const readingSeconds = (text: string): number => (text === '' ? 0 : 0.6 + 0.3 * wordCount(text));

/** The pace at which a narration is told. Under an outcome and after the last step, the run plays at `lastSpeed`. */
export function paceOf({ steps, flights }: Narration, lastSpeed = SLOW): Pace {
  const inOrder = [...flights].sort((a, b) => a.sentUs - b.sentUs);
  let passed = 0;
  let open: Flight[] = [];
  const pace = steps.flatMap((step) => {
    open = open.filter(({ arrivesUs }) => arrivesUs > step.atUs);
    for (let next = inOrder[passed]; next && next.sentUs < step.untilUs; next = inOrder[passed]) {
      open.push(next);
      passed += 1;
    }
    if (step.seconds) return [{ fromUs: step.atUs, speed: (step.untilUs - step.atUs) / 1e6 / step.seconds }];
    if (step.isSteered) return steered(step, open);
    if (step.kind === 'outcome') return [{ fromUs: step.atUs, speed: lastSpeed }];
    const { untilUs, expiresUs = untilUs } = step;
    if (expiresUs >= untilUs) return stretchesOf(step, partsOf(step, open));
    return [
      ...stretchesOf(step, partsOf({ ...step, untilUs: expiresUs }, open)),
      ...interlude({ ...step, atUs: expiresUs }, open),
    ];
  });
  return [...pace, { fromUs: steps.at(-1)?.untilUs ?? 0, speed: lastSpeed }];
}

/** Speeds up the steps that only confirm a command, so that the user sees its effect soon. The last step leads to none. */
export function withPromptEffects(pace: Pace, steps: readonly NarrationStep[]): Pace {
  const hastened = [...pace];
  for (const { atUs, untilUs, awaitsEffect } of steps.slice(0, -1)) {
    if (!awaitsEffect) continue;
    const first = indexAt(pace, atUs);
    const own = pace.slice(first, indexAt(pace, untilUs));
    const seconds = sum(
      own.map(({ fromUs, speed }, i) => ((own[i + 1]?.fromUs ?? untilUs) - fromUs) / 1e6 / speed),
    );
    const haste = Math.max(1, seconds / EFFECT_S);
    for (const [i, { fromUs, speed }] of own.entries())
      hastened[first + i] = { fromUs, speed: speed * haste };
  }
  return hastened;
}

/** A result may hold for only 1 µs, so the first µs lasts until the sentence is read. Time without messages is skipped. */
function steered(step: NarrationStep, flights: readonly Flight[]): readonly Stretch[] {
  const { atUs, untilUs, kind } = step;
  const words = kind === 'running' ? 0 : wordCount(withAside(step));
  const reading = words === 0 ? STEERED_S.glance : Math.max(SHORTEST_STEP_S, words * S_PER_WORD);
  const parts = untilUs > atUs ? partsOf({ ...step, atUs: atUs + 1 }, flights) : [];
  const crossings = sum(parts.map(({ us, speed }) => us / 1e6 / (speed ?? Infinity)));
  const haste = Math.max(CROSSING_S / STEERED_S.crossing, crossings / STEERED_S.longest);
  return [
    { fromUs: atUs, speed: 1e-6 / reading },
    ...parts.map(({ fromUs, speed }) => ({ fromUs, speed: (speed ?? Infinity) * haste })),
  ];
}

/** The rest of a step whose sentence has expired. The sentence that replaces it must be readable too, or not appear at all. */
function interlude(rest: NarrationStep, flights: readonly Flight[]): readonly Stretch[] {
  if (rest.untilUs - rest.atUs <= SKIPPED_US) return [{ fromUs: rest.atUs, speed: Infinity }];
  return stretchesOf({ ...rest, text: '', aside: null }, partsOf(rest, flights));
}

/** Divides a step wherever an important message leaves or arrives. */
export function partsOf({ atUs, untilUs }: NarrationStep, flights: readonly Flight[]): readonly Part[] {
  const inside = flights
    .flatMap(({ sentUs, arrivesUs }) => [sentUs, arrivesUs])
    .filter((us) => us > atUs && us < untilUs);
  const bounds = [...new Set([atUs, ...inside, untilUs])].sort((a, b) => a - b);
  return bounds.slice(1).map((toUs, i) => {
    const fromUs = bounds[i] ?? atUs;
    const lengths = flights
      .filter((flight) => flight.sentUs < toUs && flight.arrivesUs > fromUs)
      .map(({ sentUs, arrivesUs }) => arrivesUs - sentUs);
    const speed = lengths.length === 0 ? null : Math.min(...lengths) / 1e6 / CROSSING_S;
    return { fromUs, us: toUs - fromUs, speed };
  });
}

/** The speeds of one step. */
function stretchesOf(
  { text, aside, lookSeconds = 0 }: NarrationStep,
  parts: readonly Part[],
): readonly Stretch[] {
  const seconds = ({ us, speed }: Part): number => us / 1e6 / (speed ?? SLOW);
  const reading = Math.max(SHORTEST_STEP_S, wordCount(`${text} ${aside ?? ''}`) * S_PER_WORD) + lookSeconds;
  const longest = Math.max(reading, LONGEST_STEP_S); // a long caption of the author needs more time
  const slow = sum(parts.map(seconds));
  // Even in slow motion the step is too short to be read, so it becomes slower still.
  if (slow <= reading)
    return parts.map(({ fromUs, speed }) => ({
      fromUs,
      speed: ((speed ?? SLOW) * slow) / reading,
    }));
  const crossing = sum(parts.filter(({ speed }) => speed !== null).map(seconds));
  const idle = slow - crossing;
  const [least, most] = REPETITION_S;
  const left = Math.min(idle, Math.max(reading - crossing, clamp(longest - crossing, least, most)));
  const haste = clamp(crossing / (longest - left), 1, CROSSING_S / SHORTEST_CROSSING_S);
  return parts.flatMap((part) =>
    part.speed === null
      ? repetition(part, (seconds(part) / idle) * left)
      : [{ fromUs: part.fromUs, speed: part.speed * haste }],
  );
}

/** Plays a part in which nothing new happens within this time. It speeds up and slows down gently. */
function repetition({ fromUs, us }: Part, seconds: number): readonly Stretch[] {
  const passed = (piece: number): number => (piece / PIECES) ** 2 * (3 - (2 * piece) / PIECES);
  return Array.from({ length: PIECES }, (_, piece) => ({
    fromUs: fromUs + us * passed(piece),
    speed: ((us / 1e6) * (passed(piece + 1) - passed(piece)) * PIECES) / seconds,
  }));
}

/** Where the playhead is after this many more seconds. */
export function advance(pace: Pace, atUs: number, seconds: number): number {
  let [at, left] = [atUs, seconds];
  for (let i = indexAt(pace, atUs); i < pace.length - 1; i++) {
    const [{ speed }, { fromUs: end }] = [pace[i], pace[i + 1]] as [Stretch, Stretch];
    const needed = (end - at) / 1e6 / speed;
    if (needed > left) return at + left * speed * 1e6;
    [at, left] = [end, left - needed];
  }
  return at + left * (pace.at(-1)?.speed ?? SLOW) * 1e6;
}

function indexAt(pace: Pace, atUs: number): number {
  let [low, high] = [0, pace.length];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((pace[middle]?.fromUs ?? 0) <= atUs) low = middle;
    else high = middle;
  }
  return low;
}
