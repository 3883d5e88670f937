// @ts-check
// Where Cargo writes its output.

import { join } from 'node:path';
import { ask, Stop } from './shell.mjs';

/** @type {string | undefined} */
let folder;

/**
 * The absolute path of a file in Cargo's target directory. Cargo is asked, because `CARGO_TARGET_DIR` is not the only way to move it.
 *
 * @param {string} path such as `debug/raft`
 */
export function cargoTarget(path) {
  if (folder === undefined) {
    const metadata = ask('cargo', ['metadata', '--no-deps', '--format-version', '1']);
    if (metadata === undefined) throw new Stop('Cargo cannot read the workspace: "cargo check" says why.');
    folder = String(JSON.parse(metadata).target_directory);
  }
  return join(folder, path);
}
