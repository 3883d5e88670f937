// Decides what a sequence diagram shows: its lifelines, arrows and notes. The result depends neither on the playhead nor on the size.

import { hasSteps, startUsOf } from '../../../base/engine/scenario.ts';
import { finish, type Sliced, simulate } from '../../../base/engine/sliced.ts';
import { ONE_BY_ONE } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { labelOf, type Styled } from '../../appearance.ts';
import { bySeq, OTHERS, type Sequence, type SequenceArrow, type SequenceNote } from '../../sequence/types.ts';
import { messageText } from '../../sequence/words.ts';
import {
  arrivalOf,
  hasJustLeft,
  isClient,
  isReply,
  isShown,
  opOf,
  signature,
  type Transmission,
} from '../../transmission.ts';
import type { Name, Ui } from '../../types.ts';
import { commitsOfSteps, confirmsRead, isLeftOut } from '../choice.ts';
import { readRoundText, textsWithValue } from '../deciding-values.ts';
import {
  findInvocation,
  firstSeqAt,
  MAX_EVENTS,
  messagesOfActions,
  type SequenceSource,
  TraceExcerpt,
} from '../excerpt.ts';
import { annotationRows, bannersOf } from './author.ts';
import { type Content, clipContent, type SequenceLayers, withLayers } from './content.ts';
import { folded, isLandmark, MAX_ROWS, withoutMiddle } from './fold.ts';
import { OperationMessages } from './follow.ts';
import { noteOf } from './notes.ts';

/** What the appearance hides does not count for the length of a diagram. */
export interface SequenceRequest extends SequenceLayers, Pick<Styled, 'appearance'> {
  /** One operation: a client's n-th, counted from 1, or the one that an event starts. `null` for everything in the range. */
  readonly follow: { readonly client: Name; readonly nth: number } | { readonly seq: number } | null;
  readonly range: Ui['window'];
  /** Whether it shows the author's captions. */
  readonly hasBanners?: boolean;
}

/** In a large cluster, this many servers have a lifeline of their own. */
const NAMED_SERVERS = 4;
/** The events of a clip are read in portions of this size. */
const PORTION = 1024;

/** The stage computes its diagram while it renders. The work grows with the square of a client's retries, so it reads fewer events. */
const UNSLICED_EVENTS = 16 * PORTION;

export const sequenceOf = (source: SequenceSource, request: SequenceRequest): Sequence =>
  finish(sequenceInSlices(source, request, UNSLICED_EVENTS));

/** Reads little more of the run than the diagram shows. */
export function* sequenceInSlices(
  source: SequenceSource,
  request: SequenceRequest,
  maxEvents = MAX_EVENTS,
): Sliced<Sequence> {
  const { follow, range } = request;
  if (follow === null) return yield* clipSequence(source, request, maxEvents);
  const seq =
    'seq' in follow ? follow.seq : yield* findInvocation(source, follow.client, follow.nth, range.toUs);
  const invoked = seq === null || seq >= source.eventCount() ? undefined : source.events(seq, 1)[0];
  if (invoked?.event.type !== 'Invoked') {
    const content =
      'seq' in follow ? ({ kind: 'no-messages' } as const) : ({ kind: 'no-operation', ...follow } as const);
    const notes = [{ ...content, on: null, seq: 0, atUs: 0 }];
    return {
      lifelines: [],
      arrows: [],
      notes,
      isOperation: true,
      hasSteps: false,
      hasTimes: true,
      isComplete: false,
      ...range,
    };
  }
  const trace = yield* new TraceExcerpt(source, invoked.seq, range.toUs, invoked.event.op).read(maxEvents);
  const content = yield* new OperationMessages(trace, request.hasDisks).follow(invoked.event.op);
  let isComplete = trace.isCutShort;
  for (const traced of trace.events) {
    if (traced.event.type === 'Returned') {
      if (traced.event.op !== invoked.event.op) continue;
      isComplete = true;
    }
    const note = noteOf(trace, traced);
    // Of an election, only the result concerns the operation.
    if (note && note.kind !== 'starts-election') content.notes.push(note);
  }
  const toUs = trace.events.at(-1)?.atUs ?? invoked.atUs;
  if (trace.isCutShort) content.notes.push(gapAfter(trace.events.at(-1) ?? invoked));
  const shown = { ...request, range: { fromUs: invoked.atUs, toUs } };
  return { ...assemble(trace, withLayers(trace, content, request), shown), isComplete };
}

const gapAfter = ({ seq, atUs }: { seq: number; atUs: number }): SequenceNote => ({
  kind: 'omitted',
  on: null,
  seq: seq + 0.7,
  atUs,
});

/** Whether an excerpt has more operations and elections than a diagram has rows. */
const isBusy = ({ events }: TraceExcerpt): boolean =>
  events.filter(
    ({ event }) =>
      event.type === 'Invoked' ||
      (event.type === 'Noted' && event.note.type === 'Became' && event.note.role === 'candidate'),
  ).length > MAX_ROWS;

/** Of a busy clip, it reads only the beginning, the landmarks and the end. With more than `maxEvents`, only the beginning. */
function* clipSequence(
  source: SequenceSource,
  request: SequenceRequest,
  maxEvents: number,
): Sliced<Sequence> {
  const { range } = request;
  yield* simulate(source, range.fromUs);
  const lastSeq = firstSeqAt(source, range.fromUs) + maxEvents;
  yield* simulate(source, range.toUs, () => source.eventCount() > lastSeq);
  const endSeq = firstSeqAt(source, range.toUs + 1);
  const tailSeq = endSeq > lastSeq ? Infinity : endSeq - PORTION;
  // The events at the instant of `start` end the step before it.
  const isStart = range.fromUs > 0 && range.fromUs === startUsOf(source.scenario());
  const head = TraceExcerpt.between(source, { ...range, fromUs: range.fromUs + Number(isStart) });
  for (let count = PORTION; head.isCutShort && head.events.length < maxEvents && !isBusy(head); count *= 2)
    yield* head.read(Math.min(count, maxEvents));
  if ((head.events.at(-1)?.seq ?? 0) + PORTION >= tailSeq) yield* head.read(Infinity);
  const content = withLayers(head, yield* clipContent(head, request), request);
  const last = head.events.at(-1);
  if (!head.isCutShort || !last) return assemble(head, content, request);
  // What became of these is not known.
  for (const message of content.all) if (message.end === null) content.all.delete(message);
  content.notes.push(gapAfter(last));
  if (tailSeq === Infinity)
    return {
      ...assemble(head, content, { ...request, range: { ...range, toUs: last.atUs } }),
      isComplete: true,
    };

  const tail = yield* new TraceExcerpt(source, tailSeq, range.toUs).read();
  const end = withLayers(tail, yield* clipContent(tail, request), request);
  for (const set of ['all', 'decisive', 'surplus'] as const)
    for (const message of end[set]) if (message.sent.seq >= tailSeq) content[set].add(message);
  content.notes.push(...end.notes);
  const unread = yield* messagesOfActions(source, { ...range, fromUs: last.atUs });
  for (const commit of commitsOfSteps(unread, source.scenario())) {
    if (arrivalOf(commit) <= last.seq || commit.sent.seq >= tailSeq) continue;
    content.all.add(commit);
    if (commit.end) content.notes.push(gapAfter(commit.end));
  }
  for (const { seq, kind } of source.lanes(last.atUs, range.toUs).marks) {
    if (seq <= last.seq || seq >= tailSeq || kind === 'timeout' || kind === 'snapshot') continue;
    yield seq / tailSeq;
    const [traced] = source.events(seq, 1);
    const note = traced && noteOf(head, traced);
    if (note && isLandmark(note)) content.notes.push(note, gapAfter(note));
  }
  return assemble(head, content, request);
}

function assemble(trace: TraceExcerpt, content: Content, request: SequenceRequest): Sequence {
  const { source } = trace;
  const { range, follow, hasBanners } = request;
  const [scenario, isOperation] = [source.scenario(), follow !== null];
  const all = [...content.all]
    .filter((one) => !isLeftOut(one))
    // What leaves as the last step ends would belong to a further one.
    .filter((one) => !(hasSteps(scenario) && hasJustLeft(one, scenario.endUs)))
    .sort((a, b) => bySeq(a.sent, b.sent));
  // The step of an operation goes on after its answer.
  const lastStep = isOperation
    ? scenario.steps.find(({ result }) => result && result.toUs >= range.toUs)
    : undefined;
  const authors = [
    ...(hasBanners ? bannersOf(source, scenario, range) : []),
    ...annotationRows(source, scenario, range, lastStep?.result?.toUs ?? range.toUs),
  ];
  const ids = lifelineIds(trace, all, [...authors, ...content.notes], isOperation);
  const shown = [
    ...content.notes.filter(({ on }) => on === null || ids.includes(on)),
    ...authors.map((note) => (ids.includes(note.on ?? '') ? note : { ...note, on: null })),
  ].sort(bySeq);
  const replies = new Map(all.map((one) => [one.request, one]));
  const messages = all.filter((message) => isShown(request, message, replies.get(message)));
  const results = commitsOfSteps(all, scenario);
  const rows = { arrows: foldedArrows(messages, { ...content, notes: shown }, ids, results), notes: shown };
  const { arrows, notes } = isOperation ? withoutMiddle(rows) : folded(rows);

  const firstSeq = trace.events[0]?.seq ?? firstSeqAt(source, range.toUs);
  for (const arrow of arrows) {
    arrow.isOvertaken = arrows.some((other) => overtakes(other.message, arrow.message));
    arrow.isEarlier = isOperation && arrow.message.sent.seq < firstSeq;
  }
  if (hasSteps(scenario)) addValues(source, arrows, request);
  const lifelines = ids.map((id) => {
    const server = id === OTHERS || isClient(id) ? null : source.roleAt(firstSeq, serverNumber(id));
    return { id, ledTerm: server?.role === 'leader' ? server.term : null, isUp: server?.isUp ?? true };
  });
  return {
    ...range,
    lifelines,
    arrows,
    notes: arrows.length + notes.length > 0 ? notes : [{ kind: 'no-messages', on: null, seq: 0, atUs: 0 }],
    isOperation,
    hasSteps: hasSteps(scenario),
    hasTimes: !hasSteps(scenario) || scenario.steps.some(({ kind }) => kind === 'wait'),
    isComplete: false,
  };
}

function addValues(source: SequenceSource, arrows: readonly SequenceArrow[], ui: Styled): void {
  // The round of a late reply means something only beside the current one.
  const hasLateRound = arrows.some(({ message }) => message.isHeld && message.end && confirmsRead(message));
  for (const arrow of arrows) {
    const { message, count, reply, rounds } = arrow;
    if (count > 1 || reply || rounds) continue;
    const text = messageText(ui, message);
    const round = hasLateRound && !isReply(message.packet) && readRoundText(message, ui);
    arrow.withValue = round
      ? [labelOf(ui, '# (#)', text, round), round]
      : textsWithValue(source, message, text, ui);
  }
}

const overtakes = (later: Transmission, earlier: Transmission): boolean =>
  later.from === earlier.from &&
  later.to === earlier.to &&
  later.sent.seq > earlier.sent.seq &&
  arrivalOf(later) < arrivalOf(earlier) &&
  arrivalOf(earlier) < Infinity;

/** Clients stand on the left. An operation then reads from left to right, in the order in which it reaches the servers. */
function lifelineIds(
  trace: TraceExcerpt,
  messages: readonly Transmission[],
  notes: readonly SequenceNote[],
  isOperation: boolean,
): Name[] {
  const began = trace.event(0)?.event;
  // A server that is added later gets a lifeline if something happens at it.
  let length = began?.type === 'Began' ? began.servers : 0;
  for (const id of [...messages.flatMap(({ from, to }) => [from, to]), ...notes.map(({ on }) => on)])
    if (id?.startsWith('S')) length = Math.max(length, serverNumber(id));
  const all = Array.from({ length }, (_, i) => serverName(i + 1));
  const involved = [...new Set([...messages.flatMap(({ from, to }) => [from, to]), ...all])];
  const annotated = notes.flatMap(({ kind, on }) => (kind === 'annotation' && on) || []);
  const clients = [...new Set([...involved, ...annotated])].filter(isClient).sort();
  const servers = isOperation ? involved.filter((id) => !isClient(id)) : all;
  if (all.length <= ONE_BY_ONE) return [...clients, ...servers];
  const leaders = notes.filter((note) => 'count' in note || note.kind === 'elected').map(({ on }) => on);
  const active = messages
    .filter(({ packet }) => !isReply(packet))
    .map(({ from, to }) => (isClient(from) ? to : from));
  const named = [...new Set([...leaders, ...annotated.filter((id) => !isClient(id)), ...active])].slice(
    0,
    NAMED_SERVERS,
  );
  return [...clients, ...servers.filter((id) => named.includes(id)), OTHERS];
}

/** One arrow for the messages that have the same content, fate and reply, unless a note stands between them. */
function foldedArrows(
  messages: readonly Transmission[],
  { decisive, surplus, notes }: Content,
  ids: readonly Name[],
  results: ReadonlySet<Transmission>,
): SequenceArrow[] {
  const replies = new Map(messages.map((message) => [message.request, message]));
  const lifelineOf = (name: Name) => (ids.includes(name) ? name : OTHERS);
  const arrows = new Map<string, SequenceArrow>();
  let notesBefore = 0;
  for (const message of messages) {
    const [from, to, isSurplus] = [lifelineOf(message.from), lifelineOf(message.to), surplus.has(message)];
    if (from === to) continue;
    while ((notes[notesBefore]?.seq ?? Infinity) < message.sent.seq) notesBefore += 1;
    const [reply, isResult] = [replies.get(message), results.has(message)];
    const isUnique =
      (isResult || decisive.has(message) || (reply && decisive.has(reply))) &&
      from !== OTHERS &&
      to !== OTHERS;
    const key = isUnique
      ? `${message.sent.seq}`
      : [from, to, isSurplus, notesBefore, signature(message), to === OTHERS ? '' : signature(reply)].join();
    const first = arrows.get(key);
    const arrow = { message, from, to, isSurplus, isResult, isOvertaken: false, isEarlier: false, count: 1 };
    if (!first) arrows.set(key, arrow);
    // Of an operation's attempts, the first to arrive takes effect. A slower one cannot stand for it.
    else if (opOf(message) !== null && overtakes(message, first.message))
      arrows.set(`${message.sent.seq}`, arrow);
    else first.count += 1;
  }
  return [...arrows.values()];
}
