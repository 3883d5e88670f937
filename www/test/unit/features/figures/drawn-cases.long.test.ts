// @vitest-environment happy-dom

// How a story with several endings is drawn: live, as a storyboard, and in files.

import { beforeAll, describe, expect, test } from 'vitest';
import { markupOf } from '../../../../embed/ahead/markup.ts';
import { figureSentence } from '../../../../features/figures/export/figure.ts';
import { asIfStepped, withFigure } from '../../../../features/figures/export/figure-files.ts';
import { livePictureSvg } from '../../../../features/figures/export/live-picture.ts';
import type { PictureRenderer } from '../../../../features/figures/export/renderer.ts';
import { drawFigure } from '../../../../features/figures/layout/draw.ts';
import { PLAIN_PAGE, pictureScale } from '../../../../features/figures/state/surroundings.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);

const SHARED = 'servers A B C\nleader A\nput x=1 to B\nsay "Stored."\ncrash A';
const SAFE = 'try elect C; say "Refused."; leader B; say "B leads."; get x; say "Read."';
const BROKEN = 'off up-to-date-vote; elect C; say "Elected."; get x; say "Lost."';
const WRITTEN = `${SHARED}\ncase "On"\n${SAFE}\ncase "Off"\n${BROKEN}`;
const IN_FIELDS = `#| cases: On: ${SAFE}\n#| cases: Off: ${BROKEN}\n${SHARED}`;

const figure = (text: string, attributes = '') =>
  opened(element(`<raft-playground view="stage" ${attributes}>${text}</raft-playground>`));
type Figure = Awaited<ReturnType<typeof figure>>;

/** The headings and captions, line by line. */
function lines(page: Figure, width = 700, tab?: number): string[] {
  const rows = new Map<number, string[]>();
  for (const { name, box, panel } of drawFigure(page.plan(), page.view(), width, { tab }).pictures) {
    const { mark = '', text = '' } = panel.caption ?? {};
    const texts: Record<string, string | undefined> = {
      heading: panel.heading?.label,
      caption: `${mark} ${text}`.trim(),
    };
    if (texts[name]) rows.set(box.y, [...(rows.get(box.y) ?? []), texts[name]]);
  }
  return [...rows].sort(([a], [b]) => a - b).map(([, row]) => row.join(' | '));
}

async function atEachStop<Value>(page: Figure, look: () => Value): Promise<Value[]> {
  const values: Value[] = [];
  for (const { atUs } of page.plan().stops) {
    await page.seek(atUs / 1000);
    values.push(look());
  }
  return values;
}

describe.each([
  ['`case` lines', WRITTEN],
  ['the field `cases`', IN_FIELDS],
])('with %s', (_, text) => {
  test('a figure draws the shared stops once, and then the cases side by side', async () => {
    const page = await figure(text);
    expect(await atEachStop(page, () => lines(page))).toEqual([
      ['Stored.'],
      ['A crashes.'],
      ['On | Off', 'Refused. | Elected.'],
      ['On | Off', 'B leads. | Lost.'],
      ['On | Off', 'Read. | Lost.'],
    ]);
    expect(page.root.querySelectorAll('.log-legend:has(text)')).toHaveLength(1);
    expect(page.root.querySelector('.case-heading.is-violated')?.textContent).toBe('Off');
    expect(page.root.querySelector('.figure-spoken')?.textContent).toBe('On: Read. Off: Lost.');
    expect(page.root.querySelector('.figure-words')).toBeNull();
    expect([lines(page, 390, 0), lines(page, 390, 1)]).toEqual([['Read.'], ['Lost.']]);
  });

  test.each([390, 700, 1100])('it keeps its height at %i px', async (width) => {
    const page = await figure(text);
    const heights = await atEachStop(page, () =>
      [0, 1].map((tab) => drawFigure(page.plan(), page.view(), width, { tab }).height),
    );
    expect(new Set(heights.flat()).size).toBe(1);
  });

  test('Next removes the captions of the cases that move', async () => {
    const page = await figure(text);
    await page.seek((page.plan().stops[3]?.atUs ?? 0) / 1000);
    await page.click('Next');
    expect(lines(page)).toEqual(['On | Off', 'Lost.']);
  });

  test('a storyboard has a column for each case, and on a phone tells one after the other', async () => {
    const page = await figure(text, 'storyboard');
    expect(lines(page, 1100)).toEqual([
      '1 Stored. | 2 A crashes.',
      'On | Off',
      '3 Refused. | 3 Elected.',
      '4 B leads. | 4 Lost.',
      '5 Read.',
    ]);
    expect(lines(page, 390).join(' ')).toBe(
      '1 Stored. 2 A crashes. On 3 Refused. 4 B leads. 5 Read. Off 3 Elected. 4 Lost.',
    );
    expect(page.root.querySelectorAll('.log-legend:has(text)')).toHaveLength(1);
  });
});

test.each([
  [
    'stops that look alike are shared',
    'case "1"; crash A; crash B; case "2"; off commit-majority; crash A; crash C',
    ['A crashes.', 'B crashes. | C crashes.'],
  ],
  [
    'a setting that begins a case is no stop',
    'crash A; case "1"; crash B; case "2"; off one-vote; crash C',
    ['A crashes.', 'B crashes. | C crashes.'],
  ],
  ['equal endings are both drawn', 'case "1"; crash A; case "2"; crash A', ['1 | 2 A crashes.']],
  ['a single case is drawn', 'crash A; case "1"; crash B', ['A crashes.', '1 B crashes.']],
  [
    'an empty case keeps its picture',
    'crash A; case "1"; case "2"; crash B; crash C',
    ['A crashes.', 'A crashes. | B crashes.', 'A crashes. | C crashes.'],
  ],
])('%s', async (_, steps, expected) => {
  const page = await figure(`servers A B C; ${steps}`);
  expect(await atEachStop(page, () => [lines(page).at(-1), page.sentence()].join(' ').trim())).toEqual(
    expected,
  );
});

test("a reader's step follows each case", async () => {
  const page = await figure(WRITTEN, 'buttons="Stop: crash LEADER"');
  await page.click('Stop');
  await page.playTo(60_000);
  expect(lines(page)).toEqual(['On | Off', 'B crashes. | C crashes.']);
});

test('`case` lines cannot be combined with the attribute `cases`', async () => {
  const page = await figure(WRITTEN, 'cases="1: crash B\n2: crash C"');
  expect(page.plan().errors).toEqual([expect.stringContaining('Use only one of the two.')]);
});

test('a GIF has the sentences of the stops, and none between them', async () => {
  const text = 'servers A B C\nleader A\nsay "One."\nput x=1\nget x\nsay "Two."';
  await withFigure(text, { narration: 'auto' }, (running) => {
    const gif = asIfStepped(running);
    const times = gif.scenario.steps.flatMap(({ result }) => (result ? [result.fromUs, result.toUs] : []));
    const sentences = [...new Set(times)].map((atUs) => figureSentence(gif, gif.momentAt(atUs)));
    expect(sentences.filter((one) => one !== '')).toEqual(['One.', 'Two.']);
  });
});

test('a live picture has the layout of the figure that replaces it', async () => {
  const text = 'servers A B C D E\nleader A\npartition A B | C D E\nleader C\nget x via C';
  await withFigure(text, { narration: 'auto' }, (running) => {
    const moment = running.momentAt(running.scenario.endUs);
    const renderer = { picture: markupOf } as unknown as PictureRenderer;
    const picture = livePictureSvg(renderer, running, moment, 680, running.scenario);
    const live = drawFigure(running.plan, moment, pictureScale(680, PLAIN_PAGE).drawnWidth);
    const places = (markup: string) =>
      Array.from(markup.matchAll(/class="server [^>]*transform="(.*?)"/g), ([, at]) => at);
    expect(places(picture)).toHaveLength(5);
    expect(places(picture)).toEqual(live.pictures.flatMap(({ svg }) => places(markupOf(svg))));
  });
});
