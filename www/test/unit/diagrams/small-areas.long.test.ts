// @vitest-environment happy-dom

// While a window changes its size, a diagram can get a sliver of room for one frame. Browsers report each invalid shape as an error.

import { beforeAll, expect, test } from 'vitest';
import { drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const WIDTHS = [1, 45, 80, 110, 130, 200];
const HEIGHTS = [1, 30, 300];
const INVALID = /<[^<>]* (width|height|r|rx|font-size)="-[^<>]*>|<[^<>]*(NaN|Infinity)[^<>]*>/;

test.each([
  '#raft+1/0ms+timeout+S1/view=stage/at=100ms',
  '#raft+1/servers+Frankfurt+Amsterdam+Stockholm/0ms+timeout+S1/50ms+C1+put+colour=magenta/view=stage/at=900ms',
  '?scenario=one-was-told&view=stage&at=420ms',
  '?scenario=leader-crash&at=420ms',
  '?logs=figure-8',
])('no shape has a negative size in a small area: %s', async (link) => {
  const page = await drawnPage(link);
  expect(page.root.querySelector('[data-picture=logs] svg')).not.toBeNull();
  const invalid: string[] = [];
  for (const width of WIDTHS)
    for (const height of HEIGHTS) {
      const area = { width, height };
      const size = { cluster: area, logs: area, 'space-time': area, flow: area, timeline: area };
      page.dispatch({ type: 'resized', layout: page.state().layout, page: page.state().page, size });
      page.draw();
      for (const place of page.root.querySelectorAll<HTMLElement>('[data-picture]')) {
        const [shape] = INVALID.exec(place.innerHTML) ?? [];
        if (shape) invalid.push(`${place.dataset.picture} at ${width}×${height}: ${shape}`);
      }
    }
  expect(invalid).toEqual([]);
});

test.each(WIDTHS)('no shape has a negative size in a figure that is %i px wide', async (width) => {
  const link = '?scenario=leader-crash&figure&play=0&at=420ms&show=cluster+logs+space-time+timeline';
  const { root } = await drawnPage(link, { width, height: 600 });
  expect(root.querySelector('.figure-pictures svg')).not.toBeNull();
  expect(INVALID.exec(root.innerHTML)?.[0]).toBeUndefined();
});
