// Picks the messages and notes of an excerpt that are worth showing.

import type { Sliced } from '../../../base/engine/sliced.ts';
import type { SequenceNote } from '../../sequence/types.ts';
import { isEmpty, isRoutine, type Transmission } from '../../transmission.ts';
import { chooseMessages, messagesOf } from '../choice.ts';
import type { TraceExcerpt } from '../excerpt.ts';
import { OperationMessages } from './follow.ts';
import { effectsOf } from './heartbeats.ts';
import { lossNotes } from './losses.ts';
import { catchUpOf, commitOf, noteOf } from './notes.ts';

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
  const all = new Set(chooseMessages(trace.messages, trace.source.scenario(), { isWanted: isLostOnTheWay }));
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
    const asked = late?.isHeld ? null : late?.request;
    if (late && asked && isRoutine(asked) && asked.purpose !== 'readRound' && !asked.isHeld) {
      all.delete(late);
      if (!decisive.has(asked)) all.delete(asked);
    }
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
    if (cause && trace.has(cause)) all.add(cause);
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
  const strays = strayHeartbeats(trace);
  for (const message of trace.messages) {
    const request = message.request ?? message;
    if (isEmpty(request) && !strays.has(request)) content.all.add(message);
  }
  for (const { note, causes } of effectsOf(trace)) {
    const same = notes.findIndex(({ kind, seq }) => kind === 'learns-commit' && seq === note.seq);
    notes[same < 0 ? notes.length : same] = note;
    for (const message of causes) {
      content.all.add(message);
      if (message.request && trace.has(message.request)) content.all.add(message.request);
      content.decisive.add(message);
    }
  }
  return { ...content, notes };
}

/** The heartbeats without effect that happen to fall into a step which is about other messages. */
function strayHeartbeats({ messages, source }: TraceExcerpt): Set<Transmission> {
  const strays = source.scenario().steps.flatMap((step) => {
    const own = messagesOf(step, messages);
    return step.kind === 'wait' || own.every(({ isHeartbeat }) => isHeartbeat) ? [] : own;
  });
  return new Set(strays.filter(({ purpose, hasEffect }) => purpose === 'heartbeat' && !hasEffect));
}

const isLostOnTheWay = ({ end }: Transmission): boolean =>
  end?.event.type === 'Lost' && end.event.because !== 'receiverDown';
