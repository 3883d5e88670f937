// Places the lifelines, arrows and notes of a sequence diagram in a given width. The height follows from them.

import { duration } from '../../run/explain/format.ts';
import { annotationLabel } from '../annotations/label.ts';
import { hasHiddenTarget } from '../annotations/targets.ts';
import { isHidden, type Styled, withNames } from '../appearance.ts';
import { type Box, clamp, type Point } from '../geometry.ts';
import { balanced, CAN_START_LINE, textWidth } from '../text-size.ts';
import { isClient, isShown } from '../transmission.ts';
import type { Name } from '../types.ts';
import { arrowText, lifelineName, noteText, spokenText } from './item-words.ts';
import { rowsOf, type SequenceRow, withAuthorsFirst } from './order.ts';
import { isAuthors, type Lifeline, type Sequence, type SequenceArrow, type SequenceNote } from './types.ts';
import { messageText } from './words.ts';

/** Lines of text, centred in a box. */
export interface TextBlock extends Box {
  readonly lines: readonly string[];
  /** Its number among the steps. It takes the first `STEP_WIDTH` pixels of the box. */
  readonly step?: number | undefined;
}

export interface PlacedArrow {
  readonly arrow: SequenceArrow;
  readonly points: Point[];
  /** `null` if the label of the arrow above it stands for both. */
  readonly label: TextBlock | null;
  /** Whether all arrows that the label stands for are surplus. */
  isFaint: boolean;
}

export interface PlacedNote {
  readonly note: SequenceNote;
  /** The point of a lifeline or an arrow that it is about. */
  readonly anchor: Point | null;
  readonly block: TextBlock;
}

/** Below this distance between lifelines, a label such as "append x=1" needs the smaller font. */
const NARROW_GAP = 110;
/** Longer arrows only make the eye travel. */
const MAX_GAP = 220;
const MARGIN = 4;
/** The vertical distance between the arrows of one broadcast, and between two arrivals. */
const FAN = 11;
/** How far from its receiver an arrow runs down, or ends if it does not arrive. */
const SHORT_OF = 18;
export const LINE_HEIGHT = 1.25;
export const TIME_SIZE = 12;
export const STEP_WIDTH = 23;
export const BANNER_PADDING = 10;
/** The length of the line from an author's note to its target. */
const POINTER = 16;

export class SequenceLayout {
  readonly heads: { readonly lifeline: Lifeline; readonly x: number; readonly block: TextBlock }[] = [];
  readonly arrows: PlacedArrow[] = [];
  readonly notes: PlacedNote[] = [];
  /** Each ends at `x`. */
  readonly times: (Point & { readonly text: string; readonly atUs: number })[] = [];
  readonly fontSize: number;
  readonly width: number;
  readonly height: number;
  /** The whole diagram as text. */
  readonly description: string;
  readonly #ui: Styled;
  readonly #ids: readonly Name[];
  /** The first lifeline, and the distance to the next. */
  readonly #left: number;
  readonly #gap: number;
  readonly #hasTimes: boolean;
  /** What is drawn so far. Nothing else is placed above the bottom of any of these. */
  readonly #taken: { left: number; right: number; bottom: number }[] = [];
  /** The last row that touches each lifeline. For `null`, the last note or late arrival, which ends a broadcast. */
  readonly #lastY = new Map<Name | null, number>();
  /** The numbers of the steps; `null` if they get none. */
  readonly #steps: Map<string | SequenceNote, number> | null;
  #y = 0;

  constructor(sequence: Sequence, ui: Styled, width: number, isNumbered = false) {
    const author = { appearance: ui.appearance };
    const lifelines = sequence.lifelines.filter(({ id }) => !isHidden(author, id));
    const ids = lifelines.map(({ id }) => id);
    const replies = new Map(sequence.arrows.map(({ message }) => [message.request, message]));
    const inOrder = rowsOf(
      sequence.arrows.filter(
        ({ from, to, message, reply = replies.get(message) }) =>
          ids.includes(from) && ids.includes(to) && isShown(author, message, reply),
      ),
      sequence.notes.filter((note) =>
        note.kind === 'annotation'
          ? !hasHiddenTarget(note.annotation, author)
          : note.on === null || ids.includes(note.on),
      ),
    );
    const rows = sequence.hasSteps ? withAuthorsFirst(inOrder) : inOrder;
    const times = rows.map((row) => timeOf(row, sequence));
    const gutter = Math.max(0, ...times.map((text) => textWidth(text, TIME_SIZE))) + 16;
    const count = Math.max(1, ids.length);
    this.width = width;
    this.#ui = ui;
    this.#steps = isNumbered ? new Map() : null;
    this.#ids = ids;
    this.#hasTimes = sequence.hasTimes && count > 1;
    this.#gap = Math.min(MAX_GAP, width / count, (width - gutter) / (count - 0.5));
    this.#left = Math.max(gutter, (width - this.#gap * (count - 1)) / 2);
    this.fontSize = this.#gap < NARROW_GAP ? 12 : 14;
    this.#placeHeads(lifelines);
    for (const [i, row] of rows.entries()) {
      const [text = '', last] = [times[i], this.times.at(-1)];
      const isNewTime = text !== '' && text !== last?.text;
      // A time holds for everything at its height.
      if (isNewTime) this.#y += TIME_SIZE * LINE_HEIGHT;
      else if (last && row.atUs !== last.atUs) this.#y = Math.max(this.#y, last.y + FAN);
      let y: number;
      if (row.type === 'note' && row.note.kind === 'banner') y = this.#placeBanner(row.note);
      else if (row.type === 'note' && row.note.kind === 'annotation')
        y = this.#placeAnnotation(row.note, row.pointsAt);
      else if (row.type === 'note') y = this.#placeNote(row.note);
      else if (row.type === 'arrival') y = this.#placeArrival(row.arrow);
      else y = this.#placeArrow(row.arrow, row.type === 'departure');
      this.#y = Math.max(this.#y, y);
      if (isNewTime) this.times.push({ text, atUs: row.atUs, x: this.#left - 10, y });
    }
    this.height = Math.ceil(this.#floor(0, width) + 18);
    this.description = rows
      .filter(({ type }) => type !== 'departure')
      .map((row) => (row.type === 'note' ? row.note : row.arrow))
      .map(
        (item) =>
          `${this.#steps?.has(stepKey(item)) ? `(${this.#steps.get(stepKey(item))}) ` : ''}${spokenText(ui, item)}`,
      )
      .map((text) => (/[.。]$/.test(text) ? text : `${text}.`))
      .join(' ');
  }

  #x(id: Name): number {
    return Math.round(this.#left + this.#ids.indexOf(id) * this.#gap);
  }

  #floor(left: number, right: number): number {
    let floor = 0;
    for (const taken of this.#taken)
      if (taken.left < right && taken.right > left) floor = Math.max(floor, taken.bottom);
    return floor;
  }

  #after(id: Name | null, distance: number): number {
    return (this.#lastY.get(id) ?? 0) + distance;
  }

  #measure(text: string, room: number, size = this.fontSize): Omit<TextBlock, 'x' | 'y'> {
    const lines = balanced(text, room, size);
    const width = Math.max(0, ...lines.map((line) => textWidth(line, size)));
    return { lines, width, height: lines.length * size * LINE_HEIGHT };
  }

  /** Measures the text of the next step, with its number. */
  #measureStep(item: SequenceArrow | SequenceNote, text: string, room: number, size = this.fontSize) {
    if (!this.#steps) return this.#measure(text, room, size);
    const step = this.#steps.get(stepKey(item)) ?? this.#steps.size + 1;
    this.#steps.set(stepKey(item), step);
    const block = this.#measure(text, room - STEP_WIDTH, size);
    return { ...block, step, width: block.width + STEP_WIDTH, height: Math.max(block.height, 18) };
  }

  /** Names that are too wide for their columns alternate between two tiers, where each has twice the room. */
  #placeHeads(lifelines: readonly Lifeline[]): void {
    const names = lifelines.map(({ id }) => lifelineName(this.#ui, id));
    const words = names.flatMap((name) => name.split(' '));
    const tiers = words.every((word) => textWidth(word, this.fontSize) <= this.#gap - 12) ? 1 : 2;
    const reach = (tiers * this.#gap) / 2 - 3;
    const heads = lifelines.map((lifeline, i) => {
      const x = this.#x(lifeline.id);
      const [left, right] = [Math.max(1, x - reach), Math.min(this.width - 1, x + reach)];
      return { lifeline, x, left, right, text: this.#measure(names[i] ?? '', right - left - 6) };
    });
    const height = Math.max(0, ...heads.map(({ text }) => text.height + 12));
    const widest = Math.max(0.6 * this.#gap, ...heads.map(({ text }) => text.width + 16));
    for (const [i, { lifeline, x, left, right, text }] of heads.entries()) {
      const width = Math.min(tiers === 1 ? widest : text.width + 16, right - left);
      const y = MARGIN + (i % tiers) * (height + MARGIN);
      this.heads.push({
        lifeline,
        x,
        block: { lines: text.lines, x: clamp(x - width / 2, left, right - width), y, width, height },
      });
    }
    this.#taken.push({ left: 0, right: this.width, bottom: tiers * (height + MARGIN) + 8 });
  }

  #placeArrow(arrow: SequenceArrow, runsDown: boolean): number {
    const [from, to] = [this.#x(arrow.from), this.#x(arrow.to)];
    const direction = Math.sign(to - from);
    const [left, right] = [Math.min(from, to), Math.max(from, to)];
    const text = arrowText(this.#ui, arrow);
    const group = this.#broadcastBefore(arrow);
    const above = group.findLast(
      (other) => other.label && Math.sign(this.#x(other.arrow.to) - from) === direction,
    );
    // The cross of a lost message says that it gets no reply.
    const isLost = arrow.message.end?.event.type === 'Lost';
    const sharesLabel =
      above !== undefined &&
      (arrowText(this.#ui, above.arrow) === text ||
        (isLost && above.arrow.reply !== undefined && messageText(this.#ui, above.arrow.message) === text));
    if (sharesLabel) above.isFaint &&= arrow.isSurplus;

    // A label stands beside its sender, between two lifelines if it fits there.
    // The author's words can be a whole sentence without spaces.
    const parts = text.split(arrow.message.words ? CAN_START_LINE : ' ');
    const longestWord = Math.max(...parts.map((word) => textWidth(word, this.fontSize)));
    const number = this.#steps ? STEP_WIDTH : 0;
    const room = Math.min(
      Math.max(right - left - 8, longestWord + 1 + number, NARROW_GAP + number),
      this.width - this.#left - 2 * MARGIN,
    );
    const plain = this.#measureStep(arrow, text, room);
    // A value gets no further line, because published figures reserve their height.
    const fuller = arrow.withValue?.map((one) => this.#measureStep(arrow, one, room));
    const size = fuller?.find(({ height }) => height <= plain.height) ?? plain;
    const middle = from + direction * Math.max(this.#gap / 2, size.width / 2 + MARGIN);
    const x = clamp(middle - size.width / 2, this.#left + MARGIN, this.width - MARGIN - size.width);

    const step = 2.4 * this.fontSize;
    let y = group[0]?.points[0]?.y ?? Math.max(this.#y, this.#after(arrow.from, step));
    y = Math.max(y, this.#after(arrow.to, FAN), this.#floor(left, right) + FAN / 2);
    if (!sharesLabel) y = Math.max(y, this.#floor(x, x + size.width) + plain.height + 8);
    y = Math.round(y);
    const label = sharesLabel ? null : { ...size, x, y: y - size.height - 4.5 };
    if (label) this.#taken.push({ left: x, right: x + size.width, bottom: y });
    this.#taken.push({ left, right, bottom: y + FAN / 2 });

    const arrives = !runsDown && arrow.message.end?.event.type === 'Delivered';
    const short = arrives
      ? 1
      : Math.min(SHORT_OF + (runsDown ? 6 * this.#runningDownTo(arrow.to) : 0), this.#gap / 2);
    this.arrows.push({
      arrow,
      label,
      isFaint: arrow.isSurplus,
      points: [
        { x: from, y },
        { x: to - direction * short, y },
      ],
    });
    this.#lastY.set(arrow.from, Math.max(y, this.#after(arrow.from, 0)));
    if (arrives) this.#lastY.set(arrow.to, y);
    return y;
  }

  /** The latest arrows, as far as their sender sent them together with this one. */
  #broadcastBefore({ from, message }: SequenceArrow): PlacedArrow[] {
    const last = this.arrows.findLastIndex(
      ({ arrow }) =>
        arrow.from !== from ||
        arrow.message.sent.cause !== message.sent.cause ||
        arrow.message.sent.atUs !== message.sent.atUs,
    );
    return this.arrows.slice(last + 1).filter(({ points }) => (points[0]?.y ?? 0) > this.#after(null, 0));
  }

  /** How many arrows are still on their way down beside a lifeline. */
  #runningDownTo(id: Name): number {
    return this.arrows.filter(
      ({ arrow, points }) =>
        arrow.to === id &&
        arrow.message.end?.event.type === 'Delivered' &&
        Math.abs((points.at(-1)?.x ?? 0) - this.#x(id)) > 1,
    ).length;
  }

  #placeArrival(arrow: SequenceArrow): number {
    const points = this.arrows.find((placed) => placed.arrow === arrow)?.points ?? [];
    const [corner, to] = [points.at(-1)?.x ?? 0, this.#x(arrow.to)];
    const [left, right] = [Math.min(corner, to), Math.max(corner, to)];
    const y = Math.round(Math.max(this.#y, this.#after(arrow.to, FAN), this.#floor(left, right) + FAN));
    points.push({ x: corner, y }, { x: to - Math.sign(to - corner), y });
    this.#taken.push({ left, right, bottom: y + FAN / 2 });
    this.#lastY.set(arrow.to, y).set(null, y);
    return y;
  }

  /** A note stands to the right of its lifeline if it fits there. One without a lifeline spans them all. */
  #placeNote(note: SequenceNote): number {
    const [text, fontSize, padding, offset] = [noteText(this.#ui, note), this.noteSize, 10, 8];
    const at = note.on === null ? null : this.#x(note.on);
    const start = this.#ids.length > 1 ? this.#left - 6 : MARGIN;
    let [x, room, isOnLeft] = [
      start,
      Math.max(this.width - 2 * start, (this.#ids.length - 1) * this.#gap + 12),
      false,
    ];
    if (at !== null) {
      const [onLeft, onRight] = [at - offset - this.#left, this.width - MARGIN - at - offset];
      isOnLeft =
        onLeft > onRight && textWidth(text, fontSize) + padding + (this.#steps ? STEP_WIDTH : 0) > onRight;
      room = isOnLeft ? onLeft : onRight;
    }
    const size =
      at === null
        ? this.#measure(text, room - padding, fontSize)
        : this.#measureStep(note, text, room - padding, fontSize);
    const [width, height] = [at === null ? room : size.width + padding, size.height + 10];
    if (at !== null) x = isOnLeft ? at - offset - width : at + offset;
    // The dot on its lifeline needs room too.
    const [left, right] = at === null ? [x, x + width] : [Math.min(x, at - 4), Math.max(x + width, at + 4)];
    let floor = this.#floor(x, x + width);
    for (const { block } of this.notes)
      if (block.x < right && block.x + block.width > left) floor = Math.max(floor, block.y + block.height);
    const y = Math.round(Math.max(this.#y, this.#after(note.on, FAN), floor + 5 + height / 2));
    this.notes.push({
      note,
      anchor: at === null ? null : { x: at, y },
      block: { ...size, x, y: y - height / 2, width, height },
    });
    this.#taken.push({ left: x, right: x + width, bottom: y + height / 2 });
    this.#lastY.set(note.on, y).set(null, y);
    return y;
  }

  #placeBanner(note: SequenceNote): number {
    const text = noteText(this.#ui, note);
    const boldness = textWidth(text, this.noteSize, true) / textWidth(text, this.noteSize);
    const { lines, height } = this.#measure(
      text,
      (this.width - 2 * BANNER_PADDING) / boldness,
      this.noteSize,
    );
    const y = Math.round(this.#floor(0, this.width) + (this.#y > 0 ? 14 : 2));
    return this.#add({
      note,
      anchor: null,
      block: { lines, x: 0, y, width: this.width, height: height + 12 },
    });
  }

  /** An author's note stands below its arrow, beside its lifeline, or in the middle. */
  #placeAnnotation(note: Extract<SequenceNote, { kind: 'annotation' }>, pointsAt?: SequenceArrow): number {
    const [start, end] = this.arrows.find(({ arrow }) => arrow === pointsAt)?.points ?? [];
    const text = start ? withNames(this.#ui, note.annotation.text) : noteText(this.#ui, note);
    const [left, right] = [this.#hasTimes ? this.#left : MARGIN, this.width - MARGIN];
    if (start || note.on === null) {
      const size = annotationLabel(text, right - left);
      const anchor =
        start && end ? { x: end.x + (Math.sign(start.x - end.x) * this.#gap) / 3, y: start.y } : null;
      const x = clamp((anchor?.x ?? this.width / 2) - size.width / 2, left, right - size.width);
      return this.#add({
        note,
        anchor,
        block: { ...size, x, y: Math.round(this.#floor(0, this.width) + 6) },
      });
    }
    const at = this.#x(note.on);
    const [onLeft, onRight] = [at - POINTER - left, right - at - POINTER];
    const isOnLeft = onLeft > onRight && annotationLabel(text, this.width).width > onRight;
    const size = annotationLabel(text, isOnLeft ? onLeft : onRight);
    const x = isOnLeft ? at - POINTER - size.width : at + POINTER;
    const floor = this.#floor(Math.min(x, at) - MARGIN, Math.max(x + size.width, at) + MARGIN);
    const y = Math.round(Math.max(this.#y - size.height / 2, floor + 5));
    return this.#add({ note, anchor: { x: at, y: y + size.height / 2 }, block: { ...size, x, y } });
  }

  /** Returns the height of its middle. */
  #add(placed: PlacedNote): number {
    const { x, y, width, height } = placed.block;
    const at = placed.anchor?.x ?? x;
    this.notes.push(placed);
    this.#taken.push({ left: Math.min(x, at), right: Math.max(x + width, at), bottom: y + height });
    this.#lastY.set(placed.note.on, y + height / 2).set(null, y + height / 2);
    return y + height / 2;
  }

  get noteSize(): number {
    return Math.max(TIME_SIZE, this.fontSize - 1);
  }
}

/** The messages of a broadcast are one step, wherever they are drawn. */
function stepKey(item: SequenceArrow | SequenceNote): string | SequenceNote {
  if ('kind' in item) return item;
  const { from, message } = item;
  return [from, message.sent.cause, message.sent.atUs, messageText({}, message)].join();
}

/** The time beside a row, or nothing. An operation shows only the times that its client sees. */
function timeOf(row: SequenceRow, { isOperation, hasTimes, fromUs, toUs }: Sequence): string {
  if (!hasTimes) return '';
  if (row.type === 'note') {
    if (isAuthors(row.note) || row.note.kind === 'omitted' || row.note.kind === 'repeats') return '';
    if (row.seq === 0 || (isOperation && !isClient(row.note.on ?? ''))) return '';
  } else if (!isClient(row.seq === row.arrow.message.sent.seq ? row.arrow.from : row.arrow.to)) return '';
  const ms = (row.atUs - (isOperation ? fromUs : 0)) / 1000;
  // Tenths of a millisecond matter only in fast networks.
  return ms >= 10_000 ? duration(ms * 1000) : `${Number(ms.toFixed(toUs - fromUs < 10_000 ? 1 : 0))} ms`;
}
