// What a picture must show, so that the sentence beside it can be seen. A step of a story, a screen of a lesson and a panel each have one.

import { t } from '../base/translations/t.ts';
import type { LogCell, MessageFrame } from '../generated/engine.ts';
import type { Thing } from '../run/explain/claims.ts';
import type { Box } from './geometry.ts';
import type { Link, LostWrite, Quorums, Round, RoundLink } from './past.ts';

/** Whether a text is about this entry of a server's log. */
export type Mark = (server: string, entry: LogCell) => boolean;

/** An entry that a server has just removed from its log. */
export interface RemovedEntry extends Pick<LogCell, 'index' | 'term' | 'text'> {
  readonly server: string;
  /** Whether it is struck out in grey, because it is no acknowledged write. */
  readonly isHarmless?: boolean;
}

/** A word below a server, at a stop of a figure with steps. */
export type ServerSign = 'steps down' | 'restarted' | 'two leaders';

export interface Spotlight {
  /** These servers and clients are highlighted. */
  readonly names?: readonly string[];
  /** These links between servers stand out with both their ends, whatever their direction. */
  readonly links?: readonly { readonly from: string; readonly to: string }[];
  /** These entries are outlined. The logs scroll to them. */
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
  /** A still keeps its heartbeats. */
  readonly hasHeartbeats?: boolean;
  /** Whether the sentence names an entry by its index. */
  readonly hasIndexes?: boolean;
  /** Logs and rows of servers stay in the order of their numbers, as far as a partition allows. */
  readonly keepsOrder?: boolean;
  /** What the layers `arrows` and `quorums` draw. */
  readonly rounds?: readonly Round[];
  readonly quorums?: Quorums;
  /** Whether the rounds show their `withValue`, and their labels keep a distance from other texts. */
  readonly hasValuesOnArrows?: boolean;
  /** Whether a server shows its other values beside that of `key`, if they fit. */
  readonly hasAllKeys?: boolean;
  /** How many lines stay free below each server, so that none moves when values or leases appear. */
  readonly keptLines?: number;
  /** How far from its sender an arrow may start, to avoid a text. */
  readonly arrowReach?: number;
  /** Behind the servers that have changed. */
  readonly plates?: readonly Box[];
  /** The words on the messages in flight that would otherwise be shapes. */
  readonly messageName?: (message: MessageFrame) => string;
  /** The layer `voters` counts the copies of this entry, as another case does. */
  readonly countedEntry?: LogCell | undefined;
  /** These clients have not acted yet. They keep their places, but are not drawn. */
  readonly absent?: readonly string[];
  readonly signs?: ReadonlyMap<string, ServerSign> | undefined;
  /** The clients that get no answer. */
  readonly stuck?: readonly string[] | undefined;
  /** Their clients are red. */
  readonly lostWrites?: readonly LostWrite[];
  /** These things have not been named yet, so they are not drawn. All else keeps its place. */
  readonly unnamed?: readonly Thing[];
}

/** The latest message that the layer `arrows` draws on a link. */
export const arrowOn = (link: Link, { rounds = [] }: Spotlight = {}): RoundLink | undefined =>
  rounds.flatMap(({ links }) => links).findLast(({ from, to }) => from === link.from && to === link.to);

export const isNamed = (thing: Thing, spotlight: Spotlight | undefined): boolean =>
  !spotlight?.unnamed?.includes(thing);

/** The class of a part; `undefined` if no part of its kind stands out. An unmarked part looks as usual: a pale server would look crashed. */
export type Emphasis = 'marked' | 'unmarked' | undefined;

export const emphasisOf = (name: string, { names = [], links = [] }: Spotlight = {}): Emphasis => {
  if (names.length + links.length === 0) return undefined;
  return names.includes(name) || links.some(({ from, to }) => from === name || to === name)
    ? 'marked'
    : 'unmarked';
};

export const emphasisOfEntry = (server: string, cell: LogCell, { entries }: Spotlight = {}): Emphasis =>
  entries && (entries(server, cell) ? 'marked' : 'unmarked');

/** What the description of a part for screen readers ends with. */
export const spokenEmphasis = (emphasis: Emphasis): string =>
  emphasis === 'marked' ? t(', in the spotlight') : '';
