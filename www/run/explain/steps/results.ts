// The sentences of a scenario with steps: each step's line while it runs, and its result when it ends.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Scenario, StepResultFrame } from '../../../generated/engine.ts';
import { type Caption, resultCaption } from '../caption.ts';
import { sayLineAt } from '../say-lines.ts';

export interface StepSentence extends Caption {
  readonly atUs: number;
  readonly kind: 'running' | 'waiting' | 'result' | 'stopped';
  readonly aside: string | null;
}

/** A figure asks for each result many times. */
const known = new WeakMap<StepResultFrame, StepSentence>();

/** Whether the step reports anything. `say`, `note`, `expect`, `start` and `end` do not. */
export const isReported = (result: StepResultFrame | null): result is StepResultFrame =>
  result !== null && result.phrases[0].length > 0;

/** In the order of time. The author's captions are events of the run, so they are not among them. */
export function stepSentences({ steps, script }: Scenario): StepSentence[] {
  const sentences: StepSentence[] = [];
  const captionsUs = new Set(
    script.flatMap(({ atUs, command }) => (command.type === 'say' && command.text !== '' ? atUs : [])),
  );
  for (const { text, kind, result } of steps) {
    if (!isReported(result)) continue;
    const { fromUs, toUs } = result;
    // A caption stays during the step that it introduces.
    if (fromUs < toUs && !captionsUs.has(fromUs - 1)) {
      const line: Phrase = ['# …', [{ type: 'printed', words: text.replace(/^try /, '') }]];
      const caption = resultCaption({ clauses: [line], asides: [], isFragment: true });
      sentences.push({ ...caption, atUs: fromUs, kind: kind === 'wait' ? 'waiting' : 'running' });
    }
    sentences.push(resultSentence(text, result));
  }
  return sentences;
}

export function resultSentence(line: string, result: StepResultFrame): StepSentence {
  let sentence = known.get(result);
  if (sentence) return sentence;
  const [clauses, [...asides]] = result.phrases;
  if (result.stopsRun) asides.push(['The run stops at “#”', [{ type: 'printed', words: line }]]);
  sentence = {
    ...resultCaption({ clauses, asides }),
    atUs: result.toUs,
    kind: result.stopsRun ? 'stopped' : 'result',
  };
  known.set(result, sentence);
  return sentence;
}

/** The sentence at a time. `null` if there is none, or if the author's own words have replaced it. */
export function stepCaptionAt(scenario: Scenario, atUs: number): Caption | null {
  const latest = stepSentences(scenario).findLast((one) => one.atUs <= atUs);
  if (atUs > scenario.endUs) return null;
  const said = sayLineAt(scenario, atUs);
  if (latest && latest.atUs >= (said?.atUs ?? 0)) return latest;
  return said?.phrases ? said : null;
}
