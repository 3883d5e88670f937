// A figure's pictures in happy-dom, without a page.

import { expect } from 'vitest';
import { markupOf } from '../embed/ahead/markup.ts';
import { allPainters, toldMoment } from '../embed/headless/figure.ts';
import { drawFigure } from '../features/figures/layout/draw.ts';
import { planFigure } from '../features/figures/state/plan.ts';
import { readFigureText } from '../stage/scene/figure-text.ts';
import { readScene, withDefaults } from '../stage/scene/scene.ts';
import { ENGINE } from './engine.ts';
import { aUi } from './frames.ts';

export function figure(text: string, fields: Record<string, string> = {}) {
  const { stated, damaged } = readScene(new Map([...readFigureText(text).fields, ...Object.entries(fields)]));
  expect(damaged).toEqual([]);
  const scene = withDefaults({ narration: 'none', controls: 'play', ...stated });
  const session = ENGINE.open(text);
  const plan = planFigure(session, scene, allPainters(null));
  function draw(ms = (stated.atUs ?? plan.atUs) / 1000, width = 390, isStill = false) {
    const atUs = Math.round(ms * 1000);
    session.seek(atUs);
    const moment = toldMoment(session, scene, aUi(0, 0, { atUs, isStill }));
    const { pictures, height } = drawFigure(plan, moment, width);
    const markup = pictures.map(({ svg }) => markupOf(svg)).join('');
    const root = document.createElement('div');
    root.innerHTML = markup;
    return {
      height,
      markup,
      root,
      servers: pictures.flatMap(({ servers = [] }) => servers),
      spoken: pictures.map(({ description = '' }) => description).join(''),
      texts: (selector: string) =>
        Array.from(root.querySelectorAll(selector), (one) => one.textContent.trim().replace(/\s+/g, ' ')),
    };
  }
  return { plan, draw, session };
}
