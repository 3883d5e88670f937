// Computes the next state of the page from the current state and an action.

import { clampWindow, followPlayhead } from '../diagrams/geometry.ts';
import type { Name, Selection } from '../diagrams/types.ts';
import type { Command } from '../generated/engine.ts';
import type { LessonCommand } from '../lessons/progress.ts';
import { makesClientRead } from '../scenario/read-modes.ts';
import type { Action } from './actions.ts';
import type { Divider, Layout } from './layout.ts';
import {
  type BranchesState,
  DEFAULT_SPEED,
  type Fields,
  HINT_COUNT,
  INITIAL_STATE,
  MAX_BRANCH_NAME,
  SPEEDS,
  type StagePanel,
  type State,
  type Tab,
  tellsStory,
  UNSENT_SETTING,
} from './state.ts';

/** How many rows "Earlier" and "Later" add to the event list. */
const EXTRA_ROWS = 80;

/** The command that completes each hint. */
const HINT_COMMANDS: readonly ((command: Command) => boolean)[] = [
  (command) => command.type === 'fault' && (command.fault === 'crash' || command.fault === 'power-off'),
  ({ type }) => type === 'partition',
  makesClientRead,
];

/** The tab that replaces the inspector when nothing is selected. */
const DEFAULT_TAB: Record<Layout, Tab> = { wide: 'events', medium: 'logs', narrow: 'logs' };

/** The state after an action. A pure function: commands to the engine and other effects are in app/effects.ts. */
// biome-ignore lint/complexity/noExcessiveLinesPerFunction: a table, one row an action, checked to be complete
export function update(state: State, action: Action): State {
  switch (action.type) {
    case 'serverSelected':
      if (state.partitionChoice !== null)
        return { ...state, partitionChoice: toggleName(state.partitionChoice, action.id) };
      return { ...select(state, { type: 'server', id: action.id }), targets: [action.id], hasSelected: true };
    case 'clientSelected':
      if (state.partitionChoice !== null)
        return { ...state, partitionChoice: toggleName(state.partitionChoice, action.id) };
      return select(state, { type: 'client', id: action.id });
    case 'messageSelected':
      return select(state, { type: 'message', id: action.id, seq: action.seq });
    case 'entrySelected':
      return select(state, { type: 'entry', server: action.server, index: action.index });
    case 'linkSelected':
      return withFields(select(state, { type: 'link', from: action.from, to: action.to }), {
        from: action.from,
        to: action.to,
      });
    case 'readsCompared':
      return { ...state, reads: { ...state.reads, table: action.table, running: action.running } };
    case 'runDiagnosed':
      return { ...state, diagnosis: { moves: action.moves, result: action.result } };
    case 'staleReadsListed': {
      const listed = state.reads.listed === action.mode ? null : action.mode;
      return { ...state, reads: { ...state.reads, listed } };
    }
    case 'latencyPointed':
      return { ...state, reads: { ...state.reads, pointUs: action.us } };
    case 'operationFound':
    case 'eventSelected':
      return { ...state, selection: { type: 'event', seq: action.seq }, playing: false };
    case 'evidenceShown':
      return showEvidence(state, action);
    case 'violationDismissed':
      return { ...state, dismissedViolation: action.seq };
    case 'pauseAtViolationToggled':
      return { ...state, pausesAtViolation: !state.pausesAtViolation };
    case 'gestured':
      return { ...state, gesture: action.gesture };
    case 'gestureDone':
      return afterCommand({ ...state, partitionChoice: null, site: null }, action.commands);
    case 'siteChosen': {
      const fields = state.site === null ? withoutUnsentSettings(state.fields) : state.fields;
      return { ...update(state, { type: 'selectionCleared' }), site: action.names, fields };
    }
    case 'selectionCleared':
      return {
        ...state,
        selection: null,
        site: null,
        tab: state.tab === 'inspector' ? DEFAULT_TAB[state.layout] : state.tab,
        sheet: state.sheet === 'inspector' ? null : state.sheet,
      };
    case 'scrubbed':
    case 'paused':
      return { ...state, playing: false };
    case 'windowMoved':
      return { ...state, window: clampWindow(action.fromUs, action.toUs) };
    case 'logScrolled':
      return { ...state, logFrom: action.from };
    case 'engineLoaded':
      return { ...state, phase: 'ready', failure: null };
    case 'engineBroke':
      return { ...state, phase: 'broken', failure: action.message, playing: false };
    case 'restartRequested':
      return { ...state, phase: 'ready', failure: null };
    case 'draftEdited':
      return { ...state, draft: action.text };
    case 'draftDiscarded':
      return { ...state, draft: null, errors: [] };
    case 'scenarioOpened':
      return openScenario(state, action);
    case 'beginningNoted':
      return { ...state, beginningNote: action.note };
    case 'scenarioReworded':
      return { ...state, written: action.written, draft: null, errors: [] };
    case 'scenarioRefused':
      if (action.typed) return { ...state, errors: action.errors };
      return {
        ...leaveStage(state),
        draft: action.text,
        errors: action.errors,
        editing: true,
        playing: false,
      };
    case 'editorToggled':
      if (state.soloView === 'scenario') return { ...state, soloView: null, editing: false };
      return { ...leaveStage(state), editing: !state.editing };
    case 'lessonsToggled':
      return update(state, { type: 'overlayToggled', overlay: 'lessons' });
    case 'lessonCommanded':
      return afterLessonCommand(state, action.command);
    case 'lessonProgressChanged':
      return { ...state, lessonProgress: action.progress };
    case 'commandsWritten':
      return afterCommand(state, []);
    case 'commandGiven': {
      const playing = state.playing || (action.plays === true && !state.prefersStill);
      // On the stage, the menu of the selection would cover what follows from the command.
      const hasMenu = state.soloView === 'stage' && state.selection !== null;
      const before = hasMenu ? update(state, { type: 'selectionCleared' }) : state;
      return afterCommand(
        { ...before, playing, fields: withoutUnsentSettings(state.fields) },
        action.commands,
      );
    }
    case 'splitAfterElection':
      return { ...state, refusal: null, playing: !state.prefersStill };
    case 'undoRequested':
      // The stage shows the moment before the command, until the reader goes on.
      return { ...state, refusal: null, playing: state.playing && !tellsStory(state) };
    case 'refusalDismissed':
      return { ...state, refusal: null };
    case 'commandRefused':
      return {
        ...state,
        refusal: action.message,
        originalRun: action.originalRun ?? null,
        fields: withoutUnsentSettings(state.fields),
      };
    case 'playToggled':
      return { ...state, playing: !state.playing };
    case 'stepChosen':
      return { ...state, playing: action.playing };
    case 'playheadMoved':
      return movePlayhead(state, action);
    case 'steppedForward':
    case 'steppedBack':
    case 'storyForward':
    case 'storyBack':
    case 'jumpedToStart':
    case 'jumpedToEnd':
      return { ...state, playing: false };
    case 'chromeChosen':
      return { ...state, chrome: action.chrome };
    case 'speedChanged':
      if (action.speed === null) return { ...state, speed: DEFAULT_SPEED, hasOwnSpeed: false };
      return {
        ...state,
        speed: Math.min(Math.max(Math.round(action.speed), 0), SPEEDS.length - 1),
        hasOwnSpeed: true,
      };
    case 'partitionStarted':
      return { ...state, partitionChoice: [], selection: null, site: null };
    case 'partitionCancelled':
      return { ...state, partitionChoice: null };
    case 'partitionConfirmed':
      return afterCommand({ ...state, partitionChoice: null }, action.commands);
    case 'resized':
      return { ...state, layout: action.layout, page: action.page, size: { ...state.size, ...action.size } };
    case 'dividerMoved':
      return { ...state, paneSizes: withPaneSize(state.paneSizes, action.divider, action.share) };
    case 'viewChosen':
      return { ...state, soloView: action.view, editing: false };
    case 'activeViewChosen':
      return { ...state, activeView: action.view, editing: false };
    case 'sheetToggled':
      return { ...state, sheet: state.sheet === action.sheet ? null : action.sheet };
    case 'stagePanelToggled':
      return togglePanel(state, action.panel);
    case 'stagePanelUpdated':
      return { ...state, stagePanels: { ...state.stagePanels, ...action.results } };
    case 'timeDragged':
      return { ...state, stagePanels: { ...state.stagePanels, draft: action.draft } };
    case 'readWished':
      return { ...state, stagePanels: { ...state.stagePanels, wish: action.wish } };
    case 'logsAsked':
      return { ...state, logsView: 'open', asking: null, playing: false, overlay: null, refusal: null };
    case 'askCommanded':
      return { ...state, refusal: null };
    case 'logsAnswered':
      return { ...state, asking: action.asking };
    case 'logsViewChanged':
      return { ...state, logsView: action.view };
    case 'tabChosen':
      return { ...state, tab: action.tab };
    case 'groupChosen':
      return withFields({ ...state, group: action.group }, { find: '' });
    case 'fieldEdited':
      return withFields(state, { [action.name]: action.value });
    case 'targetsChosen':
      return { ...state, targets: action.servers };
    case 'levelChosen':
      return { ...state, level: action.level, extraEvents: INITIAL_STATE.extraEvents };
    case 'listExtended':
      return {
        ...state,
        extraEvents: { ...state.extraEvents, [action.where]: state.extraEvents[action.where] + EXTRA_ROWS },
      };
    case 'overlayToggled':
      return {
        ...state,
        overlay: state.overlay === action.overlay ? null : action.overlay,
        playing: state.playing && action.overlay !== 'share', // a link must not change while it is shown
      };
    case 'overlayClosed':
      return { ...state, overlay: null };
    case 'hintRead':
      return { ...state, nextHint: state.nextHint + 1 };
    case 'hintsSkipped':
      return { ...state, nextHint: HINT_COUNT };
    case 'branchChosen':
    case 'branchRemoved':
      return {
        ...state,
        selection: belongsToBranch(state.selection) ? null : state.selection,
        branches: withoutComparisonTo(state.branches, action),
      };
    case 'branchPrompted':
      return { ...state, branches: { ...state.branches, prompt: action.prompt } };
    case 'branchNamed':
      return {
        ...state,
        branches: { ...state.branches, prompt: null, names: renameBranch(state.branches, action) },
      };
    case 'branchCompared':
      return { ...state, branches: { ...state.branches, comparedWith: action.id } };
    case 'ticked':
    case 'presetChosen':
    case 'readPlayed':
    case 'readsMadeToDiffer':
    case 'readCaseChosen':
    case 'readModeChosen':
    case 'scenarioApplied':
    case 'startChanged':
    case 'freshSeedRequested':
    case 'exportRequested':
      return state; // these have only effects
    default:
      return unknownAction(action);
  }
}

/** After the reader has switched to a branch or removed it, that branch can no longer be compared with the current one. */
function withoutComparisonTo(
  branches: BranchesState,
  { type, id }: { type: string; id: number },
): BranchesState {
  const names = type === 'branchRemoved' ? renameBranch(branches, { id, name: '' }) : branches.names;
  return { names, prompt: null, comparedWith: branches.comparedWith === id ? null : branches.comparedWith };
}

function renameBranch(
  { names }: BranchesState,
  { id, name }: { id: number; name: string },
): BranchesState['names'] {
  const { [id]: _, ...others } = names;
  const given = name.trim().slice(0, MAX_BRANCH_NAME);
  return given === '' ? others : { ...others, [id]: given };
}

/** Compare reads is about one moment, so it pauses. */
function togglePanel(state: State, panel: StagePanel): State {
  const stagePanel = state.stagePanel === panel ? null : panel;
  const playing = state.playing && stagePanel !== 'reads';
  return { ...state, stagePanel, playing, stagePanels: INITIAL_STATE.stagePanels };
}

/** The editor belongs to the workbench. */
const leaveStage = (state: State): State =>
  state.soloView === 'stage' ? { ...state, soloView: null } : state;

/** A lesson opens on the stage, unless an embedding page has chosen a view. There, moving on closes menus, because they cover the picture. */
function afterLessonCommand(state: State, command: LessonCommand): State {
  if (command.type === 'leave') return { ...state, lesson: null, overlay: null };
  const cleared = { ...update(state, { type: 'selectionCleared' }), refusal: null };
  if (command.type !== 'open') return state.soloView === 'stage' ? cleared : state;
  const soloView = (state.isEmbedded ? state.soloView : null) ?? 'stage';
  return { ...cleared, lesson: command.name, logsView: 'closed', soloView, overlay: null, editing: false };
}

/** Selects something and opens the inspector. Selecting the same thing again clears the selection. */
function select(state: State, selection: Selection): State {
  if (JSON.stringify(state.selection) === JSON.stringify(selection))
    return update(state, { type: 'selectionCleared' });
  return { ...state, selection, site: null, tab: 'inspector', sheet: 'inspector' };
}

function showEvidence(
  state: State,
  { violation, at, seq }: Extract<Action, { type: 'evidenceShown' }>,
): State {
  const evidence = { violation, at, moves: state.moves + 1 };
  return {
    ...state,
    selection: { type: 'event', seq },
    playing: false,
    dismissedViolation: null,
    overlay: null,
    evidence,
  };
}

function withPaneSize(
  shares: State['paneSizes'],
  divider: Divider,
  share: number | null,
): State['paneSizes'] {
  const { [divider]: _, ...others } = shares;
  return share === null ? others : { ...others, [divider]: share };
}

/** Messages, events and log entries exist only on one branch. Servers, clients and links exist on all of them. */
function belongsToBranch(selection: Selection | null): boolean {
  return selection?.type === 'message' || selection?.type === 'event' || selection?.type === 'entry';
}

function withFields(state: State, fields: Fields): State {
  return { ...state, fields: { ...state.fields, ...fields } };
}

/** After a command, playback continues if only the end of the run had stopped it. If the command completes the current hint, the next one follows. */
function afterCommand(state: State, commands: readonly Command[]): State {
  const { playing, stoppedAtMove, moves, nextHint } = state;
  const completesHint = commands.some((command) => HINT_COMMANDS[nextHint]?.(command));
  return {
    ...state,
    refusal: null,
    playing: playing || stoppedAtMove === moves,
    nextHint: completesHint ? nextHint + 1 : nextHint,
  };
}

/** Removes the settings that the reader was editing, because the command has applied them. */
function withoutUnsentSettings(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !name.startsWith(UNSENT_SETTING)));
}

export function toggleName(names: readonly Name[], name: Name): readonly Name[] {
  return names.includes(name) ? names.filter((other) => other !== name) : [...names, name].sort();
}

function openScenario(
  state: State,
  { preset, written, typed, names = {} }: Extract<Action, { type: 'scenarioOpened' }>,
): State {
  const text: Partial<State> = written === null ? {} : { written, draft: null, errors: [] };
  const branches = { ...INITIAL_STATE.branches, names };
  const fresh = { ...state, ...text, preset, refusal: null, beginningNote: null, branches };
  // While the reader types, the selection and the window stay as they are.
  if (typed) return { ...fresh, selection: belongsToBranch(state.selection) ? null : state.selection };
  return {
    ...fresh,
    // A question that still waits for its logs is about the new run.
    logsView: written === null || state.asking === null ? state.logsView : 'closed',
    selection: null,
    partitionChoice: null,
    site: null,
    targets: [],
    fields: {},
    logFrom: null,
    overlay: null,
    dismissedViolation: null,
    evidence: null,
    stagePanels: { ...state.stagePanels, wish: {} },
    window: INITIAL_STATE.window,
    extraEvents: INITIAL_STATE.extraEvents,
  };
}

function movePlayhead(state: State, { atUs, over }: Extract<Action, { type: 'playheadMoved' }>): State {
  const playing = state.playing && !over;
  const more = playing ? INITIAL_STATE.extraEvents : state.extraEvents;
  const moves = state.moves + 1;
  return {
    ...state,
    atUs,
    playing,
    extraEvents: more,
    moves,
    stoppedAtMove: state.playing && over ? moves : state.stoppedAtMove,
    window: followPlayhead(state.window, atUs, playing),
  };
}

function unknownAction(action: never): never {
  throw new Error(`No such action: ${JSON.stringify(action)}`);
}
