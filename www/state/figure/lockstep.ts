// Plays cases with steps side by side, from stop to stop.
//
// The same step takes a different time in each case, and a case can have more steps than the run that the playhead belongs to. So the
// playhead's range is divided evenly into rounds. In the first half of a round every case plays to its next stop, and then it rests.

import { clamp } from '../../diagrams/geometry.ts';
import type { Ui } from '../../diagrams/types.ts';
import { startUsOf } from '../../engine/scenario.ts';
import type { Scenario } from '../../generated/engine.ts';
import { hasOwnStory, type Scene } from '../../scene/scene.ts';
import { type Pace, readingSeconds } from '../pace.ts';
import { type Route, type Stop, stopsOfSteps } from './stops.ts';

/** How long the messages of a round take, and the least time for its result. */
const MOVING_S = 2.5;
const RESTING_S = 1;
/** Steps that happen at once are 1 µs apart, so a shorter way has nothing to watch. */
const INSTANT_US = 100;

/** A stop of one case, and where the way to it begins. */
type Leg = Stop & { readonly fromUs: number };

export class Lockstep {
  readonly route: Route;
  readonly #cases: readonly { scenario: Scenario; legs: Leg[] }[];
  readonly #range: Ui['window'];
  readonly #roundUs: number;
  readonly #showsResults: boolean;

  constructor(scenarios: readonly Scenario[], range: Ui['window'], scene: Scene) {
    this.#cases = scenarios.map((scenario) => ({ scenario, legs: legsOf(scenario, scene.stops) }));
    this.#range = range;
    this.#showsResults = !hasOwnStory(scene);
    const length = Math.max(1, ...this.#cases.map(({ legs }) => legs.length));
    this.#roundUs = (range.toUs - range.fromUs) / length;
    const stops = Array.from({ length }, (_, round) => ({
      atUs: this.#timeOf(round + 0.5),
      leavesUs: this.#timeOf(round + 1),
      text: '',
    }));
    const opensWithSentence = length > 1 && this.#cases.every(({ legs }) => legs[0]?.isSaid);
    this.route = { stops, firstUs: this.#timeOf(opensWithSentence ? 0.5 : 0) };
  }

  #timeOf(rounds: number): number {
    return Math.ceil(this.#range.fromUs + rounds * this.#roundUs);
  }

  /** The time in a case when the playhead is at `atUs`. */
  timeIn(index: number, atUs: number): number {
    const one = this.#cases[index];
    if (!one) return atUs;
    if (atUs <= this.#range.fromUs) return startUsOf(one.scenario);
    const position = (atUs - this.#range.fromUs) / this.#roundUs;
    const leg = one.legs[Math.floor(position)];
    if (!leg || atUs >= this.#range.toUs) return one.scenario.endUs;
    return Math.round(leg.fromUs + clamp(2 * (position % 1), 0, 1) * (leg.atUs - leg.fromUs));
  }

  /** Where the playhead is when the shortest case sets out for its last `count` stops. */
  beforeLast(count: number): number {
    return this.#timeOf(Math.max(0, Math.min(...this.#cases.map(({ legs }) => legs.length)) - count));
  }

  /** With a `speed`, the slowest case of each round moves at that speed. */
  pace(speed: number | null): Pace {
    return this.route.stops.flatMap(({ atUs }, round) => {
      const legs = this.#cases.flatMap((one) => one.legs[round] ?? []);
      const longestUs = Math.max(0, ...legs.map((leg) => leg.atUs - leg.fromUs));
      const usual = longestUs < INSTANT_US ? 0 : MOVING_S;
      const moving = speed === null ? usual : longestUs / 1e6 / speed;
      const sentences = new Set(legs.map(({ text, isSaid }) => (isSaid || this.#showsResults ? text : '')));
      const resting = Math.max(RESTING_S, readingSeconds([...sentences].join(' ')));
      const half = this.#roundUs / 2 / 1e6;
      return [
        { fromUs: this.#timeOf(round), speed: half / moving },
        { fromUs: atUs, speed: half / resting },
      ];
    });
  }
}

function legsOf(scenario: Scenario, which: Scene['stops']): Leg[] {
  const fromUs = startUsOf(scenario);
  const stops = stopsOfSteps(scenario, { fromUs, toUs: scenario.endUs }, which);
  return stops.map((stop, i) => ({ ...stop, fromUs: stops[i - 1]?.atUs ?? fromUs }));
}
