// Loads WebAssembly modules. Those that load on demand are fetched and compiled once, and all workers share them.

import { Lazy } from './lazy.ts';

/** Fetches a module. The draft of the page replaces this function, because its modules may not be built yet. */
export const modules = { fetch: (address: string): Promise<Response> => fetch(address) };

/** Fetches a module. The error names the file, because a host may refuse only some types of files. */
export async function fetchModule(address: string): Promise<Response> {
  const failure = `${address.split('/').at(-1)} could not be loaded`;
  const response = await modules.fetch(address).catch((cause) => {
    throw new Error(`${failure}. Are you offline?`, { cause });
  });
  if (!response.ok) throw new Error(`${failure}: status ${response.status}.`);
  // Some hosts answer a missing file with their home page.
  if (response.headers.get('Content-Type')?.startsWith('text/html'))
    throw new Error(`${failure}: status ${response.status}, but the server sent a web page.`);
  return response;
}

const compiling = new Map<string, Lazy<WebAssembly.Module>>();

/** The compiled module at this address. */
export function compiled(address: string): Promise<WebAssembly.Module> {
  const module = compiling.get(address) ?? new Lazy(() => compile(address));
  compiling.set(address, module);
  return module.load();
}

async function compile(address: string): Promise<WebAssembly.Module> {
  const response = address.startsWith('data:') ? unpacked(address) : await fetchModule(address);
  return WebAssembly.compile(await response.arrayBuffer());
}

/**
 * The module in a build whose script contains it (`inlineEngine` in scripts/site/vite-plugins.ts). It is not fetched, because the
 * `connect-src` of another page may forbid `data:` addresses.
 */
export function unpacked(address: string): Response {
  const module = inlined(address).pipeThrough(new DecompressionStream('gzip'));
  return new Response(module, { headers: { 'Content-Type': 'application/wasm' } });
}

/** The bytes of a `data:` URL. */
export function inlined(address: string): ReadableStream<Uint8Array<ArrayBuffer>> {
  const characters = atob(address.slice(address.indexOf(',') + 1));
  // `Uint8Array.from` is many times slower.
  const packed = new Uint8Array(characters.length);
  for (let i = 0; i < packed.length; i++) packed[i] = characters.charCodeAt(i);
  return new Blob([packed]).stream();
}
