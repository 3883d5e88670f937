// The stage's list of moves and messages. Importing this file loads all of it, with its cards and styles.

import { html, type TemplateResult } from 'lit-html';
import pictureStyles from '../../../diagrams/style/flow.css?inline';
import moveStyles from '../../../diagrams/style/moves.css?inline';
import columnStyles from '../../style/flow-column.css?inline';
import { flowSheet } from '../../style/sheets.ts';
import type { PageProps } from '../card.ts';
import { flowGrid } from './grid.ts';

export { roundAt, roundCard, timeOfRound, withChanges } from './cards.ts';

flowSheet.replaceSync(pictureStyles + moveStyles + columnStyles);

export const flowColumn = (props: PageProps): TemplateResult =>
  html`<div class="flow-column">${flowGrid(props)}</div>`;
