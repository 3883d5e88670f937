// Vite plugins for what Vite does not do by itself.

import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { PUBLISHED } from '../tasks/builds.mjs';
import { lateModules } from '../tasks/late-modules.mjs';
import { bar } from './bar.mjs';
import { elementsManifest } from './elements-manifest.ts';
import { GENERAL_PREVIEW, withPreview } from './html.mjs';
import { bundleNotices, noticesText } from './notices.mjs';
import { projectAddress } from './project-address.mjs';

/**
 * Lets the browser fetch the engine together with the scripts, not only after the first script asks for it. Vite preloads scripts and
 * styles by itself, but no other files. The search for runs that do harm loads on demand.
 */
export const preloadEngine: Plugin = {
  name: 'preload-engine',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (_, { bundle = {} }) =>
      Object.keys(bundle)
        .filter((name) => /\braft_wasm_bg\b.*\.(wasm|bin)$/.test(name))
        .map((name) => ({
          tag: 'link',
          injectTo: 'head-prepend',
          attrs: {
            rel: 'preload',
            as: 'fetch',
            crossorigin: true,
            href: `./${name}`,
          },
        })),
  },
};

/** Gives the published build the engine that `xtask` has compressed with xz. That takes too long for the draft. */
export const compressedEngine: Plugin = {
  name: 'compressed-engine',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\braft_wasm_bg\.wasm\?url$/ },
    handler(id, importer) {
      const isPublished = this.environment.config.build.outDir.split('/')[0] === PUBLISHED.folder;
      return isPublished ? this.resolve(id.replace('?url', '.bin?url'), importer) : null;
    },
  },
};

/** Adds the compressed engine as a file too, which markdown.js can stream. */
export const engineFile: Plugin = {
  name: 'engine-file',
  generateBundle() {
    const id = [...this.getModuleIds()].find((one) => one.endsWith('.wasm.bin?url'));
    if (id)
      this.emitFile({ type: 'asset', name: 'engine.bin', source: readFileSync(id.replace('?url', '')) });
  },
};

const PLACE_OF_BAR = /<!-- bar -->/;

/** Puts the bar of the website above the playground. */
export const siteBar: Plugin = {
  name: 'site-bar',
  transformIndexHtml: (html) => html.replace(PLACE_OF_BAR, bar('./').replace('site-bar', '$& unconfirmed')),
};

/** Adds what chats show next to a link to the playground. */
export const linkPreview: Plugin = {
  name: 'link-preview',
  apply: 'build',
  transformIndexHtml: (html) =>
    withPreview(html, { path: '', ...GENERAL_PREVIEW }, projectAddress()?.homepage),
};

/** Adds the page for iframes. It has no first picture, which a reader without scripts would take for the author's figure. */
export const framePage: Plugin = {
  name: 'frame-page',
  generateBundle: {
    order: 'post',
    handler(_, { 'index.html': page }) {
      if (page?.type !== 'asset') this.error('The build has no page.');
      const source = String(page.source)
        .replace('<title>', '<meta name="robots" content="noindex" />\n    $&')
        .replace(/<(link|script) [^>]*assets\/reveal-.*/g, '')
        .replace(/<header [^>]*class="site-bar.*?<\/header>/s, '')
        .replace(
          /(<raft-playground [^>]*>).*(<\/raft-playground>)/s,
          '$1$2\n    <noscript><p class="load-failure">This simulation needs JavaScript.</p></noscript>',
        );
      this.emitFile({ type: 'asset', fileName: 'frame.html', source });
    },
  },
};

/**
 * Puts the engine into the script, compressed, so that the script works without other files. Vite's `assetsInlineLimit` would not compress
 * it: each script would transfer 120 kB more.
 */
export const inlineEngine: Plugin = {
  name: 'inline-engine',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /\.wasm(\.bin)?\?url$/ },
    handler(id) {
      const isEngine = id.includes('raft_wasm_bg');
      const file = readFileSync(id.replace('?url', ''));
      const [type, packed] = id.endsWith('.bin?url')
        ? ['x-xz', file]
        : ['gzip', gzipSync(file, { level: 9 })];
      const code = `export default "data:application/${type};base64,${packed.toString('base64')}"`;
      // embed/main.ts imports the engine only to download it.
      return { code, moduleSideEffects: isEngine && 'no-treeshake' };
    },
  },
};

/** Makes the scripts refer to the modules that do not exist yet (late-modules.mjs), and not bundle them. */
export function referToLateModules(): Plugin {
  const modules = lateModules();
  const nameOf = (id: string) => modules.find(({ file }) => id.includes(file.replace('www', '')))?.name;
  return {
    name: 'refer-to-late-modules',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/pkg\// },
      handler(id) {
        const name = nameOf(id);
        if (name === undefined) return null;
        return id.endsWith('?url') ? `\0late:${name}` : { id: `./${name}`, external: true };
      },
    },
    load: {
      filter: { id: /^\0late:/ },
      handler: (id) => `export default import.meta.resolve('./${id.replace('\0late:', '')}')`,
    },
  };
}

/** Leaves out what runs the programs of readers. It would double the size of a build that is one file. */
export const withoutPrograms: Plugin = {
  name: 'without-programs',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /\bquickjs\.wasm\?url$/ },
    handler: () => '\0quickjs.wasm?url', // the file need not exist
  },
  load: {
    filter: { id: /\bquickjs\.wasm\?url$|\bgenerated\/program-\w+\.js\?raw$/ },
    handler: () => 'export default ""',
  },
};

/** Leaves out the charts of figures. Their WebAssembly module would add a third to a build that is one file. */
export const withoutCharts: Plugin = {
  name: 'without-charts',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /\bpictures\/chart-experiment\.ts$/ },
    handler: () =>
      'export function loadChart() { throw new Error("A chart needs raft-playground.js and its assets directory."); }',
  },
};

/** Leaves out the retelling of runs, which needs the same module as the charts. */
export const withoutRetelling: Plugin = {
  name: 'without-retelling',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /\beditor\/retell\.ts$/ },
    handler: () =>
      'export const retell = async () => ({ type: "timed", reason: "The playground as one file cannot retell it as steps." });',
  },
};

/** Leaves out Vite's code that loads several files at once, because other bundlers cannot follow it. */
export const plainImports: Plugin = {
  name: 'plain-imports',
  apply: 'build',
  transform: {
    filter: { id: /vite\/preload-helper\.js$/ },
    handler: () => ({
      code: `export const __vitePreload = (load) => load();
        export const __vitePreloadThunk = async (load) => (await load())();`,
      map: null,
    }),
  },
};

/** Puts the page and its only script into one HTML file, which opens without a server. */
export const singleFilePage: Plugin = {
  name: 'single-file-page',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const [script, ...others] = Object.values(bundle);
      if (script?.type !== 'chunk' || others.length > 0) this.error('The page needs more than one file.');
      const style = readFileSync('www/base/style/page.css', 'utf8');
      const page = readFileSync('index.html', 'utf8')
        .replace(/<link rel="stylesheet".*>/, () => `<style>${style}</style>`)
        .replace(PLACE_OF_BAR, '')
        .replace(/ home="\S+"/, '') // the other pages are other files
        .replace(
          /<script .*<\/script>/,
          // `</script` within the code would end the script.
          () => `<script type="module">${script.code.replaceAll('</script', '<\\/script')}</script>`,
        );
      delete bundle[script.fileName];
      const licences = `${readFileSync('LICENSE-MIT', 'utf8')}\n${noticesText(bundleNotices(this.getModuleIds()))}`;
      const source = `${page}<!--\n${licences.replaceAll('-->', '-- >')}-->\n`;
      this.emitFile({ type: 'asset', fileName: 'raft-playground.html', source });
    },
  },
};

/** Makes the folder an npm package: adds `package.json`, the types, the manifest, the README and the licences. */
export const npmPackage: Plugin = {
  name: 'npm-package',
  generateBundle() {
    // npm can install the project itself from git, so its `package.json` has the metadata. Its paths begin one folder higher.
    const {
      private: _,
      engines,
      scripts,
      workspaces,
      devDependencies,
      ...project
    } = JSON.parse(readFileSync('package.json', 'utf8').replaceAll('dist/embed/', ''));
    const address = projectAddress();
    const metadata = {
      ...project,
      ...(address && { homepage: address.homepage }),
      ...(address?.repository && { repository: { type: 'git', url: `git+${address.repository}.git` } }),
    };
    const add = (fileName: string, source: string | Uint8Array) =>
      this.emitFile({ type: 'asset', fileName, source });
    const json = (content: object) => `${JSON.stringify(content, null, 2)}\n`;
    add('package.json', json(metadata));
    add(
      'custom-elements.json',
      json(elementsManifest(readFileSync('www/embed/raft-playground.d.ts', 'utf8'))),
    );
    const types = readdirSync('www/embed/types').map((name) => `types/${name}`);
    for (const name of ['README.md', 'raft-playground.d.ts', 'server.js', ...types])
      add(name, readFileSync(`www/embed/${name}`));
    for (const name of ['LICENSE-MIT', 'LICENSE-APACHE']) add(name, readFileSync(name));
  },
};

/** Imports a preset without its comments, which are most of its size: `scenarios/systems/etcd.raft?raw&bare`. */
export const barePresets: Plugin = {
  name: 'bare-presets',
  enforce: 'pre',
  load: {
    filter: { id: /\.raft\?(.*&)?bare\b/ },
    handler(id) {
      const [file = ''] = id.split('?');
      return `export default ${JSON.stringify(readFileSync(file, 'utf8').replace(/\s*#.*/g, ''))};`;
    },
  },
};
