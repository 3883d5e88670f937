// Importing this file fills the style sheet of lessons and their list.

import { lessonSheet } from '../../../stage/style/sheets.ts';
import lessons from './lessons.css?inline';
import questions from './questions.css?inline';

lessonSheet.replaceSync(lessons + questions);
