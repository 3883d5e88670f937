// Finds a Rust toolchain that can compile for a target. If there is none, installs it with rustup or from Debian.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { debianInstall, isDebianRoot } from './debian.mjs';
import { locked } from './lock.mjs';
import { ask, runQuietly, Stop, which } from './shell.mjs';

/** The browser's target. */
export const WASM = 'wasm32-unknown-unknown';

/** A target with `alloc` but no `std`. */
export const BARE = 'thumbv7m-none-eabi';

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
 * Returns how to call Cargo for `target`: the program, the arguments after the subcommand, and the environment.
 *
 * A `rust-toolchain.toml` could install the target too. But rustup ignores it silently where automatic installs are off, and otherwise may
 * replace the user's whole toolchain.
 */
export const cargoFor = (target) => locked('rust', () => findOrInstall(target));

async function findOrInstall(target) {
  const rustup = { program: 'cargo', args: ['--target', target], env: {} };
  if (hasLibrary(target) || (await addByRustup(target))) return rustup;
  if (debianIsReady() || (await installDebianRust())) return debianCargo(target);
  throw new Stop(`Rust's library for ${target} is missing: run "rustup target add ${target}".`);
}

function hasLibrary(target) {
  const folder = ask('rustc', ['--print', 'target-libdir', '--target', target]);
  return (
    folder !== undefined &&
    existsSync(folder) &&
    readdirSync(folder).some((name) => name.startsWith('libcore-'))
  );
}

let rustupCanAdd = true; // after a failure it is not tried for the next target

async function addByRustup(target) {
  if (!rustupCanAdd || !which('rustup')) return false;
  const quietFailure = { RUST_BACKTRACE: '0' };
  const args = ['target', 'add', target];
  rustupCanAdd = await runQuietly(`Adding Rust's ${target} library`, 'rustup', args, quietFailure);
  return rustupCanAdd;
}

// Debian has no compiled library for these targets. It has the library's source, which its compiler can build.
const DEBIAN = { cargo: '/usr/bin/cargo', rustc: '/usr/bin/rustc', linker: '/usr/bin/wasm-ld-19' };

function debianIsReady() {
  if (!Object.values(DEBIAN).every((file) => existsSync(file))) return false;
  const source = join(ask(DEBIAN.rustc, ['--print', 'sysroot']) ?? '', 'lib/rustlib/src/rust/library');
  return existsSync(source) && !older(version(DEBIAN.rustc), wanted());
}

async function installDebianRust() {
  if (!isDebianRoot()) return false;
  await debianInstall('rustc-web', 'cargo-web', 'rust-web-src', 'lld-19');
  return debianIsReady();
}

function debianCargo(target) {
  const library = target === WASM ? 'std,panic_abort' : 'core,alloc';
  return {
    program: DEBIAN.cargo,
    args: ['--target', target, `-Zbuild-std=${library}`],
    // `-Zbuild-std` is an unstable option. RUSTC_BOOTSTRAP makes Debian's stable compiler accept it.
    env: {
      RUSTC: DEBIAN.rustc,
      RUSTC_BOOTSTRAP: '1',
      CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER: DEBIAN.linker,
    },
  };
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
