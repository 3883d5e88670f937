// The styles of the title row and the footer, which a figure does not have. Importing this file fills their sheet.

import footer from './footer.css?inline';
import { barSheet } from './sheets.ts';
import titleRow from './title-row.css?inline';

barSheet.replaceSync(footer + titleRow);
