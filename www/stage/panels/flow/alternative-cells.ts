// The row of another variation, below the move at which it leaves the current one: “or: crash S1 · 2 more moves”.

import { svg, type TemplateResult } from 'lit-html';
import { type Phrase, plainText, rendered } from '../../../base/translations/phrase.ts';
import { t } from '../../../base/translations/t.ts';
import { type Styled, vocabularyOf } from '../../../diagrams/appearance.ts';
import type { ListedAlternative } from '../../../diagrams/moves/types.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { textWidth, wrapped } from '../../../diagrams/text-size.ts';
import { cellId } from './cells.ts';
import { BUTTON_WIDTH, DOTS, IN_COLUMN, rowButton } from './move-cells.ts';
import type { AlternativeRow } from './rows.ts';

const SIZE = IN_COLUMN.outcomeSize;
const LEFT = IN_COLUMN.indent + 8;
const BASELINE = 18;
const MOST_LINES = 2;

export function placeAlternative(
  { id, heading, more }: ListedAlternative,
  ui: Styled,
  width: number,
): AlternativeRow {
  const words = (phrase: Phrase): string => plainText(rendered([phrase], vocabularyOf(ui), true));
  const room = width - LEFT - BUTTON_WIDTH - 6;
  const title = wrapped(words(heading), room, SIZE);
  if (title.splice(MOST_LINES).length > 0) title.push(`${title.pop()}…`);
  const rest = more === null ? '' : ` · ${words(more)}`;
  const fits = textWidth(title.at(-1) + rest, SIZE) <= room;
  if (!fits && title.length < MOST_LINES) title.push('');
  return {
    type: 'alternative',
    id,
    title,
    more: title.at(-1) === '' ? rest.slice(3) : fits ? rest : '',
    label: words(heading) + rest,
    width,
    height: 13 + IN_COLUMN.line * title.length,
  };
}

/** `cursor` is the cell with the keyboard's cursor. */
export function alternativeCells(row: AlternativeRow, cursor: number | null): TemplateResult {
  const { title, more, label, width, height } = row;
  const line = (words: string, i: number): TemplateResult =>
    svg`<text x=${LEFT} y=${BASELINE + IN_COLUMN.line * i} font-size=${SIZE}><tspan class="alternative-title">${words}</tspan><tspan class="alternative-more">${i === title.length - 1 ? more : ''}</tspan></text>`;
  const menu = {
    x: width - 6 - BUTTON_WIDTH,
    face: DOTS,
    label: t('Menu of “#”', label),
    hint: t('Delete this variation'),
  };
  return svg`<rect id=${cellId(row, 0)} role="gridcell" aria-colindex="1" aria-label=${t('Variation, #', label)}
      class=${classes('flow-cell of-move', cursor === 0 && 'has-cursor')} x="1" y="1" width=${width - 2} height=${height - 2} />
    <g class="flow-drawing" aria-hidden="true">
      <rect class="alternative-bar" x=${IN_COLUMN.indent} y="6" width="2" height=${height - 12} rx="1" />${title.map(line)}
    </g>
    ${rowButton(row, 1, height, menu, cursor === 1)}`;
}
