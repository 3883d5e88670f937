// Draws a client and its current or last operation, in words if there is room and else with a sign.

import { svg, type TemplateResult } from 'lit-html';
import { operationResult, shortened } from '../../explain/operation-result.ts';
import type { ClientFrame, OpFrame } from '../../generated/engine.ts';
import { type Box, clamp, firstFitting, type Point, round } from '../geometry.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import type { Dispatch, Ui } from '../types.ts';
import { NARROWEST_CLIENT } from './message-paths.ts';

const LETTER = 6.3;
const PADDING = 14;
/** The letters that the name takes, with the space after it. */
const NAME = 3.4;

/** What the operation is about, and its state as a word and as a sign. */
function partsOf({ text, outcome, value, stale }: OpFrame): [subject: string, word: string, sign: string] {
  const [verb, operand = ''] = text.split(' ');
  const subject = verb === 'put' ? operand : verb === 'del' ? `del ${operand}` : `${operand}?`;
  if (outcome === 'waiting') return [subject, 'waits', '…'];
  if (outcome === 'failed') return [subject, 'failed', '✗'];
  if (outcome === 'unknown') return [subject, 'unknown', '?'];
  if (verb !== 'get') return [subject, verb === 'put' ? 'written' : 'done', '✓'];
  const answer = value === null ? `no ${operand}` : `${operand} is ${value}`;
  return stale ? [answer, 'stale', '✗'] : [answer, 'read', '✓'];
}

/** The text after the name, and the second line if the room has one. The value is the last thing to be shortened. */
export function clientLines({ current, last, waiting }: ClientFrame, room: Box): string[] {
  const op = current ?? last;
  if (!op) return ['idle'];
  const [subject, word, sign] = partsOf(op);
  const letters = (room.width - PADDING) / LETTER;
  const words = waiting > 0 ? [`${word} +${waiting}`, word] : [word];
  if (room.height > 30)
    return subject.length <= letters - NAME
      ? [subject, firstFitting(words, letters)]
      : [firstFitting([word, sign], letters - NAME), shortened(subject, Math.floor(letters))];
  const brief = subject.replace(' is ', '→');
  const ways = [...words.map((one) => `${subject} · ${one}`), `${subject} ${sign}`, `${brief} ${sign}`];
  return [
    firstFitting([...ways, `${shortened(brief, Math.floor(letters - NAME - 1))}${sign}`], letters - NAME),
  ];
}

/** The part of its room that a client covers. */
export function clientBounds(client: ClientFrame, room: Box): Box {
  const [first = '', second = ''] = clientLines(client, room);
  const letters = Math.max(first.length + NAME, second.length);
  const width = clamp(letters * LETTER + PADDING + 4, NARROWEST_CLIENT, room.width);
  return { ...room, x: room.x + (room.width - width) / 2, width };
}

export interface ClientProps {
  readonly client: ClientFrame;
  readonly room: Box;
  readonly at: Point;
  /** The classes of the ground on which it stands. */
  readonly ground: string;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

export function client({ client: c, room, at, ground, ui, dispatch }: ClientProps): TemplateResult {
  const op = c.current ?? c.last;
  const result =
    op && `${operationResult(op)}${op.stale ? ', stale' : ''}${c.waiting > 0 ? ` +${c.waiting}` : ''}`;
  const [first, second] = clientLines(c, room);
  const selected = isSelected(ui.selection, c.id) || (ui.partitionChoice ?? ui.site ?? []).includes(c.id);
  const select = dispatching(dispatch, { type: 'clientSelected', id: c.id });
  const outline = (name: string, out: number) => {
    const [width, height] = [
      round(clientBounds(c, room).width + 2 * out),
      (second ? room.height : Math.min(24, room.height)) + 2 * out,
    ];
    return svg`<rect class=${name} x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${Math.min(12 + out, height / 2)} />`;
  };
  return svg`<g class=${classes('client', op?.stale ? 'stale' : (op?.outcome ?? 'idle'), ground, selected && 'selected')}
      role="button" tabindex="0" aria-label="Client ${c.id}, ${result ?? 'idle'}" aria-pressed=${selected}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    ${outline('focus', 3)}${outline('body', 0)}
    ${texts(c.id, first ?? '', second, clientBounds(c, room).width)}
    <title>${c.id}: ${result ?? 'idle'}</title>
  </g>`;
}

/** The name stands on the left. The rest of the first line is centred in the room beside it. */
function texts(name: string, first: string, second: string | undefined, width: number): TemplateResult {
  const y = second ? -3 : 4;
  return svg`<text class="name" x=${round(16 - width / 2)} y=${y}>${name}</text>
    <text class="operation" x="10" y=${y}>${first}</text>
    ${second && svg`<text class="operation" y="11">${second}</text>`}`;
}
