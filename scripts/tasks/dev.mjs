// The development server. The page reloads after a change, and Rust is compiled again if it changed.

import { watch } from 'node:fs';
import { installAndCompile, usingBuild } from './build.mjs';
import { WATCHED } from './builds.mjs';
import { cargoTarget } from './cargo-target.mjs';
import { buildModules } from './modules.mjs';
import { Stop, say } from './shell.mjs';

/** Serves the page from its sources until it is interrupted. */
export async function dev() {
  await usingBuild(WATCHED, () => installAndCompile(WATCHED));
  const { createServer } = await import('vite');
  const { devAnswers } = await import('../site/dev-answers.mjs'); // it needs `node_modules`
  const vite = await createServer({
    plugins: [devAnswers()],
    server: {
      port: process.env.PORT ? Number(process.env.PORT) : undefined,
      watch: { ignored: [cargoTarget('**')] },
    },
  });
  await vite.listen();
  vite.printUrls();
  watchRust(vite.ws);
}

/** Compiles Rust after a change, one build at a time. Vite notices the new `www/pkg` and reloads the page. */
function watchRust(page) {
  let changed = false;
  let building = false;
  let failed = false;
  async function rebuild() {
    if (building) return;
    building = true;
    while (changed) {
      changed = false;
      try {
        await usingBuild(WATCHED, () => buildModules(WATCHED));
        if (failed) page.send({ type: 'full-reload' }); // after a mistake is undone, nothing is compiled, so Vite would notice no change
        failed = false;
        say('Watching for changes');
      } catch (error) {
        if (!(error instanceof Stop)) throw error;
        console.error(error.message);
        page.send({ type: 'error', err: { message: `${error.message} (in the terminal)`, stack: '' } });
        failed = true;
      }
    }
    building = false;
  }
  let settle;
  for (const folder of ['crates', 'scenarios']) {
    watch(folder, { recursive: true }, () => {
      changed = true;
      clearTimeout(settle);
      settle = setTimeout(rebuild, 100); // editors save a file in several steps
    });
  }
}
