// Computes the next state of the page from the current state and an action.

import type { Name } from '../../diagrams/types.ts';
import { INITIAL_SCENE, modeFor, type Scene } from '../scene/scene.ts';
import { screenOf } from '../scene/screen.ts';
import type { Action, Report } from './actions.ts';
import { withoutTalk } from './history/talk.ts';
import { type PlaybackWish, withPauses } from './running.ts';
import { hasTask } from './slots.ts';
import { type Fields, INITIAL_STATE, type State, type Talk, UNSENT_SETTING } from './state.ts';
import { sceneChanges } from './update-scene.ts';

/** How many rows "Earlier" and "Later" add to the event list. */
const EXTRA_ROWS = 80;

const AFTER_COMMAND: Changes = { problem: null, recap: null, hasOwnWindow: false };

/** On the stage, a notice takes the place of the sentence. These actions need that place for their answer. */
const NEED_SENTENCE: ReadonlySet<string> = new Set([
  'serverSelected',
  'entrySelected',
  'messageSelected',
  'flowSelected',
  'stagePanelToggled',
  'stepChosen',
  'preparedChosen',
] satisfies Action['type'][]);

/** After these actions, the analysis is covered or is about something new, so it returns to its overview. */
const CLOSE_LINE: ReadonlySet<string> = new Set([
  'serverSelected',
  'entrySelected',
  'messageSelected',
  'flowSelected',
  'flowToggled',
  'stagePanelToggled',
  'selectionCleared',
  'analysisChosen',
  'commandGiven',
  'scenarioOpened',
] satisfies (Action | Report)['type'][]);

/** After one of these, the talk has gone on, so the next Escape is a first one again. */
const GO_ON: ReadonlySet<string> = new Set(['playheadMoved', 'lastStopPassed'] satisfies (
  | Action
  | Report
)['type'][]);

type Changes = Partial<Omit<State, 'scene'>>;

/** What an action changes in a feature's state. It overrides what the stage makes of that action. */
export type FeatureChanges<Whole extends State> = Partial<Omit<Whole, 'scene'>> & {
  readonly scene?: Partial<Scene>;
  readonly playback?: PlaybackWish;
};

/** The state after an action. A pure function: commands to the engine and other effects are in app/effects.ts. */
export function updateStage<Whole extends State>(
  state: Whole,
  action: Action | Report,
  { scene: ofFeatures, playback, ...changes }: FeatureChanges<State>,
): Whole {
  const scene = { ...state.scene, ...sceneChanges(state, action), ...ofFeatures };
  if (scene.view !== state.scene.view || action.type === 'sceneChanged') scene.mode = modeFor(scene);
  // A control that asks for a replay also moves the playhead, which must not answer its question.
  const isAsking = state.problem?.type === 'timeWillRun' && action.type === 'stepChosen';
  const isDismissed = NEED_SENTENCE.has(action.type) && !isAsking && screenOf(state).layout === 'stage';
  const next = {
    ...state,
    ...(isDismissed && { problem: null }),
    ...otherChanges(state, action),
    ...changes,
    scene,
  };
  // The editor would take the focus, and with it the key that closes the drawer.
  if (scene.drawer !== 'none' && scene.drawer !== 'script') next.lastDrawer = scene.drawer;
  if (CLOSE_LINE.has(action.type)) scene.openLine = next.pointedLine = null;
  if (leavesPosition(state, next, action)) next.moveMenu = INITIAL_STATE.moveMenu;
  if (scene.isPresenting) next.talk = talkAfter(state, next, action);
  else if (state.scene.isPresenting) next.history = withoutTalk(next.history);
  return withPauses(state, next, action, playback);
}

/** A menu belongs to one position, so *Undo*, a key or the browser's *Back* must not leave its moves open. */
function leavesPosition({ scene: before }: State, { scene }: State, { type }: Action | Report): boolean {
  if (type === 'movesMade' || type === 'scenarioOpened' || type === 'playToggled') return true;
  return scene.variations !== before.variations || (!before.playing && scene.atUs !== before.atUs);
}

function talkAfter(before: State, { history, scene }: State, action: Action | Report): Talk {
  if (!before.scene.isPresenting) return INITIAL_STATE.talk;
  const { talk } = before;
  const isOtherRun = action.type === 'linkOpened' || (action.type === 'scenarioOpened' && action.written);
  if (isOtherRun) return { ...talk, announcedUs: null };
  if (action.type === 'talkChanged') return { ...talk, ...action.changes };
  const screen = talk.screen === 'escaped' && GO_ON.has(action.type) ? 'window' : talk.screen;
  if (action.type === 'stepChosen')
    return { ...talk, screen, announcedUs: action.inTalk === 'announcement' ? action.atUs : null };
  const hasLeft = before.scene.atUs === talk.announcedUs && scene.atUs !== talk.announcedUs;
  const isChanged = history.present.current.text !== before.history.present.current.text;
  const isOver = hasLeft || isChanged || action.type === 'insteadChosen';
  return { ...talk, screen, announcedUs: isOver ? null : talk.announcedUs };
}

/** No diagram can be laid out in less than this. A narrower area shows only part of it. */
const LEAST_WIDTH = 100;

function withAreas(known: State['size'], measured: Partial<State['size']>): State['size'] {
  const sizes = { ...known, ...measured };
  for (const name of Object.keys(measured) as (keyof State['size'])[]) {
    const { width, height } = sizes[name];
    // A hidden area has no width, and is not drawn.
    if (width > 0 && width < LEAST_WIDTH) sizes[name] = { width: LEAST_WIDTH, height };
  }
  return sizes;
}

/** What an action changes besides the scene. */
// biome-ignore lint/complexity/noExcessiveLinesPerFunction: a table, one row an action
function otherChanges(state: State, action: Action | Report): Changes {
  const { fields, partitionChoice, branches, stagePanels, extraEvents } = state;
  switch (action.type) {
    case 'sceneEntered': {
      const { selection } = action.scene;
      return {
        stagePanels: INITIAL_STATE.stagePanels,
        targets: selection?.type === 'server' ? [selection.id] : [],
        fields: selection?.type === 'link' ? { from: selection.from, to: selection.to } : {},
        hasOwnWindow: action.scene.window !== INITIAL_SCENE.window,
        pausedBy: null,
        startUs: screenOf({ ...state, scene: action.scene }).isWholePage ? 0 : action.scene.atUs,
        recap: null,
      };
    }
    case 'recapStarted':
      return { recap: action.until, stagePanels: INITIAL_STATE.stagePanels };
    case 'workProgressed':
      return { progress: action.progress };
    case 'movesLoading':
      return { isLoadingMoves: action.isLoading, progress: action.isLoading ? 0 : null };
    case 'replayProgressed':
      return { replayProgress: action.progress };
    case 'historyChanged':
      return { history: action.history };
    case 'recentRunsRead':
      return { recentRuns: action.runs };
    case 'remarksEdited':
      return action.drafts;
    case 'hostChanged':
      return action.host;
    case 'resized':
      return { layout: action.layout, page: action.page, size: withAreas(state.size, action.size) };
    case 'windowMoved':
      return { hasOwnWindow: true };
    case 'drawerResized':
      return { drawerShare: action.share };

    case 'serverSelected':
    case 'clientSelected':
      if (partitionChoice !== null) return { partitionChoice: toggleName(partitionChoice, action.id) };
      return {
        site: null,
        ...(action.type === 'serverSelected' && { targets: [action.id], hasSelected: true }),
      };
    case 'linkSelected':
      return { site: null, fields: { ...fields, from: action.from, to: action.to } };
    case 'menuOpened':
      return { moveMenu: action.menu };
    case 'roundPointed':
      return { pointedRound: action.round };
    case 'insteadChosen':
      return { replacing: action.replacing };
    case 'stepChosen':
      return action.inTalk ? { replacing: null, site: null, partitionChoice: null } : {};
    case 'flowToggled':
      return hasTask(state) ? {} : { prefersColumn: action.isOpen };
    case 'linePointed':
      return { pointedLine: action.line };
    case 'analysisFocused':
      return { focusesAnalysis: false };
    case 'analysisChosen':
      return { focusesAnalysis: action.takesFocus === true };
    case 'flowSelected':
    case 'messageSelected':
    case 'entrySelected':
    case 'selectionCleared':
      return { site: null };
    case 'siteChosen':
      return { site: action.names, fields: state.site === null ? withoutUnsentSettings(fields) : fields };
    case 'gestured':
      return { gesture: action.gesture };
    case 'partitionStarted':
      return { partitionChoice: [], site: null };
    case 'partitionCancelled':
      return { partitionChoice: null };
    case 'evidenceShown':
      return { evidence: { violation: action.violation, at: action.at, revision: state.revision + 1 } };
    case 'eventsDiscarded':
      return state.evidence && state.evidence.violation.seq >= action.fromSeq ? { evidence: null } : {};
    case 'pauseAtViolationToggled':
      return { pausesAtViolation: !state.pausesAtViolation };
    case 'scrubbed':
      return { isScrubbing: action.isDrag === true };
    case 'paused':
      return { isScrubbing: false };
    case 'lastStopPassed':
      return { lastStopAtRevision: state.revision, problem: null };
    case 'playheadMoved':
      return afterMove(state, action);

    case 'gestureDone':
    case 'partitionConfirmed':
      return { ...AFTER_COMMAND, partitionChoice: null, site: null };
    case 'commandGiven':
      return { ...AFTER_COMMAND, fields: withoutUnsentSettings(fields) };
    case 'pastChanged':
    case 'runEdited':
    case 'commandsWritten':
    case 'undoRequested':
    case 'redoRequested':
      return AFTER_COMMAND;
    case 'startChanged':
    case 'freshSeedRequested':
      return { fields: withoutUnsentSettings(fields) };
    case 'problemFound':
      return { problem: action.problem, fields: withoutUnsentSettings(fields) };
    case 'problemDismissed':
      return { problem: null, withoutRule: null };
    case 'replayedWithoutRule':
      return { withoutRule: action.withoutRule };

    case 'engineLoaded':
    case 'restartRequested':
      return { phase: 'ready', failure: null };
    case 'engineBroke':
      return { phase: 'broken', failure: action.message };
    case 'draftEdited':
      return { draft: action.text };
    case 'draftDiscarded':
      return { draft: null, errors: [] };
    case 'scenarioOpened':
      return afterOpening(action, state);
    case 'beginningNoted':
      return { beginningNote: action.note };
    case 'originRestored':
      return { written: action.written };
    case 'scenarioReworded':
      return { written: action.written, draft: null, errors: [] };
    case 'scenarioRefused':
      return { errors: action.errors, ...(!action.isDraft && { draft: action.text }) };

    case 'stagePanelToggled':
      // The menu of a group of servers would cover the panel.
      return {
        stagePanels: INITIAL_STATE.stagePanels,
        site: null,
        partitionChoice: null,
        fields: { ...fields, find: '' },
      };
    case 'timeoutsReported':
      return { stagePanels: { ...stagePanels, report: action.report } };
    case 'timeDragged':
      return { stagePanels: { ...stagePanels, draft: action.draft } };

    case 'runDiagnosed':
      return { diagnosis: { revision: action.revision, result: action.result } };
    case 'groupChosen':
      return { fields: { ...fields, find: '' } };
    case 'fieldEdited':
      return { fields: { ...fields, [action.name]: action.value } };
    case 'targetsChosen':
      return { targets: action.servers };
    case 'levelChosen':
      return { extraEvents: INITIAL_STATE.extraEvents };
    case 'listExtended':
      return { extraEvents: { ...extraEvents, [action.where]: extraEvents[action.where] + EXTRA_ROWS } };

    case 'branchChosen':
    case 'branchRemoved':
      return {
        branches: {
          prompt: null,
          comparedWith: branches.comparedWith === action.id ? null : branches.comparedWith,
        },
        recap: null,
      };
    case 'branchPrompted':
      return { branches: { ...branches, prompt: action.prompt } };
    case 'branchNamed':
      return { branches: { ...branches, prompt: null } };
    case 'branchCompared':
      return { branches: { ...branches, comparedWith: action.id } };
    default:
      return {};
  }
}

/** Removes the settings that the reader was editing, because the command has applied them. */
function withoutUnsentSettings(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !name.startsWith(UNSENT_SETTING)));
}

export function toggleName(names: readonly Name[], name: Name): readonly Name[] {
  return names.includes(name) ? names.filter((other) => other !== name) : [...names, name].sort();
}

function afterOpening(
  { preset, written, isDraft, keepsScene }: Report & { type: 'scenarioOpened' },
  { branches, fields: entered }: State,
): Changes {
  const fresh: Changes = {
    ...(written && { written, draft: null, errors: [] }),
    preset,
    problem: null,
    recap: null,
    beginningNote: null,
    replacing: null,
    hasOwnWindow: false,
    ...(written && { startUs: 0 }),
    ...(written && !isDraft && { questionDraft: null, commentDraft: null }),
    branches: keepsScene ? branches : INITIAL_STATE.branches,
  };
  if (isDraft || keepsScene) return fresh;
  const { partitionChoice, site, targets, evidence, extraEvents } = INITIAL_STATE;
  // A result of the search can open another run, as a seed or a typed move does. The search and its results stay.
  const fields = Object.fromEntries(Object.entries(entered).filter(([name]) => name.startsWith('find')));
  return { ...fresh, partitionChoice, site, targets, fields, evidence, extraEvents };
}

function afterMove(
  { scene, revision, recap, replacing }: State,
  { atUs, over }: Report & { type: 'playheadMoved' },
): Changes {
  return {
    revision: revision + 1,
    ...(scene.playing &&
      (over ? { stoppedAtRevision: revision + 1 } : { extraEvents: INITIAL_STATE.extraEvents })),
    ...(recap && atUs > recap.atUs && { recap: null }),
    ...(atUs !== replacing?.atUs && { replacing: null }),
  };
}
