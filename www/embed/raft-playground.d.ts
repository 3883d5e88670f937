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
// biome-ignore format: the manifest reads one attribute from each line
export interface RaftPlaygroundAttributes {
  /** The name of a built-in scenario, such as `leader-crash`. */
  scenario?: string;
  /** The address of a scenario file. */
  src?: string;
  /** A link to the playground, or the part after its `#`. */
  link?: string;
  /** The address of a picture that is shown until the playground has loaded. */
  poster?: string;
  /** The address of the playground to which the element links. */
  home?: string;
  // Generated from the table of the scene.
  /** Shows the stage, or one part of it. `workbench` is the stage at a fixed speed, with its drawer open. The default is `stage` for a figure, a lesson or `logs`, otherwise `workbench`. */
  view?: 'workbench' | 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario' | 'stage';
  /** The pictures to draw, each followed by its layers: `cluster links logs indexes`. */
  show?: string;
  /** The controls of an embed. On the stage, `play` (the default) gives a play button and a time slider, `explore` the five main controls, and `all` everything that the playground's own stage has. `steps` gives *Back* and *Next*, and is the default for a figure with steps. Other views default to `all`, and treat these three as `time`. */
  controls?: 'all' | 'explore' | 'time' | 'play' | 'steps' | 'none';
  /** The colours of an embed. `page` follows the colour of the surrounding text, and is the default for a figure. Other embeds follow the user's system. */
  theme?: 'light' | 'dark' | 'page';
  /** The figure caption: a text below an embed. In a `story`, it is the paragraph below the title. */
  caption?: string;
  /** Describes a figure for readers who cannot see it. */
  alt?: string;
  /** The answer that a `story` is based on, such as `partition`. The story links to it. */
  source?: string;
  /** The moves that a reader has made under *What if…?*. A story page writes them into its URL. */
  variations?: string;
  /** A question of up to 200 characters, shown above a figure or the stage. In a `story` it replaces the title. */
  asked?: string;
  /** The lines of the analysis that go below the question: any of `cluster`, `leader`, `writes` and `reads`. A `story` then also ends with all four. */
  answers?: string;
  /** The time that `answers` and `pointed` are about. The default is the end of the clip or the scenario. With panels, it is the last one, or the one that is `pointed` at. */
  answered?: string;
  /** Makes `answers` short: in their given order, and with what has led to them instead of their reasons. A `replay` then has no tabs, and smaller pictures. */
  brief?: boolean | '';
  /** The number of the panel that a `story` shows beside its answer, before all others. It counts through all cases. A figure with *Back* and *Next* opens at that stop. */
  deciding?: string;
  /** Answers with one moment, and names the rule behind it. In a `story`, that is the panel `deciding`, whose caption becomes the answer. Otherwise it is the time `answered`. */
  pointed?: boolean | '';
  /** The event that the rule of a `pointed` caption is about, such as `commit 412.5ms entry 3`, or `none`. *Share* writes it for a run with times. Without it, the rule follows from the last event before the caption. */
  rule?: string;
  /** A text of up to 600 characters in the answer, marked as the sender's. In a `pointed` story, it replaces the panel's caption there. */
  comment?: string;
  /** The time at which the run opens, such as `600ms`. `end` is the end of the clip or the scenario. */
  at?: string;
  /** Plays while visible, unless the user prefers reduced motion. */
  playing?: boolean | '';
  /** The ratio of simulated time to real time, from `0.001` to `10`. An attribute also takes a fraction. The default is `1/10`, and with `view=stage` a pace at which its captions can be read. */
  speed?: string;
  /** Offers a replay from this time to `at`. If both are the same, the replay ends at `watched`. */
  since?: string;
  /** Selects a server (`S2`), client (`C1`), entry (`S2.3`), network link (`S1-S2`), event (`event.57`) or message (`message.12.57` is message 12, sent by event 57). In the message flow, `round.55` is the row that begins with event 55, and `message.12.57.55` a message in that row. */
  select?: string;
  /** Opens or closes the column of *Explain* on the full stage, with the analysis and the message flow. *Share* always writes it. Without it, the column is open from a width of 1,200 px, and for *Move by move* from 960 px. A figure uses `show: flow`. */
  flow?: boolean | '';
  /** The analysis in that column. `auto` (the default) shows its most important line, `all` opens the column with all four, and `none` leaves it out. */
  analysis?: 'auto' | 'all' | 'none';
  /** The open tab of the drawer below the full stage. With `view=workbench`, the default is `space-time`. */
  drawer?: 'none' | 'timers' | 'space-time' | 'events' | 'logs' | 'reads' | 'checks' | 'script';
  /** An alias of `drawer=timers`. */
  lanes?: boolean | '';
  /** Opens the playground's own stage in *Present*, for a talk. The moves and the analysis then show only with `flow=1` and `analysis=all`. */
  present?: boolean | '';
  /** The line whose reasons are open in the stage's analysis. */
  reasons?: 'cluster' | 'leader' | 'writes' | 'reads';
  /** How far the run was watched before the playhead went back, to a selection in the message flow or to `since`. */
  watched?: string;
  /** Opens the sequence diagram of one operation, or of one round of the message flow. Give the number of its first event, or a read mode of *Compare reads*, such as `lease`. */
  messages?: string;
  /** The time range of the space-time diagram, such as `100ms..500ms`. By default it follows the playhead. */
  zoom?: string;
  /** The first log index shown. By default the latest entries are shown. */
  index?: string;
  /** Hides the notice about the violation at the event with this number. */
  dismissed?: string;
  /** The open dialog. */
  dialog?: 'help' | 'verdict' | 'branches' | 'export' | 'lessons' | 'scenarios' | 'why';
  /** An alias of `drawer=script`. With a single view, it means `view=scenario`. */
  edit?: boolean | '';
  /** Opens `events`, `reads` or `scenario` in the drawer, or `controls` as *More…*. */
  tab?: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario' | 'inspector';
  /** Like `tab`, and also opens `logs` or `space-time` in the drawer. */
  pane?: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario';
  /** `controls` opens *More…*, also beside a single view. The card of a selection opens by itself. */
  dock?: 'none' | 'controls' | 'inspector';
  /** The open group of *More…*. */
  group?: 'faults' | 'clients' | 'network' | 'timing' | 'log' | 'reads' | 'disk' | 'clocks' | 'members' | 'rules' | 'start';
  /** The level of detail of the event list. */
  detail?: 'story' | 'messages' | 'everything';
  /** Lists the stale reads of this read mode in the view `reads`. */
  stale?: string;
  /** Shows the run as a figure. A field in a `#|` line, or any figure field, implies this. `#| figure: false` leaves a code block as code. */
  figure?: boolean | '';
  /** `auto` (the default) shows the narration and your captions, and pauses at a violation. `own` shows only your captions. */
  narration?: 'auto' | 'own' | 'none';
  /** Where *Back* and *Next* stop in a scenario with steps and `say` lines. `say` (the default) stops at these lines and at the end. `all` also stops at each step, unless a `say` directly follows it. */
  stops?: 'say' | 'all';
  /** Names for servers, clients and regions, of up to 16 characters each: `A, B, C` or `S1=leader, C1=client, north=北京`. The scenario still uses `S1`, or the names of its `servers` line. */
  names?: string;
  /** What the pictures leave out: any of `timers`, `term-numbers`, `roles`, `servers`, `clients`, `heartbeats`, `changes`, `legend`, `what-if`, `heading`, `footnotes`, `arrows` and `rules`, or single servers and clients, such as `S3` or `C1`. Like every field, it also takes the names of a line such as `servers A B C`. */
  hide?: string;
  /** The part of the run that plays, such as `450ms..1200ms`. `at` defaults to its start. */
  clip?: string;
  /** Restarts playback when it reaches the end. */
  loop?: boolean | '';
  /** Replays a run from the stage. The first *Play* starts at the beginning of the clip, overwritten entries stay struck out until the next command, and `moves` folds its older rows. In a narrow column, the logs, the moves and the analysis become tabs. */
  replay?: boolean | '';
  /** Limits the sequence diagram to one operation: `C1 2` is the second operation of C1. */
  follow?: string;
  /** The rows of the picture `compare`: any of `log`, `read-index`, `lease`, `leader-local` and `stale`. */
  modes?: string;
  /** Adds one button per line, such as `Crash the leader: crash leader` or `Like etcd: preset etcd`, optionally followed by `when` and a condition. `Another run: reseed` takes the next seed. */
  buttons?: string;
  /** Lets the reader take over at any moment, with *Write*, *Crash*, *Restart* and *Split* in place of `buttons`. The rest of the scenario is dropped and all timers run, until *Reset*. The pictures fill the figure's height, with a legend and text of at least 12 px. */
  playable?: boolean | '';
  /** A slider for one setting, such as `election-timeout 20ms..600ms`, or `servers 3..9`. `election-timeout max 150ms..300ms` moves only the upper end. It can begin with a label, as a button does. */
  slider?: string;
  /** Makes the slider, and buttons that change settings, rerun the scenario from its start. The playhead stays where it is. */
  rerun?: boolean | '';
  /** Draws two to five versions of the run together. Write one per line, such as `With PreVote: set pre-vote on` or `etcd: preset etcd`. */
  cases?: string;
  /** Draws a still for each `say` line of the clip, up to twelve, instead of an animation. A scenario with steps gets one for each stop, up to 26. */
  storyboard?: boolean | '';
  /** Shows the title, a panel for each stop, and *Play*, as an answer does. With its own controls, `loop`, buttons or a slider, it shows the player below the title. */
  story?: boolean | '';
  /** The number of the panel after which a reader has continued a `story`. The later panels are marked, and show the cluster and all logs. */
  'what-if-after'?: string;
  /** What a click on a server does: `crash` crashes or restarts it, and `cut` cuts it off or reconnects it. */
  'server-click'?: 'crash' | 'cut';
  /** Shows numbers beside the picture: any of `quorum`, `messages`, `messages-per-write` and `write-latency`. */
  readouts?: string;
  /** The language of a figure's labels, and of the results of its steps: `zh`, `zh-CN` and `zh-Hans` give simplified Chinese, and anything else English. This field alone does not make a figure. */
  lang?: string;
  /** Replaces single labels, such as `leader=primary, follower=replica`. */
  labels?: string;
  /** Shows the chart of a built-in experiment, such as `batching`. If it is empty, the experiment is the element's content. */
  chart?: string;
  /** Opens a built-in puzzle, such as `three-leaders`, which brings its own task, goal and moves. */
  puzzle?: string;
  /** What the reader has to do, in up to 200 characters. */
  task?: string;
  /** Makes the scenario a puzzle. It has conditions joined by `and` or `then`, such as `copies x=1 3+ then copies x=1 0`. `never` forbids one. */
  goal?: string;
  /** The allowed kinds of moves, each with optional servers and `once`, such as `elect, crash S1 S2 once, wait 1s`. */
  allow?: string;
  /** A hint of up to 200 characters. */
  clue?: string;
  /** The steps of a solution, such as `elect S2 by S3; replicate via S2`. With `impossible`, they solve the puzzle without that rule. */
  solve?: string;
  /** What the puzzle teaches, in up to 200 characters. It appears when the puzzle is solved. */
  point?: string;
  /** The rule that makes the goal impossible, such as `up-to-date-vote`. */
  impossible?: string;
  /** The rule that the reader has chosen under *It cannot be done*. */
  claim?: string;
  /** Whether the reader has seen the hint or the solution, or made a wrong claim. */
  helped?: boolean | '';
  /** The puzzle's title above a student's answer. The table of results writes it. */
  heading?: string;
  /** The name of the student whose homework that answer is. */
  student?: string;
  /** The mark of that answer in the table: `right`, `wrong` or `undecided`. */
  mark?: 'right' | 'wrong' | 'undecided';
  /** Opens *Timeouts*, *Compare reads* or *Regions* on a stage that has the main controls, or *More…* on the full stage or beside a single view. */
  panel?: 'timeouts' | 'reads' | 'more' | 'regions';
  /** The client, server and key of *Compare reads*, such as `C1.S3.x`. */
  read?: string;
  /** The column of *Compare reads* whose messages are shown: `follower`, `replaced` or `frozen`. The default is the present moment. */
  'read-case'?: 'follower' | 'replaced' | 'frozen';
  /** Offers *Back to the question*, which opens *Ask the logs* with these logs. */
  question?: string;
  /** Names for the clients and the regions on the stage, such as `C1=Ann, dc1=Zürich`. Unlike `names`, it does not make a figure. */
  'client-names'?: string;
  /** Opens a lesson, such as `01-consensus`. If it is empty, it opens the list of lessons. */
  lesson?: string;
  /** The step of the lesson, from 1. */
  step?: string;
  /** The paragraph of that step, from 1. */
  screen?: string;
  /** Shows that the previous step's task has been completed. */
  done?: boolean | '';
  /** Shows the hint for the step's task. */
  hint?: boolean | '';
  /** The options that the user has chosen in the step's question, such as `1_3`. */
  options?: string;
  /** Reveals the answer, with the explanation of this option. */
  explain?: string;
  /** Opens *Ask the logs* with these logs, such as `1 1 2 / 1 1 / 1 3`, `figure-8` or `puzzle-3`. If it is empty, the logs are those of the run. */
  logs?: string;
  /** Hides the answers until the user has answered: `all`, or any of `win` (who can win), `safe` (which entries are safe), `lost` (which will be lost) and `arise` (whether the logs can arise). */
  ask?: string;
  /** The server or entry that the sentence explains, such as `S2` or `S2.3`. */
  cell?: string;
  /** The servers or entries that the user has chosen as an answer, such as `S1_S3`. */
  chosen?: string;
  /** The user's answer to a multiple-choice question. */
  guess?: 'safe' | 'canbelost' | 'willbelost' | 'canarise' | 'cannotarise';
  /** Whether the answer was checked or revealed. */
  answer?: 'open' | 'checked' | 'told';
  /** Shows a run that produces the logs. */
  origin?: boolean | '';
  /** The number of the next event, if several events happen at the time `at`. */
  event?: string;
  /** How far the run was simulated beyond the playhead. */
  known?: string;
  /** Whether the run has continued past the scenario's `end`. */
  pastend?: boolean | '';
  /** Selects the evidence for the violation at the event with this number. */
  evidence?: string;
  /** The run’s other variations, as their differences from the scenario. A lesson or a figure ignores them. */
  others?: string;
  /** In *Present*, which variation the talk begins with, and which ones were made during it. */
  talk?: string;
  /** The name of the current variation. */
  branch?: string;
  /** The compared variation, as its difference from the scenario. */
  versus?: string;
  /** The time and the command at which the current variation began. With `versusfork`, it says which of the two came first. */
  fork?: string;
  /** The time and the command at which the compared variation began. */
  versusfork?: string;
  /** The name of the compared variation. */
  versusname?: string;
  /** The read mode that the user chose to play in *Compare reads*. */
  way?: 'log' | 'read-index' | 'lease' | 'leader-local' | 'stale';
  /** The column in which `way` is played, as in `read-case`. */
  waycase?: 'follower' | 'replaced' | 'frozen';
  /** The time at which the read of `way` with the moves of its case, or the lesson's current step, started. Without this field, a lesson ignores the link's scenario. */
  began?: string;
  /** The lesson's run with the user's solutions, as its difference from the scenario. */
  solution?: string;
  /** What a reader has changed in a figure. *Reset* removes it. */
  changes?: string;
  /** The time at which a figure opens, paused, after a reader has changed it or moved to another stop. */
  seen?: string;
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
  /** Starts playing to a figure's next stop, or skips there if it is already playing. Resolves to false if there is none. */
  next(): Promise<boolean>;
  /** Goes to a figure's previous stop. Resolves to false if there is none. */
  previous(): Promise<boolean>;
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
