// What the page *Write Raft* stores. `update.ts` changes it, and `selectors.ts` computes what follows from it.

import type { StorageFailure } from '../../base/browser/storage.ts';
import type { Call, Course, StageReport } from '../../generated/own.ts';
import type { Storyboard } from '../storyboard/storyboard.ts';

/** The parts of the page. On a phone, only one is visible. */
export type View = 'code' | 'run' | 'stages';

/** A run that the reader watches step by step. */
export interface Watched {
  /** A scenario with the program. */
  readonly text: string;
  /** What runs: the reader's program, the built-in Raft, or another program. */
  readonly program: 'mine' | 'built-in' | 'other';
  /** What the other program is called. */
  readonly other?: string;
  /** Where it is, whenever the reader chooses another moment here. */
  readonly atUs: number;
}

/** What the program did in a run. */
export interface Calls {
  readonly text: string;
  readonly list: readonly Call[];
}

/** A part of a solution, and what happened without it. */
export interface Removal {
  /** Its first line. */
  readonly first: number;
  /** `null` while the run is searched. */
  readonly report: StageReport | null;
}

/** An earlier version of the program. */
export interface Version {
  /** When it was last changed, in milliseconds since 1970. */
  readonly at: number;
  /** How many stages it passed. */
  readonly passed: number;
  readonly text: string;
}

export interface WriteState {
  /** `null` until it has loaded. */
  readonly course: Course | null;
  /** Why the page cannot run programs. */
  readonly failure: string | null;
  /** Why the last program got no verdict, such as a function that did not end. */
  readonly refusal: string | null;
  /** The program in the editor. */
  readonly text: string;
  /** The program that runs, or ran last. */
  readonly judged: string;
  readonly isJudging: boolean;
  /** Whether the reader asked for this run, and did not just pause while typing. */
  readonly isByHand: boolean;
  /** What the page shows about the judged program, by stage. */
  readonly reports: ReadonlyMap<number, StageReport>;
  /** What is known about it so far. It replaces `reports` when it says more than them. */
  readonly incoming: ReadonlyMap<number, StageReport>;
  /** How many stages have a tick. They stay while a changed program is judged, and if it ends with an error. */
  readonly ticks: number;
  /** The last program that ran without an error. It runs in the cluster. */
  readonly running: string | null;
  /** The last stage that the reader has worked on. What a program fails in a later one is no news. */
  readonly worked: number;
  /** The stage that the reader looks at, instead of the first that fails. */
  readonly chosen: number | null;
  readonly view: View;
  readonly board: Storyboard | null;
  /** The chosen picture of the storyboard. */
  readonly picture: number;
  /** The picture that a link or a reload has chosen. The storyboard arrives later. */
  readonly restoredPicture: number | null;
  /** The sender's `worked`. It decides the verdict that a link shows, but is not the reader's progress. */
  readonly restoredWorked: number | null;
  readonly watched: Watched | null;
  readonly calls: Calls | null;
  /** The number of events before the moment that the watched run shows. */
  readonly seq: number;
  /** The line with the cursor. */
  readonly line: number;
  readonly showsSolution: boolean;
  readonly removal: Removal | null;
  readonly versions: readonly Version[];
  /** Why the browser does not store the program. */
  readonly unsaved: StorageFailure | null;
  readonly showsFiles: boolean;
  /** A program that came with a link. The reader's own is kept until the reader chooses. */
  readonly guest: { readonly mine: string } | null;
  /** What the page has to say about a file or a link. */
  readonly notice: string | null;
}

/** What a link or a reload restores, beside the program. */
export type Bookmark = Pick<
  WriteState,
  'chosen' | 'view' | 'showsSolution' | 'watched' | 'restoredPicture' | 'restoredWorked'
>;

export const INITIAL_STATE: WriteState = {
  course: null,
  failure: null,
  refusal: null,
  text: '',
  judged: '',
  isJudging: false,
  isByHand: false,
  reports: new Map(),
  incoming: new Map(),
  ticks: 0,
  running: null,
  worked: 0,
  chosen: null,
  view: 'code',
  board: null,
  picture: -1,
  restoredPicture: null,
  restoredWorked: null,
  watched: null,
  calls: null,
  seq: 0,
  line: 1,
  showsSolution: false,
  removal: null,
  versions: [],
  unsaved: null,
  showsFiles: false,
  guest: null,
  notice: null,
};

/** Everything that can happen. */
export type WriteAction =
  | {
      readonly type: 'opened';
      readonly course: Course;
      readonly text: string;
      readonly worked: number;
      readonly guest: WriteState['guest'];
    }
  | { readonly type: 'restored'; readonly bookmark: Bookmark }
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'refused'; readonly message: string }
  | { readonly type: 'typed'; readonly text: string }
  /** Another program is in the editor: a file, an earlier version, the starter, or the reader's own after that of a link. */
  | { readonly type: 'replaced'; readonly text: string }
  | { readonly type: 'guestKept' }
  | { readonly type: 'runBegan'; readonly byHand: boolean }
  | { readonly type: 'reported'; readonly report: StageReport }
  | { readonly type: 'runEnded' }
  | { readonly type: 'storyboardMade'; readonly board: Storyboard }
  | { readonly type: 'pictureChosen'; readonly at: number }
  | { readonly type: 'called'; readonly calls: Calls }
  | { readonly type: 'watched'; readonly watched: Watched | null }
  /** The watched run shows another moment. */
  | { readonly type: 'moved'; readonly seq: number }
  | { readonly type: 'lineChosen'; readonly line: number }
  | { readonly type: 'stageChosen'; readonly stage: number }
  | { readonly type: 'viewChosen'; readonly view: View }
  | { readonly type: 'solutionToggled' }
  | { readonly type: 'partRemoved'; readonly first: number }
  | { readonly type: 'removalReported'; readonly report: StageReport }
  | { readonly type: 'filesToggled' }
  | { readonly type: 'kept'; readonly versions: readonly Version[]; readonly unsaved: WriteState['unsaved'] }
  | { readonly type: 'noticed'; readonly notice: string | null };

export type WriteDispatch = (action: WriteAction) => void;
