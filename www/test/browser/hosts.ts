// Serves pages with embedded elements: www/test/embeds from one origin, the built files from another.

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { kept } from './caching.mjs';

const EXAMPLES = 'www/test/embeds';

interface Hosts {
  readonly blog: string;
  readonly empty: string;
  /** The playground whose files these pages load. */
  readonly home: string;
  /** Publishes a plain post with this HTML, and returns its address. */
  post(html: string): string;
  close(): void;
}

/** This server lasts as long as the worker, because the browser could not use its cache for another port. */
let builtFiles: ReturnType<typeof serve> | undefined;

/** Returns the addresses of the example page and of an empty page that only loads the script, under a strict policy. */
export async function hosts(): Promise<Hosts> {
  builtFiles ??= serve(SITE, '0', (path) => ({ 'Access-Control-Allow-Origin': '*', ...kept(path) }));
  const own = await builtFiles;
  const folder = mkdtempSync(join(tmpdir(), 'embed-'));
  for (const file of [
    ...readdirSync(EXAMPLES).map((name) => join(EXAMPLES, name)),
    'examples/embed/height.js',
  ]) {
    const text = readFileSync(file, 'utf8');
    writeFileSync(join(folder, basename(file)), text.replaceAll('https://playground.example/', own.address));
  }
  const policy = `default-src 'none'; script-src ${own.address} 'wasm-unsafe-eval'; connect-src ${own.address}; img-src data:`;
  const script = `<meta http-equiv="Content-Security-Policy" content="${policy}">
    <script type="module" src="${own.address}embed/raft-playground.js"></script>`;
  writeFileSync(
    join(folder, 'empty.html'),
    `<!doctype html><title>Empty</title><link rel="icon" href="data:,">${script}`,
  );
  const other = await serve(folder, '0');
  return {
    blog: `${other.address}blog.html`,
    empty: `${other.address}empty.html`,
    home: own.address,
    post(html) {
      const head = '<!doctype html><meta charset="utf-8"><title>Post</title><link rel="icon" href="data:,">';
      writeFileSync(join(folder, 'post.html'), `${head}<body style="margin:20px">${html}<p>The end.</p>`);
      return `${other.address}post.html`;
    },
    close: other.close,
  };
}
