// The worker that explains a run.

import { type DiagnosedRun, explain } from './diagnosis-task.ts';

self.addEventListener('message', ({ data }: MessageEvent<DiagnosedRun>) => self.postMessage(explain(data)));
