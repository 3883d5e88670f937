// The table of everything that a scene can say. A row gives a field its type and default, and makes it an attribute of the element, a
// parameter of the page and of an iframe, and a field of links. Its comment becomes its row in the manual and in the package's types
// (scripts/test/scene-reference.test.mjs).
//
// Names never change, because links contain them.

import { LINE_IDS } from '../../run/explain/analysis/line.ts';
import { GROUPS, type Group } from '../../run/scenario/control-groups.ts';
import { BUTTONS, CASES, FOLLOW, HIDE, LABELS, NAMES, SLIDER, someOf } from './figure-formats.ts';
import {
  CELL,
  CLIP,
  COMMENT,
  COUNT,
  FLAG,
  type Format,
  IDENTIFIER,
  listOf,
  MOMENT,
  oneOf,
  PICTURES,
  POSITION,
  QUESTION,
  READ,
  SELECTION,
  SPEED,
  TALK,
  TEXT,
  TIME,
  TIME_RANGE,
} from './formats.ts';

export interface Field<Value> {
  readonly name: string;
  readonly format: Format<NonNullable<Value>>;
  readonly initial: Value;
  /** Its name after the `#` of a link, if that differs. */
  readonly inFragment?: string;
  /** `embed`: only the embedding page or a figure can set it. `workbench`: links to the stage leave it out. */
  readonly only?: 'embed' | 'workbench';
}

type Options = Pick<Field<unknown>, 'inFragment' | 'only'>;

function field<Value extends {}>(
  name: string,
  format: Format<Value>,
  initial: NoInfer<Value>,
  options?: Options,
): Field<Value> {
  return { name, format, initial, ...options };
}

function optional<Value extends {}>(
  name: string,
  format: Format<Value>,
  options?: Options,
): Field<Value | null> {
  return { name, format, initial: null, ...options };
}

/** The parts of the stage that can be shown alone. */
export const PANES = ['cluster', 'logs', 'space-time', 'events', 'reads', 'controls', 'scenario'] as const;
export const VIEWS = ['workbench', ...PANES, 'stage'] as const;
export const DRAWERS = [
  'none',
  'timers',
  'space-time',
  'events',
  'logs',
  'reads',
  'checks',
  'script',
] as const;
const WAYS = ['log', 'read-index', 'lease', 'leader-local', 'stale'] as const;
const READ_CASES = ['follower', 'replaced', 'frozen'] as const;
const OPERATION: Format<number | (typeof WAYS)[number]> = {
  expected: 'an event number or a read mode',
  read: (text) => COUNT.read(text) ?? oneOf(WAYS).read(text),
  write: String,
};
/** `features/puzzles/puzzle.ts` parses these fields, so that only a page with a puzzle downloads their parsers. */
const PUZZLE_TEXT: Format<string> = {
  ...IDENTIFIER,
  expected: 'at most 600 characters',
  read: (text) => (text.length > 600 ? undefined : text),
};
const WORKBENCH = { only: 'workbench' } as const;
const EMBED = { only: 'embed' } as const;

export const FIELDS = {
  /** In every mode */
  common: {
    /** Shows the stage, or one part of it. `workbench` is the stage at a fixed speed, with its drawer open. The default is `stage` for a figure, a lesson or `logs`, otherwise `workbench`. */
    view: field('view', oneOf(VIEWS), 'workbench'),
    /** The pictures to draw, each followed by its layers: `cluster links logs indexes`. */
    pictures: optional('show', PICTURES),
    /** The controls of an embed. On the stage, `play` (the default) gives a play button and a time slider, `explore` the five main controls, and `all` everything that the playground's own stage has. `steps` gives *Back* and *Next*, and is the default for a figure with steps. Other views default to `all`, and treat these three as `time`. */
    controls: field('controls', oneOf(['all', 'explore', 'time', 'play', 'steps', 'none']), 'all', EMBED),
    /** The colours of an embed. `page` follows the colour of the surrounding text, and is the default for a figure. Other embeds follow the user's system. */
    theme: optional('theme', oneOf(['light', 'dark', 'page']), EMBED),
    /** The figure caption: a text below an embed. In a `story`, it is the paragraph below the title. */
    caption: optional('caption', TEXT, EMBED),
    /** Describes a figure for readers who cannot see it. */
    alt: optional('alt', TEXT, EMBED),
    /** The answer that a `story` is based on, such as `partition`. The story links to it. */
    source: optional('source', TEXT, EMBED),
    /** The moves that a reader has made under *What if…?*. A story page writes them into its URL. */
    variations: optional('variations', TEXT, EMBED),
    /** A question of up to 200 characters, shown above a figure or the stage. In a `story` it replaces the title. */
    asked: optional('asked', QUESTION),
    /** The lines of the analysis that go below the question: any of `cluster`, `leader`, `writes` and `reads`. A `story` then also ends with all four. */
    answers: optional('answers', someOf(LINE_IDS)),
    /** The time that `answers` and `pointed` are about. The default is the end of the clip or the scenario. With panels, it is the last one, or the one that is `pointed` at. */
    answeredUs: optional('answered', TIME),
    /** Makes `answers` short: in their given order, and with what has led to them instead of their reasons. A `replay` then has no tabs, and smaller pictures. */
    isBrief: field('brief', FLAG, false),
    /** The number of the panel that a `story` shows beside its answer, before all others. It counts through all cases. A figure with *Back* and *Next* opens at that stop. */
    deciding: optional('deciding', COUNT),
    /** Answers with one moment, and names the rule behind it. In a `story`, that is the panel `deciding`, whose caption becomes the answer. Otherwise it is the time `answered`. */
    isPointed: field('pointed', FLAG, false),
    /** The event that the rule of a `pointed` caption is about, such as `commit 412.5ms entry 3`, or `none`. *Share* writes it for a run with times. Without it, the rule follows from the last event before the caption. */
    ruleEvent: optional('rule', TEXT),
    /** A text of up to 600 characters in the answer, marked as the sender's. In a `pointed` story, it replaces the panel's caption there. */
    comment: optional('comment', COMMENT),
    /** The time at which the run opens, such as `600ms`. `end` is the end of the clip or the scenario. */
    atUs: field('at', MOMENT, 0),
    /** Plays while visible, unless the user prefers reduced motion. */
    playing: field('playing', FLAG, false, { inFragment: 'play' }),
    /** The ratio of simulated time to real time, from `0.001` to `10`. An attribute also takes a fraction. The default is `1/10`, and with `view=stage` a pace at which its captions can be read. */
    speed: optional('speed', SPEED),
    /** Offers a replay from this time to `at`. If both are the same, the replay ends at `watched`. */
    sinceUs: optional('since', TIME),
    /** Selects a server (`S2`), client (`C1`), entry (`S2.3`), network link (`S1-S2`), event (`event.57`) or message (`message.12.57` is message 12, sent by event 57). In the message flow, `round.55` is the row that begins with event 55, and `message.12.57.55` a message in that row. */
    selection: optional('select', SELECTION),
    /** Opens or closes the column of *Explain* on the full stage, with the analysis and the message flow. *Share* always writes it. Without it, the column is open from a width of 1,200 px, and for *Move by move* from 960 px. A figure uses `show: flow`. */
    hasFlow: optional('flow', FLAG),
    /** The analysis in that column. `auto` (the default) shows its most important line, `all` opens the column with all four, and `none` leaves it out. */
    analysis: field('analysis', oneOf(['auto', 'all', 'none']), 'auto'),
    /** The open tab of the drawer below the full stage. With `view=workbench`, the default is `space-time`. */
    drawer: field('drawer', oneOf(DRAWERS), 'none'),
    /** An alias of `drawer=timers`. */
    hasLanes: field('lanes', FLAG, false),
    /** Opens the playground's own stage in *Present*, for a talk. The moves and the analysis then show only with `flow=1` and `analysis=all`. */
    isPresenting: field('present', FLAG, false),
    /** The line whose reasons are open in the stage's analysis. */
    openLine: optional('reasons', oneOf(LINE_IDS)),
    /** How far the run was watched before the playhead went back, to a selection in the message flow or to `since`. */
    watchedUs: optional('watched', TIME),
    /** Opens the sequence diagram of one operation, or of one round of the message flow. Give the number of its first event, or a read mode of *Compare reads*, such as `lease`. */
    messagesOf: optional('messages', OPERATION),
    /** The time range of the space-time diagram, such as `100ms..500ms`. By default it follows the playhead. */
    window: field('zoom', TIME_RANGE, { fromUs: 0, toUs: 400_000 }),
    /** The first log index shown. By default the latest entries are shown. */
    logFrom: optional('index', COUNT),
    /** Hides the notice about the violation at the event with this number. */
    dismissedViolation: optional('dismissed', COUNT),
    /** The open dialog. */
    overlay: optional(
      'dialog',
      oneOf(['help', 'verdict', 'branches', 'export', 'lessons', 'scenarios', 'why']),
    ),
    /** An alias of `drawer=script`. With a single view, it means `view=scenario`. */
    editing: field('edit', FLAG, false, WORKBENCH),
    /** Opens `events`, `reads` or `scenario` in the drawer, or `controls` as *More…*. */
    tab: field('tab', oneOf([...PANES, 'inspector']), 'logs', WORKBENCH),
    /** Like `tab`, and also opens `logs` or `space-time` in the drawer. */
    activeView: field('pane', oneOf(PANES), 'cluster', WORKBENCH),
    /** `controls` opens *More…*, also beside a single view. The card of a selection opens by itself. */
    sheet: field('dock', oneOf(['none', 'controls', 'inspector']), 'none', WORKBENCH),
    /** The open group of *More…*. */
    group: optional('group', oneOf(Object.keys(GROUPS) as Group[]), WORKBENCH),
    /** The level of detail of the event list. */
    level: field('detail', oneOf(['story', 'messages', 'everything']), 'story', WORKBENCH),
    /** Lists the stale reads of this read mode in the view `reads`. */
    staleReadsOf: optional('stale', IDENTIFIER),
  },

  /** Turning a figure on or off */
  figureMode: {
    /** Shows the run as a figure. A field in a `#|` line, or any figure field, implies this. `#| figure: false` leaves a code block as code. */
    isOn: optional('figure', FLAG),
  },

  /** In a figure */
  figure: {
    /** `auto` (the default) shows the narration and your captions, and pauses at a violation. `own` shows only your captions. */
    narration: optional('narration', oneOf(['auto', 'own', 'none'])),
    /** Where *Back* and *Next* stop in a scenario with steps and `say` lines. `say` (the default) stops at these lines and at the end. `all` also stops at each step, unless a `say` directly follows it. */
    stops: optional('stops', oneOf(['say', 'all'])),
    /** Names for servers, clients and regions, of up to 16 characters each: `A, B, C` or `S1=leader, C1=client, north=北京`. The scenario still uses `S1`, or the names of its `servers` line. */
    names: optional('names', NAMES),
    /** What the pictures leave out: any of `timers`, `term-numbers`, `roles`, `servers`, `clients`, `heartbeats`, `changes`, `legend`, `what-if`, `heading`, `footnotes`, `arrows` and `rules`, or single servers and clients, such as `S3` or `C1`. Like every field, it also takes the names of a line such as `servers A B C`. */
    hide: optional('hide', HIDE),
    /** The part of the run that plays, such as `450ms..1200ms`. `at` defaults to its start. */
    clip: optional('clip', CLIP),
    /** Restarts playback when it reaches the end. */
    loop: field('loop', FLAG, false),
    /** Replays a run from the stage. The first *Play* starts at the beginning of the clip, overwritten entries stay struck out until the next command, and `moves` folds its older rows. In a narrow column, the logs, the moves and the analysis become tabs. */
    isRecap: field('replay', FLAG, false),
    /** Limits the sequence diagram to one operation: `C1 2` is the second operation of C1. */
    follow: optional('follow', FOLLOW),
    /** The rows of the picture `compare`: any of `log`, `read-index`, `lease`, `leader-local` and `stale`. */
    modes: optional('modes', someOf(WAYS)),
    /** Adds one button per line, such as `Crash the leader: crash leader` or `Like etcd: preset etcd`, optionally followed by `when` and a condition. `Another run: reseed` takes the next seed. */
    buttons: optional('buttons', BUTTONS),
    /** Lets the reader take over at any moment, with *Write*, *Crash*, *Restart* and *Split* in place of `buttons`. The rest of the scenario is dropped and all timers run, until *Reset*. The pictures fill the figure's height, with a legend and text of at least 12 px. */
    isPlayable: field('playable', FLAG, false),
    /** A slider for one setting, such as `election-timeout 20ms..600ms`, or `servers 3..9`. `election-timeout max 150ms..300ms` moves only the upper end. It can begin with a label, as a button does. */
    slider: optional('slider', SLIDER),
    /** Makes the slider, and buttons that change settings, rerun the scenario from its start. The playhead stays where it is. */
    rerun: field('rerun', FLAG, false),
    /** Draws two to five versions of the run together. Write one per line, such as `With PreVote: set pre-vote on` or `etcd: preset etcd`. */
    cases: optional('cases', CASES),
    /** Draws a still for each `say` line of the clip, up to twelve, instead of an animation. A scenario with steps gets one for each stop, up to 26. */
    storyboard: field('storyboard', FLAG, false),
    /** Shows the title, a panel for each stop, and *Play*, as an answer does. With its own controls, `loop`, buttons or a slider, it shows the player below the title. */
    story: field('story', FLAG, false),
    /** The number of the panel after which a reader has continued a `story`. The later panels are marked, and show the cluster and all logs. */
    whatIfAfter: optional('what-if-after', COUNT, { inFragment: 'after' }),
    /** What a click on a server does: `crash` crashes or restarts it, and `cut` cuts it off or reconnects it. */
    serverClick: optional('server-click', oneOf(['crash', 'cut']), { inFragment: 'click' }),
    /** Shows numbers beside the picture: any of `quorum`, `messages`, `messages-per-write` and `write-latency`. */
    readouts: optional('readouts', someOf(['quorum', 'messages', 'messages-per-write', 'write-latency'])),
    /** The language of a figure's labels, and of the results of its steps: `zh`, `zh-CN` and `zh-Hans` give simplified Chinese, and anything else English. This field alone does not make a figure. */
    lang: optional('lang', IDENTIFIER),
    /** Replaces single labels, such as `leader=primary, follower=replica`. */
    labels: optional('labels', LABELS),
    /** Shows the chart of a built-in experiment, such as `batching`. If it is empty, the experiment is the element's content. */
    chart: optional('chart', { ...IDENTIFIER, expected: 'the name of an experiment, or nothing' }),
  },

  /** In a puzzle */
  puzzle: {
    /** Opens a built-in puzzle, such as `three-leaders`, which brings its own task, goal and moves. */
    puzzleName: optional('puzzle', IDENTIFIER),
    /** What the reader has to do, in up to 200 characters. */
    task: optional('task', QUESTION),
    /** Makes the scenario a puzzle. It has conditions joined by `and` or `then`, such as `copies x=1 3+ then copies x=1 0`. `never` forbids one. */
    goal: optional('goal', PUZZLE_TEXT),
    /** The allowed kinds of moves, each with optional servers and `once`, such as `elect, crash S1 S2 once, wait 1s`. */
    allow: optional('allow', { ...PUZZLE_TEXT, separator: ',' }),
    /** A hint of up to 200 characters. */
    clue: optional('clue', QUESTION),
    /** The steps of a solution, such as `elect S2 by S3; replicate via S2`. With `impossible`, they solve the puzzle without that rule. */
    solve: optional('solve', { ...PUZZLE_TEXT, separator: ';' }),
    /** What the puzzle teaches, in up to 200 characters. It appears when the puzzle is solved. */
    point: optional('point', QUESTION),
    /** The rule that makes the goal impossible, such as `up-to-date-vote`. */
    impossible: optional('impossible', PUZZLE_TEXT),
    /** The rule that the reader has chosen under *It cannot be done*. */
    claim: optional('claim', PUZZLE_TEXT),
    /** Whether the reader has seen the hint or the solution, or made a wrong claim. */
    isHelped: field('helped', FLAG, false),
    /** The puzzle's title above a student's answer. The table of results writes it. */
    heading: optional('heading', QUESTION),
    /** The name of the student whose homework that answer is. */
    student: optional('student', QUESTION),
    /** The mark of that answer in the table: `right`, `wrong` or `undecided`. */
    mark: optional('mark', oneOf(['right', 'wrong', 'undecided'])),
  },

  /** In free play, the default mode */
  play: {
    /** Opens *Timeouts*, *Compare reads* or *Regions* on a stage that has the main controls, or *More…* on the full stage or beside a single view. */
    panel: optional('panel', oneOf(['timeouts', 'reads', 'more', 'regions'])),
    /** The client, server and key of *Compare reads*, such as `C1.S3.x`. */
    read: field('read', READ, {}, { inFragment: 'ask' }),
    /** The column of *Compare reads* whose messages are shown: `follower`, `replaced` or `frozen`. The default is the present moment. */
    readCase: optional('read-case', oneOf(READ_CASES), { inFragment: 'readcase' }),
    /** Offers *Back to the question*, which opens *Ask the logs* with these logs. */
    question: optional('question', TEXT),
    /** Names for the clients and the regions on the stage, such as `C1=Ann, dc1=Zürich`. Unlike `names`, it does not make a figure. */
    clientNames: optional('client-names', NAMES, { inFragment: 'clientnames' }),
  },

  /** In a lesson */
  lesson: {
    /** Opens a lesson, such as `01-consensus`. If it is empty, it opens the list of lessons. */
    name: field('lesson', IDENTIFIER, ''),
    /** The step of the lesson, from 1. */
    step: field('step', POSITION, 0),
    /** The paragraph of that step, from 1. */
    screen: field('screen', POSITION, 0),
    /** Shows that the previous step's task has been completed. */
    isJustDone: field('done', FLAG, false),
    /** Shows the hint for the step's task. */
    isHintShown: field('hint', FLAG, false),
    /** The options that the user has chosen in the step's question, such as `1_3`. */
    options: field('options', listOf(POSITION), []),
    /** Reveals the answer, with the explanation of this option. */
    explained: optional('explain', POSITION),
  },

  /** In *Ask the logs* */
  logs: {
    /** Opens *Ask the logs* with these logs, such as `1 1 2 / 1 1 / 1 3`, `figure-8` or `puzzle-3`. If it is empty, the logs are those of the run. */
    logs: field('logs', IDENTIFIER, ''),
    /** Hides the answers until the user has answered: `all`, or any of `win` (who can win), `safe` (which entries are safe), `lost` (which will be lost) and `arise` (whether the logs can arise). */
    ask: optional('ask', { ...IDENTIFIER, separator: ',' }),
    /** The server or entry that the sentence explains, such as `S2` or `S2.3`. */
    cursor: optional('cell', CELL),
    /** The servers or entries that the user has chosen as an answer, such as `S1_S3`. */
    chosen: field('chosen', listOf(CELL), []),
    /** The user's answer to a multiple-choice question. */
    guess: optional('guess', oneOf(['Safe', 'CanBeLost', 'WillBeLost', 'CanArise', 'CannotArise'])),
    /** Whether the answer was checked or revealed. */
    phase: field('answer', oneOf(['open', 'checked', 'told']), 'open'),
    /** Shows a run that produces the logs. */
    showsStory: field('origin', FLAG, false),
  },

  /** Written by *Share* */
  history: {
    /** The number of the next event, if several events happen at the time `at`. */
    seq: optional('event', COUNT),
    /** How far the run was simulated beyond the playhead. */
    knownUs: optional('known', TIME),
    /** Whether the run has continued past the scenario's `end`. */
    isPastEnd: optional('pastend', FLAG),
    /** Selects the evidence for the violation at the event with this number. */
    evidenceOf: optional('evidence', COUNT),
    /** The run’s other variations, as their differences from the scenario. A lesson or a figure ignores them. */
    others: optional('others', TEXT),
    /** In *Present*, which variation the talk begins with, and which ones were made during it. */
    talk: optional('talk', TALK),
    /** The name of the current variation. */
    branchName: optional('branch', TEXT),
    /** The compared variation, as its difference from the scenario. */
    otherBranch: optional('versus', TEXT),
    /** The time and the command at which the current variation began. With `versusfork`, it says which of the two came first. */
    branchOrigin: optional('fork', TEXT),
    /** The time and the command at which the compared variation began. */
    otherBranchOrigin: optional('versusfork', TEXT),
    /** The name of the compared variation. */
    otherBranchName: optional('versusname', TEXT),
    /** The read mode that the user chose to play in *Compare reads*. */
    playedWay: optional('way', oneOf(WAYS)),
    /** The column in which `way` is played, as in `read-case`. */
    playedCase: optional('waycase', oneOf(READ_CASES)),
    /** The time at which the read of `way` with the moves of its case, or the lesson's current step, started. Without this field, a lesson ignores the link's scenario. */
    beganUs: optional('began', TIME),
    /** The lesson's run with the user's solutions, as its difference from the scenario. */
    solution: optional('solution', TEXT),
    /** What a reader has changed in a figure. *Reset* removes it. */
    changes: optional('changes', TEXT),
    /** The time at which a figure opens, paused, after a reader has changed it or moved to another stop. */
    seenUs: optional('seen', TIME),
  },
};
