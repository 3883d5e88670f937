// The actions that change the page's state: what the reader does, and what the engine or the network reports.

import type { ScenarioChanges } from '../../base/engine/engine.ts';
import type { EventLevel } from '../../base/engine/trace-reader.ts';
import type { DiagramAction, Name, Selection, Size, Ui } from '../../diagrams/types.ts';
import type { DiagnosisFrame } from '../../generated/diagnosis.ts';
import type { Command, ParseErrorFrame } from '../../generated/engine.ts';
import type { RuleName } from '../../run/explain/rules-off.ts';
import type { ViolatingEvent } from '../../run/explain/violations.ts';
import type { Group } from '../../run/scenario/control-groups.ts';
import type { Entered } from '../../run/scenario/entered.ts';
import type { RunEdit } from '../moves/edits.ts';
import type { Move } from '../moves/typed/kinds.ts';
import type { Overlay, Scene, StagePanel, View } from '../scene/scene.ts';
import type { Layout } from './layout.ts';
import type { Problem } from './problems.ts';
import type { ScenarioText } from './scenario-text.ts';
import type { StagePanels } from './stage-panels.ts';
import { type BranchesState, type Host, REFUSED, type State } from './state.ts';

/** Applies an action to the page's state and runs its effects. A feature adds its `Own` actions. */
export type Dispatch<Own = never> = (action: Action | Own) => void;

/** The actions of *Move by move*. Each is one step of undo. */
export type MoveAction =
  | { readonly type: 'moveByMoveToggled' }
  /**
   * Turns the switch on if necessary, and plays these moves. In the middle of another move, the page first asks whether to `finish` that
   * one, or to `replace` it with the first of these.
   */
  | {
      readonly type: 'movesMade';
      /** Stays before the first move, so that the reader can step through them. */
      readonly waits?: boolean;
      readonly moves: readonly Move[];
      readonly unfinished?: 'finish' | 'replace';
    }
  /** *Show how…*: finds and plays moves that decide a write. `write` is its position in `Session.writeFates`. */
  | { readonly type: 'endingRequested'; readonly write: number; readonly ending: 'lost' | 'survives' }
  /** Stands in for an action that may become a typed move (stage/controller/move-guard.ts). */
  | { readonly type: 'actionHeld'; readonly action: Action };

export type Action =
  | DiagramAction
  | MoveAction
  /** The visitor has agreed that their last command turns *Move by move* off. */
  | { readonly type: 'timeReleased' }
  | { readonly type: 'restartRequested' }
  | { readonly type: 'presetChosen'; readonly name: string }
  | { readonly type: 'draftEdited'; readonly text: string }
  /** Runs a text from its start. If it was a draft in the editor, it runs after a pause in typing, and the playhead keeps its time. */
  | { readonly type: 'scenarioApplied'; readonly text: string; readonly isDraft?: boolean }
  | { readonly type: 'draftDiscarded' }
  | { readonly type: 'editorToggled' }
  /** Runs the same scenario with another start, for example another protocol. */
  | { readonly type: 'startChanged'; readonly changes: ScenarioChanges }
  | { readonly type: 'freshSeedRequested' }
  /** Plays another case of the scenario. */
  | { readonly type: 'caseChosen'; readonly position: number }
  /** Gives commands. With `replacesLast`, the last ones are undone first. With `plays`, the run shows what follows. */
  | {
      readonly type: 'commandGiven';
      readonly commands: readonly Command[];
      readonly replacesLast?: boolean;
      readonly plays?: boolean;
      /** Whether the user has clicked a write or read. In free play, it goes straight to the leader. */
      readonly isRequest?: boolean;
    }
  /** Gives commands that somebody has written, one a line: in a lesson, or in the page around the element. */
  | { readonly type: 'commandsWritten'; readonly lines: string }
  /** Starts a fresh cluster of this size. */
  | { readonly type: 'clusterStarted'; readonly servers: number }
  | { readonly type: 'clusterStarted'; readonly text: string }
  /** Replays the run from `fromUs` without a rule. For the selected entry, the engine finds that time. */
  | { readonly type: 'ruleSkipped'; readonly rule: RuleName; readonly fromUs: number | null }
  | { readonly type: 'flowToggled'; readonly isOpen: boolean }
  /** Selects a row or a message of the flow, and pauses at a time. */
  | {
      readonly type: 'flowSelected';
      readonly selection: Extract<Selection, { type: 'round' | 'message' }>;
      /** Whether the round's sequence diagram opens in place of its card. */
      readonly showsMessages?: boolean;
      readonly atUs: number;
      readonly watchedUs: number;
    }
  /** A view has done a slice of long work, and needs another rendering to show it or to go on. */
  | { readonly type: 'sliceDone' }
  | { readonly type: 'menuOpened'; readonly menu: State['moveMenu'] }
  | { readonly type: 'roundPointed'; readonly round: State['pointedRound'] }
  | { readonly type: 'insteadChosen'; readonly replacing: State['replacing'] }
  | { readonly type: 'talkChanged'; readonly changes: Partial<State['talk']> }
  /** Ends a detour of a talk, and pauses in a prepared variation. */
  | { readonly type: 'preparedChosen'; readonly id: number; readonly atUs: number }
  | { readonly type: 'analysisChosen'; readonly extent: Scene['analysis']; readonly takesFocus?: boolean }
  | { readonly type: 'analysisFocused' }
  | { readonly type: 'linePointed'; readonly line: State['pointedLine'] }
  | { readonly type: 'lineOpened'; readonly line: Scene['openLine'] }
  /** Rewinds, gives commands in place of all later ones, and plays on. Undo then goes to `returnUs`. */
  | {
      readonly type: 'pastChanged';
      readonly atUs: number;
      /** The commands, or the text of a scenario with the same past that contains them. */
      readonly future: readonly Command[] | string;
      readonly returnUs: number;
    }
  /** Replays the run with a change. */
  | { readonly type: 'runEdited'; readonly edit: RunEdit }
  | { readonly type: 'replayCancelled' }
  /** Selects the next or previous message. */
  | { readonly type: 'messageStepped'; readonly by: 1 | -1 }
  | { readonly type: 'undoRequested' }
  | { readonly type: 'redoRequested' }
  | { readonly type: 'recentRunChosen'; readonly recent: State['recentRuns'][number] }
  /** The visitor has typed a question or a comment about the run. */
  | {
      readonly type: 'remarksEdited';
      readonly drafts: Partial<Pick<State, 'questionDraft' | 'commentDraft'>>;
    }
  | { readonly type: 'problemDismissed' }
  | { readonly type: 'pauseAtViolationToggled' }
  | { readonly type: 'violationDismissed'; readonly seq: number }
  | {
      readonly type: 'evidenceShown';
      readonly violation: ViolatingEvent;
      readonly at: number;
      readonly seq: number;
    }
  | { readonly type: 'playToggled' }
  | { readonly type: 'paused'; readonly by?: 'inactivity' }
  /** Playback moves on. It stops at `restUs`. */
  | { readonly type: 'ticked'; readonly atUs: number; readonly restUs?: number | null }
  | { readonly type: 'steppedForward' }
  | { readonly type: 'steppedBack' }
  /** The reader moved to a step of the story on the stage. A press of the clicker in *Present* sets `inTalk`. */
  | {
      readonly type: 'stepChosen';
      readonly atUs: number;
      readonly playing: boolean;
      readonly inTalk?: 'stop' | 'announcement';
    }
  /** The reader asked for the next stop, and there is none. */
  | { readonly type: 'lastStopPassed' }
  | { readonly type: 'storyForward' }
  | { readonly type: 'storyBack' }
  | { readonly type: 'jumpedToStart' }
  | { readonly type: 'jumpedToEnd' }
  /** `null` lets the stage choose the speed again. */
  | { readonly type: 'speedChanged'; readonly speed: number | null }
  /** Shows another variation, or another branch of the session. A branch always keeps the time. */
  | { readonly type: 'branchChosen'; readonly id: number; readonly keepsTime?: boolean }
  | { readonly type: 'branchPrompted'; readonly prompt: BranchesState['prompt'] }
  /** An empty name restores the default name. */
  | { readonly type: 'branchNamed'; readonly id: number; readonly name: string }
  | { readonly type: 'branchRemoved'; readonly id: number }
  | { readonly type: 'branchCompared'; readonly id: number | null }
  | { readonly type: 'partitionStarted' }
  | { readonly type: 'partitionCancelled' }
  | { readonly type: 'partitionConfirmed'; readonly commands: readonly Command[] }
  | {
      readonly type: 'resized';
      readonly layout: Layout;
      readonly page: Size;
      readonly size: Partial<Record<keyof Ui['size'] | 'flow' | 'drawer', Size>>;
    }
  /** The reader has changed the drawer's share of the height. `null` restores the default. */
  | { readonly type: 'drawerResized'; readonly share: number | null }
  | { readonly type: 'drawerChosen'; readonly drawer: Scene['drawer'] }
  /** Starts the diagnosis of the run until the playhead. */
  | { readonly type: 'diagnosisRequested' }
  | { readonly type: 'viewChosen'; readonly view: View }
  /** Opens a panel of the stage, or closes it if it is open. */
  | { readonly type: 'stagePanelToggled'; readonly panel: StagePanel }
  | { readonly type: 'timeDragged'; readonly draft: StagePanels['draft'] }
  | { readonly type: 'groupChosen'; readonly group: Group | null }
  /** The reader has changed a field of a form that is not sent yet. */
  | { readonly type: 'fieldEdited'; readonly name: string; readonly value: string }
  | { readonly type: 'targetsChosen'; readonly servers: readonly Name[] }
  | { readonly type: 'levelChosen'; readonly level: EventLevel }
  | { readonly type: 'listExtended'; readonly where: 'before' | 'after' }
  | { readonly type: 'overlayToggled'; readonly overlay: Overlay }
  | { readonly type: 'overlayClosed' }
  /** The page around the element has changed an attribute. */
  | { readonly type: 'sceneChanged'; readonly changes: Partial<Scene> }
  /** Leaves the scene's mode for free play. */
  | { readonly type: 'modeLeft' }
  /** Opens what is shown on the page *Editor*. */
  | { readonly type: 'editorRequested' }
  /** Plays how the moment of a link came about. */
  | { readonly type: 'recapRequested' }
  | { readonly type: 'problemFound'; readonly problem: Problem };

/** What the run, a controller or the element has found out. It changes the state, and has no effects. */
export type Report =
  | { readonly type: 'engineLoaded' }
  | { readonly type: 'engineBroke'; readonly message: string }
  /** Another run has started. */
  | {
      readonly type: 'scenarioOpened';
      readonly preset: string | null;
      /** `null` if only the start of the scenario was changed with the controls. Then the author's text is kept. */
      readonly written: ScenarioText | null;
      readonly isDraft: boolean;
      /** Whether it takes the place of the previous run in the browser's history. */
      readonly isSequel?: boolean;
      /** Whether it is another version of the same scenario. Dialogs and fields then stay. */
      readonly keepsScene?: boolean;
    }
  /** The edited text means the same as the running scenario, so the run continues. */
  | { readonly type: 'scenarioReworded'; readonly written: ScenarioText }
  /** The run that has opened began as this scenario, and the rest of it is the reader's. */
  | { readonly type: 'originRestored'; readonly written: ScenarioText }
  /** The run begins with logs that cannot arise. */
  | { readonly type: 'beginningNoted'; readonly note: string }
  | {
      readonly type: 'scenarioRefused';
      readonly errors: readonly ParseErrorFrame[];
      readonly text: string;
      readonly isDraft: boolean;
    }
  | { readonly type: 'playheadMoved'; readonly atUs: number; readonly over: boolean }
  /** The events from this one on are no longer part of the run. */
  | { readonly type: 'eventsDiscarded'; readonly fromSeq: number }
  /** What went wrong in the run, as it was at this revision. The result is missing at first. */
  | {
      readonly type: 'runDiagnosed';
      readonly revision: number;
      readonly result?: DiagnosisFrame | null | undefined;
    }
  | { readonly type: 'timeoutsReported'; readonly report: string }
  | { readonly type: 'hostChanged'; readonly host: Partial<Host> }
  /** A link begins to open. */
  | { readonly type: 'sceneEntered'; readonly scene: Scene }
  | { readonly type: 'linkOpened' }
  /** The controller that the mode was waiting for has loaded, so the page has a link again. */
  | { readonly type: 'modeLoaded' }
  | { readonly type: 'workProgressed'; readonly progress: State['progress'] }
  | { readonly type: 'movesLoading'; readonly isLoading: boolean }
  | { readonly type: 'replayProgressed'; readonly progress: State['replayProgress'] }
  | { readonly type: 'historyChanged'; readonly history: State['history'] }
  | { readonly type: 'recentRunsRead'; readonly runs: State['recentRuns'] }
  | { readonly type: 'replayedWithoutRule'; readonly withoutRule: State['withoutRule'] }
  | { readonly type: 'recapStarted'; readonly until: State['recap'] };

export const problem = (found: Problem): Action => ({ type: 'problemFound', problem: found });

/** Gives these commands, or says why the reader's fields give none. */
export const giving = (commands: Entered): Action =>
  typeof commands === 'string'
    ? { type: 'fieldEdited', name: REFUSED, value: commands }
    : { type: 'commandGiven', commands };

export const SHOW_LESSONS: Action = { type: 'overlayToggled', overlay: 'lessons' };

/** *Present* begins paused, and without the parts that would give the next move away. */
export function togglePresent({ scene }: State): Action {
  const changes: Partial<Scene> = {
    isPresenting: !scene.isPresenting,
    playing: false,
    hasFlow: null,
    analysis: 'auto',
    openLine: null,
  };
  return { type: 'sceneChanged', changes };
}

export const toggleDrawer = ({ scene, lastDrawer }: State): Action => ({
  type: 'drawerChosen',
  drawer: scene.drawer === 'none' ? lastDrawer : 'none',
});
