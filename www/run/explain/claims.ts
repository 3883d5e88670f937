// What a sentence of the stage claims, as data. Each claim has a sign in the picture, and names what the picture puts in the spotlight.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { Frame, LogCell, OpOutcome, Role } from '../../generated/engine.ts';
import type { AnswerSlug } from './answer-slugs.ts';
import type { Caption } from './caption.ts';
import type { Way } from './ways-to-read.ts';

type Names = readonly string[];

/** An entry at its place in a log. */
export type PlacedEntry = Pick<LogCell, 'index' | 'term' | 'text'> & {
  /** For a removed entry: whether no client was told that it is done. */
  readonly isHarmless?: boolean;
};

export type Claim =
  /** The sentence mentions these servers or clients, and says nothing about their state. */
  | { readonly type: 'mentions'; readonly names: Names }
  | { readonly type: 'process'; readonly names: Names; readonly is: 'up' | 'down' | 'paused' }
  | { readonly type: 'role'; readonly names: Names; readonly is: Role }
  | { readonly type: 'term'; readonly names: Names; readonly term: number }
  | { readonly type: 'votedFor'; readonly names: Names; readonly candidate: string }
  | { readonly type: 'votes'; readonly names: Names; readonly count: number }
  /** `open`: these servers do not know that the entry is committed. `present` leaves that open. */
  | {
      readonly type: 'entry';
      readonly names: Names;
      readonly index: number;
      readonly is: 'present' | 'open' | 'committed';
    }
  /** The disks of these servers do not have the entry yet. */
  | { readonly type: 'unsynced'; readonly names: Names; readonly entry: Omit<PlacedEntry, 'text'> }
  | { readonly type: 'lacks'; readonly names: Names; readonly index: number }
  | { readonly type: 'removed'; readonly names: Names; readonly entries: readonly PlacedEntry[] }
  | { readonly type: 'sameLogs'; readonly names: Names }
  | { readonly type: 'nextIndex'; readonly names: Names }
  /** These servers have a value of the key, which a later write may have replaced. */
  | { readonly type: 'value'; readonly names: Names; readonly key: string }
  | { readonly type: 'lease'; readonly names: Names }
  | { readonly type: 'client'; readonly names: Names; readonly is: OpOutcome }
  /** These servers or clients have sent something that is still on its way, or was just lost. */
  | { readonly type: 'sends'; readonly names: Names }
  /** The network separates these servers from the others. Without names, it separates nobody. */
  | { readonly type: 'apart'; readonly names: Names };

/** What a story can leave out of the picture until it has named it. */
export type Thing = 'clients' | 'timers' | 'heartbeats' | 'terms' | 'commits' | 'no-ops';

/** One or two short sentences, and what they claim. */
export interface Statement extends Caption {
  /** The one server or client with which `text` begins, and the same sentence with a pronoun in its place. */
  readonly subject?: { readonly name: string; readonly withPronoun: Phrase } | undefined;
  /** Who acts or waits in `text`. The stage shows the sentence only while none of them is down or paused. */
  readonly actors?: Names;
  /** Who acts or waits in `aside`. */
  readonly asideActors?: Names;
  /** Whether `aside` says only what the main line of the analysis says. */
  readonly repeatsAnalysis?: boolean;
  /** Without claims, the sentences are about the whole picture. */
  readonly claims?: readonly Claim[];
  /** The subjects that an author has named with `say … about`. They replace those of the claims. */
  readonly about?: Frame['saidAbout'];
  readonly unnamed?: readonly Thing[];
  /** The mode of the read whose result `text` tells. */
  readonly way?: Way | undefined;
  /** The answer that explains this turning point. */
  readonly explainedIn?: AnswerSlug | undefined;
}

/** The servers and clients that these claims are about. */
export const subjectsOf = (claims: readonly Claim[]): string[] => [
  ...new Set(
    claims.flatMap((claim) => [...claim.names, ...(claim.type === 'votedFor' ? [claim.candidate] : [])]),
  ),
];

/** The indexes of the entries that these claims are about. */
export const indexesOf = (claims: readonly Claim[]): number[] =>
  claims.flatMap((claim) =>
    claim.type === 'removed' ? claim.entries.map(({ index }) => index) : 'index' in claim ? claim.index : [],
  );

export const mentions = (...names: Names): Claim => ({ type: 'mentions', names });

/** These servers have this role, and perhaps this term. */
export const hasRole = (names: Names, is: Role, term?: number): Claim[] => [
  { type: 'role', names, is },
  ...(term === undefined ? [] : [{ type: 'term', names, term } as const]),
];

/** To judge a read, the reader compares the values of all servers. So none of them is singled out. */
export const readClaims = (key: string, hasLeases: boolean): Claim[] => [
  { type: 'value', names: [], key },
  ...(hasLeases ? [{ type: 'lease', names: [] } as const] : []),
];
