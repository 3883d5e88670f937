// The worker that carries out runs of an experiment.

import { serve } from '../../base/browser/worker.ts';
import { experimentTask } from '../../base/engine/experiment-task.ts';

serve(experimentTask);
