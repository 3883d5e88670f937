// Measures how much data the built page transfers, and prints it as Markdown tables. Sizes are in kB (1,000 bytes), with and without gzip.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

/**
 * The most that may be downloaded, with gzip. www/test/browser/downloads.spec.ts checks the published build.
 */
export const BUDGETS = {
  firstVisit: { requests: 5, bytes: 733_500 },
  /** A figure of the cluster and its logs, in English. */
  plainCodeBlock: { requests: 4, bytes: 797_000 },
  /** A figure of the cluster with a layer, such as the disks. */
  layeredCodeBlock: { requests: 5, bytes: 803_400 },
  /** A story with panels. */
  storyCodeBlock: { requests: 6, bytes: 833_800 },
  /** Figures without a chart or a program. */
  codeBlock: { requests: 10, bytes: 935_600 },
  /** The scripts of the stage's moves and messages, which load after the first visit. */
  flow: { requests: 5, bytes: 29_000 },
  iframe: { requests: 9, bytes: 974_500 },
};

/** The files that other websites use or download. */
const EMBEDS = ['embed/raft-playground.js', 'embed/raft-playground.whole.js', 'raft-playground.html'];

/**
 * The files that a first visit fetches: the page and everything that its HTML names.
 *
 * @param {string} folder with the built page
 * @returns {{ name: string, bytes: number, gzip: number }[]}
 */
export function firstVisit(folder) {
  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  const named = [...html.matchAll(/<(?:script|link)\b[^>]*\s(?:src|href)="\.\/([^"]+)"/g)];
  return ['index.html', ...new Set(named.map(([, name]) => name))].map((name) => weigh(folder, name));
}

/** A table of a first visit, and of the files for other websites. */
export function sizeTable(folder) {
  const files = firstVisit(folder).sort((a, b) => b.gzip - a.gzip);
  const sum = total('**a first visit**', files);
  const embeds = EMBEDS.map((name) => withImports(folder, name));
  const rows = [...files, sum, ...embeds].map(
    ({ name, bytes, gzip }) => `| ${name.replace(/-[\w-]{8}\./, '.')} | ${kB(bytes)} | ${kB(gzip)} |`,
  );
  return ['| file | kB | kB gzip |', '|---|---|---|', ...rows].join('\n');
}

/** A script together with the chunks that it needs to start. */
function withImports(folder, name) {
  const names = new Set([name]);
  for (const script of names) {
    const imports = readFileSync(join(folder, script), 'utf8').matchAll(/(?:from|import)"\.\/([^"]+)"/g);
    for (const [, chunk] of imports) names.add(join(dirname(script), chunk));
  }
  return total(
    name,
    Array.from(names, (one) => weigh(folder, one)),
  );
}

export function total(name, files) {
  const sum = (key) => files.reduce((all, file) => all + file[key], 0);
  return { name, bytes: sum('bytes'), gzip: sum('gzip') };
}

export function weigh(folder, name) {
  const content = readFileSync(join(folder, name));
  return { name, bytes: content.length, gzip: gzipSync(content, { level: 9 }).length };
}

const kB = (bytes) => (bytes / 1000).toFixed(1);
