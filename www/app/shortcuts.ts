import { questionKey } from '../features/ask/keys.ts';
import { ASK_THE_LOGS, backToQuestion } from '../features/ask/state/state.ts';
import { inLesson, lessonKey } from '../features/lessons/keys.ts';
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
import { SHOW_LESSONS, toggleDrawer, togglePresent } from '../stage/state/actions.ts';
import { stepEvidence } from '../stage/state/evidence.ts';
import { wayBack } from '../stage/state/history/history.ts';
import {
  continueNarration,
  type NarrationView,
  nextStep,
  rewindNarration,
} from '../stage/state/narration.ts';
import { hasDialog } from '../stage/state/slots.ts';
import { canSwitch, hasCard, stagePanelOf } from '../stage/state/state.ts';
import { showWholeRunAction, zoomWindowAction } from '../stage/state/time-window.ts';
import { figureKey } from './keys.ts';
import type { AppAction, AppState } from './state.ts';

/** The actions without parameters. */
type Plain = {
  [T in AppAction['type']]: { readonly type: T } extends Extract<AppAction, { type: T }> ? T : never;
}[AppAction['type']];

type Shortcut =
  | Plain
  | ((
      state: AppState,
      frame: Frame,
      violation: ShownViolation | null,
      narration: NarrationView | null,
      reachedUs: number,
    ) => AppAction | null);

const selectedServer = ({ scene: { selection } }: AppState): string | undefined =>
  selection?.type === 'server' ? selection.id : undefined;

const act = (item: Item | undefined): AppAction | null => (item ? actionOf(item) : null);

/** What a key does with the selected server or client. */
const withSelected = (key: string, state: AppState, frame: Frame): AppAction | null => {
  const { selection } = state.scene;
  if (selection?.type === 'client') return withKey(key, clientItems(selection.id, frame));
  const server = frame.servers.find(({ id }) => id === selectedServer(state));
  return server ? withKey(key, Object.values(serverActions(server, frame))) : null;
};

const withKey = (key: string, items: readonly Item[]): AppAction | null =>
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
  q: (state) => (state.isPinned ? backToQuestion(state) : ASK_THE_LOGS),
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

/** The action of a key, or `null` if the key has none. Digits select servers, or the options of a lesson's question. */
export function shortcut(
  key: string,
  state: AppState,
  frame: Frame,
  violation: ShownViolation | null = null,
  narration: NarrationView | null = null,
  reachedUs = frame.endUs,
): AppAction | null {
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
  const ofLesson = lessonKey(key, state);
  if (ofLesson !== undefined) return ofLesson;
  if (/^[1-9]$/.test(key)) {
    const server = frame.servers[Number(key) - 1];
    return server ? { type: 'serverSelected', id: server.id } : null;
  }
  // The keys of a menu's actions belong to that menu while it is open.
  const isMain = hasMainControls && state.scene.selection === null && !hasDialog(state);
  const main = isMain ? withKey(key, Object.values(mainActions(frame))) : null;
  if (main) return main;
  if (state.scene.selection?.type === 'client' && /^[ar]$/.test(key)) return withSelected(key, state, frame);
  const meaning = Object.hasOwn(KEYS, key) ? KEYS[key] : undefined;
  if (!meaning) return withSelected(key, state, frame);
  // TypeScript can check this only for up to 25 plain actions.
  return typeof meaning === 'string'
    ? ({ type: meaning } as AppAction)
    : meaning(state, frame, violation, narration, reachedUs);
}
