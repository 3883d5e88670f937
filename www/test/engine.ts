// The compiled engine, for unit tests in Node.

import { readFileSync } from 'node:fs';
import type { AppAction } from '../app/state.ts';
import type { Engine } from '../base/engine/engine.ts';
import type { Settings } from '../base/engine/settings.ts';
import type { Command } from '../generated/engine.ts';
import * as wasm from '../pkg/raft_wasm.js';
import type { PresetContext } from '../run/scenario/preset-effects.ts';

/** Each test file imports this one anew. They share the compiled module, so that V8 optimises its functions only once. */
const shared = globalThis as { compiledEngine?: WebAssembly.Module };

/** Loads the WebAssembly module. Call it before using the engine. */
export function startEngine(): void {
  shared.compiledEngine ??= new WebAssembly.Module(readFileSync('www/pkg/raft_wasm_bg.wasm'));
  wasm.initSync({ module: shared.compiledEngine });
}

export const ENGINE: Engine = {
  open: (text) => wasm.Session.open(text),
  readLink: wasm.readLink,
  linkOf: wasm.linkOf,
  compareReads: (text) => wasm.ReadModes.open(text),
  freshSeed: wasm.freshSeed,
  version: wasm.version,
  decodeFile: (bytes) => wasm.decodeFile(new Uint8Array(bytes)),
  formatScenario: wasm.formatScenario,
};

/** The settings of a scenario at a time, as the engine gives them. */
export function settingsOf(text: string, atUs = 0): Settings {
  const session = ENGINE.open(text);
  while (session.playTo(atUs, 100) < atUs) {}
  return session.frame(1, 0).settings;
}

export const presetContext = (session: wasm.Session): PresetContext => ({
  frame: session.frame(1, 0),
  scenario: session.scenario(),
  procedures: () => session.procedures(),
});

/** Commands for any cluster, as the engine parses them. */
export const commandsOf = (lines: string): readonly Command[] =>
  wasm.parseCommands('raft 1\nservers 101\nclients 9', lines);

/** The action with which the page gives these commands. */
export const given = (lines: string): AppAction => ({ type: 'commandGiven', commands: commandsOf(lines) });

/** Commands as in a scenario, one a line. */
export const linesOf = (commands: readonly Command[] | null): string | null =>
  commands?.map(wasm.commandText).join('\n') ?? null;
