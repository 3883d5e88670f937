// Decides which modules share a file. By default, each combination of dynamic imports gets one, and a figure would need dozens.

import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { LESSON_CHUNKS, STAGE_CHUNKS } from './service-worker.mjs';

const ENGINE = 'base/engine/wasm-url.ts';
const DECODER = 'base/engine/xz.ts';
const NARRATOR = 'run/explain/steps.ts';
const VIEW_DETAILS = 'stage/state/view-details.ts';
const STAGE = ['stage/panels/stage/stage.ts', 'app/shortcuts.ts'];
/** The page loads these after its first picture. An embed has them at once, which saves a request. */
const DEFERRED = [
  'diagrams/cluster/gesture-effects.ts',
  'stage/panels/unreadable.ts',
  'stage/controller/event-actions.ts',
];
const AFTER_OPENING = [...DEFERRED, 'stage/panels/stage/tools.ts', 'app/figure-text.ts'];
/** No figure needs these, whereas many need the narrator. */
const HISTORY_AND_STOPS = ['stage/controller/history-parts.ts', 'stage/state/stops/moment.ts'];
/** What every figure needs. */
const PLAIN_FIGURE = ['app/figure.ts'];
const LAYERS = 'diagrams/appearance/extra-layers.ts';
/** The pictures that `show` chooses most often. */
const PICTURES = [
  'features/figures/pictures/on-demand/roles.ts',
  'features/figures/pictures/on-demand/sequence.ts',
  'features/figures/pictures/on-demand/timeline.ts',
];
const BUTTONS = 'features/figures/controller/buttons.ts';
const PLAYABLE_BUTTONS = 'features/figures/controller/playable-buttons.ts';
const SLIDER = 'features/figures/controller/slider.ts';
const READOUTS = 'features/figures/state/readouts.ts';
const FIGURE = [...PLAIN_FIGURE, LAYERS, ...PICTURES, BUTTONS, READOUTS];
/** What fewer figures need. Most of it belongs to the drawer and the stage's panels too. */
const DIAGRAMS = [
  'features/figures/pictures/on-demand/compare.ts',
  'features/figures/pictures/on-demand/space-time.ts',
];
const EXTRAS = [SLIDER, ...DIAGRAMS];
const STORY = 'features/figures/view/story.ts';
const PRESETS = 'run/scenario/system-presets.ts';
const CATALOG = 'run/scenario/catalog-files.ts';
/** What the stage loads as soon as the engine runs. */
const FIRST_CLICK = [
  'stage/panels/stage/timeline.ts',
  'stage/panels/flow/column.ts',
  'stage/panels/analysis/analysis-view.ts',
  'stage/state/analyst.ts',
  'stage/panels/stage/stop-picture.ts',
  'stage/panels/cards/cards.ts',
  'stage/state/inspection.ts',
  'stage/style/later-sheets.ts',
];
const PANELS = [
  'features/reads/reads-controller.ts',
  'stage/controller/timeouts-controller.ts',
  'features/reads/five-reads.ts',
  'stage/panels/stage/timeouts.ts',
  'stage/panels/drawer/drawer.ts',
];

/** Whether one of these files in `www/` needs the module, through static imports. */
type IsUsedBy = (...files: string[]) => boolean;

/** A first visit loads one script, which compresses better than many. The stage never waits for `figure`. */
export const pageChunks = (): Rolldown.CodeSplittingOptions =>
  chunks({
    first: (isUsedBy) => isUsedBy('../index.html', ENGINE, 'app/places.ts', ...STAGE),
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
  'stage/panels/change-name.ts',
  CATALOG,
  'stage/panels/stage/',
  'features/figures/pictures/on-stage.ts',
  'app/overlays.ts',
  'features/share/case.ts',
  'stage/controller/damaged-moves.ts',
  'features/share/stage-image.ts',
  'features/share/figure-snippet.ts',
  'features/share/stage-answer.ts',
  'features/figures/pictures/analysis/answer.ts',
  'features/figures/pictures/on-demand/analysis.ts',
  'features/figures/pictures/on-demand/flow.ts',
  'features/figures/pictures/on-demand/moves.ts',
  'stage/panels/flow/rule-popover.ts',
  'features/reads/latencies.ts',
  'features/reads/comparison.ts',
  'features/regions/views.ts',
  'features/placement/views.ts',
  'features/figures/pictures/on-demand/placement.ts',
  'stage/controller/replays.ts',
  'stage/controller/move-by-move.ts',
  'features/puzzles/controller/',
  'features/puzzles/page/',
  'features/puzzles/view/',
  'features/puzzles/share.ts',
  'stage/state/move-narration.ts',
  'stage/panels/controls/groups.ts',
  'stage/panels/more/more.ts',
  'features/lessons/view/lessons.ts',
  'stage/shell/language-switch.ts',
  'app/evening/progress.ts',
  'stage/state/your-run.ts',
  'stage/moves/run-title.ts',
  NARRATOR,
  'run/explain/events.ts',
  'diagrams/appearance/build.ts',
  'diagrams/annotations/annotator.ts',
];

/** What the first lesson waits for before its first screen. */
const LESSON = [
  '../lessons/01-consensus/',
  'features/lessons/controller/controller.ts',
  'features/lessons/view/lessons.ts',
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
