// Measures how soon a figure follows its slider, and whether reruns leave memory behind.
//
// It moves the slider of a figure 680 px wide by one position at a time, and waits for the next paint. Chromium's TaskDuration includes
// the run, style, layout and paint. Memory is measured over a second series of moves, after one to warm up.

import { figureText } from '../site/article-text.mjs';

/** Files in figures/. The last one has a button instead of a slider, and is only timed. */
const FIGURES = ['random-timeouts', 'lease-clock', 'cluster-size', 'four-systems'];
const TIMED_RERUNS = 100;
const MEMORY_RERUNS = 1000;

/** @param {import('@playwright/test').Browser} browser @param {string} address */
export async function measureReruns(browser, address) {
  console.log(`\nMain thread CPU time for one rerun in ms, and the growth during ${MEMORY_RERUNS} more`);
  printRow('', ['p50', 'p95', 'engine kB', 'heap kB', 'DOM nodes']);
  for (const name of FIGURES) {
    const page = await browser.newPage({ viewport: { width: 696, height: 700 } });
    const tools = await page.context().newCDPSession(page);
    await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
    await page.goto(`${address}THIRD-PARTY-NOTICES.txt`); // any file that runs nothing
    await page.evaluate(showFigure, figureText(`figures/${name}.raft`));
    await page.locator('.figure-controls').waitFor();

    const times = [];
    for (let n = 0; n < TIMED_RERUNS; n += 1) {
      const before = await metrics(tools);
      await page.evaluate(rerun, 1);
      times.push(1000 * ((await metrics(tools)).TaskDuration - before.TaskDuration));
    }
    times.sort((a, b) => a - b);

    const [slider] = await page.locator('.figure-slider input').all();
    const growth = slider
      ? await memoryGrowth(page, tools, Number(await slider.getAttribute('max')) + 1)
      : [];
    printRow(name, [...[0.5, 0.95].map((p) => times[Math.floor(p * times.length)].toFixed(1)), ...growth]);
    await page.close();
  }
}

/** @param {import('@playwright/test').Page} page @param {import('@playwright/test').CDPSession} tools @param {number} positions */
async function memoryGrowth(page, tools, positions) {
  // The handle must end where it began, because pictures differ in size.
  const count = Math.ceil(MEMORY_RERUNS / positions) * positions;
  await page.evaluate(rerun, count); // meanwhile the heap still grows by compiled code
  const before = await memory(tools);
  await page.evaluate(rerun, count);
  return (await memory(tools)).map((size, i) => (size - before[i]).toFixed(0));
}

/** Runs in the page. @param {string} text */
async function showFigure(text) {
  await import(new URL('embed/raft-playground.js', location.href).href);
  const figure = document.createElement('raft-playground');
  figure.textContent = text;
  document.body.replaceChildren(figure);
}

/** Runs in the page. Moves the handle or presses the button, and each time waits until the result is painted. @param {number} count */
async function rerun(count) {
  const root = document.querySelector('raft-playground').shadowRoot;
  const slider = root.querySelector('.figure-slider input');
  const shown = () => (slider ? slider.ariaValueText : root.querySelector('.figure-pictures').innerHTML);
  for (let n = 0; n < count; n += 1) {
    const before = shown();
    if (slider) {
      slider.value = (slider.valueAsNumber + 1) % (Number(slider.max) + 1);
      slider.dispatchEvent(new Event('input'));
    } else root.querySelector('.figure-buttons button').click();
    for (let frames = 0; shown() === before; frames += 1) {
      if (frames === 600) throw new Error('A rerun was not drawn.');
      await new Promise(requestAnimationFrame);
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
}

/** @param {import('@playwright/test').CDPSession} tools */
async function metrics(tools) {
  const { metrics } = await tools.send('Performance.getMetrics');
  return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
}

/**
 * The engine's memory and the JavaScript heap in kB, and the number of DOM nodes.
 * @param {import('@playwright/test').CDPSession} tools
 */
async function memory(tools) {
  const prototype = await tools.send('Runtime.evaluate', { expression: 'WebAssembly.Memory.prototype' });
  const { objects } = await tools.send('Runtime.queryObjects', {
    prototypeObjectId: prototype.result.objectId,
  });
  const { result } = await tools.send('Runtime.callFunctionOn', {
    objectId: objects.objectId,
    functionDeclaration: 'function () { return this.reduce((sum, one) => sum + one.buffer.byteLength, 0); }',
  });
  if (!(result.value > 0)) throw new Error('The engine’s memory was not found.');
  await tools.send('HeapProfiler.collectGarbage');
  const { JSHeapUsedSize, Nodes } = await metrics(tools);
  return [result.value / 1000, JSHeapUsedSize / 1000, Nodes];
}

/** @param {string} name @param {string[]} cells */
function printRow(name, cells) {
  console.log(name.padEnd(20) + cells.map((cell) => cell.padStart(11)).join(''));
}
