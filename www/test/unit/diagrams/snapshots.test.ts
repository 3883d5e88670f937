// Compares the drawings with the SVG files in www/test/snapshots. `npm run generate` updates them, so a change of a drawing shows in its
// diff. To see one as a picture, open it in a browser.

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { html, type TemplateResult } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { pictureExample, TIMED_WRITE } from '../../../../scripts/site/picture-examples.mjs';
import { checkGenerated } from '../../../../scripts/tasks/generated.mjs';
import { INITIAL_APP_STATE, update } from '../../../app/state.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { logsDiagram } from '../../../diagrams/logs/logs.ts';
import { PICTURE_NAMES, type PictureName } from '../../../diagrams/show.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import type { Selection } from '../../../diagrams/types.ts';
import { allPainters, plannedFigure, toldMoment } from '../../../embed/headless/figure.ts';
import { figurePicture } from '../../../features/figures/export/figure.ts';
import { PICTURES } from '../../../features/figures/pictures/table.ts';
import { reads } from '../../../features/reads/latencies.ts';
import { ReadModes } from '../../../pkg/raft_wasm.js';
import { readFigureText, textFields } from '../../../stage/scene/figure-text.ts';
import { readScene } from '../../../stage/scene/scene.ts';
import { INITIAL_STATE } from '../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { aUi } from '../../frames.ts';
import { type DrawnMoment, states } from '../../gallery/states.ts';
import { snapshotSvg } from '../../snapshot-svg.ts';
import { withScene } from '../../unrendered-page.ts';

const FOLDER = 'www/test/snapshots';
const MAX_BYTES = 2_000_000;
const PHONE = 390;

beforeAll(startEngine);

const files = new Set<string>();

function snapshot(name: string, draw: () => string): void {
  const file = `${FOLDER}/${name}.svg`;
  files.add(file);
  test(name, () => {
    mkdirSync(dirname(file), { recursive: true });
    checkGenerated(file, draw());
  });
}

const ignoreInput = () => {};
const scenarioText = (name: string) => readFileSync(`scenarios/${name}.raft`, 'utf8');

/** A figure at its `at`, or else at the moment that its picture chooses, or else at its end. */
function figure(text: string, width = 680): string {
  expect(readFigureText(text).errors).toEqual([]);
  const fields = textFields(text).set('figure', '');
  const session = ENGINE.open(text);
  const planned = plannedFigure(session, Object.fromEntries(fields), allPainters(null));
  const { plan, scene } = planned;
  const endUs = plan.toUs ?? session.scenario().endUs;
  const atUs = Math.min(readScene(fields).stated.atUs ?? (plan.hasOwnMoment ? plan.atUs : endUs), endUs);
  session.seek(atUs);
  const ui = aUi(0, 0, { atUs, window: scene.window });
  const { template, texts } = figurePicture(planned, toldMoment(session, scene, ui), width);
  plan.free();
  session.free();
  return snapshotSvg(template, texts.description);
}

// Pictures and layers

/** Only lessons show these, so the manual has no example of them. */
const TABLES: Readonly<Partial<Record<PictureName, string>>> = {
  costs: TIMED_WRITE,
  reads: TIMED_WRITE.replace('@220ms', '@150ms C1 get x via S2\n@220ms'),
};

/** A picture that is a table has HTML in place of a drawing. */
function table(name: PictureName, text: string): string {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  const modes = ReadModes.open(text);
  while (modes.runSome(1000)) {}
  const state = update(INITIAL_APP_STATE, { type: 'readsCompared', table: modes.table(), running: false });
  const viewModel = new ViewModelBuilder(session).build(state, null);
  const drawn = PICTURES[name].onStage({
    viewModel,
    dispatch: ignoreInput,
    isPlaying: false,
    follow: null,
    layers: [],
    hasCluster: false,
    panels: { cluster: () => html``, reads: () => reads(viewModel, state, ignoreInput) },
  });
  return snapshotSvg(html`<svg width="680" height="480"><foreignObject width="680" height="480">
    <div xmlns="http://www.w3.org/1999/xhtml">${drawn}</div>
  </foreignObject></svg>`);
}

for (const name of PICTURE_NAMES) {
  const tableText = TABLES[name];
  snapshot(`pictures/${name}`, () =>
    tableText ? table(name, tableText) : figure(pictureExample(name).text),
  );
  for (const layer of Object.keys(PICTURES[name].layers))
    snapshot(`pictures/${name}.${layer}`, () => {
      const { text } = pictureExample(`${name} ${layer}`);
      const drawn = figure(text);
      expect(drawn, 'the text does not show this layer').not.toBe(figure(`${text}#| show: ${name}`));
      return drawn;
    });
}

// Notes, storyboards and cases. The examples have more.

const NOTES = `servers A B C
leader A
start
put x=1 to B
note A "has a majority"
note A->C "never arrived"
note B:2 "a copy"
note C1 "got its answer"
note "after the write"`;

for (const show of ['cluster', 'logs', 'timeline', 'sequence'])
  snapshot(`figures/notes.${show}`, () => figure(`${NOTES}\n#| show: ${show}`));
snapshot('figures/notes.phone', () => figure(NOTES, PHONE));

const TIMED_STORYBOARD = `#| show: cluster
#| storyboard: true
servers 3
@0ms   timeout S1
@100ms say "S1 leads."
@150ms partition S1 | S2 S3
@600ms say "The majority has a new leader."
@650ms end`;

snapshot('figures/storyboard.times', () => figure(TIMED_STORYBOARD));
snapshot('figures/storyboard.phone', () => figure(TIMED_STORYBOARD, PHONE));

const CASES_WITH_STEPS = `#| cases: One follower: put x=1 to B
#| cases: No follower: put x=1 to nobody; say "A waits."
servers A B C
leader A`;

snapshot('figures/cases.steps', () => figure(CASES_WITH_STEPS));
snapshot('figures/cases.phone', () => figure(CASES_WITH_STEPS, PHONE));
snapshot('figures/cases.times', () =>
  figure(
    `${TIMED_WRITE}\n#| show: cluster\n#| cases: Three: servers 3\n#| cases: Five: servers 5; @90ms crash S5`,
  ),
);

// Examples and recipes

for (const folder of ['figures', 'steps'])
  for (const file of readdirSync(`examples/${folder}`).filter((name) => name.endsWith('.raft')))
    snapshot(`examples/${folder}.${basename(file, '.raft')}`, () =>
      figure(readFileSync(`examples/${folder}/${file}`, 'utf8')),
    );

const RECIPE = /```raft\n([^`]+)```\n\n!\[.*\]\(gallery\/(.+)\.svg\)/g;
for (const [, text = '', name] of readFileSync('docs/EMBEDDING.md', 'utf8').matchAll(RECIPE))
  snapshot(`examples/${name}`, () => figure(text));

// The workbench, as an embed draws it

const server = (id: string): Selection => ({ type: 'server', id });

/** The time of each snapshot, the length of the past in the space-time diagram, and the selection. */
const MOMENTS: readonly (readonly [name: string, ms: number, pastMs: number, selection: Selection | null])[] =
  [
    ['leader-crash', 978, 240, null],
    ['split-vote', 119, 40, null],
    ['follower-repaired', 1640, 180, server('S3')],
    ['minority-partition', 1320, 120, { type: 'entry', server: 'S1', index: 3 }],
    ['figure-8', 728, 320, server('S1')],
    ['power-failure', 365, 80, null],
    ['stale-read', 815, 140, null],
    ['joint-consensus', 815, 60, server('S1')],
    ['clock-jump-lease', 1466, 100, null],
    ['two-phase-commit-blocks', 1520, 520, null],
  ];

for (const [name, ms, pastMs, selection] of MOMENTS) {
  function viewModel() {
    const session = ENGINE.open(scenarioText(name));
    session.playTo(ms * 1000, 1e6);
    const size = {
      ...INITIAL_STATE.size,
      cluster: { width: 460, height: 420 },
      logs: { width: 560, height: 330 },
      'space-time': { width: 920, height: 400 },
    };
    const window = { fromUs: (ms - pastMs) * 1000, toUs: (ms + pastMs * 0.15) * 1000 };
    return new ViewModelBuilder(session).build(
      { ...withScene({ window, selection }), size, isEmbedded: true },
      null,
    );
  }
  const diagrams: Record<string, (shown: ReturnType<typeof viewModel>) => TemplateResult> = {
    cluster: ({ frame, ui }) => clusterDiagram(frame, ui, ignoreInput),
    logs: ({ frame, ui }) => logsDiagram(frame, ui, ignoreInput),
    'space-time': ({ spaceTime, ui }) => spaceTimeDiagram(spaceTime, ui, ignoreInput),
  };
  for (const [view, draw] of Object.entries(diagrams))
    snapshot(`workbench/${name}.${view}`, () => snapshotSvg(draw(viewModel())));
}

for (const name of ['cuts', 'nine']) {
  const { frame, ui } = states[name] as DrawnMoment;
  snapshot(`workbench/${name}.cluster`, () =>
    snapshotSvg(clusterDiagram(frame, aUi(500, 400, ui), ignoreInput)),
  );
}

test('no snapshot is left over, and together they stay small', () => {
  const found = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.svg'))
    .map((name) => `${FOLDER}/${name.replaceAll('\\', '/')}`);
  const stale = found.filter((file) => !files.has(file));
  if (process.env.UPDATE === '1') for (const file of stale) rmSync(file);
  else expect(stale, 'Run `npm run generate`').toEqual([]);
  expect([...files].reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(MAX_BYTES);
});
