// Fits eight entries of a long log onto the playground's stage. The columns give up their spare width first, and then the oldest entries
// show only their terms. Logs that the user has scrolled back keep all their texts.

import type { Frame } from '../../generated/engine.ts';
import { textWidth } from '../text-size.ts';
import { entryText, hasWords } from './entries.ts';
import { cellWidth } from './grid.ts';
import { FONT_SIZE, GAP } from './rows.ts';
import { arrange, type Columns, type Demands, TERM_COLUMN } from './stage-columns.ts';

const WANTED = 8;
/** This many of the latest entries always keep their texts. */
const LATEST = 3;

/** Returns the `usual` columns if they are enough, or if eight cannot fit. */
export function eightColumns(frame: Frame, demands: Demands, usual: Columns): Columns {
  const { ui, isStacked, lastIndex, subjects } = demands;
  const wanted = Math.min(WANTED, lastIndex);
  if (usual.count >= wanted || usual.isNarrow || usual.hasLongText) return usual;
  const widths = new Map<number, number>();
  let [common, highest] = [0, lastIndex];
  for (const cell of frame.servers.flatMap(({ log }) => log)) {
    const text = { text: entryText(cell, ui), isProse: hasWords(cell) };
    const width = cellWidth(isStacked || cell.record ? undefined : cell.term, text, FONT_SIZE) + GAP;
    widths.set(cell.index, Math.max(width, widths.get(cell.index) ?? 0));
    if (cell.kind !== 'noop' && !cell.configuration) common = Math.max(common, width);
    highest = Math.max(highest, cell.term);
  }
  if (common === 0) return usual;
  const widened = new Map<number, number>();
  for (const [index, width] of widths) if (width > common) widened.set(index, width - common);
  const ofTerm = Math.max(TERM_COLUMN.least, Math.ceil(textWidth(String(highest), FONT_SIZE)) + GAP);
  const onlyTerms = new Set<number>();
  const arranged = () => arrange(frame, demands, common, 0, widened);
  let columns = arranged();
  if (!ui.logFollows || frame.protocol !== 'raft') return columns.count > usual.count ? columns : usual;
  for (
    let index = lastIndex + 1 - wanted;
    columns.count < wanted && index <= lastIndex - LATEST;
    index += 1
  ) {
    if (subjects.includes(index)) continue;
    onlyTerms.add(index);
    widened.set(index, ofTerm - common);
    columns = arranged();
  }
  // An entry in the spotlight may have moved the columns away from the end.
  const reachesEnd = columns.from + columns.count > lastIndex;
  return columns.count >= wanted && reachesEnd ? { ...columns, onlyTerms } : usual;
}
