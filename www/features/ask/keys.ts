// The keys of *Ask the logs*.

import type { Action } from '../../stage/state/actions.ts';
import { hasDialog, slots } from '../../stage/state/slots.ts';
import type { AskAction, StateWithAsking } from './state/state.ts';

/** The view covers the run, so the keys that act on the run do nothing. Its table has keys of its own. */
export function questionKey(key: string, state: StateWithAsking): Action | AskAction | null {
  if (hasDialog(state)) return key === 'Escape' ? { type: 'overlayClosed' } : null;
  if (key === 'z') return { type: 'askCommanded', command: { type: 'undone' } };
  const { cursor, field, showsStory } = state.asking ?? {};
  if (key === 'Escape' && (cursor || field || showsStory))
    return { type: 'askCommanded', command: { type: 'cleared' } };
  if (state.isPinned) return null;
  if (key === 's' || key === 'x') return slots.exits.share;
  return key === 'q' || key === 'Escape' ? { type: 'modeLeft' } : null;
}
