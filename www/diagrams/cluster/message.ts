// Draws a message in flight while playback is paused. Its shape shows the kind, its colour the term, its tail the
// direction.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { shortened } from '../../explain/operation-result.ts';
import { type LostFrame, MESSAGES, type MessageFrame } from '../../generated/engine.ts';
import { clamp, type Path, type Point, pointOnPath, round } from '../geometry.ts';
import { classes, dispatching } from '../selectable.ts';
import { type Dispatch, messageColour, type Ui } from '../types.ts';
import type { MessagePath } from './message-paths.ts';
import { addParts, type DrawnFields, drawParts, glyphOf, HELD_MARK, noParts } from './message-shapes.ts';

/** How far from both ends a held message is drawn, as a share of its path. */
const HELD_MARGIN = 0.3;
/** The radius of the area that reacts to a click or touch. */
const HIT_RADIUS = 13;

/**
 * The share of its path that a message has covered. A held message stays clear of both ends, where a server would hide
 * it.
 */
export const progressOf = (
  { sentUs, arrivesUs, heldUs }: Pick<MessageFrame, 'sentUs' | 'arrivesUs' | 'heldUs'>,
  atUs: number,
): number => {
  const done = clamp(((heldUs ?? atUs) - sentUs) / Math.max(1, arrivesUs - sentUs), 0, 1);
  return heldUs === null ? done : clamp(done, HELD_MARGIN, 1 - HELD_MARGIN);
};

export const message = (
  m: MessageFrame,
  path: Path,
  atUs: number,
  ui: Ui,
  dispatch: Dispatch,
): TemplateResult => {
  const at = pointOnPath(path, progressOf(m, atUs));
  const covered = Math.hypot(at.x - path.start.x, at.y - path.start.y);
  const isSelected = ui.selection?.type === 'message' && ui.selection.id === m.id;
  const select = dispatching(dispatch, { type: 'messageSelected', id: m.id, seq: m.seq });
  const [tailLength, halfWidth] = m.kind === 'Heartbeat' ? [16, 2] : [26, 3.2];
  const description = describe(m, ui);
  return svg`<g class=${classes('message', messageColour(m), m.heldUs !== null && 'held', isSelected && 'selected')} role="button" tabindex="0"
      aria-label=${description} transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    <path class="tail" d=${tail(Math.min(covered, tailLength), halfWidth)} transform="rotate(${round(at.turn)})" />
    <circle class="hit" r=${HIT_RADIUS} />
    <circle class="focus" r="11" />
    ${ui.isOnStage ? labelled(m) : glyph(m)}
    <title>${description}</title>
  </g>`;
};

/** A message with its content in words, for the stage. Small messages such as heartbeats have none. */
const labelled = (m: MessageFrame): TemplateResult | readonly TemplateResult[] => {
  const text = contentOf(m);
  if (text === '') return glyph(m);
  const width = Math.max(22, 8 + text.length * 6.6);
  const isRequest = m.success === null;
  return svg`<rect class=${classes('glyph', !isRequest && 'answer')} x=${-width / 2} y="-9" width=${width} height="18" rx="9" />
    <text class=${classes('content', isRequest && 'on-solid', m.success === false && 'no')} y="4">${text}</text>
    ${m.heldUs === null ? nothing : svg`<path class="held-mark" d="M0 0${HELD_MARK}" />`}`;
};

const LONGEST_CONTENT = 16;

const contentOf = ({ kind, success, text }: MessageFrame): string => {
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
      return 'vote?';
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return success ? 'yes' : 'no';
    case 'AppendEntries':
      if (/^S\d+( |$)/.test(text)) return text.includes('→') ? 'joint' : 'members';
      return shortened(text, LONGEST_CONTENT);
    case 'Request':
    case 'Query':
      return shortened(text.replace(/^put /, '').replace(/^(get \S+) .*/, '$1'), LONGEST_CONTENT);
    default:
      return success === false ? 'no' : '';
  }
};

/** How long the cross of a lost message takes to fade, in µs of simulated time. */
const FADE_US = 30_000;

/** The share of its path after which a message was lost. */
export const lossOf = ({ onArrival }: LostFrame, { endsAtShore }: MessagePath): number =>
  onArrival || endsAtShore ? 1 : 0.5;

/** Draws a cross where a message was lost a moment ago. A trail leads from the sender to a cross at the shore. */
export const lostMessage = (
  m: LostFrame,
  path: MessagePath,
  atUs: number,
  ui: Ui,
  dispatch: Dispatch,
): TemplateResult => {
  const at = pointOnPath(path, lossOf(m, path));
  const back = ({ x, y }: Point) => `${round(x - at.x)} ${round(y - at.y)}`;
  const opacity = clamp(1 - (atUs - m.lostUs) / FADE_US, 0, 1);
  const select = dispatching(dispatch, { type: 'messageSelected', id: m.id, seq: m.seq });
  const isSelected = ui.selection?.type === 'message' && ui.selection.id === m.id;
  return svg`<g class=${classes('message lost', messageColour(m), isSelected && 'selected')} role="button" tabindex="-1"
      aria-label="${m.from} to ${m.to}, lost" opacity=${round(opacity)}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    ${path.endsAtShore ? svg`<path class="trail" d="M0 0Q${back(path.control)} ${back(path.start)}" />` : svg`<path class="tail" d=${tail(20, 2.5)} transform="rotate(${round(at.turn)})" />`}
    <circle class="hit" r=${HIT_RADIUS} />
    <circle class="focus" r="11" />
    <path class="lost-mark" d="M-5 -5L5 5M5 -5L-5 5" />
  </g>`;
};

/** A tail that gets thinner towards the sender. */
const tail = (length: number, halfWidth: number): string =>
  `M0 ${-halfWidth}L${round(-length)} 0L0 ${halfWidth}Z`;

/** The shape of a message with its sign and marks. */
export const glyph = (m: DrawnFields): readonly TemplateResult[] => {
  const parts = noParts();
  addParts(parts, { refused: m.success === false, copy: m.copy, fate: m.heldUs ?? -1 }, glyphOf(m), 0, 0);
  return drawParts(parts).filter((_, i) => parts[i]);
};

/** In a trace, the text of a message is its own name. Then its kind is unknown. */
const describe = (m: MessageFrame, { isRecorded }: Ui): string => {
  const verdict = m.success === null ? '' : m.success ? ', yes' : ', no';
  const term = m.term === null ? '' : `, term ${m.term}`;
  const marks = `${m.copy ? ', a copy' : ''}${m.heldUs === null ? '' : ', held'}`;
  if (isRecorded && m.text) return `${m.from} to ${m.to}, ${m.text}${marks}`;
  return `${m.from} to ${m.to}, ${MESSAGES[m.kind].does}${term}${verdict}${marks}${m.text && ': '}${m.text}`;
};
