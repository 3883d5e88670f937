// Measures the answers of Ask the logs in WebAssembly, in milliseconds of CPU time. It uses the module of the last build.

import { readFileSync } from 'node:fs';
import { entry, initSync, OriginSearch, outlook, show } from '../../www/pkg/raft_outlook_wasm.js';

const FIGURE_7 = '1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333';
const TABLES = 1000;

initSync({ module: readFileSync('www/pkg/raft_outlook_wasm_bg.wasm') });

let seed = 1;
const ask = (logs) => ({ logs, learners: [], term: 0 });
const figure = ask(FIGURE_7.split(' ').map((log) => [...log].map(Number)));
print('Figure 7: winners and fates, first call', [cpuMs(() => outlook(figure))]);
print('Figure 7: story and scenario, first call', [cpuMs(() => show(figure, origin(figure)))]);

const tables = Array.from({ length: TABLES }, () => ask(randomLogs()));
const answers = {};
console.log(`${TABLES} random tables of seven servers, with up to twelve entries:`);
print(
  'winners, fates and the reasons for one entry',
  tables.map((table) => cpuMs(() => [outlook(table), entry(table, { server: 1, index: 1 })])),
);
print(
  'origin',
  tables.map((table) => cpuMs(() => count(origin(table)))),
);
console.log(answers);

function count({ type }) {
  answers[type] = (answers[type] ?? 0) + 1;
}

function origin(question) {
  const search = new OriginSearch(question);
  let found = null;
  while (found === null) found = search.advance();
  search.free();
  return found;
}

/** Seven terms with a leader each add a branch to a tree. Each server has a way from its root, and newer branches are more likely. */
function randomLogs() {
  const tree = [[]];
  const pick = () => tree.at(-1 - below(below(2) === 0 ? Math.min(4, tree.length) : tree.length));
  for (let leaders = 0, term = 0; leaders < 7; leaders += 1) {
    term += below(6) === 0 ? 2 : 1;
    let log = pick();
    for (let entries = 1 + below(3); entries > 0 && log.length < 12; entries -= 1) {
      log = [...log, term];
      tree.push(log);
    }
  }
  return Array.from({ length: 7 }, pick);
}

function below(limit) {
  seed = (Math.imul(seed, 1103515245) + 12345) >>> 0;
  return (seed >>> 8) % limit;
}

function cpuMs(work) {
  const begun = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(begun);
  return (user + system) / 1000;
}

function print(what, times) {
  const sorted = times.toSorted((a, b) => a - b);
  const at = (share) => sorted[Math.floor(share * (sorted.length - 1))].toFixed(2);
  console.log(
    `${what}: ${times.length === 1 ? at(0) : `median ${at(0.5)}, 99 % ${at(0.99)}, slowest ${at(1)}`} ms`,
  );
}
