// Draws a message in flight on the stage, or in an exported view. Its shape shows the kind, its colour the term, its tail the
// direction.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { type LostFrame, MESSAGES, type MessageFrame } from '../../generated/engine.ts';
import { nameOf, withNames } from '../appearance.ts';
import { type Box, clamp, pointOnPath, round } from '../geometry.ts';
import { freeLength, freePlace, lineWithGaps } from '../keep-clear.ts';
import { classes, dispatching } from '../selectable.ts';
import { type Dispatch, messageColour, type Ui } from '../types.ts';
import type { MessagePath } from './message-paths.ts';
import type { PlacedMessage } from './message-places.ts';
import { addParts, type DrawnFields, drawParts, glyphOf, noParts } from './message-shapes.ts';
import type { Scene } from './scene.ts';

/** The radius of the area that reacts to a click or touch. */
const HIT_RADIUS = 13;

export const message = (placed: PlacedMessage, ui: Ui, dispatch: Dispatch): TemplateResult => {
  const { message: m, at, words, tailLength } = placed;
  const isSelected = ui.selection?.type === 'message' && ui.selection.id === m.id;
  const select = dispatching(dispatch, { type: 'messageSelected', id: m.id, seq: m.seq });
  let description = withNames(ui, describe(m, ui));
  // The name of a button contains its visible text.
  if (placed.isWaiting || (ui.isEnlarged && !description.includes(words)))
    description += `, ${words || 'waiting'}`;
  return svg`<g class=${classes('message', messageColour(m), m.heldUs !== null && 'held', isSelected && 'selected')} role="button" tabindex="0"
      aria-label=${description} transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    <path class="tail" d=${tail(tailLength, m.kind === 'Heartbeat' ? 2 : 3.2)} transform="rotate(${round(at.turn)})" />
    <circle class="hit" r=${HIT_RADIUS} />
    ${words === '' ? svg`<circle class="focus" r="12" />${glyph(m)}` : labelled(placed)}
    <title>${description}</title>
  </g>`;
};

/** A message with its content in words. */
const labelled = ({ message: m, words, size: { width, height } }: PlacedMessage): TemplateResult => {
  const isRequest = m.success === null;
  return svg`<rect class="focus" x=${-width / 2 - 3} y=${-height / 2 - 3} width=${width + 6} height=${height + 6} rx="12" />
    <rect class=${classes('glyph', !isRequest && 'answer')} x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx="9" />
    <text class=${classes('content', isRequest && 'on-solid', m.success === false && 'no')} y="4">${words}</text>
    ${m.heldUs === null ? nothing : svg`<path class="held-mark" d="M${-width / 2 - 1} -10v20m${width + 2} -20v20" />`}`;
};

/** How long the cross of a lost message takes to fade, in µs of simulated time. */
export const FADE_US = 30_000;
const CROSS = { width: 11, height: 11 };

/** The share of its path after which a message was lost. */
export const lossOf = ({ onArrival }: LostFrame, { endsAtShore }: MessagePath): number =>
  onArrival || endsAtShore ? 1 : 0.5;

/** Draws a cross where a message was lost a moment ago. A trail leads from the sender to a cross at the shore. */
export const lostMessage = (
  m: LostFrame,
  path: MessagePath,
  texts: readonly Box[],
  { layout, ui, dispatch }: Scene,
  atUs: number,
): TemplateResult => {
  const share = lossOf(m, path);
  const at = freePlace(path, share, CROSS, texts, layout.size) ?? pointOnPath(path, share);
  const trail = () => lineWithGaps([...[0, 0.25, 0.5].map((t) => pointOnPath(path, t)), at], texts);
  const opacity = clamp(1 - (atUs - m.lostUs) / FADE_US, 0, 1);
  const select = dispatching(dispatch, { type: 'messageSelected', id: m.id, seq: m.seq });
  const isSelected = ui.selection?.type === 'message' && ui.selection.id === m.id;
  return svg`<g class=${classes('message lost', messageColour(m), isSelected && 'selected')} role="button" tabindex="-1"
      aria-label=${t('# to #, lost', nameOf(ui, m.from), nameOf(ui, m.to))} opacity=${round(opacity)}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    ${path.endsAtShore ? svg`<path class="trail" d=${trail()} transform="translate(${round(-at.x)} ${round(-at.y)})" />` : svg`<path class="tail" d=${tail(freeLength(at, at.turn + 180, 20, texts), 2.5)} transform="rotate(${round(at.turn)})" />`}
    <circle class="hit" r=${HIT_RADIUS} />
    <circle class="focus" r="12" />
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
const describe = (m: MessageFrame, { isRecorded, translations }: Ui): string => {
  const text = translations ? '' : m.text; // the engine words it in English
  const verdict = m.success === null ? '' : t(m.success ? ', yes' : ', no');
  const term = m.term === null ? '' : t(', term #', m.term);
  const marks = `${m.copy ? t(', a copy') : ''}${m.heldUs === null ? '' : t(', held')}`;
  if (isRecorded && m.text) return t('# to #, ##', m.from, m.to, m.text, marks);
  return t(
    '# to #, ######',
    m.from,
    m.to,
    t(MESSAGES[m.kind].does),
    term,
    verdict,
    marks,
    text && ': ',
    text,
  );
};
