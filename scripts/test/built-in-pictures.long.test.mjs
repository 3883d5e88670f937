// Draws the built-in scenarios and experiments with `raft picture`.
// Each kind of picture and a sample of the scenarios are drawn once, and with SWEEP each scenario in every way.

import { execFile, execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'vitest';
import { PICTURES } from '../../www/features/figures/pictures/table.ts';
import { sample } from '../../www/test/sample.ts';
import { cargoTarget } from '../tasks/cargo-target.mjs';

const RAFT = cargoTarget('debug/raft');
const { SWEEP } = process.env;

const FILES = ['scenarios', 'lessons']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((file) => file.endsWith('.raft'))
  .sort();
const textOf = (file) => readFileSync(file, 'utf8');
const EXPERIMENTS = FILES.filter((file) => /^measure /m.test(textOf(file)));

const help = execFileSync(RAFT, ['picture', '--help'], { encoding: 'utf8' });
const VIEWS = /--view .*?possible values: (.*?)\]/s.exec(help)[1].split(', ');
/** Each of these excludes another layer of its picture. */
const ALONE = ['quorums', 'state', 'shelves', 'map'];
const WAYS = [
  ...VIEWS.map((view) => `--view=${view}`),
  ...Object.entries(PICTURES)
    .filter(([, { paint }]) => paint !== 'table')
    .map(
      ([name, { layers }]) =>
        `--show=${[name, ...Object.keys(layers).filter((layer) => !ALONE.includes(layer))].join(' ')}`,
    ),
  '--show=cluster quorums',
  '--show=logs state',
  '--show=logs shelves',
  '--show=cluster map',
  '--show=timeline timers outages',
];

/** Comparing reads needs Raft, and the table also needs reads. The timeline's layer `leases` needs stickiness, and the map regions. */
function applies(way, file) {
  const text = textOf(file).replace(/^#.*|say ".*/gm, '');
  const isRaft = !/^protocol (?!raft)/m.test(text);
  if (way === '--view=reads') return isRaft && /^@.* (get|mixed)\b/m.test(text);
  if (/ map$|=placement$/.test(way)) return /^region /m.test(text);
  if (/^--show=timeline.* leases/.test(way)) return isRaft && /^set stickiness on/m.test(text);
  return (
    !/^--show=(compare|timeline|roles|flow|moves|analysis|sequence|cluster quorums|logs state|.* repair)/.test(
      way,
    ) || isRaft
  );
}

function cases() {
  const charts = EXPERIMENTS.map((file) => [file, '--chart']);
  const waysOf = (file) => WAYS.filter((way) => applies(way, file));
  if (SWEEP) return [...charts, ...FILES.flatMap((file) => waysOf(file).map((way) => [file, way]))];
  const inTurn = (all, n) => all[n % all.length];
  const short = FILES.filter(
    (file) => file.startsWith('scenarios/broken/') || file.endsWith('/three-zones.raft'),
  );
  const fileFor = (way, n) =>
    inTurn(
      short.filter((file) => applies(way, file)),
      4 * n,
    );
  return [
    ...sample(charts, 8),
    ...sample(FILES, 15).map((file, n) => [file, inTurn(waysOf(file), n)]),
    ...WAYS.map((way, n) => [fileFor(way, n), way]),
  ];
}

async function expectPicture(expect, text, way) {
  const { error, svg } = await new Promise((resolve) => {
    const done = (error, svg) => resolve({ error: error?.message, svg });
    execFile(RAFT, ['picture', '-', way], { maxBuffer: Infinity }, done).stdin.end(text);
  });
  expect(error).toBeUndefined();
  expect(svg).toMatch(/^<svg [^>]*width="[1-9].*height="100%"\/>\n.+<\/svg>\n$/s);
  expect(svg.match(/.{0,80}(NaN|undefined|Infinity|\[object|var\().{0,80}/)?.[0]).toBeUndefined();
}

// The largest experiments have 5,000 runs, which take minutes in a debug build.
test.concurrent.for(cases())('%s %s', { timeout: 1_200_000 }, ([file, way], { expect }) =>
  expectPicture(expect, SWEEP ? textOf(file) : textOf(file).replace(/^runs \d+/m, 'runs 2'), way),
);

test('the stage at the end of a long run', ({ expect }) =>
  expectPicture(expect, 'raft 1;@5s end', '--view=stage'));
