// The row of a move in the column: its heading, which leads to its moment, and its buttons.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { Styled } from '../../../diagrams/appearance.ts';
import { drawHeading, type HeadingType, moveText } from '../../../diagrams/moves/heading.ts';
import { isStruckOut } from '../../../diagrams/moves/types.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { cellId, type RowKey } from './cells.ts';
import type { MoveRow } from './rows.ts';

/** The column is shown enlarged, and these sizes then match those of the page around it. */
export const IN_COLUMN: HeadingType = {
  indent: 32,
  baseline: 18,
  titleSize: 12.5,
  isBold: false,
  outcomeSize: 11,
  line: 15,
};

export const BUTTON_WIDTH = 28;
/** What the buttons take from a title. The estimate of a title's width is generous, so the two may overlap a little. */
export const BUTTONS_WIDTH = 2 * BUTTON_WIDTH - 12;
/** A finger needs this much, and a heading with an outcome has it. */
const BUTTON_HEIGHT = 44;

export type MoveAction = 'go' | 'menu' | 'fold' | 'why';

/** What each cell of the row does, in the order of the arrow keys. */
export function actionsOf({ id, heading, hasLines, rules }: MoveRow): MoveAction[] {
  if (isStruckOut(heading.move)) return [];
  const actions: MoveAction[] = id === 0 ? ['go'] : ['go', 'menu'];
  if (hasLines) actions.push('fold');
  if (rules().length > 0) actions.push('why');
  return actions;
}

/** `cursor` is the cell with the keyboard's cursor. */
export function moveCells(row: MoveRow, ui: Styled, current: number, cursor: number | null): TemplateResult {
  const { move, width, height } = row.heading;
  let label = moveText(ui, move);
  if (isStruckOut(move)) label = t('Not played: #', label);
  else if (row.id > current) label = t('Later: #', label);
  const buttons = actionsOf(row).map((action, cell) => {
    if (action === 'why') return whyButton(row, cell, cursor === cell);
    return action === 'go' ? nothing : button(row, action, cell, cursor === cell);
  });
  return svg`<g class="flow-drawing" aria-hidden="true">${drawHeading(row.heading, current)}</g>
    <rect id=${cellId(row, 0)} role="gridcell" aria-colindex="1" aria-label=${label}
      aria-current=${row.id === current ? 'step' : nothing} aria-disabled=${isStruckOut(move) || nothing}
      class=${classes('flow-cell of-move', cursor === 0 && 'has-cursor')} x="1" y="1" width=${width - 2} height=${height - 2} />
    ${buttons}`;
}

export const DOTS = 'M9 14h.01M14 14h.01M19 14h.01';

function button(row: MoveRow, action: 'menu' | 'fold', cell: number, hasCursor: boolean): TemplateResult {
  const { width, height } = row.heading;
  const subject = row.id === 0 ? t('the start|row') : t('move #|row', row.id);
  const x = width - 6 - BUTTON_WIDTH;
  if (action === 'menu') {
    const menu = {
      x: x - BUTTON_WIDTH,
      face: DOTS,
      label: t('Menu of #', subject),
      hint: t('Change this move'),
    };
    return rowButton(row, cell, height, menu, hasCursor);
  }
  const isOpen = row.lines.length > 0;
  const [hint, face] = isOpen
    ? [t('Hide its messages'), 'm10 16 4-4 4 4']
    : [t('Show its messages'), 'm10 12 4 4 4-4'];
  return rowButton(
    row,
    cell,
    height,
    { x, face, label: t('Messages of #', subject), hint, isOpen },
    hasCursor,
  );
}

/** Stands below the move's number, beside the outcome, and so takes no room from the texts. */
function whyButton(row: MoveRow, cell: number, hasCursor: boolean): TemplateResult {
  const { type, title } = row.heading;
  const y = type.baseline + type.line * title.length - 1;
  return svg`<g role="gridcell" aria-colindex=${cell + 1} transform="translate(19 ${y})">
    <g id=${cellId(row, cell)} class="move-button of-why is-shown" role="button" aria-label=${t('Why? The rule behind move #', row.id)} aria-expanded="false">
      <title>${t('Why?')}</title>
      <rect class="hit" x="-19" y="-12" width=${type.indent} height="21" />
      <circle class=${classes('move-button-back', hasCursor && 'has-cursor')} r="7" />
      <path d="M-2 -1.8a2 2 0 1 1 3 1.7c-.7.4-1 .8-1 1.4M0 3.7v.1" />
    </g>
  </g>`;
}

interface RowButton {
  readonly x: number;
  /** The path of its icon. */
  readonly face: string;
  readonly label: string;
  readonly hint: string;
  /** Only for a button that folds. The others open a menu. */
  readonly isOpen?: boolean;
}

export function rowButton(
  row: RowKey,
  cell: number,
  rowHeight: number,
  { x, face, label, hint, isOpen }: RowButton,
  hasCursor: boolean,
): TemplateResult {
  const isFold = isOpen !== undefined;
  return svg`<g role="gridcell" aria-colindex=${cell + 1} transform="translate(${x} 0)">
    <g id=${cellId(row, cell)} class=${classes('move-button', isFold ? 'of-fold' : 'of-menu', hasCursor && 'is-shown')} role="button" aria-label=${label}
      aria-expanded=${isOpen ?? false}>
      <title>${hint}</title>
      <rect class="hit" width=${BUTTON_WIDTH} height=${Math.min(BUTTON_HEIGHT, rowHeight)} />
      <rect class=${classes('move-button-back', hasCursor && 'has-cursor')} x="3" y="3" width="22" height="22" rx="6" />
      <path d=${face} />
    </g>
  </g>`;
}
