// Measures how long the main thread works for one frame of the built page, in headless Chromium: script, style and layout together.
// It plays a large cluster at every speed and while its servers glide between islands. Then it zooms the space-time diagram of a
// simulated hour. It also checks that the page does nothing while it is paused or out of sight, and measures how soon the controls of the
// stage answer.
//
// `--seconds N`         measures each case for N seconds (20) at 60 frames per second
// `--speeds 1/10,2`     measures only these speeds
// `--controls`          measures only the controls
// `--rerun`             measures figures with `rerun` instead: the time for each position of the slider, and the memory
// `--editor`            measures how soon the page Editor follows an edit and the cursor instead
// `--what-if`           compares a move of What if…? with the same edit in the editor instead
// `--size 390x844`      sets the size of the page
// `--stage`             measures the load of the playing stage instead, for 10 s, also after a simulated hour
// `--drawer`            measures the load of the stage with the space-time diagram instead, for 5 and 101 servers at 1/10× and 1×
// `--map`               compares the load of the stage with and without a map instead. It takes the options of `--stage`
// `--placement`         measures how soon *Compare reads* has its tables for regions instead
// `--flow`              compares a new row of the message flow after one and after ten simulated minutes instead
// `--variations`        measures switching between variations, their memory, and actions after ten minutes of load instead
// `--against DIR`       with `--stage`, `--drawer` or `--editor`: compares with the site of another build
// `--rounds N`          with `--stage`, `--drawer`, `--flow`, `--editor` or `--what-if`: takes the median of N runs (3)
// `--cpu-time`          with `--stage` or `--drawer`: counts CPU time instead of elapsed time, for a busy machine
//
// The tables show CPU time of the main thread, so other programs hardly change the result. `wall` is the elapsed time.

import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { requireBrowser } from '../tasks/browser.mjs';
import { serve } from '../tasks/server.mjs';
import { measureEditor, measureMoves, measureVerdicts } from './editor-load.mjs';
import { measureFlow } from './flow-load.mjs';
import { measurePlacement } from './placement-load.mjs';
import { measureReruns } from './rerun-load.mjs';
import { measureDrawerLoad, measureMapLoad, measureStageLoad, useSteadyFrames } from './stage-load.mjs';
import { measureVariations } from './variation-load.mjs';

const { values: options } = parseArgs({
  options: {
    seconds: { type: 'string' },
    speeds: { type: 'string' },
    controls: { type: 'boolean' },
    rerun: { type: 'boolean' },
    editor: { type: 'boolean' },
    'what-if': { type: 'boolean' },
    stage: { type: 'boolean' },
    drawer: { type: 'boolean' },
    map: { type: 'boolean' },
    placement: { type: 'boolean' },
    flow: { type: 'boolean' },
    variations: { type: 'boolean' },
    against: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    'cpu-time': { type: 'boolean' },
    size: { type: 'string', default: '1440x900' },
  },
});
const SECONDS = Number(options.seconds ?? (options.stage || options.drawer || options.map ? 10 : 20));
/** Values of the attribute `speed`. */
const SPEEDS = (options.speeds ?? '1/1000,1/500,1/200,1/100,1/50,1/20,1/10,1/5,1/2,1,2,5,10').split(',');
const [width, height] = options.size.split('x').map(Number);
/** Frames before each measurement. During them the browser compiles the code that runs often. */
const WARM_UP = 120;

/** Nine servers, nine clients and two hundred messages in flight. */
const FULL = `raft 1
servers 9
clients 9
set latency 180ms..220ms
set heartbeat 20ms
set election-timeout 400ms..600ms
set inflight 8
@0ms timeout S1
${Array.from({ length: 9 }, (_, n) => `@500ms load C${n + 1} put every 20ms`).join('\n')}
`;
/** The same, split and healed in turn. At 1/10×, servers and clients glide nearly all the time. */
const GLIDING = `${FULL}${Array.from({ length: 100 }, (_, n) => `@${5000 + 60 * n}ms ${n % 2 ? 'heal' : 'partition S1..S5 C1..C7 | S6..S9 C8 C9'}\n`).join('')}`;
/** An hour of five servers. They send few messages, because the page keeps a limited number of events. */
const HOUR = `raft 1
set heartbeat 400ms
set election-timeout 1500ms..3000ms
@1s load C1 put every 2s
@600s crash S1
@1200s restart S1
@3600s end
`;

/** The browser's trace events that count, and their columns in the table. */
const COUNTED = {
  FireAnimationFrame: 'script',
  FunctionCall: 'script',
  TimerFire: 'script',
  EventDispatch: 'script',
  RunMicrotasks: 'script',
  MinorGC: 'script',
  MajorGC: 'script',
  UpdateLayoutTree: 'style',
  Layout: 'layout',
};

const { address, close } = await serve(process.env.SITE ?? 'dist', '0');
const browser = await chromium.launch({
  executablePath: await requireBrowser(),
  chromiumSandbox: process.getuid?.() !== 0,
  args: ['--disable-gpu'],
});
if (
  options.rerun ||
  options.editor ||
  options['what-if'] ||
  options.flow ||
  options.variations ||
  options.placement
) {
  if (options.placement) await measurePlacement(browser, address, Number(options.rounds));
  if (options.variations) await measureVariations(browser, address);
  if (options.flow) await measureFlow(browser, address, Number(options.rounds));
  if (options.rerun) await measureReruns(browser, address);
  if (options.editor) {
    const builds = { dist: address };
    if (options.against) builds.other = (await serve(options.against, '0')).address;
    await measureEditor(browser, builds, Number(options.rounds));
  }
  if (options['what-if']) {
    await measureVerdicts(browser, address, Number(options.rounds));
    await measureMoves(browser, address, Number(options.rounds));
  }
  await browser.close();
  process.exit();
}
if (options.stage || options.drawer || options.map) {
  const { against, rounds, 'cpu-time': cpuTime } = options;
  const measure = options.stage ? measureStageLoad : options.map ? measureMapLoad : measureDrawerLoad;
  await measure(browser, address, { seconds: SECONDS, rounds: Number(rounds), against, cpuTime });
  await browser.close();
  process.exit();
}
const page = await browser.newPage({ viewport: { width, height } });
await page.addInitScript(useSteadyFrames);
const tools = await page.context().newCDPSession(page);

if (!options.controls) await measureFrames();
if (!options.speeds) await measureControls();
await browser.close();
close();

async function measureFrames() {
  console.log(`Main thread time per frame in ms, measured for ${SECONDS} s each`);
  console.log(`${''.padEnd(56)}frames   p50   p95   max  p95: script style layout  wall`);
  for (const speed of SPEEDS) await measurePlayback(FULL, speed, '9 servers, 9 clients');
  if (SPEEDS.includes('1/10')) await measurePlayback(GLIDING, '1/10', 'the same, gliding');
  if (!options.speeds) await measureIdleAndZoom();
}

async function measurePlayback(text, speed, name) {
  await open(text); // each speed starts at the beginning
  await seek(5);
  await page
    .locator('raft-playground')
    .evaluate((element, name) => element.setAttribute('speed', name), speed);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await waitForFrames(WARM_UP);
  const trace = await traced(() => waitForFrames(SECONDS * 60));
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.waitForTimeout(200);
  const flying = await page.locator('.message:not(.lost)').count();
  row(`${name}, ${flying} messages in flight, ${speed}×`, frames(trace));
}

/** Presses Write, Crash, Restart, Split, Write and Heal three times, after a second and after ten minutes of ten writes a second. */
async function measureControls() {
  console.log(`${'Main thread time until a control has answered, in ms'.padEnd(56)}clicks   p50   max`);
  for (const seconds of [1, 600]) {
    await page.goto('about:blank');
    await page.goto(
      `${address}#raft+1/0ms+load+C1+put+every+100ms/${seconds}s+say+.qNow.q/view=stage/at=${seconds * 1000}ms`,
    );
    await page.locator('.stage-text', { hasText: /^Now/ }).waitFor({ timeout: 120_000 });
    const times = [];
    for (let round = 0; round < 3; round += 1)
      for (const name of ['write', 'crash', 'restart', 'split', 'write', 'split']) {
        await waitForFrames(30);
        times.push(answerTime(await traced(() => page.locator(`[data-control=${name}]`).evaluate(press))));
      }
    times.sort((a, b) => a - b);
    const cells = [times[times.length >> 1], times.at(-1)].map((ms) => ms.toFixed(1).padStart(6));
    console.log(
      `${`after ${seconds} s of simulated time`.padEnd(56)}${String(times.length).padStart(6)}${cells.join('')}`,
    );
  }
}

/** The time of the click in a trace, and of the next frame. */
function answerTime(events) {
  const click = events.find(({ name, args }) => name === 'EventDispatch' && args.data.type === 'click');
  const starts = events.filter(({ name, ts }) => name === 'FireAnimationFrame' && ts <= click.ts);
  const from = Math.max(...starts.map(({ ts }) => ts));
  const [first, second] = frames(events.filter(({ ts }) => ts >= from));
  return first.sum + second.sum;
}

/** Runs in the page. Clicks within a frame, so that the trace counts the click. The next frame shows its effect. */
async function press(button) {
  const frame = () => new Promise(requestAnimationFrame);
  await frame();
  button.click();
  for (let n = 0; n < 3; n += 1) await frame();
}

/** Measures a page that does nothing, and zooming. */
async function measureIdleAndZoom() {
  await page.waitForTimeout(1000); // the effects of the last click are over
  idle('while paused', await traced(() => page.waitForTimeout(3000)));
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.evaluate(() => {
    document.body.style.paddingBottom = '300vh';
    window.scrollTo(0, 3000);
  });
  await page.waitForTimeout(1000);
  idle('while out of sight', await traced(() => page.waitForTimeout(3000)));
  await page.evaluate(() => window.scrollTo(0, 0));
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await open(HOUR);
  const timeMs = () => page.locator('raft-playground').evaluate((element) => element.currentTime);
  for (let n = 0; n < 100 && Math.floor(await timeMs()) !== 3600; n += 1) {
    await page.keyboard.press('End');
    await page.waitForTimeout(100);
  }
  row('zooming the space-time diagram of an hour', frames(await traced(zooming)));
}

/** Opens a scenario, paused and with the space-time diagram. */
async function open(text) {
  await page.goto('about:blank');
  await page.goto(`${address}#${encodeURIComponent(text)}`);
  await page.getByRole('group', { name: 'Space-time diagram' }).waitFor();
}

/** Waits for a number of frames. */
async function waitForFrames(count) {
  await page.evaluate(
    (frames) =>
      new Promise((done) => {
        let left = frames;
        const next = () => (--left > 0 ? requestAnimationFrame(next) : done());
        next();
      }),
    count,
  );
}

/** Moves the playhead to this second of the run. */
async function seek(seconds) {
  for (let n = 0; n < seconds; n += 1) await page.keyboard.press('End');
}

/** Zooms from an hour to a millisecond and back, at changing places, once per frame. */
async function zooming() {
  const box = await page.locator('[data-picture=drawer]').boundingBox();
  await page.evaluate(
    ({ x, y, width, height, seconds }) =>
      new Promise((done) => {
        const picture = document
          .querySelector('raft-playground')
          .shadowRoot.querySelector('[data-picture=drawer] svg.space-time');
        let frame = 0;
        const turn = () => {
          const now = (frame++ * 1000) / 60;
          if (now > seconds * 1000) return done();
          const phase = (now / 5000) % 2;
          picture.dispatchEvent(
            new WheelEvent('wheel', {
              bubbles: true,
              cancelable: true,
              ctrlKey: true,
              deltaY: phase < 1 ? -14 : 14,
              clientX: x + width * (0.2 + 0.6 * ((now / 10_000) % 1)),
              clientY: y + height / 2,
            }),
          );
          requestAnimationFrame(turn);
        };
        turn();
      }),
    { ...box, seconds: SECONDS },
  );
}

/** The browser's trace events during `work`. */
async function traced(work) {
  const events = [];
  const collect = ({ value }) => events.push(...value);
  tools.on('Tracing.dataCollected', collect);
  await tools.send('Tracing.start', {
    transferMode: 'ReportEvents',
    traceConfig: { includedCategories: ['devtools.timeline', 'v8'] },
  });
  await work();
  const complete = new Promise((done) => tools.once('Tracing.tracingComplete', done));
  await tools.send('Tracing.end');
  await complete;
  tools.off('Tracing.dataCollected', collect);
  return events;
}

/** Sums the trace events of each frame. The time of a nested event counts only in its own column. */
function frames(events) {
  const main = events.find(({ name }) => name === 'FireAnimationFrame')?.tid;
  const own = events.filter(({ tid, name }) => tid === main && (COUNTED[name] || name === 'PrePaint'));
  const all = [];
  let [painted, around] = [true, []];
  for (const { name, ts, dur = 0, tdur = dur } of own.sort((a, b) => a.ts - b.ts)) {
    if (name === 'FireAnimationFrame' && painted)
      all.push({ script: 0, style: 0, layout: 0, sum: 0, wall: 0 });
    painted = name === 'PrePaint' || (painted && name !== 'FireAnimationFrame');
    const [part, frame] = [COUNTED[name], all.at(-1)];
    if (!part || !frame) continue;
    around = around.filter(({ end }) => end > ts);
    const outer = around.at(-1);
    frame[part] += tdur / 1000;
    if (outer) frame[outer.part] -= tdur / 1000;
    else {
      frame.sum += tdur / 1000;
      frame.wall += dur / 1000;
    }
    around.push({ end: ts + dur, part });
  }
  return all.slice(0, -1); // the last frame may be incomplete
}

function row(what, all) {
  const share = (part, p) => {
    const sorted = all.map((frame) => frame[part]).sort((a, b) => a - b);
    return sorted[Math.floor((sorted.length - 1) * p)] ?? Number.NaN;
  };
  const cell = (ms) => ms.toFixed(1).padStart(6);
  const parts = ['script', 'style', 'layout', 'wall'].map((part) => cell(share(part, 0.95))).join('');
  const sums = [0.5, 0.95, 1].map((p) => cell(share('sum', p))).join('');
  console.log(`${what.padEnd(56)}${String(all.length).padStart(6)}${sums}${parts}`);
}

/** Prints how many frames and timers ran. The result is a failure if there were any. */
function idle(what, events) {
  const ran = (name) => events.filter((event) => event.name === name).length;
  const [drawn, timers] = [ran('FireAnimationFrame'), ran('TimerFire')];
  console.log(`${what.padEnd(56)}${drawn} frames, ${timers} timers`);
  if (drawn + timers > 0) process.exitCode = 1;
}
