// @vitest-environment happy-dom
// The whole stage in a post: what the manual's example shows, and what Start over returns to.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { element, opened } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

async function wideEmbed(markup: string) {
  const embed = await opened(element(markup), { width: 1280, height: 720 });
  return { ...embed, shown: () => [embed.text(), embed.scene().atUs, embed.frame().servers] };
}

test('the first example of the manual shows the stage with its drawer', async () => {
  const [example = ''] =
    /<raft-playground [\s\S]*?<\/raft-playground>/.exec(readFileSync('docs/ELEMENT.md', 'utf8')) ?? [];
  const embed = await opened(element(example), { width: 680, height: 580 });
  expect(embed.root.querySelector('.drawer svg.space-time')).not.toBeNull();
  expect(embed.root.querySelector('[data-control=crash]')).not.toBeNull();
});

const TIMED = 'raft 1\n@0ms timeout S1\n@100ms put x=1\n@300ms crash S5\n@900ms end';
const MOVES = 'raft 1\nleader S1\nmove-by-move\nmove write C1 x=1\nput x=1';

test.each([
  ['at="400ms"', TIMED],
  ['view="stage" controls="all" at="200ms"', TIMED],
  ['view="stage" controls="all"', MOVES],
  ['scenario="leader-crash" at="300ms"', ''],
])('with %s, Start over returns to the author’s run, and Undo to the reader’s', async (attributes, text) => {
  const embed = await wideEmbed(`<raft-playground ${attributes}>${text}</raft-playground>`);
  const [authors, { preset }] = [embed.shown(), embed.state()];
  for (const server of ['S2', 'S3']) {
    embed.dispatch({
      type: 'commandGiven',
      commands: [{ type: 'fault', fault: 'crash', servers: [server] }],
    });
    await embed.settle();
  }
  const readers = embed.shown();
  expect(readers[0]).toContain('crash S3');

  await embed.click('Start over');
  expect(embed.shown()).toEqual(authors);
  expect([embed.state().preset, embed.state().history.present.others]).toEqual([preset, []]);
  await embed.click('Undo');
  expect(embed.shown()).toEqual(readers);
  expect(embed.refusals).toEqual([]);
});

test('without a change by the reader, Start over only rewinds', async () => {
  const embed = await wideEmbed(`<raft-playground at="200ms">${TIMED}</raft-playground>`);
  const [authors, { undo }] = [embed.shown(), embed.state().history];
  await embed.seek(700);
  await embed.click('Start over');
  expect([embed.shown(), embed.state().history.undo]).toEqual([authors, undo]);
});
