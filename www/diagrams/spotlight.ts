// What a picture must show, so that the sentence beside it can be seen. A step of a story, a screen of a lesson and a panel each have one.

import type { LogCell } from '../generated/engine.ts';

/** Whether a sentence is about this entry of a server's log. */
export type Mark = (server: string, entry: Pick<LogCell, 'index' | 'text'>) => boolean;

/** An entry that a server has just removed from its log. */
export interface RemovedEntry extends Pick<LogCell, 'index' | 'term' | 'text'> {
  readonly server: string;
}

/** The things that the first story brings in one at a time. */
export type Thing = 'clients' | 'logs' | 'timers' | 'terms';

export interface Spotlight {
  /** These servers and clients stand out. If there are any, the others fade. */
  readonly names?: readonly string[];
  /** These entries stand out, and the others fade. The logs scroll to them. */
  readonly entries?: Mark;
  /** These entries are struck out where they stood. The logs scroll to them. */
  readonly removed?: readonly RemovedEntry[];
  /** The leader's nextIndex for these servers has a label. */
  readonly nextIndexOf?: readonly string[];
  /** These leaders show the votes that elected them. */
  readonly votesOf?: readonly string[];
  /** Each server shows its value of this key. A value that a committed write has replaced is marked as old. */
  readonly key?: string;
  /** A leader shows its lease, as a bar that runs out by its own clock. */
  readonly hasLeases?: boolean;
  /** These things have not been named yet, so they are not drawn. All else keeps its place. */
  readonly unnamed?: readonly Thing[];
}
