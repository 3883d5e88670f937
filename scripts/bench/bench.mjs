// Measures the engine's speed natively (`raft bench`) and then in WebAssembly. Speeds are simulated seconds per second of CPU time.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { createServer } from 'vite';
import { requireBrowser } from '../tasks/browser.mjs';
import { benchMarking } from './marking.mjs';
import { pageModules } from './page-modules.mjs';
import { benchPuzzle } from './puzzle.mjs';
import { benchReplays } from './replay.mjs';

const SCENARIO = readFileSync('crates/raft-cli/src/bench.raft', 'utf8');
const PARTITION = readFileSync('crates/raft-cli/src/bench-partition.raft', 'utf8');
const LARGE_SPLIT = 'raft 1\nservers 101\n@0ms timeout S1\n@1s partition S1..S20 C1 | S21..S101';
const CONSUL = readFileSync('scenarios/systems/consul.raft', 'utf8');
const MINUTE = 60e6;
const TRIES = 3;
const SEEKS = 1000;
const EDITS = 50;

/** Each flag, such as `--steps`, measures only that part. docs/BENCHMARKS.md describes the parts. */
const PARTS = ['programs', 'reads', 'steps', 'history', 'analysis', 'replays', 'puzzle', 'marking'];
const { values: chosen } = parseArgs({
  options: Object.fromEntries(PARTS.map((name) => [name, { type: 'boolean' }])),
});
const isAll = Object.keys(chosen).length === 0;
const hasNative = isAll || chosen.programs;

const bench = [
  'run',
  '--release',
  '--quiet',
  '-p',
  'raft-cli',
  '--',
  'bench',
  ...(chosen.programs ? ['--programs'] : []),
];
const native = !hasNative
  ? ''
  : execFileSync('cargo', bench, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
console.log(native.trimEnd());

const { initSync, parseScenario, Run, Session, StepResolver } = await import('../../www/pkg/raft_wasm.js');
const { memory } = initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
const worker = await import('../../www/pkg/raft_worker_wasm.js');
worker.initSync({ module: readFileSync('www/pkg/raft_worker_wasm_bg.wasm') });

if (isAll) engine();
if (chosen.history) history();
if (isAll || chosen.analysis) analysis();
if (isAll || chosen.steps) steps();
if (isAll || chosen.steps) cases();
if (isAll || chosen.steps) retelling();
if (isAll || chosen.reads) await fiveReads();
if (isAll || chosen.replays) await benchReplays(row);
if (isAll || chosen.puzzle) await benchPuzzle(row);
if (isAll || chosen.marking) await benchMarking(row);
if (hasNative) await programs();

function engine() {
  console.log('\nthe same in WebAssembly (Node):');
  speed(SCENARIO, false, MINUTE); // warm-up: the first seconds include compilation
  for (const [what, keepTrace] of [
    ['without trace', false],
    ['trace kept', true],
  ]) {
    const measured = speed(SCENARIO, keepTrace, 10 * MINUTE);
    row(what, measured);
    row('  of the native speed', measured / Number(native.match(`${what} +([\\d.]+)`)[1]));
  }
  const idle = speed(SCENARIO.replace('@0ms load C1 put every 100ms', ''), false, 6 * MINUTE);
  const busy = speed(SCENARIO.replace('every 100ms', 'every 10ms'), false, 6 * MINUTE);
  row('no writes', idle);
  row('one busy client', busy);
  row('  of the speed at none', busy / idle);
  history();
  judge();
}

/** Resolves Figure 8, and the same story told ten times in a row. */
function steps() {
  const text = readFileSync('examples/steps/figure-8-overwritten.raft', 'utf8');
  // The logs differ in each round, so two steps that prepare the next round replace the expectations.
  const round = parseScenario(text).steps.flatMap((step) => (step.kind === 'expect' ? [] : step.text));
  const again = ['restart A', 'replicate', 'expect no-violation', ...round, ''].join('\n');
  console.log('resolving steps, best of 50:');
  const [once, tenTimes] = [text, text + again.repeat(9)].map((story) => {
    const all = parseScenario(story).steps;
    if (all.some(({ result }) => result?.stopsRun)) throw new Error('The story stops before its end.');
    // Each try has its own seed, because the engine remembers the latest texts.
    const texts = Array.from({ length: 50 }, (_, n) => story.replace('raft 1', `raft 1\nseed ${n + 2}`));
    const ms = Math.min(...texts.map((seeded) => milliseconds(() => parseScenario(seeded))));
    row(`Figure 8, ${all.length} steps`, ms, 'ms');
    return ms;
  });
  row('  ratio', tenTimes / once);
}

/** Parses and resolves Figure 8 with one ending, with two, and again after an edit of the second. */
function cases() {
  const story = readFileSync('examples/steps/figure-8-overwritten.raft', 'utf8');
  const [one, other] = ['put y=1\nget y', 'put y=2\nget y'];
  const both = `${story}case "One"\n${one}\ncase "Other"\n${other}`;
  const texts = [story + one, both, both.replace('put y=2', 'put y=3')];
  const best = texts.map(() => Infinity);
  for (let seed = 100; seed < 300; seed += 1)
    for (const [i, text] of texts.entries()) {
      const ms = milliseconds(() => {
        const resolver = StepResolver.open(text.replace('raft 1', `raft 1\nseed ${seed}`));
        resolver.runSome(Infinity);
        resolver.free();
      });
      best[i] = Math.min(best[i], ms);
    }
  console.log('resolving cases, best of 200:');
  row('one case alone', best[0], 'ms');
  row('  two cases, ratio', best[1] / best[0]);
  row('  one edited, ratio', best[2] / best[0]);
}

/** Retells 20 commands as steps, with 100 seeds, and nearly as many as the limit allows. Half of the commands come before the cluster has settled. */
function retelling() {
  const header = 'raft 1;clients 2;set storage write-first;set client-retry never;set client-window 100';
  const round = [
    'C1 put x=1 via leader',
    'crash leader',
    'restart S1..S5',
    'partition leader C1 | S1..S5 C2',
    'C2 put x=2 via leader',
    'heal',
    'pause S2',
    'timeout S3',
    'resume S2',
    'C1 get x stale via S4',
  ];
  console.log('retelling a run as steps:');
  for (const [count, seeds] of [
    [20, 100],
    [190, 10],
  ]) {
    const [times, lines] = [[], []];
    let [atMs, retold] = [0, 0];
    for (let n = 0; n < count; n += 1) {
      atMs += n % 2 === 0 ? 600 : 40;
      lines.push(`@${atMs}ms ${round[n % round.length]}`);
    }
    for (let seed = 1; seed <= seeds; seed += 1) {
      const run = `${header};seed ${seed};@0 timeout S1;${lines.join(';')}`;
      const time = milliseconds(() => {
        const work = new worker.RunRetelling(run, (atMs + 600) * 1000);
        while (work.work() !== undefined);
        if (work.text()) retold += 1;
        work.free();
      });
      times.push(time);
    }
    times.sort((a, b) => a - b);
    row(`${count} commands, median`, times[seeds / 2], 'ms');
    row(`  slowest of ${seeds}`, times[seeds - 1], 'ms');
    row('  retold', retold);
  }
}

/** Simulated seconds per second of CPU time: the best of several runs. */
function speed(scenario, keepTrace, untilUs) {
  let best = 0;
  for (let n = 0; n < TRIES; n += 1) {
    const run = Run.open(scenario, keepTrace);
    const begun = process.cpuUsage();
    run.until(untilUs);
    best = Math.max(best, untilUs / 1e6 / cpuSeconds(begun));
    run.free();
  }
  return best;
}

/** Simulates two hours of history as the page does. In the first one, jumps to random times and changes the past. */
function history() {
  const session = remember(SCENARIO, 'as the page keeps it');
  remember(PARTITION, 'with the leader and the client in a minority').free();
  console.log('moves in the first history, each with a frame:');
  const times = new Array(SEEKS).fill(Number.POSITIVE_INFINITY);
  for (let round = 0; round < 3; round += 1) {
    for (const [n, best] of times.entries()) times[n] = Math.min(best, seek(session, n));
  }
  times.sort((a, b) => a - b);
  row('seek, median', times[SEEKS / 2], 'ms');
  row(`seek, worst of ${SEEKS}`, times[SEEKS - 1], 'ms');
  edits(session);
  session.free();
  messageQueries();
}

/** Asks about the messages near the end of a run, and of one that is ten times as long. The two take turns, and the best time counts. */
function messageQueries() {
  const runs = [6, 60].map((minutes) => {
    const session = Session.open(SCENARIO);
    session.seek(minutes * MINUTE);
    return { minutes, session, best: Number.POSITIVE_INFINITY };
  });
  for (let round = 0; round < 50; round += 1) {
    for (const run of runs) {
      const ms = milliseconds(() => run.session.messages(run.session.eventCount() - 10_000, 10_000));
      run.best = Math.min(run.best, ms);
    }
  }
  console.log('the messages of the last 10,000 events:');
  for (const { minutes, session, best } of runs) {
    row(`after ${minutes} minutes`, best, 'ms');
    session.free();
  }
}

/** Analyses 200 positions in a row, as a playing stage does. The runs take turns, so that other programs slow them alike. */
function analysis() {
  for (const [what, scenario, lengths] of [
    ['under load', SCENARIO, [1, 10]],
    ['with the leader and the client in a minority', PARTITION, [1, 10]],
    ['of 101 servers, split and under load', `${LARGE_SPLIT}\n@100ms load C1 put every 100ms`, [0.05]],
    ['of five servers with Consul’s preset', `${CONSUL}\n@0ms timeout S1`, [0.05]],
    ['of 101 servers with Consul’s preset', `${CONSUL}\nservers 101\n@0ms timeout S1`, [0.05]],
  ]) {
    const runs = lengths.map((minutes) => ({
      minutes,
      session: Session.open(scenario),
      times: [],
      withTrials: [],
    }));
    for (let n = 0; n < 200; n += 1)
      for (const { minutes, session, times, withTrials } of runs) {
        session.seek(minutes * MINUTE + n * 7000);
        times.push(milliseconds(() => session.analysisWhilePlaying()));
        if (n % 10 === 9) withTrials.push(milliseconds(() => session.analysis()));
      }
    console.log(`the analysis ${what}:`);
    const [short, long] = runs.map(({ minutes, session, times, withTrials }) => {
      session.free();
      const median = times.toSorted((a, b) => a - b)[times.length / 2];
      row(`after ${minutes * 60} s, median`, median * 1000, 'µs');
      row('  the first', times[0], 'ms');
      row('  the slowest', Math.max(...times), 'ms');
      row(
        '  paused, with new trials, median',
        withTrials.toSorted((a, b) => a - b)[withTrials.length / 2],
        'ms',
      );
      return median;
    });
    if (long) row('ratio of the medians', long / short);
  }
}

/** Simulates an hour of a scenario. Prints the speed and the memory. */
function remember(scenario, how) {
  const before = memory.buffer.byteLength;
  const begun = process.cpuUsage();
  const session = Session.open(scenario);
  const until = session.playTo(60 * MINUTE, Number.POSITIVE_INFINITY);
  const seconds = cpuSeconds(begun);
  console.log(`a history of 60 minutes ${how}, ${session.eventCount()} events:`);
  row('made at', until / 1e6 / seconds);
  row('memory', (memory.buffer.byteLength - before) / 1e6, 'MB');
  if (until < 60 * MINUTE) row('stopped after', until / MINUTE, 'minutes');
  return session;
}

/**
 * Gives a command at many places in the past, takes it back and gives it again. Measures what a reader waits for: the best of three rounds at
 * each place, and the worst place.
 */
function edits(session) {
  const text = session.text();
  const give = (edited) => edited.command('crash S1');
  const steps = { command: give, undo: (edited) => edited.changeTo(text), 'same command again': give };
  const worst = {};
  for (let n = 1; n <= EDITS; n += 1) {
    const best = {};
    for (let round = 0; round < 3; round += 1) {
      session.seek(place(n));
      const edited = session.reopen(text);
      for (const [name, step] of Object.entries(steps)) {
        const ms = milliseconds(() => drawn(edited, () => step(edited)));
        best[name] = Math.min(best[name] ?? ms, ms);
      }
      edited.free();
    }
    for (const [name, ms] of Object.entries(best)) worst[name] = Math.max(worst[name] ?? 0, ms);
  }
  for (const [name, ms] of Object.entries(worst)) row(`${name}, worst of ${EDITS}`, ms, 'ms');
}

/** Measures the whole table of Compare reads with the page's own code: the best of three rounds at each place, and the worst place. */
async function fiveReads() {
  const { askFiveWays, playCases, finish } = await pageModules(
    'features/reads/five-ways.ts',
    'features/reads/cases.ts',
    'base/engine/sliced.ts',
  );
  const fillTable = (session) => {
    const { question } = askFiveWays(session, {});
    finish(playCases(session, question.key, () => {}));
  };
  console.log(`Compare reads, worst of ${EDITS} moments:`);
  for (const [what, scenario, untilUs] of [
    ['in an hour', SCENARIO, 60 * MINUTE],
    ['leader cut off', PARTITION, 60 * MINUTE],
    ['9 servers', 'raft 1\nservers 9\n@0ms timeout S1\n@100ms C1 put x=1', MINUTE],
    ['101 servers, split', LARGE_SPLIT, MINUTE / 6],
  ]) {
    const session = Session.open(scenario);
    session.seek(untilUs);
    const times = Array.from({ length: EDITS }, (_, n) => {
      session.seek(place(n + 1) % untilUs);
      return Math.min(...Array.from({ length: TRIES }, () => milliseconds(() => fillTable(session))));
    });
    row(what, Math.max(...times), 'ms');
    session.free();
  }
}

/** Makes a change and reads what the page draws after it. */
function drawn(session, change) {
  change();
  session.text();
  const { atUs } = session.frame(1, 20);
  session.timelineLanes(0, atUs, false);
  session.lanes(atUs - 1e6, atUs + 1e6);
  session.arrows(atUs - 1e6, atUs + 1e6);
}

/** Milliseconds for a jump and a frame. */
function seek(session, n) {
  return milliseconds(() => {
    session.seek(place(n));
    session.frame(1, 20);
  });
}

/** Times that are spread evenly over an hour, in no order: multiples of the golden ratio. */
function place(n) {
  return Math.round((n * 0.6180339887498949 * 60 * MINUTE) % (60 * MINUTE));
}

function milliseconds(work) {
  const begun = performance.now();
  work();
  return performance.now() - begun;
}

/** Prints one line: name, value and unit. */
function row(what, value, unit = '') {
  const figure = value.toFixed(value >= 100 ? 0 : 2).padStart(10);
  console.log(`  ${what.padEnd(24)}${figure}   ${unit}`.trimEnd());
}

/** Measures a complete Raft in JavaScript, and how much of the time the program itself needs. */
async function programs() {
  const read = (file) => readFileSync(file, 'utf8');
  const complete = read('crates/raft-own/src/course/solution.js');
  const indented = () => complete.replaceAll('\n', '\n  ');
  const wrapped = read('crates/raft-cli/src/bench-program.js').replace('PROGRAM', indented);
  const scenario = `${read('crates/raft-cli/src/bench-program.raft')}program\n`;
  const versions = [complete, ...[8, 0].map((copies) => wrapped.replaceAll('COPIES', copies))];
  const texts = versions.map((program) => scenario + program);
  const [whole, withCopies, withoutCopies] = await inTab(secondsOfRuns, texts);
  const own = (withCopies - withoutCopies) / 8;
  // The run is the same as the native one, which has counted the calls.
  const [title, calls] = native.match(/^a Raft in JavaScript.* (\d+) calls:$/m);
  console.log(`\nin a tab of Chromium, ${title}`);
  row('calls', calls / whole, 'per second');
  row('outside the program', 100 * (1 - own / whole), '% of the time');
}

/** Calls a function in a tab of Chromium, where it can import the page's sources. */
async function inTab(work, argument) {
  const browser = await chromium.launch({ executablePath: await requireBrowser() });
  const server = await (
    await createServer({ configFile: false, logLevel: 'error', optimizeDeps: { noDiscovery: true } })
  ).listen();
  try {
    const page = await browser.newPage();
    await page.goto(`${server.resolvedUrls.local[0]}package.json`); // any file that runs nothing
    return await page.evaluate(work, argument);
  } finally {
    await Promise.all([browser.close(), server.close()]);
  }
}

/** Runs in the tab. For each scenario with a program, the time of the quickest of five runs. */
async function secondsOfRuns(texts) {
  const engine = await import('/www/pkg/raft_wasm.js');
  const { Machines } = await import('/www/base/engine/quickjs.ts');
  const quickjs = await WebAssembly.compileStreaming(fetch('/www/pkg/quickjs/quickjs.wasm'));
  await engine.default({ module_or_path: '/www/pkg/raft_wasm_bg.wasm' });
  engine.runProgramsWith(new Machines(quickjs, { deadlineMs: Number.POSITIVE_INFINITY }));
  const seconds = (text) => {
    const run = engine.Run.open(text, false);
    const begun = performance.now();
    run.until(300e6);
    run.free();
    return (performance.now() - begun) / 1000;
  };
  return texts.map((text) => Math.min(...Array.from({ length: 5 }, () => seconds(text))));
}

/** Measures how long the linearizability check of a long history takes. */
function judge() {
  const history = new worker.LongHistory();
  let best = Number.POSITIVE_INFINITY;
  for (let n = 0; n < 100; n += 1) {
    const begun = performance.now();
    if (!history.isLinearizable()) throw new Error('The history is linearizable, but the check failed.');
    best = Math.min(best, performance.now() - begun);
  }
  console.log('10,000 operations of clients on one key, 100 writes without an answer:');
  row('judged', best, 'ms');
}

function cpuSeconds(since) {
  const { user, system } = process.cpuUsage(since);
  return (user + system) / 1e6;
}
