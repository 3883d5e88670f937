// The actions that search or replay the run's events: going to a notable event or a message, and replaying without a rule.

import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { isShownAt, TraceReader } from '../../base/engine/trace-reader.ts';
import type { Selection } from '../../diagrams/types.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { violationAt } from '../../run/explain/violations.ts';
import type { Action } from '../state/actions.ts';
import { type Run, SEARCH_BUDGET_MS } from './run.ts';
import type { Store } from './store.ts';

/** Enough events to cover a round of heartbeats and their replies. */
const RECENT_EVENTS = 40;

/** How many events *Previous event* looks at. */
const EVENTS_BACK = 80;

export type EventAction = Action & { type: 'storyForward' | 'storyBack' | 'messageStepped' | 'ruleSkipped' };

export function carryOut(action: EventAction, store: Store, run: Run): void {
  const { session } = run;
  if (session === null) return;
  if (action.type === 'messageStepped') {
    const next = nextMessage(session, store.state.scene.selection, action.by);
    if (next) store.dispatch(next);
    return;
  }
  if (action.type === 'ruleSkipped') skipRule(session, action, store);
  else if (action.type === 'storyForward') toNextNotableEvent(session);
  else toPreviousNotableEvent(session);
  run.moved();
}

function skipRule(session: Session, action: Action & { type: 'ruleSkipped' }, store: Store): void {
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
function nextMessage(session: Session, selection: Selection | null, by: 1 | -1): Action | null {
  const messages = stateWithMessages(session).messages.map(({ id, seq }) => ({ id, seq }));
  if (messages.length === 0)
    for (const { seq, event } of new TraceReader(session).before(session.seq(), 'messages', RECENT_EVENTS))
      if (event.type === 'Sent') messages.unshift({ id: event.message, seq });
  if (by < 0) messages.reverse();
  const at = messages.findIndex(({ id }) => selection?.type === 'message' && selection.id === id);
  const next = messages[(at + 1) % messages.length];
  return next && next !== messages[at] ? { type: 'messageSelected', ...next } : null;
}

/** Moves to just after the next notable event, and simulates more of the run if necessary. */
function toNextNotableEvent(session: Session): void {
  const deadline = performance.now() + SEARCH_BUDGET_MS;
  let seq = session.seq();
  while (session.stepForward() && performance.now() < deadline) {
    const frame = stateWithMessages(session);
    const passed = session.events(seq, frame.seq - seq);
    if (passed.some(({ event }) => isShownAt(event, 'story'))) return;
    if ((violationAt(frame)?.seq ?? -1) >= seq) return;
    seq = frame.seq;
  }
}

/** Moves to the last notable event before the playhead. */
function toPreviousNotableEvent(session: Session): void {
  const [seq, atUs] = [session.seq(), session.atUs()];
  const earlier = new TraceReader(session)
    .before(seq, 'story', EVENTS_BACK)
    .filter((event) => event.atUs < atUs);
  const last = earlier.at(-1);
  if (last) session.seek(last.atUs);
  else session.toStart();
}
