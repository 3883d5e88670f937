// @ts-check
// The draft of the page is bundled as soon as its engine exists. The other modules are copied next to its scripts later.

import { copyFileSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { buildStep, digest } from './if-changed.mjs';
import { RUST } from './modules.mjs';

const LATE = [
  'www/pkg/raft_worker_wasm.js',
  'www/pkg/raft_worker_wasm_bg.wasm',
  'www/pkg/raft_import_wasm.js',
  'www/pkg/raft_import_wasm_bg.wasm',
  'www/pkg/raft_outlook_wasm.js',
  'www/pkg/raft_outlook_wasm_bg.wasm',
  'www/pkg/quickjs/quickjs.wasm',
];

/**
 * Each file with its name in `assets/`. Browsers keep assets, so a name must change with the content. That does not exist yet, so the name has
 * a hash of the sources.
 *
 * @returns {{ file: string, name: string }[]}
 */
export function lateModules() {
  const hash = digest([...RUST, 'package-lock.json']).slice(0, 8);
  return LATE.map((file) => ({ file, name: `${basename(file, extname(file))}-${hash}${extname(file)}` }));
}

/**
 * @param {string} site the folder of the draft
 * @param {ReturnType<typeof lateModules>} modules
 */
export async function copyLateModules(site, modules = lateModules()) {
  await buildStep('packages', `${site}/.stamp-late`, JSON.stringify(modules), async () => {
    for (const { file, name } of modules) copyFileSync(file, `${site}/assets/${name}`);
  });
}
