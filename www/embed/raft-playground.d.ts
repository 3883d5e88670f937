// The element <raft-playground>. Importing the module defines it.

/** The state of the element. Sent when the scenario, the branch or playback changes, and when the playhead moves while paused. */
export interface RaftChange {
  /** The scenario as text, including all commands that the reader gave. */
  readonly scenario: string;
  /** The playhead, in µs of simulated time. */
  readonly atUs: number;
  readonly playing: boolean;
  readonly branch: number;
}

/** A notable event of the run. */
export interface RaftEvent {
  readonly seq: number;
  /** The time of the event, in µs of simulated time. */
  readonly atUs: number;
  /** The event's `type`, such as `Crashed` or `Committed`, and its fields. */
  readonly event: { readonly type: string; readonly [field: string]: unknown };
  /** The `seq` of the event that caused it, if there is one. */
  readonly cause: number | null;
}

/** A violated safety property. */
export interface RaftViolation {
  readonly seq: number;
  readonly atUs: number;
  /** The name of the property, such as `ElectionSafety`. */
  readonly property: string;
  readonly sentence: string;
}

export type RaftCommandResult = { readonly ok: true } | { readonly ok: false; readonly error: string };

/** The attributes of the element. */
export interface RaftPlaygroundAttributes {
  /** The name of a built-in scenario, such as `leader-crash`. */
  scenario?: string;
  /** The address of a scenario file. */
  src?: string;
  /** A link to the playground, or the part after its `#`. */
  link?: string;
  /** The time at which to begin, such as `600ms`. */
  at?: string;
  /** The only view to show. */
  view?: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario' | 'stage';
  /** The controls around the views. The default is `play` for the stage, which is one button, and otherwise `all`. `explore` gives the stage its five controls. */
  controls?: 'all' | 'explore' | 'time' | 'play' | 'none';
  /** Plays while the element is visible, unless the reader prefers reduced motion. */
  playing?: boolean | '';
  /** Simulated time divided by real time, such as `1/10`. */
  speed?: string;
  theme?: 'light' | 'dark';
  /** A sentence below the playground. */
  caption?: string;
  /** The address of a picture that is shown until the playground has loaded. */
  poster?: string;
  /** The address of the playground to which the element links. */
  home?: string;
  /** Opens *Ask the logs* with these logs, such as `1 1 2 / 1 1 / 1 3`, `figure-8` or `puzzle-3`. Empty for the logs of the run. */
  logs?: string;
  /** Asks the reader before the answers show: `all`, or some of `win`, `safe`, `lost` and `arise`. */
  ask?: string;
  lesson?: string;
  edit?: boolean | '';
}

/** The element. Pages control it like a video. */
export interface RaftPlaygroundElement extends HTMLElement {
  /** The playhead, in milliseconds of simulated time. */
  currentTime: number;
  readonly paused: boolean;
  /** Plays the run from the playhead on, or from the start if it has ended. */
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Moves the playhead to a time in milliseconds. */
  seek(ms: number): Promise<void>;
  /** Gives a command at the playhead, such as `crash S1`. If it is wrong, the playground and the result say why. */
  command(line: string): Promise<RaftCommandResult>;
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-playground': RaftPlaygroundElement;
  }
  interface HTMLElementEventMap {
    'raft-change': CustomEvent<RaftChange>;
    'raft-event': CustomEvent<RaftEvent>;
    'raft-violation': CustomEvent<RaftViolation>;
  }
}
