// The worker that runs the programs of readers. It gets the compiled engine, QuickJS and a task, and sends what it finds.

import { type OwnModules, type OwnTask, work } from './write-task.ts';

self.addEventListener('message', async ({ data }: MessageEvent<{ modules: OwnModules; task: OwnTask }>) => {
  for await (const found of work(data.modules, data.task)) self.postMessage({ found });
  self.postMessage({ done: true });
});
