// The worker that searches for runs that do harm.

import { searchTask } from '../../engine/search-task.ts';
import { serve } from '../../shell/worker.ts';

serve(searchTask);
