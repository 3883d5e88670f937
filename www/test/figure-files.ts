// The texts of figures that tests draw.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { figureText } from '../../scripts/site/article-text.mjs';

/** A recipe of `examples/figures`, or one that authors have copied from an earlier release into their posts. */
export function recipe(name: string): string {
  const file = `examples/figures/${name}.raft`;
  return readFileSync(existsSync(file) ? file : `www/test/copied-figures/${name}.raft`, 'utf8');
}

/** The recipes and the figures of the page *Figures*, by their paths. */
export function allFigures(): Map<string, string> {
  const paths = ['examples/figures', 'figures'].flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.raft'))
      .map((name) => `${folder}/${name}`),
  );
  return new Map(paths.map((path) => [path, figureText(path)]));
}
