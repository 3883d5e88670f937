// The parts of the page that a search finds, each with the words that people use for it.

import { html } from 'lit-html';
import { isMoveByMove } from '../../engine/scenario.ts';
import { RULE_OPTIONS, rulesOf, withRule } from '../../moves/rule-sets.ts';
import { canReplay } from '../../moves/run-moves.ts';
import { PANES } from '../../scene/fields.ts';
import type { DrawerTab } from '../../scene/scene.ts';
import { type Action, ASK_THE_LOGS, SHOW_LESSONS, togglePresent } from '../../state/actions.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { canSwitch } from '../../state/state.ts';
import { t, translatable } from '../../translations/t.ts';
import { type ControlsProps, withObstacle } from '../controls/panel.ts';
import { EDIT_RUN } from '../edit-run.ts';
import { speedList } from '../playback.ts';
import { RULE_TEXTS, SIZES, sizeOf } from '../stage/tools.ts';
import { canRedo } from '../undo-button.ts';
import { actionButton, explained, explainedRow } from './buttons.ts';
import type { Findable } from './findable.ts';

/** Something that one button does. */
function item(
  title: string,
  description: string,
  label: string,
  action: Action | ((panel: ControlsProps) => Action),
  words: string,
): Findable {
  const draw = (panel: ControlsProps) =>
    explained(
      actionButton(label, typeof action === 'function' ? action(panel) : action, panel),
      t(description),
    );
  return { title, description, words, draw };
}

/** Something with several buttons. */
function row(
  title: string,
  description: string,
  controls: (panel: ControlsProps) => unknown,
  words: string,
): Findable {
  return { title, description, words, draw: (panel) => explainedRow(controls(panel), t(description)) };
}

const buttons =
  (actions: Readonly<Record<string, Action>>) =>
  (panel: ControlsProps): unknown =>
    Object.entries(actions).map(([label, action]) => actionButton(label, action, panel));

const chip = (
  label: unknown,
  isOn: boolean,
  action: Action,
  { dispatch }: ControlsProps,
  isPossible = true,
) =>
  html`<button type="button" class="chip toggle" aria-pressed=${isOn} ?disabled=${!isPossible} @click=${() => dispatch(action)}>${label}</button>`;

function undoAndRedo(panel: ControlsProps): unknown {
  const [undoes, redoes] = [panel.viewModel.undoable !== null, canRedo(panel.state)];
  const obstacles = [
    undoes ? '' : t('There is nothing to undo.'),
    redoes ? '' : t('There is nothing to redo.'),
  ];
  return html`${actionButton('Undo', { type: 'undoRequested' }, panel, undoes)}${actionButton(translatable('Redo'), { type: 'redoRequested' }, panel, redoes)}${withObstacle('', obstacles.find(Boolean))}`;
}

const LARGE_SIZES = [11, 21, 51, 101];

function sizes(panel: ControlsProps): unknown {
  const replays = isMoveByMove(panel.viewModel.scenario);
  return [...SIZES, ...LARGE_SIZES].map((servers) => {
    const action: Action =
      replays && SIZES.includes(servers)
        ? { type: 'runEdited', edit: { type: 'size', servers } }
        : { type: 'clusterStarted', servers };
    return chip(servers, servers === sizeOf(panel.viewModel), action, panel);
  });
}

function ruleOptions(panel: ControlsProps): unknown {
  const { scenario } = panel.viewModel;
  const rules = rulesOf(scenario);
  return RULE_OPTIONS.map((rule) => {
    const isOn = rules.includes(rule);
    const action: Action = {
      type: 'runEdited',
      edit: { type: 'rules', rules: withRule(rules, rule, !isOn) },
    };
    return chip(t(RULE_TEXTS[rule].label), isOn, action, panel, canReplay(scenario));
  });
}

function switchItem(
  title: string,
  description: string,
  state: (panel: ControlsProps) => boolean | null,
  action: Action,
  words: string,
): Findable {
  function draw(panel: ControlsProps) {
    const isOn = state(panel);
    return html`<div class="told setting"><span class="setting-name">${t(title)}</span>
      <button type="button" class="switch" role="switch" aria-checked=${isOn === true} aria-label=${t(title)} ?disabled=${isOn === null} @click=${() => panel.dispatch(action)}></button>
      <div class="says"><p>${t(description)}</p></div></div>`;
  }
  return { title, description, words, isRow: true, draw };
}

const forRaft = (found: Findable): Findable => ({ ...found, protocol: 'raft' });

const RUN: readonly Findable[] = [
  {
    ...row(
      'Cluster size',
      'Starts over with this many servers. Move by move replays its moves with up to nine.',
      sizes,
      'number of servers, how many servers, run with seven servers, big cluster, large cluster, small cluster, tiny, two servers, six servers, 50 servers, cluster of three, change the size, resize, 3 servers, 4 servers, 5 servers, 7 servers, 9 servers, 100 servers, 101 servers, hundred, more servers, fewer servers, bigger cluster, larger, huge, smaller cluster, even number, single server',
    ),
    names: ['size', 'servers'],
  },
  {
    ...row(
      'Replay with other rules',
      'Plays the same run again, with or without these extensions of Raft.',
      ruleOptions,
      'PreVote, CheckQuorum, leases, leader lease, lease reads, turn on, enable, with and without, extensions, optimizations',
    ),
    names: ['rules', 'leases'],
    protocol: 'raft',
  },
  forRaft(
    item(
      'Turn off a rule of Raft',
      'Each safety rule has a switch, and a scenario that goes wrong without it.',
      translatable('Show the rules'),
      { type: 'groupChosen', group: 'rules' },
      'rules, break Raft, disable a safety rule, inject a bug, buggy implementation, violate safety, cause a violation, remove a check, lose a committed write',
    ),
  ),
  forRaft(
    switchItem(
      'Move by move',
      'Time waits for your next move, so no timer fires by itself.',
      ({ state, viewModel: { scenario } }) => (canSwitch(state, scenario) ? isMoveByMove(scenario) : null),
      { type: 'moveByMoveToggled' },
      'manual mode, by hand, stop the timers, freeze time, no automatic elections, turn-based, step by step, control everything myself',
    ),
  ),
  forRaft(
    item(
      'Timeouts',
      'Sliders for the election timeout, the heartbeat and the latency, beside the timers.',
      'Open',
      { type: 'stagePanelToggled', panel: 'timeouts' },
      'timing, tune the timeouts, sliders',
    ),
  ),
  forRaft(
    item(
      'Compare reads',
      'Asks for one key in all five read modes, and shows which answers are stale.',
      'Open',
      { type: 'stagePanelToggled', panel: 'reads' },
      'stale read, read modes, ReadIndex or lease, linearizable reads, read consistency, difference between reads',
    ),
  ),
  forRaft(
    item(
      'Ask the logs',
      'Who can win an election with these logs, and which entries are safe?',
      'Open',
      ASK_THE_LOGS,
      'who can become leader, type my own logs, edit the logs, custom logs, initial logs, is this entry committed, exam question, homework, quiz, Figure 7',
    ),
  ),
  item(
    'Start over',
    'Removes all moves, and keeps the size and the rules.',
    'Start over',
    { type: 'runEdited', edit: { type: 'startOver' } },
    'reset, reset everything, clear, from scratch, fresh cluster, restart the simulation, begin again, clean slate',
  ),
  {
    ...row(
      'Undo and redo',
      'Takes back your last move, or makes it again.',
      undoAndRedo,
      'undo my last action, take back, mistake, oops, cancel',
    ),
    names: ['undo', 'redo'],
  },
  item(
    'Variations',
    'A move in the past starts a variation. Switch between them, name them or compare them.',
    'Open',
    { type: 'overlayToggled', overlay: 'branches' },
    'branches, alternative, compare two runs, side by side, fork, what if',
  ),
  item(
    'Scenarios',
    'Prepared runs, your recent runs, and scenario files.',
    'Open',
    { type: 'overlayToggled', overlay: 'scenarios' },
    'examples, gallery, Figure 8, figures of the paper, open a file, import, load a scenario, demo, real incidents, recent runs',
  ),
  item(
    EDIT_RUN,
    'Opens the run in the editor, as steps.',
    translatable('Open the editor'),
    { type: 'editorRequested' },
    'editor, make a figure, write my own scenario, author',
  ),
];

const PLAYBACK: readonly Findable[] = [
  {
    ...row(
      'Playback speed',
      'How fast simulated time passes.',
      (panel) =>
        html`${speedList(panel)}${actionButton(panel.state.scene.playing ? t('Pause') : t('Play'), { type: 'playToggled' }, panel)}`,
      'slow down the animation, slow motion, stop everything, freeze the picture, cannot follow, play, quickly, slowly, too fast, speed up the simulation, faster, slower, fast forward, real time, pause the simulation, stop the animation, pause everything',
    ),
    names: ['speed', 'play'],
  },
  row(
    'Step through time',
    'Goes one event back or forward, or to either end of the run.',
    buttons({
      'To the start': { type: 'jumpedToStart' },
      'Event back': { type: 'steppedBack' },
      'Event forward': { type: 'steppedForward' },
      'To the end': { type: 'jumpedToEnd' },
    }),
    'step by step, single step, go back, one step back, earlier, jump to a moment, what just happened, one message at a time, next event, previous event, rewind, go back in time, step backwards, replay, watch again, beginning, skip',
  ),
  switchItem(
    'Pause at violations',
    'Playback stops at the event that violates a property.',
    ({ state }) => state.pausesAtViolation,
    { type: 'pauseAtViolationToggled' },
    'breakpoint, stop when something goes wrong',
  ),
];

const tab = (drawer: DrawerTab, title: string, description: string, words: string): Findable => ({
  ...item(title, description, translatable('Show'), { type: 'drawerChosen', drawer }, words),
  weight: 1.1,
});

const DRAWER: readonly Findable[] = [
  forRaft(
    tab(
      'timers',
      'Timers',
      'A lane for each server, with its role and its election timer.',
      'see the election timers, countdown, who times out next, time left, lanes, who was leader when, terms over time',
    ),
  ),
  tab(
    'space-time',
    'Space-time',
    'A diagram of all messages over time, with a line for each server.',
    'space-time diagram, see the messages over time, sequence diagram, Lamport diagram, message flow, timeline, chart, arrows, who sent what to whom, see all messages, watch the RPCs, message history, zoom',
  ),
  tab(
    'events',
    'Events',
    'A list of everything that happens, with its time and its reason.',
    'event log, see every event, list of messages, history, trace, debug output, console, what happened, who voted for whom, why was the vote refused, inspect, timestamps',
  ),
  tab(
    'logs',
    'Log details',
    'Each log with its commit index, its snapshot, what is on disk, and what the leader knows of it.',
    'see the log of each server, view the logs, compare the logs, whole log, log entries, commitIndex, nextIndex, matchIndex, lastApplied, which entries are committed',
  ),
  forRaft(
    tab(
      'reads',
      'Read statistics',
      'The latency and the stale reads of each read mode, with the same faults.',
      'read latency, how long reads take, count the stale reads, percentiles, metrics, performance, stats',
    ),
  ),
  tab(
    'checks',
    'Checks',
    'Whether the safety properties hold and the history is linearizable, and the evidence if not.',
    'check linearizability, invariants, violation, verify, correct, is anything broken, did something go wrong, was data lost, still consistent, election safety, log matching, leader completeness',
  ),
  tab(
    'script',
    'Script',
    'The text of this run, which you can edit.',
    'edit the scenario text, source, code, type commands, scenario language, paste a scenario, schedule a fault at an exact time, automate, begin with given logs',
  ),
];

const SHOWING: readonly Findable[] = [
  item(
    'Share or embed',
    'A link to this run, or code for your own page.',
    'Share',
    { type: 'shareRequested' },
    'share, copy a link, get a link, send this to someone, post, come back to it later, keep, URL, permalink, send to a colleague, send to my students, friend, save this run, bookmark, embed in a blog, iframe, website',
  ),
  item(
    'Save pictures and data',
    'The diagrams as pictures, and the trace as data.',
    'Open',
    { type: 'overlayToggled', overlay: 'export' },
    'export, download, screenshot, image, PNG, SVG, GIF, video, record, print, picture for slides, Mermaid, JSON trace',
  ),
  item(
    'Present',
    'Fills the screen, for a talk.',
    'Present',
    ({ state }) => togglePresent(state),
    'full screen, fullscreen, presentation mode, projector, lecture, classroom, bigger text, larger font, hide the controls, clicker',
  ),
  forRaft(
    item(
      'Analysis',
      'What can happen next: who can win, which writes are safe, and which reads are stale.',
      translatable('Show'),
      ({ state: { scene } }) => ({
        type: 'sceneChanged',
        changes: {
          analysis: 'all',
          group: null,
          mode: scene.mode.type === 'play' ? { ...scene.mode, panel: null } : scene.mode,
        },
      }),
      'why is there no leader, why is it stuck, why is my write not committed, is the cluster available, how many failures can it tolerate, health, status',
    ),
  ),
  row(
    'Show one view alone',
    'The view fills the page.',
    buttons(Object.fromEntries(PANES.map((view) => [VIEW_NAMES[view], { type: 'viewChosen', view }]))),
    'single view, only the logs, maximize, enlarge',
  ),
  item(
    'Keys and colours',
    'The keyboard shortcuts, the gestures, and what the shapes mean.',
    'Open',
    { type: 'overlayToggled', overlay: 'help' },
    'help, keyboard shortcuts, what the dots mean, circles, ring, arrows, hotkeys, legend, what the colors mean, symbols, icons',
  ),
  item(
    'Lessons',
    'Learn Raft step by step, with tasks.',
    'Open',
    SHOW_LESSONS,
    'tutorial, course, learn, teach me, exercises, guided tour',
  ),
];

export const PAGE_ITEMS: readonly Findable[] = [...RUN, ...PLAYBACK, ...DRAWER, ...SHOWING];
