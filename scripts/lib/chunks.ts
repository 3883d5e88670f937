// Decides which modules share a file. By default, each combination of dynamic imports gets one, and a figure would need dozens.

import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { LESSON_CHUNKS, STAGE_CHUNKS } from './service-worker.mjs';

const ENGINE = 'engine/wasm-url.ts';
const DECODER = 'engine/xz.ts';
const NARRATOR = 'explain/steps.ts';
const VIEW_DETAILS = 'state/view-details.ts';
const STAGE = ['panels/stage/stage.ts', 'pages/play/shortcuts.ts'];
/** The page loads these after its first picture. An embed has them at once, which saves a request. */
const DEFERRED = [
  'diagrams/cluster/gesture-effects.ts',
  'panels/unreadable.ts',
  'pages/play/event-actions.ts',
];
const AFTER_OPENING = [
  ...DEFERRED,
  'panels/stage/grid.ts',
  'panels/stage/tools.ts',
  'pages/play/figure-text.ts',
];
/** No figure needs these, whereas many need the narrator. */
const HISTORY_AND_STOPS = ['pages/play/history-parts.ts', 'state/stops/moment.ts'];
/** What every figure needs. */
const PLAIN_FIGURE = ['panels/figure/live.ts', 'pages/play/figure/controller.ts'];
const LAYERS = 'diagrams/appearance/extra-layers.ts';
/** The pictures that `show` chooses most often. */
const PICTURES = [
  'pictures/on-demand/roles.ts',
  'pictures/on-demand/sequence.ts',
  'pictures/on-demand/timeline.ts',
];
const BUTTONS = 'pages/play/figure/buttons.ts';
const PLAYABLE_BUTTONS = 'pages/play/figure/playable-buttons.ts';
const SLIDER = 'pages/play/figure/slider.ts';
const READOUTS = 'state/figure/readouts.ts';
const FIGURE = [...PLAIN_FIGURE, LAYERS, ...PICTURES, BUTTONS, READOUTS];
/** What fewer figures need. Most of it belongs to the drawer and the stage's panels too. */
const DIAGRAMS = ['pictures/on-demand/compare.ts', 'pictures/on-demand/space-time.ts'];
const EXTRAS = [SLIDER, ...DIAGRAMS];
const STORY = 'panels/figure/story.ts';
const PRESETS = 'scenario/system-presets.ts';
const CATALOG = 'scenario/catalog-files.ts';
/** What the stage loads as soon as the engine runs. */
const FIRST_CLICK = [
  'panels/stage/timeline.ts',
  'panels/flow/column.ts',
  'panels/analysis/analysis-view.ts',
  'state/analyst.ts',
  'panels/stage/stop-picture.ts',
  'panels/cards/cards.ts',
  'state/inspection.ts',
  'style/later-sheets.ts',
];
const PANELS = [
  'pages/play/play-controller.ts',
  'panels/stage/five-reads.ts',
  'panels/stage/timeouts.ts',
  'panels/drawer/drawer.ts',
];

/** Whether one of these files in `www/` needs the module, through static imports. */
type IsUsedBy = (...files: string[]) => boolean;

/** A first visit loads one script, which compresses better than many. The stage never waits for `figure`. */
export const pageChunks = (): Rolldown.CodeSplittingOptions =>
  chunks({
    first: (isUsedBy) => isUsedBy('../index.html', ENGINE, 'pages/play/places.ts', ...STAGE),
    narrator: (isUsedBy) => isUsedBy(NARRATOR, VIEW_DETAILS, ...AFTER_OPENING),
    shared: (isUsedBy) =>
      isUsedBy('embed/frame.ts') ||
      (isUsedBy(...FIGURE) && isUsedBy(...FIRST_CLICK, ...PANELS, ...EXTRAS, PRESETS)) ||
      (isUsedBy(...EXTRAS) && isUsedBy(...FIRST_CLICK, PRESETS)),
    figure: (isUsedBy) => isUsedBy(...FIGURE),
    extras: (isUsedBy) => isUsedBy(...EXTRAS),
    'catalog-files': (isUsedBy) => isUsedBy(CATALOG, PRESETS),
    story: (isUsedBy) => isUsedBy(STORY),
    history: (isUsedBy) => isUsedBy(...HISTORY_AND_STOPS),
  });

/**
 * Most embeds are figures, so their code comes with the element. It can run while the engine is still downloading. The entry stays apart,
 * because it finds the playground by its own URL.
 */
export const embedChunks = (): Rolldown.CodeSplittingOptions =>
  chunks({
    engine: (isUsedBy) => isUsedBy(ENGINE),
    xz: (isUsedBy) => isUsedBy(DECODER),
    first: (isUsedBy) =>
      isUsedBy('embed/preload.ts', VIEW_DETAILS, ...DEFERRED, ...PLAIN_FIGURE) ||
      (isUsedBy(...DIAGRAMS) && isUsedBy(...PICTURES, PRESETS)),
    // The controls are small, and never load without the narrator. Readouts mostly come with them. The few modules that the stage shares
    // with a story or a diagram are here too, so that none of them loads the others.
    narrator: (isUsedBy) =>
      isUsedBy(NARRATOR, BUTTONS, SLIDER, READOUTS) || (isUsedBy(...STAGE) && isUsedBy(STORY, ...DIAGRAMS)),
    // The other pictures import the narrator. A cluster with a layer needs neither.
    layers: (isUsedBy) => isUsedBy(LAYERS),
    pictures: (isUsedBy) => isUsedBy(...PICTURES),
    extras: (isUsedBy) => isUsedBy(...EXTRAS),
    presets: (isUsedBy) => isUsedBy(PRESETS),
    // A playable figure gives the commands of the stage, and needs nothing else of it.
    commands: (isUsedBy) => isUsedBy(PLAYABLE_BUTTONS) && isUsedBy(...STAGE),
    stage: (isUsedBy) => isUsedBy(...STAGE),
    story: (isUsedBy) => isUsedBy(STORY),
  });

/** A module goes into the first chunk whose rule accepts it. The bundler places the others. */
function chunks(rules: Record<string, (isUsedBy: IsUsedBy) => boolean>): Rolldown.CodeSplittingOptions {
  const imports = new Map<string, Set<string>>();
  function name(id: string, graph: Rolldown.ChunkingContext): string | undefined {
    const isUsedBy: IsUsedBy = (...files) =>
      files.some((file) => {
        if (!imports.has(file)) imports.set(file, importsOf(file, graph));
        return imports.get(file)?.has(id);
      });
    return Object.keys(rules).find((chunk) => rules[chunk]?.(isUsedBy));
  }
  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'chunks' }] };
}

function importsOf(file: string, graph: Rolldown.ChunkingContext): Set<string> {
  const ids = new Set([resolve('www', file)]);
  for (const id of ids) {
    const module = graph.getModuleInfo(id);
    if (!module && ids.size === 1)
      throw new Error(`chunks.ts names www/${file}, which is not in the bundle.`);
    for (const imported of module?.importedIds ?? []) ids.add(imported);
  }
  return ids;
}

/** The files and directories that the stage loads for its controls, cards and dialogs, or when it is idle. */
const OFFLINE_STAGE = [
  ...FIRST_CLICK,
  ...PANELS,
  ...HISTORY_AND_STOPS,
  'panels/change-name.ts',
  CATALOG,
  'panels/stage/',
  'panels/overlays.ts',
  'panels/share/case.ts',
  'pages/play/damaged-moves.ts',
  'panels/share/stage-image.ts',
  'panels/share/figure-snippet.ts',
  'panels/share/stage-answer.ts',
  'pictures/analysis/answer.ts',
  'pictures/on-demand/analysis.ts',
  'pictures/on-demand/flow.ts',
  'pictures/on-demand/moves.ts',
  'panels/flow/rule-popover.ts',
  'panels/reads.ts',
  'pages/play/read-comparison.ts',
  'pages/play/replays.ts',
  'pages/play/move-by-move.ts',
  'pages/play/puzzle/',
  'pages/puzzles/',
  'panels/puzzle/',
  'panels/share/puzzle.ts',
  'state/move-narration.ts',
  'panels/controls/groups.ts',
  'panels/more/more.ts',
  'panels/lessons/lessons.ts',
  'shell/language-switch.ts',
  'shell/evening-progress.ts',
  'state/your-run.ts',
  'moves/run-title.ts',
  NARRATOR,
  'explain/events.ts',
  'diagrams/appearance/build.ts',
  'diagrams/annotations/annotator.ts',
];

/** What the first lesson waits for before its first screen. */
const LESSON = [
  '../lessons/01-consensus/',
  'pages/lessons/controller.ts',
  'panels/lessons/lessons.ts',
  NARRATOR,
  ...HISTORY_AND_STOPS,
];

/** Tells the service worker which scripts to store for those who open the stage, and *Learn* which ones to fetch ahead. */
export const listStageChunks: Plugin = {
  name: 'list-stage-chunks',
  generateBundle(_, bundle) {
    const all = Object.values(bundle).filter((file) => file.type === 'chunk');
    for (const [list, sources] of Object.entries({
      [STAGE_CHUNKS]: OFFLINE_STAGE,
      [LESSON_CHUNKS]: LESSON,
    })) {
      const names = new Set<string>();
      for (const source of sources) {
        const found = all.filter(({ facadeModuleId, moduleIds }) =>
          [facadeModuleId, ...moduleIds].some((id) => id?.startsWith(join(resolve('www'), source))),
        );
        if (found.length === 0) this.error(`chunks.ts names www/${source}, which is not in the bundle.`);
        for (const { fileName } of found) names.add(fileName);
      }
      for (const name of names)
        for (const imported of all.find(({ fileName }) => fileName === name)?.imports ?? [])
          names.add(imported);
      this.emitFile({ type: 'asset', fileName: list, source: JSON.stringify([...names]) });
    }
  },
};

/**
 * Rolldown keeps its 200 bytes of helper functions in a file of their own, whatever the groups say. They have no state, so each chunk
 * can have a copy, which saves that request.
 */
export const inlineRuntime: Plugin = {
  name: 'inline-runtime',
  apply: 'build',
  config: () => ({
    build: {
      modulePreload: {
        // `import()` fetches its own file, and the importer is there already. Listing either would only make the script larger.
        // Sorted lists compress better.
        resolveDependencies: (imported, files, { hostId }) =>
          files
            .filter((file) => !file.includes('rolldown-runtime') && file !== imported && file !== hostId)
            .sort(),
      },
    },
  }),
  renderChunk(code, _chunk, _options, { chunks }) {
    const [statement, imported] = /^import \{(.*)\} from ".*\/rolldown-runtime-.*";$/m.exec(code) ?? [];
    const runtime = Object.values(chunks).find(({ name }) => name === 'rolldown-runtime');
    if (!statement || !imported || !runtime) return null;
    const helpers = Object.values(runtime.modules)[0]?.code;
    const names = imported.replace(/\w+ as /g, '');
    return code.replace(statement, () => `const {${names}} = (() => {${helpers}\nreturn {${names}};})();`);
  },
};

/**
 * Lets V8 compile the main script in the background while the engine downloads. Otherwise the first drawing stops to compile each
 * function. The hint counts only at the top of the file, where Vite also adds code, so it cannot be a banner.
 */
export const compileAhead: Plugin = {
  name: 'compile-ahead',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && (file.name === 'first' || file.name === 'index'))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
};

/** Points the imports of markdown.js at the element's files, which are already in the same folder. Other bundlers can follow them. */
export const referToElement: Plugin = {
  name: 'refer-to-element',
  enforce: 'pre',
  config({ build }) {
    const file = readdirSync(`${build?.outDir}/assets`).find((name) => name.endsWith('.bin'));
    return { define: { ENGINE_FILE: JSON.stringify(file ? `assets/${file}` : '') } };
  },
  resolveId(source) {
    if (source === './main.ts') return { id: './raft-playground.js', external: true };
    const chunk = { './preload.ts': 'first', [`../${DECODER}`]: 'xz', [`../${ENGINE}`]: 'engine' }[source];
    if (chunk === undefined) return null;
    const assets = readdirSync(`${this.environment.config.build.outDir}/assets`);
    const file = assets.find((name) => name.startsWith(`${chunk}-`) && name.endsWith('.js'));
    if (file === undefined) this.error(`The element has no chunk “${chunk}”.`);
    return { id: `./assets/${file}`, external: true };
  },
};
