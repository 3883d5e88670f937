// Earlier builds of the page stay available under `releases/`, next to the current one (scripts/lib/releases.mjs). One release can have
// several builds whose runs differ.

import type { Engine } from '../../engine/engine.ts';
import { fingerprintOf } from '../../scenario/links.ts';

/** The bindings of the engine of a build. The host keeps them where there is a choice. */
interface EarlierEngine {
  default(options: { module_or_path: string }): Promise<unknown>;
  readonly Session: Pick<Engine, 'open'>;
}

/**
 * The address of a link in the build of its release that gives the link's fingerprint. If none does, a build whose fingerprint is not known.
 * `undefined` if this host keeps no such build.
 */
export async function originalRun(
  release: string,
  link: string,
  text: string | undefined,
  is: string,
): Promise<string | undefined> {
  let untried: string | undefined;
  const builds = await buildsOf(release);
  for (const folder of builds) {
    const found = text && builds.length > 1 ? await fingerprintIn(folder, text) : null;
    if (found?.startsWith(is)) return folder + link;
    if (found === null) untried ??= folder + link;
  }
  return untried;
}

/** The folders of the builds of a release, the newest first. */
async function buildsOf(release: string): Promise<readonly string[]> {
  const releases = new URL('releases/', document.baseURI);
  try {
    const answer = await fetch(new URL('versions.txt', releases)); // every build has this list
    const kept = answer.ok ? (await answer.text()).split('\n') : [];
    return kept
      .filter((name) => /^\d+\.\d+\.\d+(?=$|-\w+$)/.exec(name)?.[0] === release)
      .map((name) => `${releases}${name}/`);
  } catch {
    return []; // offline
  }
}

/** `null` if the run is too long, or if the engine alone cannot run it, because it has a program. */
async function fingerprintIn(folder: string, text: string): Promise<string | null> {
  try {
    const engine: EarlierEngine = await import(/* @vite-ignore */ `${folder}engine/raft_wasm.js`);
    await engine.default({ module_or_path: `${folder}engine/raft_wasm_bg.wasm` });
    return await fingerprintOf(engine.Session, text);
  } catch {
    return null;
  }
}
