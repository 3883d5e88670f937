// A leader's row shows how many copies of an entry are confirmed. The engine says which copies the leader counts.

import { nothing, svg } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame, LogCell, Majority, ServerFrame } from '../../generated/engine.ts';
import { isMajority, leadersOf, majorities } from '../../run/explain/quorum.ts';
import { labelOf, nameOf } from '../appearance.ts';
import { fitted } from '../text-size.ts';
import { termClass, type Ui } from '../types.ts';
import { columnAt, label, translate } from './grid.ts';
import { FONT_SIZE, type LogLayer } from './rows.ts';

/** The room that a count needs after the last entry of its leader. */
export const COUNT_WIDTH = 43;

export interface ConfirmedCopies {
  readonly leader: string;
  readonly entry: LogCell;
  /** The voters, and during joint consensus the old voters too. */
  readonly sets: readonly Majority[];
}

/** What each leader has counted for its last entry, while that is uncommitted or in the spotlight. A stale leader counts too. */
export function leadersCounts(frame: Frame, { spotlight }: Pick<Ui, 'spotlight'>): ConfirmedCopies[] {
  return leadersOf(frame).flatMap((leader) => {
    const entry = leader.log.find(({ index }) => index === leader.lastIndex);
    if (entry?.term !== leader.term) return [];
    const isNews = entry.index > leader.commitIndex || spotlight?.entries?.(leader.id, entry);
    return (isNews && countCopies(entry, leader)) || [];
  });
}

export function countCopies(entry: LogCell, leader: ServerFrame): ConfirmedCopies | null {
  const { id, confirmed, configuration, commitIndex } = leader;
  if (!confirmed) return null;
  const sets = majorities(configuration, [], 'commit').map((set, i) => ({
    ...set,
    counted: [...set.voters, id].filter((_, voter) => (confirmed[i]?.[voter] ?? 0) >= entry.index),
  }));
  const wasCommittedByOtherVoters = entry.index <= commitIndex && !isMajority(sets);
  const isJustAppended =
    entry.index > leader.syncedIndex && sets.every(({ counted }) => counted.length === 0);
  return isJustAppended || wasCommittedByOtherVoters ? null : { leader: id, entry, sets };
}

/** A count stands right after its entry, where a leader's log is always empty. */
export const countsLayer = (counts: readonly ConfirmedCopies[], { servers }: Frame): LogLayer => ({
  draw({ id }, { grid, ui }) {
    const count = counts.find(({ leader }) => leader === id);
    if (!count) return nothing;
    const { entry, sets } = count;
    const [current = [], old] = sets.map(({ counted, voters }) => [counted.length, voters.length]);
    const said = old
      ? labelOf(ui, '# of # old, # of # new', ...old, ...current)
      : labelOf(ui, '# of #', ...current);
    // The two lines of a joint configuration need the whole width, and also the gap after the entry.
    const indent = old ? -1 : 1;
    const at = { x: columnAt(entry.index + 1, grid) + COUNT_WIDTH / 2 + indent, y: grid.row / 2 };
    const [fraction, oldFraction] = [current.join('/'), old?.join('/')];
    const lines = oldFraction
      ? [
          [labelOf(ui, '# old', oldFraction), oldFraction],
          [labelOf(ui, '# new', fraction), fraction],
        ]
      : [[said, fraction]];
    const isUncounted = ({ id: holder, log }: ServerFrame) =>
      sets.some(({ voters, counted }) => voters.includes(holder) && !counted.includes(holder)) &&
      log.some(({ index, term }) => index === entry.index && term === entry.term);
    // Beside two copies, a bare "1 of 3" looks wrong. In a moving picture, the word would only flicker.
    if (!old && ui.appearance && !ui.motion && servers.some(isUncounted)) lines.push([labelOf(ui, 'acked')]);
    const texts = lines.map((ways, i) =>
      label(
        fitted(ways, COUNT_WIDTH + 2),
        { x: 0, y: FONT_SIZE * (i + 0.5 - lines.length / 2) },
        FONT_SIZE,
        'count',
      ),
    );
    return svg`<g class="copies ${termClass(entry.term)}" role="img" aria-label=${t('Entry #, # to #: #', entry.index, labelOf(ui, 'confirmed'), nameOf(ui, id), said)} transform=${translate(at)}>${texts}</g>`;
  },
});
