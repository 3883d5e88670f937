// Loads the page's TypeScript into Node, for benchmarks.

import { createServer } from 'vite';
import { topicLists } from '../site/topic-lists.mjs';

/** The exports of all these files in `www/`. A file in `pkg/` gets an instance of its own, which only these modules use. */
export async function pageModules(...paths) {
  const server = await createServer({
    configFile: false,
    logLevel: 'error',
    plugins: [topicLists],
    server: { middlewareMode: true },
    optimizeDeps: { noDiscovery: true },
    // Node does not find the named exports of this CommonJS package.
    ssr: { noExternal: ['xz-decompress'], optimizeDeps: { include: ['xz-decompress'] } },
  });
  const modules = await Promise.all(paths.map((path) => server.ssrLoadModule(`/www/${path}`)));
  await server.close();
  return Object.assign({}, ...modules);
}
