// A playable figure with its style sheet. The prerenderer imports playable.ts alone, because Node has no style sheets.

import { playableSheet } from '../../../stage/style/sheets.ts';
import { styles } from './playable.ts';

playableSheet.replaceSync(styles);

export { playableCard } from './playable.ts';
