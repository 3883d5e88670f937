// Draws a client and its current or last operation, in words if there is room and else with a sign.

import { svg, type TemplateResult } from 'lit-html';
import type { Label } from '../../base/translations/labels.ts';
import { t } from '../../base/translations/t.ts';
import type { ClientFrame, OpFrame } from '../../generated/engine.ts';
import { isRead, staleWord, writtenValue } from '../../run/explain/operation.ts';
import { operationResult } from '../../run/explain/operation-result.ts';
import { editableName, labelOf, nameOf, operationText, type Styled } from '../appearance.ts';
import { type Box, clamp, type Point, round } from '../geometry.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import { emphasisOf, spokenEmphasis } from '../spotlight.ts';
import { fitted, textWidth } from '../text-size.ts';
import type { Dispatch, Ui } from '../types.ts';
import { NARROWEST_CLIENT } from './message-paths.ts';

const PADDING = 14;
const ONE_LINE = 24;

/** The width of the name, with the space after it. */
const nameWidth = ({ id }: ClientFrame, ui: Styled): number => textWidth(nameOf(ui, id), 11, true) + 3;

/** A client's usual room is enough for a name of about five letters. */
const USUAL_NAME_WIDTH = 36;

/** How much wider than usual the clients must be for the longest of their names. */
export const extraForNames = (clients: readonly ClientFrame[], ui: Styled): number =>
  Math.max(0, ...clients.map((one) => Math.ceil(nameWidth(one, ui)) - USUAL_NAME_WIDTH));

const isLost = ({ op }: OpFrame, { spotlight }: Styled): boolean =>
  spotlight?.lostWrites?.some((write) => write.op === op) ?? false;

/** What the operation is about, and its state as a word and as a sign. */
function partsOf(op: OpFrame, ui: Styled): [subject: string, word: Label, sign: string] {
  const { operation, outcome, value, stale } = op;
  const [{ key }, written] = [operation, writtenValue(operation)];
  const subject = isRead(operation) && !operation.words ? `${key}?` : operationText(ui, operation);
  if (outcome === 'waiting') return [subject, 'waits', '…'];
  if (outcome === 'failed') return [subject, 'failed', '✗'];
  if (outcome === 'unknown') return [subject, 'unknown', '?'];
  if (isLost(op, ui)) return [subject, 'lost', '✗'];
  if (!isRead(operation)) return [subject, written === null ? 'done' : 'written', '✓'];
  const answer = value === null ? labelOf(ui, 'no #', key) : labelOf(ui, '#=#', key, value);
  return stale ? [answer, staleWord(op, ui.spotlight?.lostWrites), '✗'] : [answer, 'read', '✓'];
}

/** The latest operation, even if an older one is still open. A stale answer stays in sight while the operation that was queued behind it runs. */
export function shownOp({ current, last }: ClientFrame): OpFrame | null {
  if (!current || !last) return current ?? last;
  return last.nth > current.nth || (last.stale && current.invokedUs === last.returnedUs) ? last : current;
}

/** The text after the name, and the second line if the room has one. The value is the last thing to be shortened. */
export function clientLines(client: ClientFrame, room: Box, ui: Styled = {}): string[] {
  const op = shownOp(client);
  if (!op) return [labelOf(ui, 'idle')];
  const [subject, state, sign] = partsOf(op, ui);
  const word = labelOf(ui, state);
  const whole = room.width - PADDING;
  const besideName = whole - nameWidth(client, ui);
  const fits = (text: string) => textWidth(text) <= besideName;
  const words =
    client.waiting > 0
      ? [
          `${word}, ${labelOf(ui, '# more to do', client.waiting)}`,
          `${word}, ${labelOf(ui, '# more', client.waiting)}`,
          word,
        ]
      : [word];
  if (room.height > 30)
    return fits(subject)
      ? [subject, fitted(words, whole)]
      : [fits(word) ? word : sign, fitted([subject], whole)];
  const ways = [...words.map((one) => `${subject} · ${one}`), `${subject} ${sign}`];
  return [ways.find(fits) ?? `${fitted([subject], besideName - textWidth(sign))}${sign}`];
}

const widthOf = (
  client: ClientFrame,
  [first = '', second = '']: readonly string[],
  room: Box,
  ui: Styled,
): number =>
  Math.floor(
    clamp(
      Math.max(nameWidth(client, ui) + textWidth(first), textWidth(second)) + PADDING + 6,
      NARROWEST_CLIENT,
      room.width,
    ),
  );

/** The part of its room that a client covers. */
export function clientBounds(client: ClientFrame, room: Box, ui: Styled = {}): Box {
  const width = widthOf(client, clientLines(client, room, ui), room, ui);
  return { ...room, x: room.x + (room.width - width) / 2, width };
}

export interface ClientProps {
  readonly client: ClientFrame;
  readonly room: Box;
  readonly at: Point;
  /** Whether its island has too few servers to commit anything. */
  readonly isInMinority: boolean;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

/** The name stands on the left. The rest of the first line is centred in the room beside it. */
export function client({ client: c, room, at, isInMinority, ui, dispatch }: ClientProps): TemplateResult {
  const op = shownOp(c);
  const emphasis = emphasisOf(c.id, ui.spotlight);
  const result = op
    ? `${operationResult(op)}${op.stale ? `, ${staleWord(op, ui.spotlight?.lostWrites)}` : ''}${c.waiting > 0 ? t(', # more to do', c.waiting) : ''}`
    : t('idle');
  const lines = clientLines(c, room, ui);
  const [first, second] = lines;
  // As for a server, the name begins with the visible text.
  let spoken = result;
  // The result names the mode of a read in English.
  if (ui.isEnlarged && op)
    spoken = lines.join(' ') + (ui.translations && isRead(op.operation) ? '' : `, ${result}`);
  const [width, height] = [
    widthOf(c, lines, room, ui),
    second ? room.height : Math.min(ONE_LINE, room.height),
  ];
  const [x, y, radius] = [-width / 2, -height / 2, Math.min(ONE_LINE, height) / 2];
  const selected = isSelected(ui.selection, c.id) || (ui.partitionChoice ?? ui.site ?? []).includes(c.id);
  // Refusing a read is how a server avoids a stale answer, so that does not look like a failure.
  const isUnserved =
    ui.spotlight?.stuck?.includes(c.id) || (op?.outcome === 'failed' && !isRead(op.operation));
  const select = dispatching(dispatch, { type: 'clientSelected', id: c.id, operationSeq: op?.seq });
  return svg`<g class=${classes('client', op && (op.stale || isLost(op, ui)) ? 'stale' : (op?.outcome ?? 'idle'), isInMinority && 'minority', isUnserved && 'unserved', emphasis, selected && 'selected')}
      role="button" tabindex="0" aria-label=${t('Client #, ##', nameOf(ui, c.id), spoken, spokenEmphasis(emphasis))} aria-pressed=${selected}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    <rect class="focus" x=${x - 3} y=${y - 3} width=${width + 6} height=${height + 6} rx=${radius + 3} />
    <rect class="body" x=${x} y=${y} width=${width} height=${height} rx=${radius} />
    <text class="name" data-name=${editableName(ui, c.id)} x=${round(x + 6 + nameWidth(c, ui) / 2)} y=${second ? -3 : 4}>${nameOf(ui, c.id)}</text>
    <text class="operation" x=${round(nameWidth(c, ui) / 2)} y=${second ? -3 : 4}>${first}</text>
    ${second && svg`<text class="operation" y="11">${second}</text>`}
  </g>`;
}
