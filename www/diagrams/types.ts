// The contract between the page and its diagrams. A diagram is a pure function: it gets a frame and the view's state,
// and returns a template. Input from the reader goes to `dispatch`. No diagram reads the engine, the clock or the
// document.
//
// A diagram is drawn in CSS pixels, exactly as large as `ui.size` says, so that text keeps its size on every screen.
// Colours come from classes and the custom properties of base/style/tokens.css, never from style attributes, which a page's
// security policy may forbid. `termClass(n)` names the class that sets `--term` (fill), `--term-line`, `--on-term` (text on the fill),
// `--term-soft` (a tint) and `--term-text` (coloured text on the page). The styles of each diagram are in the file of
// its name in style/.

import type { TemplateResult } from 'lit-html';
import {
  type Command,
  type Frame,
  type Lanes,
  MESSAGES,
  type MessageFrame,
  type ServerFrame,
} from '../generated/engine.ts';
import type { Highlight } from '../run/explain/violations.ts';
import type { LogAnnotations } from './annotations/types.ts';
import type { Appearance, ClusterLayer, NotedLinks } from './appearance.ts';
import type { ClusterLayout } from './cluster/layout.ts';
import type { Box, Point, Size, SpaceTimeLayout } from './geometry.ts';
import type { Motion } from './motion.ts';
import type { RemovedEntry, Spotlight } from './spotlight.ts';

/** The name of a server, `S1` to `S101`, or of a client, `C1` to `C9`. */
export type Name = string;

/** What the reader has selected. The diagrams mark it, and the inspector describes it. */
export type Selection =
  | { readonly type: 'server'; readonly id: Name }
  | { readonly type: 'client'; readonly id: Name }
  /** `seq` is the event of sending. A selected message stays selected after it arrived. `round` is set if it was chosen in that row of the message flow. */
  | { readonly type: 'message'; readonly id: number; readonly seq: number; readonly round?: number }
  /** A row of the message flow, by the event that sent its first request. */
  | { readonly type: 'round'; readonly seq: number }
  | { readonly type: 'entry'; readonly server: Name; readonly index: number }
  | { readonly type: 'link'; readonly from: Name; readonly to: Name }
  | { readonly type: 'event'; readonly seq: number };

/** A drag in the cluster diagram that has not ended yet. It has no effect on the run before it ends. */
export type Gesture =
  /** The end of an election timer is dragged. `left` is the share that would remain, from 0 to 1. */
  | { readonly type: 'timer'; readonly server: Name; readonly left: number }
  /** A server or client is dragged to `at`. `to` is the server or client there, if the drag would cut or mend their link. */
  | { readonly type: 'line'; readonly from: Name; readonly to: Name | null; readonly at: Point }
  /** A loop is drawn around servers and clients. */
  | { readonly type: 'loop'; readonly points: readonly Point[] };

export type { Size };

export interface StopDrawing {
  readonly layer: ClusterLayer;
  /** The frame without the messages that the stop draws as arrows, or is not about. */
  shownPart(frame: Frame): Frame;
}

/** The state of the view. It is lost on reload. */
export interface Ui {
  /** The size at which each diagram is drawn. */
  readonly size: Readonly<Record<'cluster' | 'logs' | 'space-time' | 'timeline', Size>>;
  readonly selection: Selection | null;
  /** Only the editor hears what is chosen in a figure's logs. */
  readonly dispatch?: Dispatch;
  /** The playhead. During playback it may be ahead of the frame. */
  readonly atUs: number;
  /** While the stage plays, this collects the parts that move until the next render. */
  readonly motion?: Motion | undefined;
  /**
   * While the reader chooses the servers of a partition: those chosen so far. Otherwise null. A click on a server still
   * dispatches `serverSelected`.
   */
  readonly partitionChoice: readonly Name[] | null;
  /** The servers and clients that the reader separates from the others. A menu says what can be done with them. */
  readonly site: readonly Name[] | null;
  /** Places and draws the regions of a stage's cluster. A figure has the layer `map` instead. */
  readonly regions?: ClusterLayer | undefined;
  /** The servers among which an open menu lets the reader choose. */
  readonly pickable?: readonly Name[] | undefined;
  readonly gesture: Gesture | null;
  /** The range of time that the space-time diagram shows. */
  readonly window: { readonly fromUs: number; readonly toUs: number };
  /**
   * The first log index shown. It has a fraction while a column is partly scrolled out. The frame holds only the
   * visible entries.
   */
  readonly logFrom: number;
  /** How many log columns fit: `logColumns` (logs/layout.ts) of the width of the logs. */
  readonly logCount: number;
  /** Whether the view follows the end of the logs. */
  readonly logFollows: boolean;
  /** The servers, entries, events and operations involved in a violation, to be highlighted. */
  readonly highlight: Highlight;
  /** What the sentence beside the picture is about. */
  readonly spotlight?: Spotlight;
  /** The names, labels and layers that the author of a figure has chosen. */
  readonly appearance?: Appearance | undefined;
  readonly names?: Appearance['names'] | undefined;
  readonly translations?: ReadonlyMap<string, string> | undefined;
  /** Draws the author's notes, if the scenario has any. */
  readonly annotations?: Annotator | undefined;
  /** Whether the cluster is on the stage. Then messages say what they contain. */
  readonly isOnStage: boolean;
  /** Whether a missing election timer waits for the visitor's next move. */
  readonly holdsTimers?: boolean;
  /** Whether the picture will never move. Then it has no playhead, and keeps no room for what comes later. */
  readonly isStill?: boolean;
  /** Other moments of the same figure, such as the stills of a storyboard. The logs have just enough columns for all. */
  readonly series?: readonly Frame[];
  /** Each server shows its value of this key where it has room. */
  readonly latestKey?: string | undefined;
  /** Whether a value or lease in the spotlight takes the place of another label, so that no server moves. */
  readonly isSteady?: boolean;
  /** Whether the cluster and the logs leave out the words and numbers that they can do without. */
  readonly isTerse?: boolean;
  /** Whether only one message of a broadcast has words, as on a phone. */
  readonly labelsBroadcastsOnce?: boolean;
  /** The entries that servers have removed since the last command. */
  readonly overwritten?: readonly RemovedEntry[];
  /** Whether servers and clients glide to another side of the network. Otherwise they jump. */
  readonly glides?: boolean;
  /** Whether the cluster is drawn small and shown enlarged. Then it has smaller circles, no fine print, and no line at the bottom. */
  readonly isEnlarged?: boolean;
  /** What the playground's own stage adds while it is paused at a stop. */
  readonly stop?: StopDrawing;
  /** Whether the run is the trace of another Raft. It shows neither disks nor what a leader knows about its followers. */
  readonly isRecorded?: boolean;
  /** For a trace without times: each line takes 1 ms, and this is the number of the line at time 0. */
  readonly lineAtStart?: number | null;
  /** For a trace whose messages have names of their own. */
  readonly labels?: Labels;
}

/** The part of `Ui` for a diagram outside the stage, in which the user has chosen nothing. */
export const UNTOUCHED = {
  selection: null,
  partitionChoice: null,
  site: null,
  gesture: null,
  isOnStage: false,
} as const satisfies Partial<Ui>;

/** Adds the author's notes to the cluster and the logs. Its code, in annotations/, is not part of a first visit. */
export interface Annotator extends ClusterLayer, NotedLinks {
  /** The servers and clients that the notes are about. A large cluster draws them one by one. */
  readonly names: readonly Name[];
  /** The log indexes that must be in view. */
  indexesAt(frame: Frame): readonly number[];
  layOutCluster(whole: Frame, ui: Ui): ClusterLayout;
  /** `frame` has the servers that are drawn. */
  inLogs(frame: Frame, ui: Ui, hasCluster: boolean): LogAnnotations;
}

/** Writes the names of messages over the diagrams. */
export interface Labels {
  cluster(frame: Frame, ui: Ui): TemplateResult;
  /** `texts` are the boxes of the diagram's own texts. */
  spaceTime(data: SpaceTimeData, layout: SpaceTimeLayout, texts: readonly Box[]): TemplateResult;
}

/** The actions that diagrams dispatch. The page has more actions (see stage/state/actions.ts). */
export type DiagramAction =
  | { readonly type: 'serverSelected'; readonly id: Name }
  /** `operationSeq` is the event that started the operation which the client shows. */
  | { readonly type: 'clientSelected'; readonly id: Name; readonly operationSeq?: number | undefined }
  | { readonly type: 'messageSelected'; readonly id: number; readonly seq: number }
  | { readonly type: 'entrySelected'; readonly server: Name; readonly index: number }
  | { readonly type: 'linkSelected'; readonly from: Name; readonly to: Name }
  | { readonly type: 'eventSelected'; readonly seq: number }
  | { readonly type: 'gestured'; readonly gesture: Gesture | null }
  /** A gesture ended. `line` is the scenario command that it stands for. */
  | { readonly type: 'gestureDone'; readonly commands: readonly Command[] }
  /** Opens the menu of a group of servers, or adds servers to the group. */
  | { readonly type: 'siteChosen'; readonly names: readonly Name[] }
  /** The reader clicked on the background. */
  | { readonly type: 'selectionCleared' }
  /** The reader moved the playhead. Playback stops. A drag ends with `paused`. */
  | { readonly type: 'scrubbed'; readonly atUs: number; readonly isDrag?: boolean }
  /** The space-time diagram was panned or zoomed. */
  | { readonly type: 'windowMoved'; readonly fromUs: number; readonly toUs: number }
  /** The logs were scrolled to this first index. `null` follows their end again. */
  | { readonly type: 'logScrolled'; readonly from: number | null };

export type Dispatch = (action: DiagramAction) => void;

/**
 * What the space-time diagram draws: everything known about the branch within `ui.window`, and a little on either side.
 */
export interface SpaceTimeData {
  /** The frame at the playhead, for the known end, the servers and the clients. */
  readonly frame: Frame;
  /** The events that sent the messages which a figure's steps leave out. */
  readonly leftOut?: ReadonlySet<number>;
  /** Rows of ten numbers, as `Session.arrows` returns them. */
  readonly arrows: Float64Array;
  /** Whether the frame has no setting for the latency, as in a recording. Then only the arrows show whether they are wide enough. */
  readonly lacksLatency?: boolean;
  readonly lanes: Lanes;
  /** The events of sending of the selected message and of all messages that led to it. */
  readonly chain: ReadonlySet<number>;
  /**
   * The playhead to draw. It is set during fast playback, when each update moves the window so far that the playhead
   * cannot move in between. Otherwise null.
   */
  readonly atUs?: number | null;
  /** The ways to name the message that an event has sent, the fullest first. Without this, the arrows have no labels. */
  readonly wordsOf?: (seq: number) => readonly string[];
  /** Whether the window follows the current move, and is not the reader's choice. */
  readonly isOfMove?: boolean;
  /** `false` if the page shows the time elsewhere. */
  readonly hasClock?: boolean;
}

/** Draws one row per server and one column per log index. */
export type LogsDiagram = (frame: Frame, ui: Ui, dispatch: Dispatch) => TemplateResult;
/** Draws one lane per server and client, and messages as arrows between the lanes. */
export type SpaceTimeDiagram = (data: SpaceTimeData, ui: Ui, dispatch: Dispatch) => TemplateResult;
/** Returns how many log columns fit into a width. */
export type LogColumns = (width: number) => number;

/** The number of term colours. Terms of the same colour are told apart by the number beside them. */
export const TERM_COLOURS = 8;

/** The class that sets a term's colours. Term 0 is grey, because nothing happens in it. */
export const termClass = (n: number): string => (n === 0 ? 'term-none' : `term-${(n - 1) % TERM_COLOURS}`);

/** Two-phase commit has no terms. Its servers and messages have the colour of this term. */
export const TWO_PHASE_TERM = 1;

/** The newest term in the cluster. It sets the colour of legends. */
export const newestTerm = (frame: Frame): number =>
  frame.protocol === 'raft' ? Math.max(0, ...frame.servers.map((s) => s.term)) : TWO_PHASE_TERM;

/** The class that sets a message's colour. Messages between clients and servers have no term. */
export const messageColour = ({
  kind,
  term: t,
}: {
  kind: MessageFrame['kind'];
  term: number | null;
}): string => {
  if (MESSAGES[kind].protocol === 'twoPhaseCommit') return termClass(TWO_PHASE_TERM);
  return /^(Request|Query|Response)$/.test(kind) ? 'of-client' : termClass(t ?? 0);
};

/** The class that sets a server's colour: the colour of its term. */
export const serverColour = (server: ServerFrame): string =>
  termClass(server.twoPhase ? TWO_PHASE_TERM : server.term);
