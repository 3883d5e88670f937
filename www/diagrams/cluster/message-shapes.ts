// The shapes of messages, as paths relative to the message's position. Solid shapes are requests, outlined ones are
// replies. Circles belong to replication, diamonds to elections, squares to clients and snapshots, hexagons to
// two-phase commit. Signs on them are drawn as strokes, because text would cost a browser more than everything else.

import { svg, type TemplateResult } from 'lit-html';
import { MESSAGES, type MessageFrame, type Protocol } from '../../generated/engine.ts';
import type { Arrow } from '../message-rows.ts';
import { EXCLAMATION_MARK } from '../signs.ts';

/** The fields of a message that decide its shape. */
export type ShapeFields = Pick<MessageFrame, 'kind' | 'entries' | 'success'>;

/** The shape, and the marks drawn on it. */
export type DrawnFields = ShapeFields & Pick<MessageFrame, 'heldUs' | 'copy'>;

/** A path, and its offset to the right. */
type Stroke = readonly [path: string, right: number];

export interface Glyph {
  readonly solid: boolean;
  readonly body: string;
  readonly signs: readonly Stroke[];
}

const plain = { entries: 1, success: null, heldUs: null, copy: false };

/** The meaning of each shape, the most common ones first. */
const LEGEND: readonly { readonly shape: DrawnFields; readonly text: string }[] = [
  { shape: { ...plain, kind: 'RequestVote' }, text: 'vote?' },
  { shape: { ...plain, kind: 'AppendEntries' }, text: 'entries' },
  { shape: { ...plain, kind: 'Heartbeat' }, text: 'heartbeat' },
  { shape: { ...plain, kind: 'AppendEntriesReply' }, text: 'reply' },
  { shape: { ...plain, kind: 'Request' }, text: 'request' },
  { shape: { ...plain, kind: 'RequestVoteReply', success: true }, text: 'vote' },
  { shape: { ...plain, kind: 'AppendEntriesReply', success: false }, text: 'refused' },
  { shape: { ...plain, kind: 'Response', success: true }, text: 'client reply' },
  { shape: { ...plain, kind: 'PreVote' }, text: 'pre-vote' },
  { shape: { ...plain, kind: 'TimeoutNow' }, text: 'timeout now' },
  { shape: { ...plain, kind: 'InstallSnapshot' }, text: 'snapshot' },
  { shape: { ...plain, kind: 'ReadIndex' }, text: 'ReadIndex' },
];

const TWO_PHASE_LEGEND: typeof LEGEND = [
  { shape: { ...plain, kind: 'Request' }, text: 'request' },
  { shape: { ...plain, kind: 'Prepare' }, text: 'prepare' },
  { shape: { ...plain, kind: 'Vote', success: true }, text: 'yes' },
  { shape: { ...plain, kind: 'Decision', success: true }, text: 'commit' },
  { shape: { ...plain, kind: 'Decision', success: false }, text: 'abort' },
  { shape: { ...plain, kind: 'Acknowledgement' }, text: 'acknowledged' },
  { shape: { ...plain, kind: 'Inquiry' }, text: 'inquiry' },
  { shape: { ...plain, kind: 'Uncertain' }, text: 'uncertain' },
  { shape: { ...plain, kind: 'Response', success: true }, text: 'client reply' },
];

/** Marks that any message may have. */
const MARKS: typeof LEGEND = [
  { shape: { ...plain, kind: 'Acknowledgement', heldUs: 0 }, text: 'held' },
  { shape: { ...plain, kind: 'Acknowledgement', copy: true }, text: 'copy' },
];

/** The legend of a protocol. Marks that are in use come first. */
export const legendOf = (protocol: Protocol, ...inUse: readonly boolean[]): typeof LEGEND => [
  ...MARKS.filter((_, i) => inUse[i]),
  ...(protocol === 'raft' ? LEGEND : TWO_PHASE_LEGEND),
  ...MARKS.filter((_, i) => !inUse[i]),
];

type Marks = Pick<Arrow, 'refused' | 'copy' | 'fate'>;

/** The classes of the parts of messages, in the order in which they are drawn. */
const PARTS = 'tail,glyph answer,glyph,glyph answer,sign,sign no,sign on-solid,held-mark'.split(',');

/** An empty path for each part. */
export const noParts = (): string[] => PARTS.map(() => '');

/** Adds a message at a place to the paths: its shape, sign and marks, but not its tail. */
export const addParts = (parts: string[], m: Marks, shape: Glyph, x: number, y: number): void => {
  const at = `M${x} ${y}`;
  if (m.copy) parts[1] += at + COPY_OFFSET + shape.body;
  parts[shape.solid ? 2 : 3] += at + shape.body;
  if (shape.signs.length > 0) parts[shape.solid ? 6 : m.refused ? 5 : 4] += signsAt(shape, x, y);
  if (m.fate >= 0) parts[7] += at + HELD_MARK;
};

export const drawParts = (parts: readonly string[]): readonly TemplateResult[] =>
  parts.map((path, i) => svg`<path class=${PARTS[i] as string} d=${path} />`);

/** Two bars that stop a held message. */
const HELD_MARK = 'm-11 -11v22m22 -22v22';
/** The offset of the outline behind a copy. */
const COPY_OFFSET = 'm3.5 -3.5';

export const glyphOf = ({ kind, entries, success }: ShapeFields): Glyph => {
  switch (kind) {
    case 'RequestVote':
      return request(diamond(8), QUESTION_MARK);
    case 'TimeoutNow':
      return request(diamond(8), EXCLAMATION_MARK);
    case 'RequestVoteReply':
      return reply(diamond(8), success);
    case 'PreVote':
      return { ...request(diamond(8), QUESTION_MARK), solid: false };
    case 'PreVoteReply':
      return reply(diamond(6.5), success);
    case 'AppendEntries':
      return { ...request(circle(8)), signs: entries > 0 ? strokesOf(entries) : [] }; // a trace may not say how many
    case 'Heartbeat':
      return request(circle(4));
    case 'InstallSnapshot':
      return request(square(10), LETTER_S);
    case 'Prepare':
      return request(hexagon(8.5), QUESTION_MARK);
    case 'Vote':
      return reply(hexagon(8), success);
    case 'Decision':
      return request(hexagon(8.5), success ? TICK : MINUS_SIGN);
    case 'Uncertain':
      return { ...request(circle(7), QUESTION_MARK), solid: false };
    case 'Request':
    case 'Query':
      return request(square(6));
    case 'Response':
      return reply(square(6.5), success);
    default:
      if (!MESSAGES[kind].isReply) return request(circle(8), QUESTION_MARK);
      return success === false ? reply(circle(6.5), false) : reply(circle(4.5), null);
  }
};

/** The signs of a shape at a position, as one path. */
export const signsAt = ({ signs }: Pick<Glyph, 'signs'>, x: number, y: number): string =>
  signs.map(([path, right]) => `M${x + right} ${y}${path}`).join('');

const request = (body: string, sign?: string): Glyph => ({
  solid: true,
  body,
  signs: sign ? [[sign, 0]] : [],
});

const reply = (body: string, accepts: boolean | null): Glyph => ({
  solid: false,
  body,
  signs: accepts === null ? [] : [[accepts ? TICK : MINUS_SIGN, 0]],
});

const diamond = (r: number): string => `m${-r} 0l${r} ${-r}l${r} ${r}l${-r} ${r}z`;
const circle = (r: number): string => `m${-r} 0a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0z`;
const hexagon = (r: number): string => {
  const [x, y] = [r / 2, r * 0.87];
  return `m${-r} 0l${r - x} ${-y}h${2 * x}l${r - x} ${y}l${x - r} ${y}h${-2 * x}z`;
};
const square = (r: number): string => `m${-r} ${-r}h${2 * r}v${2 * r}h${-2 * r}z`;

const TICK = 'm-3 0.2l2.1 2.2l4.1 -4.8';
/** A refusal. A cross would say that the message is lost. */
const MINUS_SIGN = 'm-3 0h6';
const QUESTION_MARK = 'm-2.2 -2c0 -3 4.6 -3 4.6 -0.2c0 1.6 -2.3 1.6 -2.3 3.4m0 2.2v0.4';
const LETTER_S = 'm2.4 -2.9c-1.5 -1.3 -5 -1 -5 0.8c0 2.3 5 1.6 5 3.9c0 1.9 -3.6 2 -5 0.6';
const PLUS_SIGN = 'm-3.5 0h7m-3.5 -3.5v7';

/** The digits 0 to 9, centred in a field of 4 by 7. */
const DIGITS = [
  'm-1.9 -1.6c0 -2.6 3.8 -2.6 3.8 0v3.2c0 2.6 -3.8 2.6 -3.8 0z',
  'm-1.4 -2l1.7 -1.5v7',
  'm-1.9 -1.9c0.2 -2.2 3.8 -2.2 3.8 0.2c0 1.4 -3.8 3.4 -3.8 5.2h3.9',
  'm-1.9 -2.6c0.8 -1.3 3.6 -1.3 3.6 0.8c0 1 -0.8 1.6 -1.9 1.6c1.4 0 2.2 0.7 2.2 1.8c0 2.4 -3.4 2.4 -4 0.8',
  'm1 3.5v-7l-3.2 4.8h4.6',
  'm1.7 -3.5h-3.2l-0.3 3.1c1 -0.9 3.8 -0.9 3.8 1.6c0 2.8 -3.2 2.8 -4 1.2',
  'm1.6 -3c-2 -1.2 -3.5 0.6 -3.5 3.6c0 3.8 3.9 3.8 3.9 0.9c0 -2.6 -3.6 -2.4 -3.9 -0.4',
  'm-1.9 -3.5h3.8l-2.6 7',
  'm0 -0.3c-2.2 0 -2.2 -3.2 0 -3.2s2.2 3.2 0 3.2c-2.6 0 -2.6 3.8 0 3.8s2.6 -3.8 0 -3.8',
  'm-1.6 3c2 1.2 3.5 -0.6 3.5 -3.6c0 -3.8 -3.9 -3.8 -3.9 -0.9c0 2.6 3.6 2.4 3.9 0.4',
] as const;

/** The strokes of a number of up to two digits. Larger numbers are shown as a plus sign. */
export const strokesOf = (n: number): readonly Stroke[] => {
  const digit = (d: number): string => DIGITS[d % 10] as string;
  if (n > 99) return [[PLUS_SIGN, 0]];
  return n < 10
    ? [[digit(n), 0]]
    : [
        [digit(Math.floor(n / 10)), -2.7],
        [digit(n), 2.7],
      ];
};
