// A worker that carries out runs of an experiment. It first gets the compiled module and the text, then the numbers of runs.

import { ExperimentRun, type Part } from './experiment-task.ts';

let experiment: ExperimentRun | null = null;

self.addEventListener(
  'message',
  ({ data }: MessageEvent<Part | { readonly module: WebAssembly.Module; readonly text: string }>) => {
    if ('module' in data) {
      experiment = new ExperimentRun(data.module, data.text);
      return;
    }
    const samples = experiment?.run(data);
    if (samples) self.postMessage(samples);
  },
);
