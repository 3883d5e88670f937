// The worker that runs the programs of readers.

import { serve } from '../../shell/worker.ts';
import { writeTask } from './write-task.ts';

serve(writeTask);
