// The sequence diagram, Compare reads and charts as pictures of a figure, drawn without a browser.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { modules } from '../../../../base/engine/compiled.ts';
import { ExperimentRun } from '../../../../base/engine/experiment-task.ts';
import { workerModule } from '../../../../base/engine/worker-module.ts';
import { markupOf } from '../../../../embed/ahead/markup.ts';
import { drawElement } from '../../../../embed/headless/elements.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { loadPainters } from '../../../../features/figures/pictures/load.ts';
import { planFigure } from '../../../../features/figures/state/plan.ts';
import { type StatedScene, withDefaults } from '../../../../stage/scene/scene.ts';
import { INITIAL_STATE } from '../../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../../stage/state/view-model.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { withoutKeptTerms } from '../../../english-terms.ts';

beforeAll(() => {
  startEngine();
  modules.fetch = async () => new Response(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));
});

async function figureOf(text: string, stated: StatedScene) {
  const [session, scene] = [ENGINE.open(text), withDefaults(stated)];
  const plan = planFigure(session, scene, await loadPainters(scene));
  const draw = (atUs = plan.atUs) => {
    session.seek(atUs);
    const { pictures, height } = drawFigure(
      plan,
      new ViewModelBuilder(session).build({ ...INITIAL_STATE, scene }, null),
      680,
    );
    const markup = pictures.map(({ svg }) => markupOf(svg)).join('');
    return {
      height,
      spoken: pictures.map(({ svg }) => drawElement(svg).getAttribute('aria-label')).join(),
      text: markup.replace(/<[^>]*>/g, ' '),
    };
  };
  return { plan, draw };
}

const SPLIT = `raft 1
servers 3
clients 2
@0ms timeout S1
@100ms C1 put x=1 via S1
@300ms partition S1 C1 | S2 S3 C2
@1s C2 put x=2 via S2
@1500ms end`;

test('a followed operation is the clip, and its diagram opens complete', async () => {
  const { plan, draw } = await figureOf(SPLIT, { follow: { client: 'C1', nth: 1 } });
  expect(plan.fromUs).toBe(100_000);
  expect(draw().text).toContain('done');
  expect(draw(plan.fromUs).text).not.toContain('done');
  expect(draw(plan.fromUs).height).toBe(draw().height);
});

test('compare has the chosen rows with the author’s names, for the end of the scenario or another moment', async () => {
  const { draw } = await figureOf(SPLIT, {
    modes: ['read-index', 'leader-local'],
    names: { S1: 'A', C1: 'Ann' },
  });
  expect(draw().spoken).toMatch(
    /^Ann asks A for x\. ReadIndex: waits, never stale, A reaches nobody\. Leader alone: ✗ x=1, [^.]*\.$/,
  );
  expect(draw(250_000).spoken).toContain('ReadIndex: x=1');
});

test('compare in Chinese has no English', async () => {
  const { draw } = await figureOf(SPLIT, { pictures: ['compare'], lang: 'zh' });
  expect(draw().text).toContain('租约读');
  expect(withoutKeptTerms(draw().text)).not.toMatch(/[a-z]{3}/i);
});

test('the logs count the confirmations of an uncommitted entry, unless the legend is hidden', async () => {
  const text = `${SPLIT}\n@400ms C1 put x=3 via S1`;
  expect((await figureOf(text, { hide: [] })).draw(430_000).text).toMatch(/x=3\s.*\sx=3\s.*1 of 3/s);
  expect((await figureOf(text, { hide: ['legend'] })).draw(430_000).text).not.toMatch(
    /x=3\s.*\sx=3\s.*1 of 3/s,
  );
});

test('a space-time diagram opens with all of a short scenario, unless it plays', async () => {
  const { draw } = await figureOf(SPLIT, { pictures: ['space-time'] });
  expect(draw().text).toMatch(/leader, term 1.*leader, term [2-9]/s);
  expect((await figureOf(SPLIT, { pictures: ['space-time'], playing: true })).plan.atUs).toBe(0);
});

const EXPERIMENT = 'raft 1\nvary servers 3, 5, 7\nruns 3\nmeasure elections\n@0ms timeout S1\n@500ms end';

test('a chart runs its experiment in slices, and has its height before the first one', async () => {
  const { plan, draw } = await figureOf(EXPERIMENT, { chart: '' });
  const { height } = draw();
  expect(plan.paintings[0]?.work?.(0)).toBe(true);
  expect(draw().spoken).toContain('The experiment is running.');
  while (plan.paintings[0]?.work?.(0));
  expect(draw()).toMatchObject({
    height,
    spoken: 'Elections per run, by servers. Medians: 3: 1; 5: 1; 7: 1.',
  });
});

test('a chart pauses within a run, which does not change its result', async () => {
  const text =
    'raft 1;servers 25;runs 1;measure throughput;@0ms timeout S1;@100ms load C1 put every 50ms;@5s end';
  const { plan, draw } = await figureOf(text, { chart: '' });
  let slices = 0;
  while (plan.paintings[0]?.work?.(0)) slices += 1;
  expect(slices).toBeGreaterThan(10);
  const [whole] = new ExperimentRun(await workerModule(), text).run({ index: 0, from: 0, to: 1 }).values;
  expect(draw().spoken).toContain(`: ${whole}`);
});

test.each<[string, StatedScene, RegExp]>([
  [SPLIT, { follow: { client: 'C1', nth: 2 } }, /follow.*C1 has not started operation 2/],
  ['raft 1\nprotocol two-phase-commit', { pictures: ['compare'] }, /show.*only one read mode/],
  [SPLIT, { chart: 'batch' }, /chart.*batching/],
  [SPLIT, { chart: '' }, /chart.*measure/],
  [EXPERIMENT.replace('500ms', '600s'), { chart: '' }, /chart.*within 120 s/],
])('a field that does not fit its scenario gets a message: %#', async (text, stated, message) => {
  expect((await figureOf(text, stated)).plan.errors).toEqual([expect.stringMatching(message)]);
});
