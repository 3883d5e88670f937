// Decides where each message stands and what it says, so that it covers no text and no other message covers its own.

import type { Frame, MessageFrame } from '../../generated/engine.ts';
import { isInitialEntry, isRead, writtenValue } from '../../run/explain/operation.ts';
import { labelOf, operationText, translated } from '../appearance.ts';
import { type Box, clamp, type Path, pointOnPath } from '../geometry.ts';
import { boxAround, freeLength, freePlace, type Place } from '../keep-clear.ts';
import { entryText } from '../logs/entries.ts';
import { fitted, textWidth } from '../text-size.ts';
import type { Size, Ui } from '../types.ts';
import { pathOf } from './message-paths.ts';
import type { Scene } from './scene.ts';

export interface PlacedMessage {
  readonly message: MessageFrame;
  readonly at: Place;
  readonly size: Size;
  /** Its content in words; empty if it is drawn as a shape. */
  readonly words: string;
  readonly tailLength: number;
  /** Whether it stands for the messages that have reached a paused server over its link. */
  readonly isWaiting?: boolean;
}

export interface Traffic {
  readonly messages: readonly PlacedMessage[];
  /** The texts of the diagram, with those on the messages. */
  readonly texts: readonly Box[];
}

/** How far from both ends a held message is drawn, as a share of its path. */
const HELD_MARGIN = 0.3;

/** The share of its path that a message has covered. A held message stays clear of both ends, where a server would hide it. */
export const progressOf = (
  { sentUs, arrivesUs, heldUs }: Pick<MessageFrame, 'sentUs' | 'arrivesUs' | 'heldUs'>,
  atUs: number,
): number => {
  const done = clamp(((heldUs ?? atUs) - sentUs) / Math.max(1, arrivesUs - sentUs), 0, 1);
  return heldUs === null ? done : clamp(done, HELD_MARGIN, 1 - HELD_MARGIN);
};

/** Nobody reads the words of more messages than this. */
const MOST_WORDED = 16;
/** With less of the diagram's area for each label, in square pixels, labels push each other off their links. */
const AREA_PER_LABEL = 12_000;

/**
 * Whether the stage has no room for this many labels. One broadcast always fits. The answer ignores where the messages are, so that
 * labels do not flicker while they move. A figure keeps its labels, because it may be a still picture.
 */
function isCrowded(labelCount: number, { layout, ui }: Scene): boolean {
  const room = (layout.size.width * layout.size.height) / AREA_PER_LABEL;
  return !ui.appearance && labelCount > Math.max(layout.servers.length, Math.min(room, MOST_WORDED));
}

const isSelected = ({ id }: MessageFrame, { selection }: Ui): boolean =>
  selection?.type === 'message' && selection.id === id;

/**
 * The messages to draw, each with the number of messages that wait in its place. On the stage, the oldest message that has reached a
 * paused server stands for all others on its link, because they pile up without limit.
 */
function withQueues({ frame, ui }: Scene, atUs: number): { message: MessageFrame; waiting: number }[] {
  const paused = frame.servers.filter((s) => ui.isOnStage && s.up && s.paused).map(({ id }) => id);
  const drawn = new Map<number | string, { message: MessageFrame; waiting: number }>();
  for (const message of frame.messages) {
    const { id, from, to, heldUs, arrivesUs } = message;
    const waits = paused.includes(to) && heldUs === null && arrivesUs <= atUs;
    const key = waits ? `${from} ${to}` : id;
    const queue = drawn.get(key) ?? { message, waiting: 0 };
    if (waits) queue.waiting += 1;
    if (isSelected(message, ui)) queue.message = message;
    drawn.set(key, queue);
  }
  return [...drawn.values()];
}

/** Of the copies that a server sends at once, only the last to arrive keeps its label, so that the label does not jump to another. */
function oncePerBroadcast<Flying extends Pick<PlacedMessage, 'message' | 'words'>>(
  speaking: readonly Flying[],
  ui: Ui,
): Flying[] {
  const isOutlasted = ({ message, words }: Flying) =>
    speaking.some(({ message: other, words: same }) => {
      const isCopy = same === words && other.from === message.from && other.sentUs === message.sentUs;
      return (
        isCopy && other.heldUs === null && (other.arrivesUs - message.arrivesUs || other.id - message.id) > 0
      );
    });
  return speaking.filter(
    (one) => one.message.heldUs !== null || isSelected(one.message, ui) || !isOutlasted(one),
  );
}

/** On the stage, messages say what they contain. Those choose their places first, and one that finds none becomes a shape. */
export function placeMessages(scene: Scene, lettering: readonly Box[], atUs: number): Traffic {
  const { frame, layout, ui } = scene;
  const texts = [...lettering];
  const flying = withQueues(scene, atUs).flatMap(({ message, waiting }) => {
    const path = pathOf(layout, message);
    const isWaiting = waiting > 0;
    const words = isWaiting
      ? labelOf(ui, '# waiting', waiting)
      : contentOf(message, frame, ui) || (ui.spotlight?.messageName?.(message) ?? '');
    return path ? { message, path, words, isWaiting, progress: progressOf(message, atUs) } : [];
  });
  const worded = new Map<MessageFrame, { at: Place; words: string; box: Box }>();
  let speaking = ui.isOnStage ? flying.filter(({ words }) => words !== '') : [];
  if (ui.labelsBroadcastsOnce) speaking = oncePerBroadcast(speaking, ui);
  if (isCrowded(speaking.length, scene))
    speaking = speaking.filter(
      ({ message, isWaiting }) => isWaiting || message.heldUs !== null || isSelected(message, ui),
    );
  for (const { message, path, progress, words: content } of speaking.slice(0, MOST_WORDED)) {
    // The reader of a figure has not held the message, and cannot know what its bars mean.
    const isExplained = ui.appearance && message.heldUs !== null;
    for (const words of isExplained ? [labelOf(ui, '# (held)', content), content] : [content]) {
      const { width, height } = sizeOf(message, words);
      const room = { width: width + 2, height: height + 2 };
      const at = freePlace(path, progress, room, texts, layout.size);
      if (!at) continue;
      const box = boxAround(at, room);
      texts.push(box);
      worded.set(message, { at, words, box });
      break;
    }
  }
  // The messages of a trace stay on their paths, beside which their names are written.
  const avoided = ui.labels ? [] : texts;
  const messages = flying.map(({ message, path, progress, isWaiting }): PlacedMessage => {
    const own = worded.get(message);
    const words = own?.words ?? '';
    const size = sizeOf(message, words);
    const at =
      own?.at ??
      freePlace(path, progress, size, avoided, layout.size) ??
      freePlace(path, progress, size, lettering, layout.size) ??
      pointOnPath(path, progress);
    const others = own ? texts.filter((box) => box !== own.box) : texts;
    // A label that moves sideways would hide its tail, which shows its direction.
    const hidden = own && !ui.appearance ? (size.width / 2) * Math.cos((at.turn * Math.PI) / 180) ** 2 : 0;
    const tailLength = freeLength(at, at.turn + 180, longestTail(message, path, at, hidden), others);
    return { message, at, size, words, tailLength, isWaiting };
  });
  // A shape that has found no place passes below the words.
  return { messages: messages.sort((a, b) => Number(a.words !== '') - Number(b.words !== '')), texts };
}

/** A message in the middle of its path, with nothing in its way. */
export function placedHalfWay(message: MessageFrame, path: Path, ui: Ui): PlacedMessage {
  const [at, words] = [
    pointOnPath(path, 0.5),
    ui.isOnStage ? contentOf(message, { servers: [], clients: [] }, ui) : '',
  ];
  return { message, at, words, size: sizeOf(message, words), tailLength: longestTail(message, path, at) };
}

const longestTail = ({ kind }: MessageFrame, { start }: Path, at: Place, extra = 0): number =>
  Math.min(Math.hypot(at.x - start.x, at.y - start.y), extra + (kind === 'Heartbeat' ? 16 : 26));

function sizeOf({ kind, heldUs, copy }: MessageFrame, words: string): Size {
  const isBulky = kind === 'InstallSnapshot';
  if (words !== '')
    return { width: Math.max(22, Math.ceil(textWidth(words, 11, true)) + 9), height: isBulky ? 30 : 18 };
  const side = heldUs !== null || copy || isBulky ? 24 : kind === 'Heartbeat' ? 9 : 17;
  return { width: side, height: side };
}

/** A wider message would not find a free place between two servers. */
const WIDEST_CONTENT = 125;
const shortened = (text: string): string => fitted([text], WIDEST_CONTENT, 11, true);

/** Small messages such as heartbeats have no words. */
function contentOf(
  message: MessageFrame,
  { servers, clients }: Pick<Frame, 'servers' | 'clients'>,
  ui: Ui,
): string {
  const { kind, success, text, entries, from, to, configuration, operation, value } = message;
  switch (kind) {
    case 'RequestVote':
      return labelOf(ui, 'vote?');
    case 'PreVote':
      return labelOf(ui, 'pre-vote?');
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return labelOf(ui, success ? 'yes' : 'no');
    case 'AppendEntries': {
      if (configuration) return labelOf(ui, configuration.outgoing.length > 0 ? 'joint' : 'members');
      const log = servers.find(({ id }) => id === from)?.log;
      const entry = log?.find(
        ({ index, term }) => index === message.entryIndex && term === message.entryTerm,
      );
      // The logs show only the term of such an entry.
      if (entry && isInitialEntry(entry)) return labelOf(ui, 'entry #', entry.index);
      return shortened(
        entries > 1 ? labelOf(ui, '# entries', entries) : entry ? entryText(entry, ui) : translated(ui, text),
      );
    }
    case 'InstallSnapshot':
      return shortened(labelOf(ui, 'snapshot'));
    case 'Request':
    case 'Query':
      return shortened(operation ? operationText(ui, operation) : text);
    case 'Response': {
      if (!success) return labelOf(ui, 'no');
      const asked = clients.find(({ id }) => id === to)?.current?.operation;
      if (!asked) return '';
      if (writtenValue(asked) !== null) return labelOf(ui, 'ok');
      return isRead(asked) && value !== undefined ? shortened(labelOf(ui, '#=#', asked.key, value)) : '';
    }
    default:
      return success === false ? labelOf(ui, 'no') : '';
  }
}
