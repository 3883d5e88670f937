// The worker that carries out runs of an experiment.

import { serve } from '../../shell/worker.ts';
import { experimentTask } from './experiment-task.ts';

serve(experimentTask);
