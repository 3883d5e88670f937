// Measures how soon the page *Editor* follows an edit and a move of the cursor. docs/BENCHMARKS.md describes the method.

const ROUNDS = 40;
/** As in www/pages/editor/live-text.ts. */
const TYPING_PAUSE_MS = 150;

/** @param {import('@playwright/test').Browser} browser @param {string} address */
export async function measureEditor(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  await page.goto(`${address}?editor=figure-8-overwritten`);
  await page.locator('.cm-line[data-outcome]', { hasText: 'put x=2 to B' }).click();
  await page.keyboard.press('End');
  /** @param {string} key @param {boolean} changesResults */
  async function timeOf(key, changesResults) {
    const watch = await page.evaluateHandle(watchAnswer, changesResults);
    await page.keyboard.press(key);
    return watch.evaluate(({ ms }) => ms);
  }

  const moves = [];
  for (let n = 0; n < ROUNDS; n += 1) moves.push(await timeOf(n % 10 < 5 ? 'ArrowDown' : 'ArrowUp', false));
  const edits = [];
  for (let n = 0; n < ROUNDS; n += 1) {
    // Each text is new, because the engine remembers the latest ones.
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.insertText(`put x=${100 + n} to ${n % 2 === 0 ? 'B, ' : ''}S`);
    edits.push((await timeOf(n % 2 === 0 ? '3' : '2', true)) - TYPING_PAUSE_MS);
  }
  console.log('\nFigure 8 in the editor: ms from a key to the paint, as median and 95th percentile');
  for (const [name, times] of Object.entries({ 'cursor move': moves, 'edit, after the pause': edits })) {
    times.sort((a, b) => a - b);
    const cells = [0.5, 0.95].map((p) => times[Math.floor(p * times.length)].toFixed(1).padStart(8));
    console.log(name.padEnd(24) + cells.join(''));
  }
  await page.close();
}

/** Runs in the page. Times the next key until the new picture, and the new results, are painted. @param {boolean} changesResults */
function watchAnswer(changesResults) {
  const root = document.querySelector('raft-editor').shadowRoot;
  const picture = () => root.querySelector('raft-figure-preview').shadowRoot.textContent;
  const results = () => Array.from(root.querySelectorAll('.cm-line'), (line) => line.dataset.outcome).join();
  async function measure() {
    const { timeStamp, before } = await new Promise((resolve) => {
      const pressed = ({ timeStamp }) => resolve({ timeStamp, before: [picture(), results()] });
      addEventListener('keydown', pressed, { once: true, capture: true });
    });
    do {
      if (performance.now() - timeStamp > 10_000) throw new Error('The editor did not answer.');
      await new Promise(requestAnimationFrame);
    } while (picture() === before[0] || (changesResults && results() === before[1]));
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - timeStamp;
  }
  return { ms: measure() };
}
