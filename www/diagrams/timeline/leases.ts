// The layer `leases`: each lease, and the margin or the overlap between it and the next leader.

import type { LeaseSpan, TimelineLanes } from '../../generated/engine.ts';
import { lengthText } from '../../run/explain/format.ts';
import { labelOf, type Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import type { Row, Sheet } from './sheet.ts';

export const LEASE = { gap: 3, height: 17 };

/** The time between the end of a lease and the election of the next leader, in either order. */
export interface Handover extends Window {
  readonly overlaps: boolean;
  /** Whether the lease is still held at the end of the known history. */
  readonly continues: boolean;
}

/** Whether the server went on as leader without its lease. One that crashes or steps down leaves no margin worth showing. */
export const hasRunOut = ({ server, toUs, term }: LeaseSpan, { lanes }: TimelineLanes): boolean =>
  lanes.spans.some(
    (span) =>
      span.server === server &&
      span.role === 'leader' &&
      span.term === term &&
      span.fromUs <= toUs &&
      toUs < span.toUs,
  );

export function handovers(data: TimelineLanes): Handover[] {
  const found: Handover[] = [];
  for (const [i, lease] of data.leases.entries()) {
    const { successorUs, fromUs, toUs } = lease;
    if (successorUs === null) continue;
    const next = data.leases[i + 1];
    const isRenewed = next?.server === lease.server && next.term === lease.term;
    if (successorUs < toUs)
      found.push({
        fromUs: Math.max(fromUs, successorUs),
        toUs,
        overlaps: true,
        continues: toUs === data.knownUs,
      });
    else if (!isRenewed && hasRunOut(lease, data))
      found.push({ fromUs: toUs, toUs: successorUs, overlaps: false, continues: false });
  }
  return found;
}

export function handoverText(ui: Styled, { fromUs, toUs, overlaps, continues }: Handover): string {
  const length = `${continues ? '≥ ' : ''}${lengthText(toUs - fromUs)}`;
  return labelOf(ui, overlaps ? 'overlap: #' : 'margin: #', length);
}

export interface DrawnLease extends LeaseSpan {
  /** Of its holder's clock, in ppm. */
  readonly drift?: number;
}

export function drawLeases(sheet: Sheet, row: Row, leases: readonly DrawnLease[]): void {
  const { ui } = sheet;
  for (const lease of leases.filter((one) => sheet.shows(one))) {
    const texts = [labelOf(ui, 'lease')];
    if (lease.drift)
      texts.unshift(labelOf(ui, lease.drift < 0 ? 'lease (slow clock)' : 'lease (fast clock)'));
    sheet.band(sheet.box(lease, row), { look: 'held', term: lease.term, texts });
  }
}

/** Tints each handover across the lanes, and names it above them. */
export function drawHandovers(sheet: Sheet, notes: Row, lanes: Row, data: TimelineLanes): void {
  const shown = handovers(data).filter((handover) => sheet.shows(handover));
  for (const handover of shown.sort((a, b) => Number(b.overlaps) - Number(a.overlaps))) {
    const box = sheet.box(handover, lanes);
    const look = handover.overlaps ? 'bad' : 'good';
    sheet.tint(box, look);
    const spots = [
      { x: box.x + box.width / 2, side: 'middle' },
      { x: box.x, side: 'start' },
    ] as const;
    sheet.label([handoverText(sheet.ui, handover)], spots, notes, { look, isBold: true });
  }
}
