// The transparent cells behind a line of the message flow. They take clicks, show the selection, and carry the texts for screen readers.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { nameOf } from '../../../diagrams/appearance.ts';
import { heightOf, placedMarks } from '../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../diagrams/flow/round.ts';
import type { FlowLine } from '../../../diagrams/flow/types.ts';
import { clientOf, lineText, markText } from '../../../diagrams/flow/words.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { Selection } from '../../../diagrams/types.ts';

/** The height of a mark's cell, which a finger must hit. */
const TARGET = 28;

interface Marked {
  /** What is selected in this line. */
  readonly selection: Selection | null;
  /** The cell with the keyboard's cursor. */
  readonly cursor: number | null;
  readonly isOpen: boolean;
}

/** Identifies the row of a line, a move or another variation. */
export interface RowKey {
  readonly type: FlowLine['type'] | 'move' | 'alternative';
  readonly id: number;
}

export const keyOf = ({ type, id }: RowKey): string => `${type}-${id}`;

export const isSameRow = (a: RowKey | null | undefined, b: RowKey | null | undefined): boolean =>
  a?.id === b?.id && a?.type === b?.type;

export const cellId = (row: RowKey, cell: number): string => `flow-${keyOf(row)}-${cell}`;

export function cellsOf(
  line: FlowLine,
  view: FlowView,
  { selection, cursor, isOpen }: Marked,
): TemplateResult {
  const { ui, layout, seq, seenSeq } = view;
  const height = heightOf(line, layout);
  const said = lineText(ui, line, seenSeq);
  const sentence = line.seq >= seq ? t('Later: #', said) : said;
  const whole = svg`<rect id=${cellId(line, 0)} role="gridcell" aria-colindex="1" aria-label=${sentence} aria-selected=${selection !== null}
    aria-expanded=${line.type === 'fold' ? isOpen : nothing} class=${classes('flow-cell of-row', cursor === 0 && 'has-cursor')}
    x="2" y="1" width=${layout.width - 4} height=${height} rx="6" />`;
  if (line.type !== 'round') return whole;
  const marks = placedMarks(line, layout, seenSeq).map(({ x, mark, count }, i) => {
    const isSelected =
      selection?.type === 'message' && [mark.request.id, mark.reply?.id].includes(selection.id);
    const name = nameOf(ui, mark.to);
    const words = `${count > 1 ? t('# and # more', name, count - 1) : name}: ${markText(ui, line, mark, seenSeq)}`;
    const size = Math.min(TARGET, height);
    return svg`<rect id=${cellId(line, i + 1)} role="gridcell" aria-colindex=${i + 2} aria-label=${words} aria-selected=${isSelected}
      class=${classes('flow-cell', !clientOf(line) && 'of-mark', cursor === i + 1 && 'has-cursor')}
      x=${x - layout.laneWidth / 2} y=${height - size + 1} width=${layout.laneWidth} height=${size} rx="8"><title>${words}</title></rect>`;
  });
  return svg`${whole}${marks}`;
}
