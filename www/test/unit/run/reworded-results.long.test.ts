// Rewording the engine's English changes no picture.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { readAnswers } from '../../../../scripts/site/answers.mjs';
import { engine } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { HeadlessCanvas } from '../../../embed/headless/canvas.ts';
import { allPainters, plannedFigure } from '../../../embed/headless/figure.ts';
import { PictureRenderer } from '../../../features/figures/export/renderer.ts';
import { bestGrid } from '../../../features/figures/layout/columns.ts';
import { picturesOf } from '../../../features/figures/layout/panel-layout.ts';
import { panelsOf } from '../../../features/figures/layout/panels.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { textFields } from '../../../stage/scene/figure-text.ts';
import { momentOf } from '../../../stage/state/moment.ts';
import { startEngine } from '../../engine.ts';
import { inTurn, sample } from '../../sample.ts';

beforeAll(startEngine);

const examples = readdirSync('examples', { recursive: true, encoding: 'utf8' })
  .filter((name) => /^(steps|figures)\/.*\.raft$/.test(name))
  .map((name) => ({ slug: name, story: readFileSync(`examples/${name}`, 'utf8') }));
const STORIES = [...readAnswers(), ...examples].filter(({ story }) => !/^(@|vary )/m.test(story));

/** One has none of the words that could tempt the page, and the other has them all. */
const NONSENSE = ['zork', 'S2 client C1 log entry 1 term 7 heartbeat x=1'];

function garbled(scenario: Scenario, nonsense: string): Scenario {
  function garble(phrase: Phrase): Phrase {
    if (typeof phrase === 'string') return phrase;
    if ('type' in phrase) return { ...phrase, words: garble(phrase.words) } as Phrase;
    const [label, values, ...kind] = phrase;
    // Different labels stay different.
    return [
      `${nonsense} ${Buffer.from(label).toString('hex')}${' #'.repeat(values.length)}`,
      values.map(garble),
      ...kind,
    ];
  }
  const copy = structuredClone(scenario);
  for (const { result } of copy.steps) {
    if (!result) continue;
    const phrases = result.phrases.map((clauses) => clauses.map(garble));
    Object.assign(result, {
      phrases,
      sentence: nonsense,
      brief: nonsense,
      asides: result.asides.fill(nonsense),
    });
  }
  return copy;
}

const canvas = new HeadlessCanvas();

async function storyboard(text: string, nonsense?: string) {
  using session = (await engine()).open(text);
  const prototype = Object.getPrototypeOf(session);
  const { scenario } = prototype;
  using _spy = vi.spyOn(prototype, 'scenario').mockImplementation(function (this: unknown) {
    return nonsense ? garbled(scenario.call(this), nonsense) : scenario.call(this);
  });
  const { show, hide, names, cases, stops } = Object.fromEntries(textFields(text));
  const fields = JSON.parse(JSON.stringify({ show, hide, names, cases, stops, storyboard: '' }));
  const { plan } = plannedFigure(session, fields, allPainters(null));
  const { panels } = panelsOf(plan, await momentOf(text, {}));
  const grid = finish(bestGrid(plan, panels, 550, 1));
  const stills = panels.map((panel) => ({
    stop: [panel.caseIndex, panel.frame.atUs],
    colours: panel.caption?.colours.map(({ colour }) => colour),
    hasHeartbeats: panel.ui.spotlight?.hasHeartbeats,
    pictures: picturesOf(panel, grid, plan.room).map(({ svg }) =>
      new PictureRenderer('light', canvas).picture(svg, { title: '', description: '' }),
    ),
  }));
  const look = { stills, stops: plan.stops.map(({ atUs }) => atUs), hidden: plan.appearance.hidden };
  plan.free();
  return { look, captions: panels.map(({ caption }) => caption?.text).join() };
}

test.each(sample(STORIES, 40))('$slug looks the same with nonsense for its results', async ({ story }) => {
  // Without the author's choices, the results are the captions, and decide what is drawn.
  const bare = story.replace(/^(say|note|#\| (show|hide|names))\b.*\n/gm, '');
  for (const text of [story, bare]) {
    const usual = await storyboard(text);
    for (const nonsense of inTurn(NONSENSE, text.length)) {
      const reworded = await storyboard(text, nonsense);
      expect(reworded.look).toEqual(usual.look);
      if (text === bare) expect(reworded.captions).not.toBe(usual.captions);
    }
  }
});
