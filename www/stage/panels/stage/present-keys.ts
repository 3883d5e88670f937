// The keys that mean something else in *Present*. Besides Page Up and Page Down, clickers send F5, Shift F5, Escape, “.” and “b”.

import { type Action, togglePresent } from '../../state/actions.ts';
import type { NarrationView, StopRoute } from '../../state/narration.ts';
import { hasDialog } from '../../state/slots.ts';
import { type State, stagePanelOf, type Talk } from '../../state/state.ts';
import { backToPrepared, talkRoute } from '../../state/talk/route.ts';
import { taskViews } from '../slots.ts';

export const changeTalk = (changes: Partial<Talk>): Action => ({ type: 'talkChanged', changes });

export const showsMoves = ({ scene }: State): boolean => scene.hasFlow === true;
export const showsLines = ({ scene }: State): boolean => scene.analysis === 'all';

/** The changes that close *Moves* and *Analysis*. */
export const NO_REQUEST = { hasFlow: null, analysis: 'auto', openLine: null } as const;

export function clickerRoute(state: State, stops: StopRoute): StopRoute {
  const route = talkRoute(state, stops);
  const puzzle = taskViews(state);
  return puzzle ? { ...route, toStop: (by) => puzzle.press(by, route.toStop(by), state) } : route;
}

/** `null` leaves the key its usual meaning. */
export function presentKey(key: string, state: State, narration: NarrationView | null): Action | null {
  if (key === 'F5') return changeTalk({ screen: 'full', isBlank: false });
  if (hasDialog(state)) return null;
  // Nobody can see what a key does behind a blank screen.
  if (state.talk.isBlank) return key === 'Shift' ? null : changeTalk({ isBlank: false });
  const route = narration?.route && clickerRoute(state, narration.route);
  switch (key) {
    case '.':
    case 'b':
      return changeTalk({ isBlank: true });
    case 'PageDown':
    case 'ArrowRight':
      return route?.toStop(1) ?? null;
    case 'PageUp':
    case 'ArrowLeft':
      return route?.toStop(-1) ?? null;
    case 'Backspace':
      return backToPrepared(state);
    case 'Escape':
      return escapeAction(state);
    default:
      return null;
  }
}

function escapeAction(state: State): Action | null {
  const { scene, problem, site, partitionChoice, replacing, talk } = state;
  if (problem || scene.selection || site || partitionChoice || stagePanelOf(state)) return null;
  if (showsMoves(state) || showsLines(state)) return { type: 'sceneChanged', changes: NO_REQUEST };
  if (replacing) return { type: 'insteadChosen', replacing: null };
  // The stage would show the later moves, and a clicker sends this key by accident.
  return talk.screen === 'escaped' ? togglePresent(state) : changeTalk({ screen: 'escaped' });
}
