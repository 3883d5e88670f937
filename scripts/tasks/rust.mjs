// Checks the Rust toolchain, and adds the library for a target.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { locked } from './lock.mjs';
import { ask, runQuietly, Stop, which } from './shell.mjs';

/** The browser's target. */
export const WASM = 'wasm32-unknown-unknown';

/** A target with `alloc` but no `std`. */
export const BARE = 'x86_64-unknown-none';

/** Stops with one sentence if Rust or a linker is missing, or if Rust is too old. */
export function requireRust() {
  const there = which('cargo') && which('rustc');
  if (!there) throw new Stop('Rust is missing: install it from https://rustup.rs.');
  const found = version('rustc');
  if (older(found, wanted())) {
    throw new Stop(
      `Rust ${found} is too old: get ${wanted()} or newer with "rustup update" or from https://rustup.rs.`,
    );
  }
  if (!which('cc')) {
    throw new Stop('A C linker is missing: install Debian\'s "build-essential" or "xcode-select --install".');
  }
}

/**
 * Installs Rust's library for `target` if it is missing.
 *
 * A `rust-toolchain.toml` could install the target too. But rustup ignores it silently where automatic installs are off, and otherwise may
 * replace the user's whole toolchain.
 */
export function requireTarget(target) {
  return locked('rust', async () => {
    if (hasLibrary(target)) return;
    const add = ['target', 'add', target];
    if (which('rustup') && (await runQuietly(`Adding Rust's ${target} library`, 'rustup', add))) return;
    throw new Stop(`Rust's library for ${target} is missing: run "rustup target add ${target}".`);
  });
}

function hasLibrary(target) {
  const folder = ask('rustc', ['--print', 'target-libdir', '--target', target]);
  return (
    folder !== undefined &&
    existsSync(folder) &&
    readdirSync(folder).some((name) => name.startsWith('libcore-'))
  );
}

function wanted() {
  return readFileSync('Cargo.toml', 'utf8').match(/^rust-version = "(.*)"/m)[1];
}

function version(rustc) {
  return ask(rustc, ['--version'])?.match(/\d+\.\d+(\.\d+)?/)?.[0] ?? '0';
}

function older(a, b) {
  return a.localeCompare(b, 'en', { numeric: true }) < 0;
}
