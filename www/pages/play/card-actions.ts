// The actions of the cards that need the run: replaying without a rule, and choosing a message with the keyboard.

import type { Selection } from '../../diagrams/types.ts';
import { stateWithMessages } from '../../engine/cluster-state.ts';
import type { Session } from '../../engine/engine.ts';
import { TraceReader } from '../../engine/trace-reader.ts';
import { serverNumber } from '../../explain/format.ts';
import type { Action } from '../../state/actions.ts';
import type { Store } from '../run/store.ts';

/** Enough events to cover a round of heartbeats and their replies. */
const RECENT_EVENTS = 40;

export function skipRule(session: Session, action: Action & { type: 'ruleSkipped' }, store: Store): void {
  const { rule } = action;
  const { selection } = store.state.scene;
  const fromUs =
    selection?.type === 'entry'
      ? session.entryReplayUs(serverNumber(selection.server), selection.index)
      : (action.fromUs ?? 0);
  const violation = session.tryWithout(rule, fromUs);
  session.replayWithout(rule, fromUs);
  store.apply({ type: 'selectionCleared' });
  store.apply({ type: 'commandGiven', commands: [] });
  // The user has asked for a replay, even if they paused to open the card.
  store.apply({ type: 'sceneChanged', changes: { playing: !store.state.prefersStill } });
  store.apply({ type: 'replayedWithoutRule', withoutRule: { rule, violation, text: session.text() } });
}

/** Selects the next or previous message in flight. While the network is quiet, it goes through the latest ones. */
export function nextMessage(session: Session, selection: Selection | null, by: 1 | -1): Action | null {
  const messages = stateWithMessages(session).messages.map(({ id, seq }) => ({ id, seq }));
  if (messages.length === 0)
    for (const { seq, event } of new TraceReader(session).before(session.seq(), 'messages', RECENT_EVENTS))
      if (event.type === 'Sent') messages.unshift({ id: event.message, seq });
  if (by < 0) messages.reverse();
  const at = messages.findIndex(({ id }) => selection?.type === 'message' && selection.id === id);
  const next = messages[(at + 1) % messages.length];
  return next && next !== messages[at] ? { type: 'messageSelected', ...next } : null;
}
