// Plays cases with steps side by side, from stop to stop.
//
// The same step takes a different time in each case, and a case can have more steps than the run that the playhead belongs to. So the
// playhead's range is divided evenly into rounds. In the first half of a round every case plays to its next stop, and then it rests.

import { startUsOf } from '../../../base/engine/scenario.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { type Caption, captionKey, NO_CAPTION, withAside } from '../../../run/explain/caption.ts';
import { sayLineAt } from '../../../run/explain/say-lines.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { type Pace, readingSeconds } from '../../../stage/state/pace.ts';
import type { Stop } from '../../../stage/state/stops/of-steps.ts';
import type { Divergence, DivergingCase } from './divergence.ts';
import type { Route } from './stops.ts';

/** How long the messages of a round take, and the least time for its result. */
const MOVING_S = 2.5;
const RESTING_S = 1;
/** Steps that happen at once are 1 µs apart, so a shorter way has nothing to watch. */
const INSTANT_US = 100;

/** A stop of one case with the sentence that the figure shows there, and where the way to it begins. */
type Leg = Stop & { readonly fromUs: number };

export class Lockstep {
  readonly route: Route;
  /** The sentences of the stops at which all cases say the same, and those of the other stops. */
  readonly sentences: { readonly common: Caption[]; readonly own: Caption[] } = { common: [], own: [] };
  readonly #cases: readonly { scenario: Scenario; legs: Leg[] }[];
  readonly #range: Ui['window'];
  readonly #roundUs: number;
  readonly #shared: number;

  constructor({ cases, shared }: Divergence, range: Ui['window'], { narration }: Scene) {
    this.#cases = cases.map((one) => ({ scenario: one.scenario, legs: legsOf(one, narration) }));
    this.#range = range;
    this.#shared = shared;
    const length = Math.max(1, ...this.#cases.map(({ legs }) => legs.length));
    this.#roundUs = (range.toUs - range.fromUs) / length;
    const stops = Array.from({ length }, (_, round) => ({
      atUs: this.#timeOf(round + 0.5),
      leavesUs: this.#timeOf(round + 1),
      text: '',
    }));
    const opensWithSentence = length > 1 && this.#cases.every(({ legs }) => legs[0]?.isSaid);
    this.route = { stops, firstUs: this.#timeOf(opensWithSentence ? 0.5 : 0) };
    for (const { atUs } of stops) {
      const { captions, isCommon } = this.saidAt(atUs);
      this.sentences[isCommon ? 'common' : 'own'].push(
        ...distinct(captions).filter(({ text }) => text !== ''),
      );
    }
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

  /** The reverse. Cases are in step only at their stops, so this is the first stop that includes that time. */
  playheadAt(index: number, inCaseUs: number): number {
    const { fromUs, toUs } = this.#range;
    if (inCaseUs <= this.timeIn(index, fromUs)) return fromUs;
    const legs = this.#cases[index]?.legs ?? [];
    const passed = legs.filter(({ atUs }) => atUs < inCaseUs).length;
    return this.route.stops[Math.min(passed, legs.length - 1)]?.atUs ?? toUs;
  }

  /** Whether one picture stands for all cases. */
  isSharedAt(atUs: number): boolean {
    return atUs < this.#timeOf(this.#shared);
  }

  /** A sentence is about the picture at its stop, so a case that moves has none. One that has ended keeps its last. */
  saidAt(atUs: number): { captions: Caption[]; isCommon: boolean } {
    const round = Math.floor((atUs - this.#range.fromUs) / this.#roundUs);
    const legs = this.#cases.map((one) => one.legs[round] ?? one.legs.at(-1));
    return {
      captions: legs.map((leg, i) => (leg && this.timeIn(i, atUs) >= leg.atUs ? leg : NO_CAPTION)),
      isCommon: distinct(legs.map((leg) => leg ?? NO_CAPTION)).length <= 1,
    };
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
      const resting = Math.max(RESTING_S, readingSeconds(distinct(legs).map(withAside).join(' ')));
      const half = this.#roundUs / 2 / 1e6;
      return [
        { fromUs: this.#timeOf(round), speed: half / moving },
        { fromUs: atUs, speed: half / resting },
      ];
    });
  }
}

const distinct = (captions: readonly Caption[]): Caption[] => [
  ...new Map(captions.map((one) => [captionKey(one), one])).values(),
];

function legsOf({ scenario, stops }: DivergingCase, narration: Scene['narration']): Leg[] {
  const stoppedUs = scenario.steps.find(({ result }) => result?.stopsRun)?.result?.toUs;
  function shownCaption(stop: Stop): Caption {
    const { atUs } = stop;
    if (narration === 'none') return NO_CAPTION;
    if (narration !== 'own' || atUs === stoppedUs) return stop;
    const said = sayLineAt(scenario, atUs);
    return { ...NO_CAPTION, text: said?.text ?? '', phrases: said?.phrases };
  }
  return stops.map((stop, i) => ({
    ...stop,
    ...shownCaption(stop),
    fromUs: stops[i - 1]?.atUs ?? startUsOf(scenario),
  }));
}
