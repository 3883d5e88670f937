// Picks the messages and notes of an excerpt that are worth showing.

import type { Sliced } from '../../engine/sliced.ts';
import { serverName } from '../../explain/format.ts';
import type { Scenario } from '../../generated/engine.ts';
import { OperationMessages } from './follow.ts';
import { effectsOf } from './heartbeats.ts';
import { lossNotes } from './losses.ts';
import { catchUpOf, commitOf, noteOf, type SequenceNote } from './notes.ts';
import { isHeartbeat, type TraceExcerpt, type Transmission } from './trace.ts';

export interface SequenceLayers {
  /** The layer `heartbeats`. */
  readonly hasHeartbeats?: boolean;
  /** The layer `disks`. */
  readonly hasDisks?: boolean;
}

export type Content = Pick<OperationMessages, 'all' | 'decisive' | 'surplus' | 'notes'>;

/** Everything but idle heartbeats. A heartbeat is not idle if it confirms a read, has an effect, or the network interferes with it. */
export function* clipContent(trace: TraceExcerpt, { hasDisks }: SequenceLayers): Sliced<Content> {
  const [decisive, surplus] = [new Set<Transmission>(), new Set<Transmission>()];
  const all = new Set(trace.messages.filter((one) => !isHeartbeat(one) || one.isHeld || isLostOnTheWay(one)));
  for (const message of trace.messages) if ((message.request ?? message).isProbe) all.add(message);
  const notes = new Map<number, SequenceNote>();
  for (const traced of trace.events) {
    const { event } = traced;
    // Only these search the excerpt.
    if (event.type === 'Invoked' || event.type === 'Committed') yield trace.progressAt(traced);
    if (event.type === 'Invoked') {
      const operation = yield* new OperationMessages(trace, hasDisks).follow(event.op);
      for (const message of operation.all) all.add(message);
      for (const message of operation.decisive) decisive.add(message);
      for (const note of operation.notes) notes.set(note.seq, note);
    }
    // Such as a vote that arrives after the election is won.
    const isLate =
      event.type === 'Noted' && event.note.type === 'Ignored' && event.note.because === 'notWaiting';
    const late = isLate ? trace.triggerOf(traced) : null;
    if (late) surplus.add(late);
    // A leader that has stepped down learns nothing from the refusals of its last heartbeats.
    if (late?.request && isHeartbeat(late.request) && !late.isHeld && !all.has(late.request))
      all.delete(late);
    const commit = event.type === 'Committed' ? commitOf(trace, traced, event.through) : null;
    const note = commit?.note ?? noteOf(trace, traced) ?? catchUpOf(trace, traced);
    if (note) notes.set(note.seq, note);
    const hasEffect = note !== null || (event.type === 'Noted' && event.note.type === 'LeaderKnown');
    const trigger = hasEffect ? trace.triggerOf(traced) : null;
    for (const message of commit?.replies ?? (trigger ? [trigger] : [])) {
      all.add(message);
      decisive.add(message);
    }
  }
  for (const { request, sent } of all) {
    const cause = request ?? trace.triggerOf(sent);
    // A trigger without an end has arrived before the excerpt, and would be drawn as still on its way.
    if (cause && (request || cause.end)) all.add(cause);
  }
  return { all, decisive, surplus, notes: [...notes.values()] };
}

/** Adds the lost writes, and what the layer `heartbeats` shows. */
export function withLayers(
  trace: TraceExcerpt,
  content: Content,
  { hasHeartbeats }: SequenceLayers,
): Content {
  const notes = [...content.notes, ...lossNotes(trace)];
  if (!hasHeartbeats) return { ...content, notes };
  for (const message of trace.messages) if (isHeartbeat(message.request ?? message)) content.all.add(message);
  for (const { note, causes } of effectsOf(trace)) {
    const same = notes.findIndex(({ kind, seq }) => kind === 'learns-commit' && seq === note.seq);
    notes[same < 0 ? notes.length : same] = note;
    for (const message of causes) {
      content.all.add(message);
      content.decisive.add(message);
    }
  }
  return { ...content, notes };
}

const isLostOnTheWay = ({ end }: Transmission): boolean =>
  end?.event.type === 'Lost' && end.event.because !== 'receiverDown';

/** Whether a step leaves a message out, because its receiver takes no part. That is how the story is told, and no event in it. */
export function isLeftOut(
  trace: TraceExcerpt,
  { script }: Scenario,
  { from, to, end }: Transmission,
): boolean {
  if (end?.event.type !== 'Lost' || end.event.because !== 'dropped') return false;
  if (!script.some(({ command }) => command.type === 'steer')) return false;
  const isDropped = script.some(({ atUs, command }) => {
    if (!('handling' in command) || command.handling !== 'drop') return false;
    return command.type !== 'handle'
      ? atUs <= end.atUs && command.from === from && command.to === to
      : atUs === end.atUs;
  });
  if (isDropped) return false;
  for (const { atUs, event } of trace.before(end)) {
    if (atUs < end.atUs) break;
    if ((event.type === 'Crashed' || event.type === 'PoweredOff') && serverName(event.server) === from)
      return false;
  }
  return true;
}
