// The worker that runs the programs of readers.

import { serve } from '../../base/browser/worker.ts';
import { writeTask } from './write-task.ts';

serve(writeTask);
