// @ts-check
// Bundles a script of the website that is not part of the playground's bundle.

import { thirdPartyNotices } from './notices.mjs';
import { topicLists } from './topic-lists.mjs';

/**
 * @param {string} site the directory of the website
 * @param {string} input the script's source
 * @param {import('vite').Rolldown.OutputOptions} output
 * @param {Record<string, string>} define constants, as code
 */
export async function bundleScript(site, input, output, define = {}) {
  await bundle({
    base: './',
    define,
    plugins: [thirdPartyNotices(), topicLists],
    build: {
      outDir: site,
      emptyOutDir: false,
      rolldownOptions: { input, output, checks: { bundlerTimings: false } },
    },
  });
}

/**
 * Imports a module of the playground. Node alone can read neither its TypeScript nor the files that it imports.
 *
 * @param {string} input
 * @param {string} [mode] of vite.config.ts, if the module needs its plugins
 */
export async function importBundled(input, mode) {
  const { output } = await bundle({
    ...(mode ? { configFile: 'vite.config.ts', mode } : { plugins: [topicLists] }),
    logLevel: 'error',
    build: {
      write: false,
      minify: false,
      rolldownOptions: { input, preserveEntrySignatures: 'strict', output: { codeSplitting: false } },
    },
  });
  // Without a name, each line of a stack trace would contain the whole bundle as its URL.
  const code = `${output[0].code}\n//# sourceURL=${input}.bundle`;
  return import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
}

/** @param {import('vite').InlineConfig} config */
async function bundle(config) {
  const { build } = await import('vite');
  const hadNodeEnv = 'NODE_ENV' in process.env;
  const built = await build({ configFile: false, logLevel: 'warn', ...config });
  // Vite sets it to `production`. The tests that follow would inherit that, and Vitest cannot load the DOM tests with it.
  if (!hadNodeEnv) delete process.env.NODE_ENV;
  return /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
}
