// The styles of moves and their buttons. A plain player or a puzzle has not loaded those of stories.

import findings from '../../../diagrams/style/findings.css?inline';
import { storySheet, whatIfSheet } from '../../../stage/style/sheets.ts';
import storyStyle from '../../figures/view/story.css?inline';
import style from './what-if.css?inline';

storySheet.replaceSync(storyStyle);
whatIfSheet.replaceSync(findings + style);
