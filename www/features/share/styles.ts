// Importing this file fills the style sheet of *Share*, whose buttons the editor has too.

import { shareSheet } from '../../stage/style/sheets.ts';
import styles from './share.css?inline';

shareSheet.replaceSync(styles);
