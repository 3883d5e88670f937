// The line below the cluster: what the current gesture will do, or else the legend.

import { svg, type TemplateResult } from 'lit-html';
import { settingValue } from '../../base/engine/settings.ts';
import type { Frame } from '../../generated/engine.ts';
import { isPartitioned } from '../../run/explain/quorum.ts';
import { translated } from '../appearance.ts';
import { clamp, round } from '../geometry.ts';
import { textWidth } from '../text-size.ts';
import { newestTerm, termClass, type Ui } from '../types.ts';
import type { ClusterLayout } from './layout.ts';
import { glyph } from './message.ts';
import { type DrawnFields, legendOf } from './message-shapes.ts';
import { HEAL_BUTTON } from './partition-sides.ts';

/** `hint` says what the gesture will do. Without a line of its own, it stands above the pointer. */
export function caption(
  frame: Frame,
  { size, hasCaption, r }: ClusterLayout,
  ui: Ui,
  hint: string | null,
): TemplateResult | undefined {
  const { gesture, isOnStage, isRecorded } = ui;
  const bottom = { x: round(size.width / 2), y: round(size.height - 8) };
  if (hint === null)
    return hasCaption && !isOnStage && !isRecorded ? legend(frame, ui, bottom.x, bottom.y) : undefined;
  const width = textWidth(hint, 11, true) + 20;
  const pointer = hasCaption ? undefined : gesture?.type === 'line' ? gesture.at : undefined;
  const x = pointer ? round(clamp(pointer.x, width / 2, size.width - width / 2)) : bottom.x;
  const y = pointer ? round(clamp(pointer.y - r - 16, 16, bottom.y)) : bottom.y;
  return svg`<rect class="hint-ground" x=${round(x - width / 2)} y=${y - 15} width=${round(width)} height="22" rx="11" />
    <text class="caption cut-text" x=${x} y=${y}>${hint}</text>`;
}

/** Whether a message is held, and whether there are copies. Copies come and go, so a setting that allows them is enough. */
const activeMarks = ({ messages, settings }: Frame): boolean[] => [
  messages.some(({ heldUs }) => heldUs !== null),
  messages.some(({ copy }) => copy) || settingValue(settings, 'duplicate') > 0,
];

const legend = (frame: Frame, ui: Ui, x: number, y: number): TemplateResult => {
  const newest = newestTerm(frame);
  const all = legendOf(frame.protocol, ...activeMarks(frame)).map(({ shape, text }) => ({
    shape,
    text: translated(ui, text),
  }));
  const halfWidth = (shape: DrawnFields): number => (shape.heldUs === null ? 9 : 14);
  const itemWidth = ({ shape, text }: { shape: DrawnFields; text: string }): number =>
    textWidth(text) + 7 + 2 * halfWidth(shape);
  // Show as many items as fit, the most common ones first.
  const ends = all.map((_, i) => all.slice(0, i + 1).reduce((sum, item) => sum + itemWidth(item), 0));
  const available = 2 * x - 8 - (isPartitioned(frame) ? 2 * HEAL_BUTTON.width : 0);
  const items = all.filter((_, i) => (ends[i] as number) < available);
  let left = x - items.reduce((sum, item) => sum + itemWidth(item), 0) / 2;
  return svg`<g class="legend ${termClass(newest)}" aria-hidden="true">${items.map((item) => {
    const at = left + halfWidth(item.shape);
    left += itemWidth(item);
    return svg`<g class="message" transform="translate(${round(at)} ${y - 4})">${glyph(item.shape)}</g>
      <text class="caption start" x=${round(at + halfWidth(item.shape) + 2)} y=${y}>${item.text}</text>`;
  })}</g>`;
};
