// The worker that reads and judges a trace.

import { serve } from '../../base/browser/worker.ts';
import { judgeTask } from './judge-task.ts';

serve(judgeTask);
