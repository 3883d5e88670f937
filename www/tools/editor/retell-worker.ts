// The worker that retells a run.

import { serve } from '../../base/browser/worker.ts';
import { retellTask } from './retell-task.ts';

serve(retellTask);
