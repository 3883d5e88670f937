// Finds the property that an event violated, and defines what the page highlights to explain the violation.

import type { Frame } from '../../generated/engine.ts';
import type { StaleAnswer } from './stale-answer.ts';

/** All properties that one event violated. */
export interface ViolatingEvent {
  readonly seq: number;
  readonly atUs: number;
  /** The names of the properties, the most serious first. */
  readonly names: readonly string[];
  /** What happened, in one sentence. */
  readonly text: string;
}

/** A violation that the page explains. */
export interface ShownViolation extends ViolatingEvent {
  /** The events that explain the violation. The last one violated the property. */
  readonly events: readonly number[];
  /** The index in `events` of the event that is shown. */
  readonly at: number;
  /** Whether the reader steps through `events` and has stopped at one before the last. */
  readonly isSteppedThrough: boolean;
  /** The read, if the violation is that it returned an old value. */
  readonly stale: StaleAnswer | null;
}

/** Everything that is involved in a violation. All diagrams highlight it. */
export interface Highlight {
  /** Servers and clients. */
  readonly names: ReadonlySet<string>;
  /** Log entries, as server and index: `S1 4`. */
  readonly entries: ReadonlySet<string>;
  /** Client operations. */
  readonly ops: ReadonlySet<number>;
  /** The operation that returned an old value, if there is one. */
  readonly stale: number | null;
  readonly events: ReadonlySet<number>;
  /** The positions of `events` in the space-time diagram. */
  readonly places: readonly HighlightedEvent[];
}

export interface HighlightedEvent {
  readonly seq: number;
  readonly atUs: number;
  /** The server or client on whose lane the event is drawn; `null` if it has no lane. */
  readonly name: string | null;
}

export const NO_HIGHLIGHT: Highlight = {
  names: new Set(),
  entries: new Set(),
  ops: new Set(),
  stale: null,
  events: new Set(),
  places: [],
};

/** The violation by the event `seq`, as known at the playhead. Without `seq`, the latest violation. `null` if there is none. */
export function violationAt({ violations, linearizable }: Frame, seq?: number): ViolatingEvent | null {
  const all = violations.map(({ property, evidence, seq, atUs }) => ({
    property,
    seq,
    atUs,
    text: evidence,
  }));
  // The engine does not report a violation for reads in modes that may be stale, but the history is still not linearizable.
  if (linearizable.verdict === 'no') {
    const { seq, atUs, text } = linearizable;
    if (!all.some((other) => other.seq === seq && other.property === 'Linearizability'))
      all.push({ seq, atUs, text, property: 'Linearizability' });
  }
  const wanted = seq ?? Math.max(...all.map((violation) => violation.seq));
  const [first, ...others] = all.filter((violation) => violation.seq === wanted);
  if (!first) return null;
  const { property, ...violation } = first;
  return { ...violation, names: [property, ...others.map((other) => other.property)].map(withSpaces) };
}

/** `ElectionSafety` as `Election Safety`. */
export const withSpaces = (name: string): string => name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
