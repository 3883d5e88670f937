// The worker that searches for runs that do harm.

import { serve } from '../../base/browser/worker.ts';
import { searchTask } from './search-task.ts';

serve(searchTask);
