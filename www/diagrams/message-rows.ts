// Decodes the rows of numbers in which the engine lists messages.

import { type Settings, settingValue } from '../base/engine/settings.ts';
import { KINDS } from '../generated/engine.ts';

/** A message, decoded from one row of `Session.arrows`. */
export interface Arrow {
  readonly seq: number;
  readonly id: number;
  readonly from: number;
  readonly to: number;
  /** The position of the message's kind in `KINDS`. */
  readonly kind: number;
  readonly refused: boolean;
  readonly copy: boolean;
  readonly isHeartbeat: boolean;
  readonly term: number;
  readonly sentUs: number;
  readonly endUs: number;
  readonly fate: number;
  readonly entries: number;
}

/** The number of values per row. */
export const ROW_LENGTH = 10;
/** The column with the time at which the message arrives or is lost. */
const END_COLUMN = 7;
/** The column with the fate of the message. */
export const FATE_COLUMN = 8;
/** The fate of a message that has not arrived yet. */
export const FLYING_FATE = 0;
/** The fates of a message that was lost on its way, and on arrival. */
export const LOST_FATES = [2, 3];
/** The fate of a held message. */
export const HELD_FATE = 4;
/** The fate of a message that arrived, if a trace does not say which of several equal ones it was. */
export const GUESSED_FATE = 5;
/** Added to the kind of a reply that refuses, of a copy, and of a heartbeat or the successful reply to one. */
export const [REFUSED, COPY, HEARTBEAT] = [100, 200, 400];
/**
 * The least width in pixels at which arrows can be told apart. Below `routine`, heartbeats and their replies are
 * hidden; below `any`, all messages.
 */
export const MIN_ARROW_WIDTH = { routine: 4, any: 1 } as const;

export const APPEND_REPLY = KINDS.indexOf('AppendEntriesReply');
const EMPTY_APPEND = KINDS.indexOf('Heartbeat');

/** Whether a message is a heartbeat, the reply to one, or another AppendEntries without entries, such as a probe. */
export const isRoutine = ({ kind, isHeartbeat }: Arrow): boolean => isHeartbeat || kind === EMPTY_APPEND;

export const arrowAt = (rows: Float64Array, row: number): Arrow => {
  const value = (column: number): number => rows[row * ROW_LENGTH + column] as number;
  const kind = value(4);
  return {
    seq: value(0),
    id: value(1),
    from: value(2),
    to: value(3),
    kind: kind % REFUSED,
    refused: kind % COPY >= REFUSED,
    copy: kind % HEARTBEAT >= COPY,
    isHeartbeat: kind >= HEARTBEAT,
    term: value(5),
    sentUs: value(6),
    endUs: value(END_COLUMN),
    fate: value(FATE_COLUMN),
    entries: value(9),
  };
};

export const arrowCount = (rows: Float64Array): number => Math.floor(rows.length / ROW_LENGTH);

/** When the last message up to `untilUs` was sent that is not routine, or else 0. */
export function lastSentBy(rows: Float64Array, untilUs: number): number {
  for (let row = arrowCount(rows) - 1; row >= 0; row--) {
    const arrow = arrowAt(rows, row);
    if (arrow.sentUs <= untilUs && !isRoutine(arrow)) return arrow.sentUs;
  }
  return 0;
}

/** Whether messages are wide enough to be visible in a window of time. */
export const areArrowsVisible = (
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
  width: number,
  settings: Settings,
): boolean =>
  (settingValue(settings, 'latency').maxUs * width) / Math.max(1, toUs - fromUs) >= MIN_ARROW_WIDTH.any / 2;
