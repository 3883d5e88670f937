// The worker that carries out runs of an experiment.

import { experimentTask } from '../../engine/experiment-task.ts';
import { serve } from '../../shell/worker.ts';

serve(experimentTask);
