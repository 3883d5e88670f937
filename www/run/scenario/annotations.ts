// The author's notes (`note S1 "…"`), and how long each shows. They make no events, so they come from the script.

import { identityOf } from '../../base/engine/scenario.ts';
import type { AnnotationTarget, Scenario } from '../../generated/engine.ts';
import { sayLineAt } from '../explain/say-lines.ts';

export type { AnnotationTarget };

export interface Annotation {
  readonly text: string;
  readonly target: AnnotationTarget;
  readonly fromUs: number;
  /** The time of a later `say`, or of the next note on this target. Otherwise `Infinity`. */
  readonly untilUs: number;
}

/** In the order of time. A note that ends as it begins is left out. */
export function annotationsOf(scenario: Scenario): Annotation[] {
  const all: Annotation[] = [];
  const shown = new Map<string, { fromUs: number; untilUs: number }>();
  function end(target: string, atUs: number): void {
    const annotation = shown.get(target);
    if (annotation) annotation.untilUs = atUs;
    shown.delete(target);
  }
  let saidUs = -1;
  for (const { atUs, command } of scenario.script) {
    if (command.type === 'say') {
      for (const [target, { fromUs }] of shown) {
        // As a step, a `say` comes 1 µs after the notes above it. They belong to it, unless they follow another `say`.
        const belongs = fromUs === atUs || (fromUs + 1 === atUs && fromUs !== saidUs);
        if (!belongs || (command.text === '' && !sayLineAt(scenario, atUs)?.phrases)) end(target, atUs);
      }
      saidUs = atUs;
    } else if (command.type === 'note') {
      const { text, target } = command;
      end(identityOf(target), atUs);
      if (text === '') continue;
      const annotation = { text, target, fromUs: atUs, untilUs: Infinity };
      shown.set(identityOf(target), annotation);
      all.push(annotation);
    }
  }
  return all.filter(({ fromUs, untilUs }) => fromUs < untilUs);
}

export const annotationsAt = (annotations: readonly Annotation[], atUs: number): Annotation[] =>
  annotations.filter(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs);
