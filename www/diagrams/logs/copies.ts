// Dots above the logs that count the copies of an entry as its leader does: a copy counts once its server has confirmed it.

import { svg, type TemplateResult } from 'lit-html';
import { isMajority, leadersOf, majorities } from '../../explain/quorum.ts';
import { rulesOffIn } from '../../explain/rules-off.ts';
import type { Frame, LogCell, Majority, ServerFrame } from '../../generated/engine.ts';
import { labelOf, nameOf } from '../appearance.ts';
import { clamp } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { termClass, type Ui } from '../types.ts';
import { columnAt, type LogGrid, label, translate } from './grid.ts';
import { FONT_SIZE } from './rows.ts';

export const COPIES_HEIGHT = 14;
const DOT_PITCH = 9;
/** More dots than those of two sets of five voters cannot be counted at a glance. */
const MOST_DOTS = 10;

export interface ConfirmedCopies {
  readonly leader: string;
  readonly entry: LogCell;
  /** The voters, and during joint consensus the old voters too. */
  readonly sets: readonly Majority[];
}

/** The copies of a leader's last entry in the spotlight, or else of its newest entry while that is uncommitted. */
export function confirmedCopies(frame: Frame, { spotlight }: Pick<Ui, 'spotlight'>): ConfirmedCopies | null {
  const leaders = leadersOf(frame).sort((a, b) => b.term - a.term);
  const marked = ({ id, log }: ServerFrame) => log.findLast((cell) => spotlight?.entries?.(id, cell));
  const uncommitted = ({ log, lastIndex, commitIndex }: ServerFrame) =>
    log.find(({ index }) => index === lastIndex && index > commitIndex);
  for (const entryOf of [marked, uncommitted])
    for (const leader of leaders) {
      const entry = entryOf(leader);
      // A leader never commits an entry of an earlier term by counting its copies (§5.4.2).
      if (entry?.term === leader.term) return countCopies(entry, leader, frame);
    }
  return null;
}

function countCopies(entry: LogCell, leader: ServerFrame, frame: Frame): ConfirmedCopies | null {
  // A user's program need not report matchIndex.
  if (leader.progress.length === 0) return null;
  const off = rulesOffIn(frame);
  const ids = leader.progress.filter((one) => one.matchIndex >= entry.index).map((one) => one.server);
  const ownIndex = off.has('synced-own-copy')
    ? leader.lastIndex
    : (leader.claimedIndex ?? leader.syncedIndex);
  if (ownIndex >= entry.index) ids.push(leader.id);
  const sets = majorities(leader.configuration, ids, 'commit');
  const wasCommittedByOtherVoters = entry.index <= leader.commitIndex && !isMajority(sets);
  return ids.length === 0 || wasCommittedByOtherVoters ? null : { leader: leader.id, entry, sets };
}

/** The dots are centred above the entry's column. The text goes on the side that has more room. */
export function copyDots(
  { leader, entry, sets }: ConfirmedCopies,
  grid: LogGrid,
  y: number,
  ui: Ui,
): TemplateResult {
  const [current = [], old] = sets.map(({ counted, voters }) => [counted.length, voters.length]);
  const text = old
    ? labelOf(ui, '# of # old, # of # new', ...old, ...current)
    : labelOf(ui, '# of # copies', ...current);
  const width = textWidth(text, FONT_SIZE);
  const right = columnAt(grid.from + grid.count, grid);
  const dots: TemplateResult[] = [];
  let length = 0;
  for (const { counted, voters } of [...sets].reverse()) {
    for (let i = 0; i < voters.length; i += 1)
      dots.push(
        svg`<circle class=${classes('copy', i < counted.length && 'confirmed')} cx=${length + (i + 1) * DOT_PITCH} r="3" />`,
      );
    length += (voters.length + 1) * DOT_PITCH;
  }
  if (dots.length > MOST_DOTS || length + width > right) dots.length = length = 0;
  const centred = clamp(columnAt(entry.index + 0.5, grid) - length / 2, 0, right - length);
  const isTextAfter = centred <= right - centred - length;
  const x = isTextAfter ? Math.min(centred, right - length - width) : Math.max(centred, width);
  return svg`<g class="copies ${termClass(entry.term)}" role="img" aria-label="Entry ${entry.index}, confirmed to ${nameOf(ui, leader)}: ${text}" transform=${translate({ x, y })}>
    ${dots}${label(text, { x: isTextAfter ? length : 0, y: 0 }, FONT_SIZE, isTextAfter ? 'soft start' : 'soft end')}</g>`;
}
