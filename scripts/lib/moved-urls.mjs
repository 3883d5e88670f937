// @ts-check
// Published URLs of the manual and the article whose text has moved. Other websites still link to them.

/** Pages that have become a section of another page. That page also has their anchors. */
export const MOVED = {
  'docs/layers.html': 'embedding.html#pictures',
  'docs/sections.html': 'contributing.html#citations',
};

/** @type {(path: string) => boolean} */
export const onlyForwards = (path) => path in MOVED || path.startsWith('start/scenarios/broken/');

/**
 * For each Markdown file, today's anchors and the former ones that lead to them.
 *
 * @type {Record<string, Record<string, string[]>>}
 */
const FORMER_ANCHORS = {
  'questions/indexes.md': {
    'why-do-servers-report-different-indexes-or-an-index-that-is-stuck': [
      'why-do-servers-report-different-indexes-or-an-index-that-stands-still',
    ],
  },
  'CHANGELOG.md': {
    '0140': ['0140-not-released-yet'],
    '0130': ['0130-not-released-yet'],
    '0120': ['0120-not-released-yet'],
    '0110': ['0110-not-released-yet'],
    '0100': ['0100-not-released-yet'],
    '090': ['090-not-released-yet'],
    '080': ['080-not-released-yet'],
    '070': ['070-not-released-yet'],
    '050': ['050-not-released-yet'],
    '040': ['040-not-released-yet'],
    'fixed-2': ['corrected'],
    'fixed-3': ['corrected-1'],
    'fixed-4': ['corrected-2'],
  },
  'README.md': {
    'embed-it': ['embed-and-share'],
    'ask-why': ['open-it', 'watch-and-break'],
    'other-tools': ['bring-your-own'],
    limitations: ['what-it-leaves-out'],
  },
  'docs/ARCHITECTURE.md': {
    'data-flow': ['messages'],
    'the-stages-parts': ['the-analysis', 'the-message-flow', 'moves-and-replays', 'move-by-move'],
    'cards-and-figures': ['pictures'],
    'the-ui-www': ['the-page-www'],
  },
  'docs/BENCHMARKS.md': { 'the-playground': ['the-page', 'the-playing-stage', 'dragging-a-figures-slider'] },
  'docs/CLI.md': {
    'raft-run': ['figures', 'json-of-raft-run', 'metrics'],
    'other-commands': [
      'raft-judge',
      'raft-own',
      'raft-rules',
      'raft-bench',
      'raft-completions',
      'checks-of-the-engine',
    ],
  },
  'docs/EMBEDDING.md': {
    'captions-and-notes': ['your-own-sentences'],
    'a-cluster-to-play-with': ['a-slider-and-a-button'],
    'where-the-script-goes': ['markdown'],
    'setting-fields': ['figures'],
    'the-editor': ['from-a-run-to-steps', 'making-a-figure-by-clicking'],
    pictures: ['layers', 'roles', 'layers-of-the-cluster'],
    'playback-and-controls': ['time'],
  },
  'docs/GLOSSARY.md': { 'findings-and-severity': ['what-is-wrong'] },
  'docs/LIBRARIES.md': {
    'a-first-hunt': ['a-stale-read-with-openraft-0926', 'a-stale-read-in-raft-rs-070'],
    'faults-and-checks': ['what-is-tried-and-judged'],
  },
  'docs/OWN.md': { 'in-the-playground': ['the-page'] },
  'docs/PLAYGROUND.md': {
    'open-the-drawer': ['the-workbench'],
    'questions-and-search': ['the-gallery'],
    'share-it': ['making-a-figure', 'sharing-a-run'],
  },
  'docs/RELEASING.md': { 'tested-platforms': ['what-was-tried'] },
  'docs/SCENARIO.md': {
    structure: ['figures'],
    'a-scenario-with-times': ['a-first-scenario'],
    'initial-state': ['how-servers-begin'],
    settings: ['timing', 'log', 'reads', 'clients', 'network', 'disk', 'clocks', 'in-each-protocol'],
  },
  'docs/SCENE.md': {
    fields: [
      'in-every-mode',
      'as-a-figure',
      'in-a-figure',
      'in-free-play-the-default-mode',
      'in-a-lesson',
      'in-ask-the-logs',
      'written-by-share',
    ],
  },
  'docs/TRACES.md': {
    'mit-65840-labs': ['the-labs-of-mit-65840'],
    'when-to-print': ['print-it'],
    'indexing-and-other-conventions': ['other-ways-to-count'],
    'in-the-playground': ['on-the-page'],
  },
  'docs/VERIFICATION.md': {
    'independent-oracles': [
      'ask-the-logs',
      'answers-about-logs',
      'steps',
      'retelling',
      'metrics',
      'measures',
      'diagnosis',
    ],
  },
  'lessons/README.md': { header: ['the-head'] },
  'www/start/article.md': {
    'fig-1': ['cluster'],
    'why-copies-must-agree': ['split-brain'],
    'at-most-one-leader-per-term': ['one-leader-per-term', 'election'],
    'breaking-ties': ['timeouts'],
    'when-is-a-write-done': ['commit'],
    'majorities-overlap': ['overlap'],
    'who-may-be-elected': ['vote-check'],
    'a-partition-and-the-repair': ['partition'],
    'pulling-the-plug': ['power'],
    'reading-is-harder-than-it-looks': ['stale-read', 'read-index', 'lease'],
    'what-more-servers-cost': ['size'],
    'raft-in-production': ['systems'],
  },
  'www/start/article.zh.md': { '每个任期至多一个-leader': ['每个任期一个-leader'], 选票瓜分: ['打破平局'] },
};

/**
 * For each Markdown file, the anchors whose text is now on another page, and their new URLs. The manual's script goes there. Without
 * scripts, they lead to the heading under which they are listed here.
 *
 * @type {Record<string, Record<string, Record<string, string>>>}
 */
const ON_OTHER_PAGES = {
  'docs/ARCHITECTURE.md': { 'where-a-change-goes': { 'a-first-change': 'contributing.html#a-first-change' } },
  'docs/EMBEDDING.md': {
    'the-element': {
      'the-element': 'element.html',
      'automatic-narration': 'element.html',
      'as-a-package': 'element.html#as-a-package',
      attributes: 'element.html#attributes',
      'a-question-about-logs': 'element.html#a-question-about-logs',
      'methods-and-events': 'element.html#methods-and-events',
      style: 'element.html#style',
      prerendering: 'element.html#prerendering',
      printing: 'element.html#printing',
      'in-an-iframe': 'element.html#in-an-iframe',
      'content-security-policy': 'element.html#content-security-policy',
      'the-whole-website': 'element.html#the-whole-website',
      'the-first-picture': 'element.html#prerendering',
      'on-paper': 'element.html#printing',
      'a-frame': 'element.html#in-an-iframe',
    },
  },
  'docs/OWN.md': { 'in-the-playground': { 'what-the-browser-stores': 'storage.html' } },
  'docs/PLAYGROUND.md': {
    'make-moves': { 'the-stage': 'stage.html' },
    'move-by-move': { 'the-moves': 'stage.html#the-moves' },
  },
  'docs/SCENARIO.md': {
    steps: {
      steps: 'steps.html',
      'details-of-steps': 'steps.html#how-steps-are-played',
      results: 'steps.html#results',
      'delays-disks-and-leases': 'steps.html#delays-disks-and-leases',
      'from-times-to-steps': 'steps.html#from-times-to-steps',
    },
  },
};

/**
 * Adds the former anchors to a page, so that they work without scripts.
 *
 * @type {(html: string, source: string) => string}
 */
export function withFormerAnchors(html, source) {
  let page = html;
  /** @type {(id: string, anchor: string) => void} */
  function insertBefore(id, anchor) {
    const tag = new RegExp(`<[\\w-]+( class="[^"]*")? id="${id}"`);
    if (!tag.test(page)) throw new Error(`${source} has no #${id}. Update scripts/lib/moved-urls.mjs.`);
    page = page.replace(tag, `${anchor}$&`);
  }
  for (const [id, former] of Object.entries(FORMER_ANCHORS[source] ?? {}))
    for (const name of former) insertBefore(id, `<a id="${name}"></a>`);
  for (const [id, moved] of Object.entries(ON_OTHER_PAGES[source] ?? {})) {
    for (const [name, url] of Object.entries(moved)) {
      const attributes = `id="${name}" data-moved="${url}"`;
      if (name === id) page = page.replace(`id="${id}"`, attributes);
      else insertBefore(id, `<a ${attributes}></a>`);
    }
  }
  return page;
}
