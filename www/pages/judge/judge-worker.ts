// The worker that reads a trace. It posts the share that it has read, and then the result or an error.

import { type ImportTask, readTrace } from './judge-task.ts';

const post = (message: number | string | { failure: string }) => self.postMessage(message);

self.addEventListener('message', ({ data }: MessageEvent<ImportTask>) =>
  readTrace(data, post).then(post, (thrown: Error) => post({ failure: thrown.message })),
);
