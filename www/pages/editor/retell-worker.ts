// The worker that retells a run.

import { serve } from '../../shell/worker.ts';
import { retellTask } from './retell-task.ts';

serve(retellTask);
