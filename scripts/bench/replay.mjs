// Compares a replay of the visitor's moves with simulating their run from its text.

import { readFileSync } from 'node:fs';
import { pageModules } from './page-modules.mjs';

const CLICKS = ['write', 'crash', 'restart', 'split', 'write', 'heal'];
const MODULES = [
  'base/engine/sliced',
  'stage/moves/list/read-outcomes',
  'stage/moves/plan',
  'stage/moves/replay',
  'stage/moves/run-moves',
  'run/scenario/fresh-run',
  'run/scenario/instructive',
];

/** `row` prints a label, a number and its unit. */
export async function benchReplays(row) {
  const page = await pageModules('pkg/raft_wasm.js', ...MODULES.map((name) => `${name}.ts`));
  const { initSync, Session } = page;
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });

  // The first case also warms the code up, so it needs the most tries.
  for (const [count, pauseUs, tries] of [
    [20, 1e6, 60],
    [20, 5e6, 10],
    [200, 1e6, 5],
  ]) {
    const shown = Session.open(page.FRESH_RUN);
    shown.seek(page.FRESH_RUN_US);
    for (let n = 0; n < count; n++) {
      shown.give(commandsOf(CLICKS[n % CLICKS.length], shown.frame(0, 8), page));
      shown.seek(shown.atUs() + pauseUs);
    }
    const run = { text: shown.text(), scenario: shown.scenario(), seenUs: shown.atUs(), unplayed: null };
    const simulating = (read = () => {}) => {
      const session = Session.open(run.text);
      session.seek(run.seenUs);
      read(session);
      session.free();
    };
    const replaying = (edit) => () => {
      const options = { compares: edit.type === 'rules' };
      const { session, unplayed } = page.finish(page.replay(page.planOf(edit, run), shown, Session, options));
      if (unplayed) throw new Error('The replay stops before its end.');
      session.free();
    };
    const leaveOut = replaying({ type: 'leaveOut', atUs: page.movesOf(run.scenario).moves[0].atUs });
    // From the second try on, the earlier run's events have been read, as on a stage that shows the list.
    const [plainMs, leaveOutMs, rulesMs] = bestTimes(tries, [
      simulating,
      leaveOut,
      replaying({ type: 'rules', rules: ['pre-vote'] }),
    ]);
    const [readMs] = bestTimes(2, [
      () => simulating((session) => page.finish(page.readOutcomes(session, [], run.seenUs))),
    ]);
    console.log(`replaying ${count} moves, ${pauseUs / 1e6} s apart, best of ${tries}:`);
    row('simulating their run', plainMs, 'ms');
    row('  Leave out, ratio', leaveOutMs / plainMs);
    row('  Rules, ratio', rulesMs / plainMs);
    row('  listing it, ratio', readMs / plainMs - 1);
    shown.free();
  }
}

function commandsOf(click, frame, { mainServer, splitCommand, writeCommand }) {
  if (click === 'write') return writeCommand(frame).commands;
  if (click === 'split') return splitCommand(frame);
  if (click === 'heal') return [{ type: 'heal' }];
  const servers = click === 'crash' ? [mainServer(frame)] : frame.servers.filter(({ up }) => !up);
  return [{ type: 'fault', fault: click, servers: servers.map(({ id }) => id) }];
}

/** In ms of CPU time. The jobs take turns, so that a busy machine slows all of them alike. */
function bestTimes(tries, jobs) {
  const best = jobs.map(() => Infinity);
  for (let n = 0; n < tries; n++) {
    for (const [i, job] of jobs.entries()) {
      const before = process.cpuUsage();
      job();
      const { user, system } = process.cpuUsage(before);
      best[i] = Math.min(best[i], (user + system) / 1000);
    }
  }
  return best;
}
