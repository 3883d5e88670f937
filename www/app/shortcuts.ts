// The page's keyboard shortcuts. The help dialog (stage/panels/help.ts) explains them, and a test checks that it lists all of them.

import { isTimeHeld, lessonPhase, optionWithNumber } from '../features/lessons/phase.ts';
import type { LessonCommand } from '../features/lessons/progress.ts';
import type { Frame } from '../generated/engine.ts';
import type { ShownViolation } from '../run/explain/violations.ts';
import { HEAL } from '../run/scenario/commands.ts';
import {
  actionOf,
  clientItems,
  type Item,
  isPossible,
  mainActions,
  operationItems,
  serverActions,
} from '../stage/panels/selection-actions.ts';
import { PRESENT } from '../stage/panels/stage/present-code.ts';
import { hasDrawer, isFullStage, isPresenting, screenOf, stepsByEvent } from '../stage/scene/screen.ts';
import { DEFAULT_SPEED } from '../stage/scene/speed.ts';
import {
  type Action,
  ASK_THE_LOGS,
  backToQuestion,
  SHOW_LESSONS,
  toggleDrawer,
  togglePresent,
} from '../stage/state/actions.ts';
import { stepEvidence } from '../stage/state/evidence.ts';
import { wayBack } from '../stage/state/history/history.ts';
import {
  continueNarration,
  type NarrationView,
  nextStep,
  rewindNarration,
} from '../stage/state/narration.ts';
import { canSwitch, hasCard, hasDialog, type State, stagePanelOf } from '../stage/state/state.ts';
import { showWholeRunAction, zoomWindowAction } from '../stage/state/time-window.ts';
import { figureKey } from './keys.ts';

/** The actions without parameters. */
type Plain = {
  [T in Action['type']]: { readonly type: T } extends Extract<Action, { type: T }> ? T : never;
}[Action['type']];

type Shortcut =
  | Plain
  | ((
      state: State,
      frame: Frame,
      violation: ShownViolation | null,
      narration: NarrationView | null,
      reachedUs: number,
    ) => Action | null);

const selectedServer = ({ scene: { selection } }: State): string | undefined =>
  selection?.type === 'server' ? selection.id : undefined;

const act = (item: Item | undefined): Action | null => (item ? actionOf(item) : null);

/** What a key does with the selected server or client. */
const withSelected = (key: string, state: State, frame: Frame): Action | null => {
  const { selection } = state.scene;
  if (selection?.type === 'client') return withKey(key, clientItems(selection.id, frame));
  const server = frame.servers.find(({ id }) => id === selectedServer(state));
  return server ? withKey(key, Object.values(serverActions(server, frame))) : null;
};

const withKey = (key: string, items: readonly Item[]): Action | null =>
  act(items.find((item) => item.key?.toLowerCase() === key && isPossible(item)));

const faster: Shortcut = ({ scene }) => ({ type: 'speedChanged', speed: (scene.speed ?? DEFAULT_SPEED) + 1 });
const slower: Shortcut = ({ scene }) => ({ type: 'speedChanged', speed: (scene.speed ?? DEFAULT_SPEED) - 1 });

/** In a card or a dialog, these keys scroll. */
const byMove =
  (by: 1 | -1): Shortcut =>
  (state, _, __, narration) =>
    hasCard(state) || hasDialog(state) ? null : (narration?.route?.toMove(by) ?? null);

/** What each key does, by `shortcutKey`. All other keys belong to the actions of the selection, or to the controls of the stage. */
export const KEYS: Readonly<Record<string, Shortcut>> = {
  ' ': 'playToggled',
  k: 'playToggled',
  ArrowRight: (state, _, __, narration) =>
    narration && !stepsByEvent(state)
      ? (narration.route?.toStop(1) ?? continueNarration(state, narration))
      : { type: 'steppedForward' },
  '.': 'steppedForward',
  ArrowLeft: (state, _, __, narration) =>
    narration && !stepsByEvent(state)
      ? (narration.route?.toStop(-1) ?? rewindNarration(state, narration))
      : { type: 'steppedBack' },
  ',': 'steppedBack',
  ArrowDown: byMove(1),
  ArrowUp: byMove(-1),
  n: 'storyForward',
  p: 'storyBack',
  P: (state) => (screenOf(state).layout === 'stage' && !hasDialog(state) ? togglePresent(state) : null),
  Home: 'jumpedToStart',
  End: 'jumpedToEnd',
  '+': faster,
  '=': faster,
  '-': slower,
  _: slower,
  ']': (state) => zoomWindowAction(state, 0.5),
  '[': (state) => zoomWindowAction(state, 2),
  '0': (_, __, ___, ____, reachedUs) => showWholeRunAction(reachedUs),
  // A write goes to the selected server, as the menu next to it says.
  a: (state, frame) => act(operationItems(frame, selectedServer(state))[0]),
  r: (state, frame) => act(operationItems(frame, selectedServer(state))[1]),
  h: () => ({ type: 'commandGiven', commands: [HEAL] }),
  o: () => ({ type: 'messageStepped', by: 1 }),
  O: () => ({ type: 'messageStepped', by: -1 }),
  z: 'undoRequested',
  Z: 'redoRequested',
  Backspace: (state) => {
    const other = hasDialog(state) ? undefined : wayBack(state.history.present);
    return other ? { type: 'branchChosen', id: other.id } : null;
  },
  e: 'editorToggled',
  l: () => SHOW_LESSONS,
  q: (state) => (state.isQuestionSet ? backToQuestion(state) : ASK_THE_LOGS),
  j: (state) =>
    canSwitch(state, state.written.opened) && !hasDialog(state) ? { type: 'moveByMoveToggled' } : null,
  y: (state) =>
    isFullStage(state) && !hasDialog(state)
      ? {
          type: 'analysisChosen',
          extent: isPresenting(state) && state.scene.analysis === 'all' ? 'auto' : 'all',
          takesFocus: true,
        }
      : null,
  g: (state) => inLesson(state, { type: 'next' }),
  G: (state) => inLesson(state, { type: 'back' }),
  f: 'pauseAtViolationToggled',
  w: (state, frame, violation) => (violation ? stepEvidence(violation, 1) : withSelected('w', state, frame)),
  W: (_, __, violation) => violation && stepEvidence(violation, -1),
  v: (state) => {
    if (hasDrawer(state)) return toggleDrawer(state);
    return isPresenting(state) ? null : { type: 'viewChosen', view: 'workbench' };
  },
  b: () => ({ type: 'overlayToggled', overlay: 'branches' }),
  s: ({ sharing }) => ({ type: sharing ? 'overlayClosed' : 'shareRequested' }),
  Escape: (state) => {
    if (hasDialog(state)) return { type: 'overlayClosed' };
    if (state.problem !== null) return { type: 'problemDismissed' };
    const panel = screenOf(state).hasMainControls ? stagePanelOf(state) : null;
    if (
      panel !== null &&
      state.scene.selection === null &&
      state.site === null &&
      state.scene.messagesOf === null
    )
      return { type: 'stagePanelToggled', panel };
    return { type: state.partitionChoice === null ? 'selectionCleared' : 'partitionCancelled' };
  },
  x: () => ({ type: 'overlayToggled', overlay: 'export' }),
  '?': () => ({ type: 'overlayToggled', overlay: 'help' }),
};

const inLesson = ({ scene }: State, command: LessonCommand): Action | null =>
  scene.mode.type !== 'lesson' ? null : { type: 'lessonCommanded', command };

/** On the stage, the keys that move through a story move through a lesson. */
function lessonKey(key: string, state: State): LessonCommand | null {
  const { offered = [], lesson } = state.lessonProgress ?? {};
  const phase = lessonPhase(state);
  switch (key) {
    case 'ArrowRight': {
      // The arrow only points at the answer to a question, so that nobody answers it by accident.
      const asks = phase === 'end' || (phase === 'task' && offered.length > 0);
      return { type: asks ? 'focus' : 'next' };
    }
    case 'ArrowLeft':
      return { type: 'back' };
    case ' ':
    case 'k':
      return isTimeHeld(state) ? { type: 'next' } : null;
    case 'Home':
      return { type: 'goTo', step: 0 };
    case 'End':
      return { type: 'goTo', step: (lesson?.steps.length ?? 1) - 1 };
    default:
      return null;
  }
}

/** *Ask the logs* covers the run, so the keys that act on the run do nothing. Its table has keys of its own. */
function questionKey(key: string, state: State): Action | null {
  if (hasDialog(state)) return key === 'Escape' ? { type: 'overlayClosed' } : null;
  if (key === 'z') return { type: 'askCommanded', command: { type: 'undone' } };
  const { cursor, field, showsStory } = state.asking ?? {};
  if (key === 'Escape' && (cursor || field || showsStory))
    return { type: 'askCommanded', command: { type: 'cleared' } };
  if (state.isQuestionSet) return null;
  if (key === 's' || key === 'x') return { type: 'shareRequested' };
  return key === 'q' || key === 'Escape' ? { type: 'modeLeft' } : null;
}

/** The action of a key, or `null` if the key has none. Digits select servers, or the options of a lesson's question. */
export function shortcut(
  key: string,
  state: State,
  frame: Frame,
  violation: ShownViolation | null = null,
  narration: NarrationView | null = null,
  reachedUs = frame.endUs,
): Action | null {
  const { layout, isWholePage, hasMainControls } = screenOf(state);
  if (layout === 'figure') return figureKey(key, state);
  if (layout === 'question') return questionKey(key, state);
  const inTalk = isPresenting(state) && PRESENT.value?.presentKey(key, state, narration);
  if (inTalk) return inTalk;
  // The run behind *Share* is what is being shared.
  if (state.sharing !== null && key !== 'Escape' && key !== 's') return null;
  // A presenter's remote sends these keys. In an article or a dialog, they scroll.
  if ((key === 'PageDown' || key === 'PageUp') && isWholePage && !hasDialog(state)) {
    if (key === 'PageDown' && narration && !narration.route && layout !== 'lesson')
      return nextStep(state, narration);
    return shortcut(key === 'PageDown' ? 'ArrowRight' : 'ArrowLeft', state, frame, violation, narration);
  }
  if (/^[1-9]$/.test(key)) {
    const option = optionWithNumber(state, Number(key));
    if (option !== undefined) return inLesson(state, { type: 'choose', option });
    const server = frame.servers[Number(key) - 1];
    return server ? { type: 'serverSelected', id: server.id } : null;
  }
  const command = layout === 'lesson' ? lessonKey(key, state) : null;
  if (command) return !hasDialog(state) ? inLesson(state, command) : null;
  // The keys of a menu's actions belong to that menu while it is open.
  const isMain = hasMainControls && state.scene.selection === null && !hasDialog(state);
  const main = isMain ? withKey(key, Object.values(mainActions(frame))) : null;
  if (main) return main;
  if (state.scene.selection?.type === 'client' && /^[ar]$/.test(key)) return withSelected(key, state, frame);
  const meaning = Object.hasOwn(KEYS, key) ? KEYS[key] : undefined;
  if (!meaning) return withSelected(key, state, frame);
  // TypeScript can check this only for up to 25 plain actions.
  return typeof meaning === 'string'
    ? ({ type: meaning } as Action)
    : meaning(state, frame, violation, narration, reachedUs);
}
