// Adds the Chinese of homework to the stage's labels. Other visitors do not download it.

import { LABELS } from '../../stage/state/chinese.ts';
import { HOMEWORK_LABELS } from './chinese-labels.ts';

for (const [label, chinese] of Object.entries(HOMEWORK_LABELS)) LABELS.set(label, chinese);
