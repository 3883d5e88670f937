// The `say` lines as readers get them. The script and the trace have only what the author wrote: no text for a `say` that stands for
// the results above it, and no mark for one whose expectation fails.

import type { Frame, Scenario, ToldStepFrame } from '../../generated/engine.ts';
import { type Caption, resultCaption } from './caption.ts';

/** Its text is empty if it only ends the previous caption. It has phrases if the engine has worded it. */
export interface SayLine extends Caption {
  readonly atUs: number;
  /** Later than `atUs` if the seed chooses the time. */
  readonly latestUs: number;
  readonly hasCondition: boolean;
}

/** A figure asks in each frame. */
const known = new WeakMap<Scenario, SayLine[]>();

export const isFalseCaption = ({ contradiction }: ToldStepFrame): boolean => contradiction.length > 0;

/** In the order of time. */
export function sayLines(scenario: Scenario): readonly SayLine[] {
  let lines = known.get(scenario);
  if (lines) return lines;
  const worded = new Map<number, Caption>();
  for (const step of scenario.steps) {
    const clauses = [...step.resultCaption, ...step.contradiction];
    if (step.result && clauses.length > 0)
      worded.set(step.result.toUs, resultCaption({ clauses, asides: [] }));
  }
  lines = [];
  for (const { atUs, latestUs, command } of scenario.script)
    if (command.type === 'say')
      lines.push({
        text: command.text,
        ...worded.get(atUs),
        atUs,
        latestUs,
        hasCondition: Boolean(command.condition),
      });
  known.set(scenario, lines);
  return lines;
}

export const sayLineAt = (scenario: Scenario, atUs: number): SayLine | undefined =>
  sayLines(scenario).findLast((line) => line.atUs <= atUs);

/** What readers get for the text that a frame or an event has. */
export function shownCaption(scenario: Scenario, { atUs, said }: Pick<Frame, 'atUs' | 'said'>): Caption {
  const line = sayLineAt(scenario, atUs);
  return line?.phrases ? { text: line.text, phrases: line.phrases } : { text: said ?? '' };
}
