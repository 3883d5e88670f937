// The parts of the page that a search finds.

import { html } from 'lit-html';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { t, translatable } from '../../../base/translations/t.ts';
import { RULE_OPTIONS, rulesOf, withRule } from '../../moves/rule-sets.ts';
import { canReplay } from '../../moves/run-moves.ts';
import { PANES } from '../../scene/fields.ts';
import type { DrawerTab } from '../../scene/scene.ts';
import { type Action, SHOW_LESSONS, togglePresent } from '../../state/actions.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { slots } from '../../state/slots.ts';
import { keepsAuthorsRun } from '../../state/start-over.ts';
import { canSwitch } from '../../state/state.ts';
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
): Findable {
  const draw = (panel: ControlsProps) =>
    explained(
      actionButton(label, typeof action === 'function' ? action(panel) : action, panel),
      t(description),
    );
  return { title, description, draw };
}

/** Something with several buttons. */
function row(title: string, description: string, controls: (panel: ControlsProps) => unknown): Findable {
  return { title, description, draw: (panel) => explainedRow(controls(panel), t(description)) };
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

const REMOVES_MOVES = translatable('Removes all moves, and keeps the size and the rules.');

function startOver(panel: ControlsProps): unknown {
  const description = keepsAuthorsRun(panel.state)
    ? t('Removes your changes, and returns to the original run.')
    : t(REMOVES_MOVES);
  return explained(
    actionButton('Start over', { type: 'runEdited', edit: { type: 'startOver' } }, panel),
    description,
  );
}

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
): Findable {
  function draw(panel: ControlsProps) {
    const isOn = state(panel);
    return html`<div class="told setting"><span class="setting-name">${t(title)}</span>
      <button type="button" class="switch" role="switch" aria-checked=${isOn === true} aria-label=${t(title)} ?disabled=${isOn === null} @click=${() => panel.dispatch(action)}></button>
      <div class="says"><p>${t(description)}</p></div></div>`;
  }
  return { title, description, isRow: true, draw };
}

const forRaft = (found: Findable): Findable => ({ ...found, protocol: 'raft' });

const RUN: readonly Findable[] = [
  {
    ...row(
      'Cluster size',
      'Starts over with this many servers. Move by move replays its moves with up to nine.',
      sizes,
    ),
    names: ['size', 'servers'],
  },
  {
    ...row(
      'Replay with other rules',
      'Plays the same run again, with or without these extensions of Raft.',
      ruleOptions,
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
    ),
  ),
  forRaft(
    switchItem(
      'Move by move',
      'Time waits for your next move, so no timer fires by itself.',
      ({ state, viewModel: { scenario } }) => (canSwitch(state, scenario) ? isMoveByMove(scenario) : null),
      { type: 'moveByMoveToggled' },
    ),
  ),
  forRaft(
    item(
      'Timeouts',
      'Sliders for the election timeout, the heartbeat and the latency, beside the timers.',
      'Open',
      { type: 'stagePanelToggled', panel: 'timeouts' },
    ),
  ),
  forRaft(
    item(
      'Compare reads',
      'Asks for one key in all five read modes, and shows which answers are stale.',
      'Open',
      { type: 'stagePanelToggled', panel: 'reads' },
    ),
  ),
  forRaft(
    item(
      'Ask the logs',
      'Who can win an election with these logs, and which entries are safe?',
      'Open',
      () => slots.exits.askLogs,
    ),
  ),
  { title: 'Start over', description: REMOVES_MOVES, draw: startOver },
  {
    ...row('Undo and redo', 'Takes back your last move, or makes it again.', undoAndRedo),
    names: ['undo', 'redo'],
  },
  item(
    'Variations',
    'A move in the past starts a variation. Switch between them, name them or compare them.',
    'Open',
    { type: 'overlayToggled', overlay: 'branches' },
  ),
  item('Scenarios', 'Prepared runs, your recent runs, and scenario files.', 'Open', {
    type: 'overlayToggled',
    overlay: 'scenarios',
  }),
  item(EDIT_RUN, 'Opens the run in the editor, as steps.', translatable('Open the editor'), {
    type: 'editorRequested',
  }),
];

const PLAYBACK: readonly Findable[] = [
  {
    ...row(
      'Playback speed',
      'How fast simulated time passes.',
      (panel) =>
        html`${speedList(panel)}${actionButton(panel.state.scene.playing ? t('Pause') : t('Play'), { type: 'playToggled' }, panel)}`,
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
  ),
  switchItem(
    'Pause at violations',
    'Playback stops at the event that violates a property.',
    ({ state }) => state.pausesAtViolation,
    { type: 'pauseAtViolationToggled' },
  ),
];

const tab = (drawer: DrawerTab, title: string, description: string): Findable => ({
  ...item(title, description, translatable('Show'), { type: 'drawerChosen', drawer }),
  weight: 1.1,
});

const DRAWER: readonly Findable[] = [
  forRaft(tab('timers', 'Timers', 'A lane for each server, with its role and its election timer.')),
  tab('space-time', 'Space-time', 'A diagram of all messages over time, with a line for each server.'),
  tab('events', 'Events', 'A list of everything that happens, with its time and its reason.'),
  tab(
    'logs',
    'Log details',
    'Each log with its commit index, its snapshot, what is on disk, and what the leader knows of it.',
  ),
  forRaft(
    tab(
      'reads',
      'Read statistics',
      'The latency and the stale reads of each read mode, with the same faults.',
    ),
  ),
  tab(
    'checks',
    'Checks',
    'Whether the safety properties hold and the history is linearizable, and the evidence if not.',
  ),
  tab('script', 'Script', 'The text of this run, which you can edit.'),
];

const SHOWING: readonly Findable[] = [
  item('Share or embed', 'A link to this run, or code for your own page.', 'Share', () => slots.exits.share),
  item('Save pictures and data', 'The diagrams as pictures, and the trace as data.', 'Open', {
    type: 'overlayToggled',
    overlay: 'export',
  }),
  item('Present', 'Fills the screen, for a talk.', 'Present', ({ state }) => togglePresent(state)),
  forRaft(
    item(
      'Analysis',
      'What can happen next: who can win, which writes are safe, and which reads are stale.',
      translatable('Show'),
      ({ state: { scene } }) => ({
        type: 'sceneChanged',
        changes: {
          analysis: 'all',
          hasFlow: true,
          group: null,
          mode: scene.mode.type === 'play' ? { ...scene.mode, panel: null } : scene.mode,
        },
      }),
    ),
  ),
  row(
    'Show one view alone',
    'The view fills the page.',
    buttons(Object.fromEntries(PANES.map((view) => [VIEW_NAMES[view], { type: 'viewChosen', view }]))),
  ),
  item('Keys and colours', 'The keyboard shortcuts, the gestures, and what the shapes mean.', 'Open', {
    type: 'overlayToggled',
    overlay: 'help',
  }),
  item('Lessons', 'Learn Raft step by step, with tasks.', 'Open', SHOW_LESSONS),
];

export const PAGE_ITEMS: readonly Findable[] = [...RUN, ...PLAYBACK, ...DRAWER, ...SHOWING];
