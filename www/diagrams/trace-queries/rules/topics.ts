// What a sentence is about, so that its rule is one that it speaks of.

import { type Phrase, valuesOf } from '../../../base/translations/phrase.ts';
import type { ClauseKind, Refusal } from '../../../generated/engine.ts';

export type Subject =
  /** A vote that is refused for this reason. */
  | Exclude<Refusal['type'], 'LogTooShort' | 'TermMismatch'>
  /** A vote that one of the named servers has asked for in vain. */
  | 'election'
  /** A vote that one of the named servers has refused, for any reason. */
  | 'vote-refused'
  | 'win'
  | 'timeout'
  | 'split-vote'
  | 'transfer'
  | 'lost-forward'
  | 'append-refused'
  | 'step-down'
  | 'overwritten'
  | 'snapshot'
  | 'commit'
  | 'open-entry'
  | 'waiting-read'
  | 'stale-read';

export interface RuleTopic {
  readonly about: Subject;
  /** The servers that the sentence names. An event of one of them comes first. */
  readonly servers?: readonly string[];
  /** The entries that it names. */
  readonly entries?: { readonly first: number; readonly last: number; readonly term?: number } | undefined;
  /** The client that it names, and that client's operation. */
  readonly client?: string | undefined;
  readonly op?: number;
  /** The write that it names, such as `x=1`. A client can have several open at once. */
  readonly write?: string | undefined;
}

/** Some clauses fit several subjects, and the trace decides among them. */
function subjectsOfKind(kind: ClauseKind): Subject[] {
  switch (kind) {
    case 'StaleTerm':
      return [kind, 'append-refused'];
    case 'refused':
      return ['election', 'append-refused'];
    case 'gives-up':
      return ['lost-forward', 'waiting-read'];
    case 'unanswered':
      return ['lost-forward', 'open-entry', 'waiting-read'];
    default:
      return [kind];
  }
}

/** In the order in which these clauses of a step's result mention them. */
export function topicsOf(clauses: readonly Phrase[]): RuleTopic[] {
  const topics: RuleTopic[] = [];
  for (const phrase of clauses) {
    if (typeof phrase === 'string') continue;
    if ('type' in phrase) {
      topics.push(...topicsOf([phrase.words]));
      continue;
    }
    const [, parts, kind] = phrase;
    const values = valuesOf(phrase);
    const servers = values.flatMap((value) => (value.type === 'server' ? value.words : []));
    const entries = values.find((value) => 'first' in value);
    const client = values.find((value) => value.type === 'client')?.words as string | undefined;
    const write = values.find((value) => value.type === 'command')?.words as string | undefined;
    for (const about of kind ? subjectsOfKind(kind) : [])
      topics.push({ about, servers, entries, client, write });
    topics.push(...topicsOf(parts));
  }
  return topics;
}
