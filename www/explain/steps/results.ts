// The sentences of a scenario with steps: each step's line while it runs, and its result when it ends.

import type { Scenario, StepResultFrame } from '../../generated/engine.ts';
import { filledIn } from '../format.ts';

export interface StepSentence {
  readonly atUs: number;
  readonly kind: 'running' | 'waiting' | 'result' | 'stopped';
  readonly text: string;
  /** The beginning of the text, which a figure sets apart from the details. */
  readonly headline: string;
  readonly aside: string | null;
}

/** These are labels, with a step's line for the `#`. */
export const RUNNING = '# …';
export const STOPS = 'The run stops at “#”';

export const runningLine = (line: string, label = RUNNING): string =>
  filledIn(label, line.replace(/^try /, ''));

/** In the order of time. The author's captions are events of the run, so they are not among them. */
export function stepSentences({ steps, script }: Scenario): StepSentence[] {
  const sentences: StepSentence[] = [];
  const captionsUs = new Set(
    script.flatMap(({ atUs, command }) => (command.type === 'say' && command.text !== '' ? atUs : [])),
  );
  for (const { text, kind, result } of steps) {
    if (result === null) break;
    const { fromUs, toUs, sentence } = result;
    if (sentence === '') continue;
    // A caption stays during the step that it introduces.
    if (fromUs < toUs && !captionsUs.has(fromUs - 1)) {
      const running = runningLine(text);
      sentences.push({
        atUs: fromUs,
        kind: kind === 'wait' ? 'waiting' : 'running',
        text: running,
        headline: running,
        aside: null,
      });
    }
    sentences.push(resultSentence(text, result));
  }
  return sentences;
}

export function resultSentence(
  line: string,
  { toUs, stopsRun, headline, shortSentence: text, shortAsides: asides }: StepResultFrame,
): StepSentence {
  const all = stopsRun ? [...asides, `${filledIn(STOPS, line)}.`] : asides;
  return { atUs: toUs, kind: stopsRun ? 'stopped' : 'result', text, headline, aside: all.join(' ') || null };
}

export const withAside = ({ text, aside }: { text: string; aside?: string | null }): string =>
  aside ? `${text} ${aside}` : text;

/** The sentence at a time. `null` if there is none, or if the author has said something since. */
export function stepCaptionAt(scenario: Scenario, atUs: number): string | null {
  const latest = stepSentences(scenario).findLast((one) => one.atUs <= atUs);
  if (!latest || atUs > scenario.endUs) return null;
  const isReplaced = scenario.script.some(
    (one) => one.command.type === 'say' && latest.atUs < one.atUs && one.atUs <= atUs,
  );
  return isReplaced ? null : withAside(latest);
}
