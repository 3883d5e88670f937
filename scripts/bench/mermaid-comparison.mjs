// @ts-check
// Two posts that tell the README's story, one with the remark plugin and one with Mermaid, for `npm run first-visit -- --mermaid`.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { remarkHtml } from '../site/remark-html.mjs';

/** @import { Page } from '@playwright/test' */

const MERMAID_VERSION = '13.0.0';
const FOLDER = 'target/mermaid-comparison';

const DIAGRAM = `sequenceDiagram
A->>B: x=1
B-->>A: ok
Note over A: crashes
C->>B: vote?
B-->>C: no
Note over C: lacks x=1`;

/** Mermaid's module loads only the code for this kind of diagram. Calling `run` saves it the wait for the `load` event. */
const DRAW_DIAGRAM = `import mermaid from './mermaid.esm.min.mjs';
mermaid.initialize({ startOnLoad: false });
await mermaid.run();
requestAnimationFrame(() => performance.mark('drawn'));`;

/** @type {(script: string, figure: string) => string} */
const post = (script, figure) =>
  `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
  ${script}<h1>A post</h1>${figure}<p id="below">The end.</p>`;

/**
 * Returns the folder with both posts and their scripts.
 *
 * @type {(site: string, text: string) => Promise<string>}
 */
export async function writeComparedPosts(site, text) {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  execFileSync('npm', ['pack', '--silent', `mermaid@${MERMAID_VERSION}`, '--pack-destination', FOLDER]);
  const files = ['package/dist/mermaid.esm.min.mjs', 'package/dist/chunks'];
  execFileSync('tar', ['-xzf', `mermaid-${MERMAID_VERSION}.tgz`, '--exclude=*.map', ...files], {
    cwd: FOLDER,
  });
  const blog = `${FOLDER}/package/dist`;
  cpSync(`${site}/embed`, `${blog}/embed`, { recursive: true });
  const picture = (await remarkHtml(site, text)).replace('<img', '<img elementtiming="picture"');
  writeFileSync(
    `${blog}/remark.html`,
    post('<script type="module" src="embed/markdown.js"></script>', picture),
  );
  writeFileSync(
    `${blog}/mermaid.html`,
    post(`<script type="module">${DRAW_DIAGRAM}</script>`, `<pre class="mermaid">${DIAGRAM}</pre>`),
  );
  return blog;
}

/**
 * Visits each post once, and returns the measurements by their labels.
 *
 * @type {(open: (post: string) => Promise<Page>) => Promise<Record<string, number>>}
 */
export async function compareWithMermaid(open) {
  const ours = await open('remark.html');
  const visible = await secondsUntil(ours, 'element');
  const { alive, moved } = await ours.evaluate(watchTakeover);
  await ours.context().close();

  const theirs = await open('mermaid.html');
  const mermaid = await secondsUntil(theirs, 'mark');
  await theirs.locator('svg').getByText('lacks x=1').waitFor();
  await theirs.context().close();
  return {
    'figure visible, s': visible,
    'Mermaid visible, s': mermaid,
    ratio: visible / mermaid,
    'figure interactive, s': alive,
    'text below it moved, px': moved,
  };
}

/** @type {(page: Page, entryType: string) => Promise<number>} */
const secondsUntil = (page, entryType) =>
  page.evaluate(
    (type) =>
      new Promise((resolve, reject) => {
        setTimeout(reject, 60_000, new Error(`${location.pathname} shows no diagram.`));
        const observer = new PerformanceObserver((list) =>
          resolve(Number(list.getEntries()[0]?.startTime) / 1000),
        );
        observer.observe({ type, buffered: true });
      }),
    entryType,
  );

/** Runs in the page. Follows the text below the picture in each frame, until the figure has played for a second. */
async function watchTakeover() {
  const top = () => Number(document.getElementById('below')?.getBoundingClientRect().top);
  const before = top();
  let [aliveMs, moved] = [Infinity, 0];
  while (performance.now() < aliveMs + 1000) {
    await new Promise(requestAnimationFrame);
    moved = Math.max(moved, Math.abs(top() - before));
    if (!document.querySelector('img')?.checkVisibility()) aliveMs = Math.min(aliveMs, performance.now());
    else if (performance.now() > 120_000) throw new Error('The figure has not replaced its picture.');
  }
  return { alive: aliveMs / 1000, moved };
}
