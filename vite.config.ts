/// <reference types="vitest/config" />
import { defineConfig, type UserConfig } from 'vite';
import {
  compileAhead,
  embedChunks,
  inlineRuntime,
  listStageChunks,
  pageChunks,
  referToElement,
} from './scripts/site/chunks.ts';
import { firstPicture } from './scripts/site/first-picture.ts';
import { thirdPartyNotices } from './scripts/site/notices.mjs';
import { projectAddress } from './scripts/site/project-address.mjs';
import { topicLists } from './scripts/site/topic-lists.mjs';
import {
  barePresets,
  compressedEngine,
  engineFile,
  framePage,
  inlineEngine,
  linkPreview,
  npmPackage,
  plainImports,
  preloadEngine,
  referToLateModules,
  singleFilePage,
  siteBar,
  withoutCharts,
  withoutPrograms,
  withoutRetelling,
} from './scripts/site/vite-plugins.ts';

const common: UserConfig = {
  base: './', // the page works in any folder of any host
  publicDir: false,
};
const target: UserConfig['build'] = {
  target: 'es2022',
  chunkSizeWarningLimit: Number.POSITIVE_INFINITY, // downloads.spec.ts limits the published build
  cssTarget: ['chrome123', 'firefox121', 'safari17.5'], // they know `light-dark` and nested rules
};

const checks = {
  bundlerTimings: false, // drawing the first picture or compressing the engine is a large part of a short build
  ineffectiveDynamicImport: false, // scripts/site/chunks.ts puts some into their importer's chunk on purpose
};

/** Features of CSS by their numbers in Lightning CSS. */
const [NESTED_RULES, LIGHT_DARK] = [1, 1 << 20];

/** The form in which www/embed/headless/styles.ts reads style sheets. */
const headlessCss: UserConfig['css'] = {
  transformer: 'lightningcss',
  lightningcss: { include: NESTED_RULES, exclude: LIGHT_DARK },
};

const page: UserConfig = {
  ...common,
  plugins: [
    compressedEngine,
    preloadEngine,
    siteBar,
    firstPicture(),
    linkPreview,
    framePage,
    listStageChunks,
    inlineRuntime,
    compileAhead,
  ],
  build: {
    ...target,
    modulePreload: { polyfill: false }, // all supported browsers preload modules
    rolldownOptions: {
      checks,
      // The main script names over a hundred files, and hexadecimal hashes compress better.
      output: { codeSplitting: pageChunks(), hashCharacters: 'hex' },
    },
  },
};

/** The page for `npm start` and `npm test`. Of all WebAssembly modules, bundling it needs only the engine. */
const draft: UserConfig = {
  ...page,
  plugins: [page.plugins, referToLateModules()],
  worker: { format: 'es', plugins: () => [referToLateModules()] },
};

const published: UserConfig = {
  define: {
    PUBLISHED_AT: JSON.stringify(projectAddress()?.homepage ?? ''), // the element links to the playground
    'define.amd': 'false', // removes the AMD wrapper of xz-decompress, whose Node import Next.js would try to resolve
  },
};

/** The element for other websites. The engine and the parts that load on demand are separate files next to it. */
const embed: UserConfig = {
  ...common,
  ...published,
  plugins: [
    compressedEngine,
    inlineEngine,
    engineFile,
    plainImports,
    npmPackage,
    inlineRuntime,
    compileAhead,
  ],
  build: {
    ...target,
    rolldownOptions: {
      input: { main: 'www/embed/main.ts', first: 'www/embed/preload.ts', xz: 'www/base/engine/xz.ts' },
      checks,
      preserveEntrySignatures: 'allow-extension',
      output: {
        entryFileNames: ({ name }) => (name === 'main' ? 'raft-playground.js' : 'assets/[name]-[hash].js'),
        codeSplitting: embedChunks(),
      },
    },
  },
};

/** The same element as one file. */
const whole: UserConfig = {
  ...common,
  ...published,
  plugins: [withoutCharts, withoutPrograms, compressedEngine, inlineEngine],
  build: {
    ...target,
    emptyOutDir: false,
    rolldownOptions: {
      input: 'www/embed/main.ts',
      output: { codeSplitting: false, entryFileNames: 'raft-playground.whole.js' },
    },
  },
};

/** The script that turns code blocks into figures. It is no module, so that any `script` tag can load it. */
const markdown: UserConfig = {
  ...common,
  plugins: [plainImports, referToElement],
  build: {
    ...target,
    emptyOutDir: false,
    rolldownOptions: {
      input: 'www/embed/markdown.ts',
      makeAbsoluteExternalsRelative: false,
      transform: { define: { 'import.meta': '{}' } }, // Vite passes it to its helper for imports, which is left out
      output: { format: 'iife', entryFileNames: 'markdown.js' },
    },
  },
};

/** The page as one file. */
const single: UserConfig = {
  ...common,
  plugins: [withoutCharts, withoutPrograms, withoutRetelling, compressedEngine, inlineEngine, singleFilePage],
  build: {
    ...target,
    emptyOutDir: false,
    rolldownOptions: { input: 'www/embed/alone.ts', output: { codeSplitting: false } },
  },
};

/**
 * The script with which `raft` draws pictures and traces. It is in the repository, so that the command line can be built without Node:
 * `npm run generate` keeps it up to date. Names and lines stay as they are, which keeps its changes small.
 */
const pictures: UserConfig = {
  ...common,
  plugins: [plainImports],
  resolve: {
    conditions: ['node'], // this version of lit-html needs no browser
    alias: [
      { find: /\/engine\/engine\.ts$/, replacement: '/../embed/headless/engine.ts' },
      { find: /\/engine\/lazy\.ts$/, replacement: '/../embed/headless/lazy.ts' },
    ],
  },
  css: headlessCss,
  build: {
    ...target,
    minify: false,
    rolldownOptions: {
      input: 'www/command-line.ts',
      transform: { define: { 'import.meta': '{}' } },
      preserveEntrySignatures: 'strict',
      output: {
        codeSplitting: false,
        format: 'iife',
        name: 'pictures',
        banner: '// Generated by scripts/test/picture-script.test.mjs. Do not edit.',
      },
    },
  },
};

/**
 * A script that runs in QuickJS: the `reader` of programs with its parser, or their `host`. They are in the repository for the same reason, and
 * `npm run generate` keeps them up to date.
 */
const inQuickjs = (name: 'reader' | 'host'): UserConfig => ({
  ...common,
  build: {
    ...target,
    rolldownOptions: {
      input: `crates/raft-program/src/js/${name}/main.js`,
      optimization: { inlineConst: { mode: 'all' } },
      output: { format: 'iife', strict: true, topLevelVar: true },
    },
  },
});

/** A module that draws first pictures without a browser, while a page is built. */
const drawingAhead = (name: string): UserConfig => ({
  ...common,
  resolve: { conditions: ['node'] },
  plugins: [inlineEngine, plainImports],
  build: {
    ...target,
    emptyOutDir: false,
    rolldownOptions: {
      input: `www/embed/ahead/${name}.ts`,
      external: /^node:/,
      preserveEntrySignatures: 'strict',
      output: { codeSplitting: false, entryFileNames: '[name].js' },
    },
  },
});

/** For modules that draw no charts or programs. `npm start` can bundle them before the other WebAssembly modules exist. */
const engineOnly = [withoutCharts, withoutPrograms, inlineEngine, plainImports];

/** The script that shows or removes the first picture of the page. */
const reveal: UserConfig = {
  ...common,
  build: { ...target, rolldownOptions: { input: 'www/embed/ahead/reveal.ts', output: { format: 'iife' } } },
};

/** Adds third-party licence notices to a build that is published. */
function withNotices(config: UserConfig): UserConfig {
  const notices = thirdPartyNotices();
  return { ...config, plugins: [config.plugins, notices], worker: { plugins: () => [notices] } };
}

/** The builds by Vite's `--mode`. scripts/tasks/build.mjs says where each is written. */
const BUILDS: Readonly<Record<string, UserConfig>> = {
  draft,
  production: withNotices(page),
  embed: withNotices(embed),
  whole: withNotices(whole),
  markdown,
  single,
  pictures,
  reveal,
  answers: { ...drawingAhead('answer'), css: headlessCss, plugins: engineOnly },
  reader: inQuickjs('reader'),
  host: inQuickjs('host'),
  story: { ...drawingAhead('story'), plugins: engineOnly },
  ahead: withNotices(drawingAhead('first-picture')),
  remark: withNotices({ ...drawingAhead('remark'), ...published, css: headlessCss, plugins: engineOnly }),
};

export default defineConfig(({ mode }) => ({
  ...(BUILDS[mode] ?? page),
  plugins: [(BUILDS[mode] ?? page).plugins, topicLists, barePresets],
  optimizeDeps: { entries: ['index.html'] }, // not the examples, nor a website that another command is writing
  server: {
    host: '127.0.0.1',
    watch: { ignored: ['**/target/**', '**/crates/**', '**/dist/**', '**/xtask/**', '**/test-results/**'] },
  },
  test: {
    include: ['www/test/unit/**/*.test.ts', 'scripts/test/**/*.test.mjs'],
    maxWorkers: '100%', // by default, one core stays idle
    isolate: false, // www/test/setup.ts separates the files at less cost
    testTimeout: 180_000, // a busy machine is slow
    hookTimeout: 180_000,
    setupFiles: ['www/test/setup.ts'],
    execArgv: [
      // Frames are short-lived garbage, which a larger young generation collects less often.
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
    ],
  },
}));
