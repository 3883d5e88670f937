// What the four lines are made of: phrases with typed values, which get their language and names only when they are rendered.

import type { Label } from '../../../base/translations/labels.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { lengthText, serverName } from '../format.ts';
import { type Conjunction, listOf, phraseOf } from '../phrases.ts';
import type { AnalysisLine } from './line.ts';

export { listOf, verbatim, writeName } from '../phrases.ts';

/** A line before it is rendered. */
export interface LinePhrases extends Pick<AnalysisLine, 'tone' | 'isQuiet'> {
  /** Replaces the line's usual label. */
  readonly label?: Label;
  readonly sentences: readonly Phrase[];
  /** A sentence on the run so far, which follows them where no timeline shows it. */
  readonly past?: Phrase | undefined;
  /** A clause from the engine, which follows them as a sentence of its own. */
  readonly lastClause?: Phrase | null;
  /** Each reason has one or more sentences. */
  readonly reasons: readonly (readonly Phrase[])[];
  /** Reasons from the engine, which come first. They have no capital letter or full stop. */
  readonly clauses?: readonly Phrase[];
  readonly note?: Phrase | undefined;
  readonly servers: readonly number[];
  readonly entries?: AnalysisLine['entries'];
  readonly isUnsure?: boolean;
}

export const phrase = phraseOf<Label>;

export const strong = (words: Phrase): Phrase => ['*#*', [words]];

export const server = (id: number): Phrase => ({ type: 'server', words: serverName(id) });

export const durationOf = (us: number): Phrase => ({ type: 'duration', words: lengthText(us) });

/** How many names fit into a line, and into a reason. The stage offers up to nine servers. */
export const IN_LINE = 5;
const IN_REASON = 9;
const NAMED_OF_MANY = 2;

/** `S1, S2 or S3`, or `S1, S2 or 98 other servers`. */
export function serverList(ids: readonly number[], last: Conjunction, most = IN_REASON): Phrase {
  if (ids.length <= most) return listOf(ids.map(server), last);
  const others = phrase('# other servers', ids.length - NAMED_OF_MANY);
  return listOf([...ids.slice(0, NAMED_OF_MANY).map(server), others], last);
}
