// Puts a violation into words.

import type { Frame, Property } from '../../generated/engine.ts';
import { narrated } from './caption.ts';
import type { Statement } from './claims.ts';
import { HEADLINES } from './harm.ts';
import { phraseOf } from './phrases.ts';
import { leaderOf } from './quorum.ts';
import type { StaleAnswer } from './stale-answer.ts';
import { staleSentence } from './stale-sentence.ts';
import { badTiming } from './timing.ts';
import type { ShownViolation } from './violations.ts';
import { printed } from './wording.ts';

/**
 * A violation as the stage tells it. A stale read has its reason in the second sentence. The engine's evidence exists only in English, so
 * a translation names the property and its harm.
 */
export function violationSentence(
  { text, names: [name = ''], stale }: ShownViolation,
  servers: Frame['servers'] = [],
  isTranslated = false,
): Statement {
  if (stale === null && isTranslated)
    return narrated(
      phraseOf('# is violated: #', phraseOf(name), phraseOf(HEADLINES[name.replaceAll(' ', '') as Property])),
    );
  if (stale === null)
    return { text, phrases: { clauses: [printed(text)], asides: [], isFragment: true, isNarrated: true } };
  const hasStopped = servers.some(({ id, up, paused }) => id === stale.server && (!up || paused));
  return staleSentence({ ...stale, current: newestValue(stale, servers) }, hasStopped);
}

/**
 * A violation of Progress that comes from the timeouts, with that cause. `null` for any other violation. The engine's evidence only counts
 * the leaders, and would replace the sentence that has told the cause until then.
 */
export function timingViolation({ names, text }: ShownViolation, frame: Frame): Statement | null {
  const timing = names[0] === 'Progress' && frame.servers.length > 1 ? badTiming(frame.settings) : null;
  // A leader that lasts but serves no client has another problem.
  if (timing === null || text.includes('is their leader')) return null;
  if (timing.doLeadersLast && leaderOf(frame)) return null;
  const effect = phraseOf(
    timing.doLeadersLast ? 'one election after another fails' : 'there is no stable leader',
  );
  return narrated(phraseOf('# is violated: #', phraseOf('Progress'), effect), timing.cause);
}

/** Later writes may have replaced the value that the read missed. “x is already 3” then names the one that the picture shows. */
function newestValue({ key, value, current, cause }: StaleAnswer, servers: Frame['servers']): string | null {
  const [newest] = servers.filter(({ up }) => up).sort((a, b) => b.lastApplied - a.lastApplied);
  const shown = newest?.state.find((pair) => pair.key === key)?.value;
  return cause === null || shown === undefined || shown === value ? current : shown;
}
