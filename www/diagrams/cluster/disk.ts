// Draws the sign of a server's disk: whether all data is on disk or some is only in the page cache.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { ServerFrame } from '../../generated/engine.ts';
import { round } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { signsAt, strokesOf } from './message-shapes.ts';
import type { ServerLayout } from './server-room.ts';

/** A disk fault: its class, its sign and its description. */
export interface DiskMark {
  readonly name: string;
  readonly sign: string;
  readonly description: string;
}

/**
 * The place of a badge at a corner of the circle. `x` is -1 for left and 1 for right, `y` is -1 for top and 1 for
 * bottom.
 */
export const cornerTransform = (x: number, y: number, { r }: ServerLayout): string => {
  const out = r * 0.71 + (r < 20 ? 3 : 4);
  return `translate(${round(x * out)} ${round(y * out)})${r < 26 ? ' scale(0.8)' : ''}`;
};

/** In a smaller circle than this, the term reaches into the corner. The smallest ones have it outside. */
const isBeside = ({ r }: ServerLayout): boolean => r >= 15 && r < 26;

/**
 * A drum, filled if everything is synced. An outlined drum holds the number of entries that are only in the page cache.
 */
const DRUM = 'M-7 -4.5c0 -3.2 14 -3.2 14 0v9c0 3.2 -14 3.2 -14 0z';
const LID = 'M-7 -4.5c0 3.2 14 3.2 14 0';

export const diskIcon = (
  s: ServerFrame,
  name: string,
  layout: ServerLayout,
  fault: DiskMark | null = null,
): TemplateResult | typeof nothing => {
  const unsynced = s.lastIndex - s.syncedIndex;
  // If space is short, show only exceptions.
  if (layout.r < 18 && fault === null && s.unsynced === 0 && unsynced <= 0) return nothing;
  const isCached = unsynced > 0 || s.unsynced > 0;
  const description = [
    unsynced > 0
      ? t('# not on disk yet', unsynced === 1 ? t('one entry is') : t('# entries are', unsynced))
      : isCached
        ? t('term or vote is not on disk yet')
        : t('all data is on disk'),
    ...(fault ? [fault.description] : []),
  ].join('; ');
  // The tag beside a faulty disk would cover the term.
  const hasCount = unsynced > 0 && !(fault && isBeside(layout));
  const digits = hasCount ? signsAt({ signs: strokesOf(unsynced) }, fault ? 14 : 0, 1.6) : '';
  const place = isBeside(layout)
    ? `translate(${-layout.r - 5.5} ${round(0.4 * layout.r)}) scale(0.8)`
    : cornerTransform(-1, 1, layout);
  return svg`<g class=${classes('disk', fault?.name, isCached && 'cached')} transform=${place}>
    ${fault && digits ? svg`<rect class="tag" x="6" y="-5" width=${unsynced > 9 ? 16 : 13} height="13" rx="3" />` : nothing}
    <path class="drum" d=${DRUM} /><path class="lid" d=${LID} />
    ${fault ? svg`<path class="sign" d="M0 0.5${fault.sign}" />` : nothing}${digits && svg`<path class="sign count" d=${digits} />`}
    <title>${name}: ${description}</title></g>`;
};
