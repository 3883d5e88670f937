// Computes the next scene from the current state and an action.

import { clampWindow, followPlayhead } from '../../diagrams/geometry.ts';
import type { Selection } from '../../diagrams/types.ts';
import {
  INITIAL_SCENE,
  isFigure,
  type ModeOf,
  NO_ANSWER,
  NO_FIGURE,
  NO_PUZZLE,
  type Scene,
} from '../scene/scene.ts';
import { hasDrawer, hasMore, isNarrated, screenOf, shownTabOf, singleViewOf } from '../scene/screen.ts';
import { SPEEDS } from '../scene/speed.ts';
import type { Action, Report } from './actions.ts';
import { isSmall } from './page-shape.ts';
import { playsAfterCommand, runsOn } from './running.ts';
import { slots } from './slots.ts';
import { type State, stagePanelOf } from './state.ts';
import { recentWindow } from './time-window.ts';

type Changes = Partial<Scene>;

/** After these, a stage tells something new, so its logs return to what the sentence is about. */
const MOVING_ON: readonly (Action | Report)['type'][] = [
  'commandGiven',
  'commandsWritten',
  'gestureDone',
  'undoRequested',
  'redoRequested',
  'playToggled',
  'stepChosen',
  'storyForward',
  'storyBack',
  'jumpedToStart',
  'jumpedToEnd',
  'scrubbed',
  'messageSelected',
  'flowSelected',
  'pastChanged',
];

/** After these, the run may have another future than the one that was watched. */
const CHANGING_RUN: typeof MOVING_ON = [
  'commandGiven',
  'commandsWritten',
  'gestureDone',
  'eventsDiscarded',
  'scenarioOpened',
];

/** After these, the run is no longer the one that a link's question was about. A figure computes its answer again instead. */
const ENDING_ANSWER: typeof MOVING_ON = [
  ...CHANGING_RUN,
  'pastChanged',
  'partitionConfirmed',
  'undoRequested',
  'redoRequested',
  'branchChosen',
];

/** The fields of the scene that an action changes. */
export function sceneChanges(state: State, action: Action | Report): Changes {
  const changes = {
    ...ownChanges(state, action),
    ...(CHANGING_RUN.includes(action.type) && { watchedUs: null }),
    ...(ENDING_ANSWER.includes(action.type) && !isFigure(state.scene) && NO_ANSWER),
  };
  const movesOn = MOVING_ON.includes(action.type) && !isFigure(state.scene);
  return movesOn ? { ...changes, logFrom: null } : changes;
}

// biome-ignore lint/complexity/noExcessiveLinesPerFunction: a table, one row an action
function ownChanges(state: State, action: Action | Report): Changes {
  const { scene } = state;
  const { pace, isFreePlay } = screenOf(state);
  switch (action.type) {
    case 'sceneChanged':
      return action.changes;
    case 'sceneEntered':
      // The rest follows when the run has reached its moment.
      return {
        ...action.scene,
        atUs: scene.atUs,
        playing: false,
        selection: null,
        overlay: null,
      };
    case 'recapStarted':
      return { ...UNSELECTED, ...inPlay(scene, { panel: null }), playing: true };

    case 'serverSelected':
    case 'clientSelected':
      if (state.partitionChoice !== null) return {};
      if (action.type === 'serverSelected') return select(state, { type: 'server', id: action.id });
      return select(state, { type: 'client', id: action.id }, isNarrated(state) ? action.operationSeq : null);
    case 'messageSelected':
      return select(state, { type: 'message', id: action.id, seq: action.seq });
    case 'flowSelected': {
      const { selection, watchedUs, showsMessages } = action;
      const chosen = showsMessages ? { selection, messagesOf: selection.seq } : select(state, selection);
      return { watchedUs, ...chosen, playing: false };
    }
    case 'flowToggled':
      return { ...withRoomForColumn(state), hasFlow: action.isOpen, analysis: 'auto' };
    case 'lineOpened':
      return { openLine: action.line };
    case 'analysisChosen':
      if (action.extent !== 'all') return { analysis: action.extent };
      // In a talk, the analysis and the moves take turns.
      return {
        ...withRoomForColumn(state),
        analysis: 'all',
        hasFlow: scene.isPresenting ? scene.hasFlow : true,
      };
    case 'pastChanged':
      return { ...UNSELECTED, playing: !state.prefersStill };
    case 'entrySelected':
      return select(state, { type: 'entry', server: action.server, index: action.index });
    case 'linkSelected':
      return select(state, { type: 'link', from: action.from, to: action.to });
    case 'eventSelected':
      return { selection: { type: 'event', seq: action.seq }, playing: false };
    case 'evidenceShown':
      return {
        selection: { type: 'event', seq: action.seq },
        playing: false,
        dismissedViolation: null,
        overlay: null,
      };
    case 'siteChosen':
    case 'selectionCleared':
      return UNSELECTED;
    case 'eventsDiscarded':
      return withoutStaleSelection(state, action.fromSeq);
    case 'partitionStarted':
      return { selection: null };
    case 'branchChosen':
      return scene.isPresenting ? UNSELECTED : withoutStaleSelection(state);
    case 'branchRemoved':
      return withoutStaleSelection(state);
    case 'violationDismissed':
      return { dismissedViolation: action.seq };

    case 'problemFound':
      // The command that waits for an answer is about this moment.
      return action.problem.type === 'timeWillRun' ? { playing: false } : {};
    case 'playToggled':
      return { playing: !scene.playing };
    case 'stepChosen':
      // In *Present*, a card covers half of the picture, and a remote has no key to close it.
      if (action.inTalk) return uncovered(state);
      return { ...(scene.isPresenting && UNSELECTED), playing: action.playing };
    case 'preparedChosen':
      return uncovered(state);
    case 'talkChanged':
      return action.changes.isBlank || action.changes.screen === 'escaped' ? { playing: false } : {};
    case 'lastStopPassed':
    case 'scrubbed':
    case 'paused':
    case 'steppedForward':
    case 'steppedBack':
    case 'storyForward':
    case 'storyBack':
    case 'jumpedToStart':
    case 'jumpedToEnd':
    case 'engineBroke':
      return { playing: false };
    case 'playheadMoved': {
      const playing = scene.playing && !action.over;
      return {
        atUs: action.atUs,
        playing,
        sinceUs: null,
        window: scene.clip ? scene.window : followPlayhead(scene.window, action.atUs, playing),
      };
    }
    case 'moveByMoveToggled':
      // Each move plays at the pace of its story.
      return singleViewOf(state) ? {} : { view: 'stage' };
    case 'speedChanged':
      // Only the pace of `view=stage` adapts to the story.
      if (action.speed === null) return { speed: null, ...(!singleViewOf(state) && { view: 'stage' }) };
      return { speed: Math.min(Math.max(Math.round(action.speed), 0), SPEEDS.length - 1) };

    case 'commandGiven': {
      const playing = playsAfterCommand(state, action.plays);
      // A server may need several timeouts to reach a term, and its card shows that term.
      const keepsCard = !playing && isFreePlay && action.commands[0]?.type === 'timeout';
      // On the stage, the card of the selection would cover what follows from the command.
      return { ...(pace !== 'fixed' && !keepsCard && UNSELECTED), playing };
    }
    case 'commandsWritten':
    case 'gestureDone':
    case 'partitionConfirmed':
      return { playing: playsAfterCommand(state) };
    case 'undoRequested':
    case 'redoRequested':
      if (runsOn(state)) return { playing: playsAfterCommand(state) };
      // An embedded stage shows the moment before the command, until the reader goes on.
      return { messagesOf: null, playing: scene.playing && (pace === 'fixed' || !isNarrated(state)) };
    case 'clusterStarted':
    case 'presetChosen':
      if (slots.authored?.(state)) return withoutFigure(scene); // its fields were chosen for another run
      return pace === 'live' ? { playing: playsAfterCommand(state) } : {};
    case 'scenarioOpened':
      if (action.isDraft || action.keepsScene) return withoutStaleSelection(state);
      return inOtherRun(state, action.written !== null);
    case 'scenarioRefused':
      return action.isDraft ? {} : { ...withEditor(state, true), playing: false };

    case 'editorToggled':
      return withEditor(state, shownTabOf(state) !== 'script');
    case 'viewChosen':
      return { view: action.view };
    case 'drawerChosen':
      return withTab(state, action.drawer);
    case 'groupChosen':
      // A client's card leads to a group too.
      return {
        ...(hasMore(state) && { ...inPlay(scene, { panel: 'more' }), ...UNSELECTED }),
        group: action.group,
      };
    case 'levelChosen':
      return { level: action.level };
    case 'windowMoved':
      return { window: clampWindow(action.fromUs, action.toUs) };
    case 'logScrolled':
      return { logFrom: action.from };
    case 'overlayToggled':
      return { overlay: scene.overlay === action.overlay ? null : action.overlay };
    case 'overlayClosed':
      return slots.hasOwnDialog?.(state) ? {} : { overlay: null };

    case 'stagePanelToggled': {
      const panel = stagePanelOf(state) === action.panel ? null : action.panel;
      // Compare reads is about one moment, so it pauses.
      return {
        ...inPlay(scene, { panel, read: {}, readCase: null }),
        // A card would have the panel's place.
        ...(panel !== null && UNSELECTED),
        ...(hasMore(state) && { group: null }),
        messagesOf: null,
        playing: scene.playing && panel !== 'reads',
      };
    }
    case 'modeLeft':
      if (isFigure(scene)) return withoutFigure(scene);
      return { mode: INITIAL_SCENE.mode, overlay: null };
    default:
      return {};
  }
}

/** Pauses, without a card or a panel. */
const uncovered = (state: State): Changes => ({
  ...UNSELECTED,
  ...inPlay(state.scene, { panel: null }),
  playing: false,
});

/** Closes what would cover the column: a card, a panel, or the drawer of a small page. */
const withRoomForColumn = ({ scene, page }: State): Changes => ({
  ...UNSELECTED,
  ...inPlay(scene, { panel: null }),
  ...(isSmall(page) && { drawer: 'none' }),
});

export const inPlay = ({ mode }: Scene, changes: Partial<ModeOf<'play'>>): Changes =>
  mode.type === 'play' ? { mode: { ...mode, ...changes } } : {};

const withoutFigure = (scene: Scene): Changes => ({
  ...NO_FIGURE,
  ...(isFigure(scene) && { mode: INITIAL_SCENE.mode }),
});

/** On a small page, a card or a panel would keep the drawer's place. */
function withTab(state: State, drawer: Scene['drawer']): Changes {
  const { scene } = state;
  const recent =
    scene.drawer === 'none' ? recentWindow({ ...state, scene: { ...scene, drawer } }, scene.window) : null;
  const window = recent ?? scene.window;
  if (drawer === 'none' || !isSmall(state.page)) return { drawer, window };
  return { ...UNSELECTED, ...inPlay(scene, { panel: null }), drawer, window };
}

/** The editor is in the drawer, which a figure, a small embedded stage and a single view do not have. */
function withEditor(state: State, editing: boolean): Changes {
  const scene = { ...state.scene, isPresenting: false };
  const view = hasDrawer({ ...state, scene }) ? scene.view : 'workbench';
  return { ...withTab(state, editing ? 'script' : 'none'), view, isPresenting: false };
}

/** Selects something. Selecting the same thing again clears the selection. */
function select(state: State, selection: Selection, messagesOf: number | null = null): Changes {
  if (JSON.stringify(state.scene.selection) === JSON.stringify(selection)) return UNSELECTED;
  return { selection, messagesOf };
}

export const UNSELECTED: Changes = { selection: null, watchedUs: null, messagesOf: null };

/**
 * Clears a selection that is gone with the events from `fromSeq` on. Servers, clients and links always stay.
 * A selected entry does not say which event wrote it, so it goes only if all events do.
 */
function withoutStaleSelection(state: State, fromSeq = 0): Changes {
  const { selection } = state.scene;
  if (selection && 'seq' in selection && selection.seq >= fromSeq) return UNSELECTED;
  if (fromSeq > 0) return {};
  return selection?.type === 'entry' ? UNSELECTED : { messagesOf: null };
}

function inOtherRun({ scene }: State, isOtherScenario: boolean): Changes {
  return {
    ...inPlay(scene, { read: {}, ...(isOtherScenario && { question: null, clientNames: null }) }),
    ...(isOtherScenario && NO_PUZZLE),
    selection: null,
    messagesOf: null,
    logFrom: isFigure(scene) ? scene.logFrom : null,
    overlay: null,
    dismissedViolation: null,
    window: scene.clip ? scene.window : INITIAL_SCENE.window,
  };
}
