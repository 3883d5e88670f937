// The worker that explains a run.

import { serve } from '../../shell/worker.ts';
import { diagnosisTask } from './diagnosis-task.ts';

serve(diagnosisTask);
