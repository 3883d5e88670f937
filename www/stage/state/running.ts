// When the stage runs, and when it rests.

import { isDefaultFigure, isPresenting, screenOf } from '../scene/screen.ts';
import type { Action, Report } from './actions.ts';
import { hasDialog, slots } from './slots.ts';
import { playsAnswer, type State, stagePanelOf } from './state.ts';

/** Whether the user is looking at something that is about one moment. */
function isHeld(state: State): boolean {
  const { pace } = screenOf(state);
  if (pace === 'fixed') return false;
  const { selection } = state.scene;
  const isInspecting = selection !== null && selection.type !== 'event';
  return isInspecting || (pace === 'live' && (hasDialog(state) || stagePanelOf(state) === 'reads'));
}

/** Whether playback goes on when there is nothing more to tell. An answer about logs stops at the logs that prove it. */
export const runsOn = (state: State): boolean =>
  (screenOf(state).pace === 'live' && stagePanelOf(state) !== 'reads' && !playsAnswer(state)) ||
  (slots.authored?.(state)?.plan.toUs === null && !isDefaultFigure(state));

/** Whether the run plays after a command. `isWanted` says that the control exists to show what follows. */
export function playsAfterCommand(state: State, isWanted = false): boolean {
  if (isPresenting(state)) return state.scene.playing;
  if (screenOf(state).pace === 'live') return state.scene.playing || state.pausedBy !== 'user';
  const isHeldByUser = screenOf(state).pace === 'fixed' && state.pausedBy === 'user';
  const hasRunOut = state.stoppedAtRevision === state.revision;
  return state.scene.playing || hasRunOut || (isWanted && !state.prefersStill && !isHeldByUser);
}

/** `holds`: a dialog is about to open. `rests`: playback does not resume, although a card has closed. */
export type PlaybackWish = 'holds' | 'rests';

/** Pauses the stage when a card, a dialog or *Compare reads* opens, and resumes when the last of them closes. */
export function withPauses<Whole extends State>(
  before: State,
  after: Whole,
  action: Action | Report,
  wish?: PlaybackWish,
): Whole {
  const { scene, pausedBy } = after;
  const set = (playing: boolean, by: State['pausedBy']): Whole => ({
    ...after,
    scene: { ...scene, playing },
    pausedBy: by,
  });
  const opens = (isHeld(after) && !isHeld(before)) || (wish === 'holds' && screenOf(after).pace === 'live');
  if (opens && (before.scene.playing || scene.playing)) return set(false, 'inspection');
  if (scene.playing) return pausedBy === null ? after : set(true, null);
  if (action.type === 'playToggled') return set(false, 'user');
  if (action.type === 'paused' && action.by) return set(false, action.by);
  if (pausedBy === 'inactivity' && scene.atUs !== before.scene.atUs) return set(false, null);
  // A reader who has gone to a stop wants to stay there when the card closes.
  if (action.type === 'stepChosen' && pausedBy === 'inspection') return set(false, null);
  if (pausedBy === 'inspection' && isHeld(before) && !isHeld(after))
    return set(screenOf(after).pace !== 'fixed' && wish !== 'rests', null);
  return after;
}
