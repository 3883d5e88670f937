// @ts-check
// Bundles a script of the website that is not part of the playground's bundle.

import { thirdPartyNotices } from './notices.mjs';

/**
 * @param {string} site the directory of the website
 * @param {string} input the script's source
 * @param {import('vite').Rolldown.OutputOptions} output
 * @param {Record<string, string>} define constants, as code
 */
export async function bundleScript(site, input, output, define = {}) {
  const { build } = await import('vite');
  const hadNodeEnv = 'NODE_ENV' in process.env;
  await build({
    configFile: false,
    logLevel: 'warn',
    base: './',
    define,
    plugins: [thirdPartyNotices()],
    build: { outDir: site, emptyOutDir: false, rolldownOptions: { input, output } },
  });
  // Vite sets it to `production`. The tests that follow would inherit that, and Vitest cannot load the DOM tests with it.
  if (!hadNodeEnv) delete process.env.NODE_ENV;
}
