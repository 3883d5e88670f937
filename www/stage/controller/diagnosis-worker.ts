// The worker that explains a run.

import { serve } from '../../base/browser/worker.ts';
import { diagnosisTask } from './diagnosis-task.ts';

serve(diagnosisTask);
