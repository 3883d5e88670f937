// Cargo chooses features for the crates that a command selects, and compiles a dependency again if its features differ.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ENGINE_CRATES, OTHER_CRATES } from '../tasks/suites.mjs';

/** A line for each crate that these need, with its features. */
function features(crates) {
  const args = ['tree', '--locked', '--prefix=none', '--format={p} {f}', ...crates];
  return execFileSync('cargo', args, { encoding: 'utf8' }).replaceAll(' (*)', '').split('\n');
}

test('both selections of crates get the features of the whole workspace (see crates/raft-wasm/Cargo.toml)', () => {
  const all = features(['--workspace']);
  for (const crates of [ENGINE_CRATES, OTHER_CRATES])
    expect(features(crates).filter((line) => !all.includes(line))).toEqual([]);
});
