import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import { violationAt } from '../../run/explain/violations.ts';
import { FIELDS, type Field } from '../scene/fields.ts';
import type { StatedScene } from '../scene/scene.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

/** Call this at the link's time, or just before it if the link names an event. Returns the fields that do not fit the run. */
export function restoreEvent(
  { history = {}, selection, atUs: linkedUs }: StatedScene,
  { apply }: Store,
  run: Run,
): Field<unknown>[] {
  const { session } = run;
  if (session === null) return [];
  const { seq, evidenceOf } = history;
  const missing: Field<unknown>[] = [];
  const atUs = seq ? (linkedUs ?? session.atUs()) : session.atUs();
  if (evidenceOf) {
    session.seek(session.events(evidenceOf, 1)[0]?.atUs ?? atUs);
    const violation = violationAt(stateWithMessages(session), evidenceOf);
    session.seek(atUs);
    const events = violation ? session.violationContext(evidenceOf).events : [];
    // If the sender has since selected something else, the playhead still marks the evidence.
    const at =
      selection?.type === 'event'
        ? events.indexOf(selection.seq)
        : events.findIndex((event) => session.events(event, 1)[0]?.atUs === atUs);
    if (violation) apply({ type: 'evidenceShown', violation, at, seq: events[at] ?? evidenceOf });
    else missing.push(FIELDS.history.evidenceOf);
    if (!selection) apply({ type: 'selectionCleared' });
  }
  if (seq) {
    if (atUs === 0) session.toStart();
    else session.seek(atUs - 1);
    while (session.seq() < seq && session.atUs() <= atUs && session.stepForward());
    if (session.seq() !== seq || session.atUs() !== atUs) {
      session.seek(atUs);
      missing.push(FIELDS.history.seq);
    }
  }
  return missing;
}
