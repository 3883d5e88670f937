// Selectors that make every frame slower.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The selector of each rule, after those of the rules in which it is nested. */
function selectorsOf(css: string): string[] {
  const open: string[] = [];
  const selectors: string[] = [];
  for (const [, text = '', end] of css.replace(/\/\*.*?\*\//gs, '').matchAll(/([^{};]*)([{};])/g)) {
    if (end === '}') open.pop();
    if (end !== '{') continue;
    open.push(text.trim());
    selectors.push(open.join(' '));
  }
  return selectors;
}

// Chromium pools what all :has() rules can affect. With one `*` in that pool, it restyles the whole subtree of every such element.
test('no rule with :has() styles `*`, or a bare pseudo-class that implies it', () => {
  const files = globSync('www/{base,diagrams,stage,features,app}/**/*.css');
  const selectors = files.flatMap((name) => selectorsOf(readFileSync(name, 'utf8')));
  expect(
    selectors.filter((selector) =>
      /:has\(.*(\*|\s:(?!is\(|where\()[\w-]+(\([^()]*\))?)(,|$)/s.test(selector),
    ),
  ).toEqual([]);
});
