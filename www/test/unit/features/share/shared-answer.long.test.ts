// @vitest-environment happy-dom
// A shared case begins with its question and its answer: in the link, the embed and the image.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { shareableFigure } from '../../../../features/share/figure.ts';
import { shareableRun } from '../../../../features/share/run.ts';
import { type ShareFormat, type Snippet, snippetText } from '../../../../features/share/snippets.ts';
import { figureSceneOf } from '../../../../stage/scene/figure-link.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { figure as paintedFigure } from '../../../painted-figure.ts';
import { RELEASED_CASE_URL } from '../../../released-case.mjs';
import { ask, field, propsOf, toCopy, visit } from '../../../shared-runs.ts';

beforeAll(loadPage);

const STAGE = '#raft+1/servers+3/0ms+timeout+S1/200ms+crash+S1/view=stage/at=900ms/since=199ms';

const texts = ({ root }: DrawnPage, selector: string): string[] =>
  Array.from(root.querySelectorAll(selector), (one) => one.textContent.trim());
const copied = (format: ShareFormat, snippet: Snippet): string =>
  snippetText(format, snippet, 'https://raft.example/') ?? '';

async function ownCase(moves: string) {
  return shareableFigure(propsOf(await visit(RELEASED_CASE_URL.replace('5+paper+0', `3+paper+0+${moves}`))));
}

async function stageLink(sender: DrawnPage, chosen = {}): Promise<string> {
  const link = sender.effects.link()?.();
  if (!link) throw new Error('The page has no link.');
  return copied('link', await shareableRun(propsOf(sender), link).snippet({ tab: 'link', ...chosen }, false));
}

test.each([
  ['<b>x</b> & </pre> "S1" # a; crash B /at=5ms [a](b) ``` {{x}} $& \\n 谁能当选？👩‍👩‍👧 100%'],
  ['"quoted"'],
  ['null'],
  ['|'],
  [' one\n#| lang: zh\u0000\ud800 ', 'one #| lang: zh'],
  ['🙂'.repeat(201), `${'🙂'.repeat(199)}…`, '🙂'.repeat(201)],
  ['x'.repeat(5000), `${'x'.repeat(199)}…`, `${'x'.repeat(599)}…`],
])('question %# stays text', async (question, shown = question, comment = shown) => {
  const snippet = await (await ownCase('crash+S1')).snippet(
    { tab: 'embed', question, comment: question, isChinese: false },
    false,
  );
  const story = await visit(copied('link', snippet));
  expect(texts(story, 'h1, .finding-sentence q')).toEqual([shown, comment]);
  expect(texts(story, '.story-body .story-caption')).toHaveLength(2);
  const embed = await opened(element(copied('tag', snippet).replace(/<script.*/, '')));
  expect(texts(embed, '.story-title')).toEqual([shown]);
  expect(figureSceneOf(copied('block', snippet).split('\n').slice(1, -1).join('\n')).asked).toBe(shown);
  const [, label] = /^\[((?:\\.|[^\\[\]<`])*)\]\([^\s()]*\)$/.exec(copied('markdown', snippet)) ?? [];
  expect(label?.replace(/\\(.)/g, '$1')).toBe(shown);
  const stage = await visit(
    await stageLink(await visit(STAGE), { question, comment: question, isChinese: false }),
  );
  expect(texts(stage, '.shared-answer :is(h2, q)')).toEqual([shown, comment]);
});

test('no line is ticked, and a case that is passed on keeps its question, its lines and its panel', async () => {
  const shared = await ownCase('write+C1+x=1+crash+S1');
  expect((await shared.snippet({ tab: 'link' }, false)).scene.answers).toBeUndefined();
  const chosen = { question: 'Why?', answers: ['cluster'], deciding: 2, comment: 'Mine' } as const;
  const page = await visit(copied('link', await shared.snippet({ tab: 'link', ...chosen }, false)));
  expect(texts(page, '.finding-sentence')[0]).toMatch(/^The sender’s answer:\s+Mine$/);
  // The leader crashes only in the next panel.
  expect(texts(page, '.story-answer .finding-text')[0]).toMatch(/^A can commit writes/);
  expect(texts(page, '.story-analysis .finding')).toHaveLength(4);
  const { scene } = await shareableFigure(propsOf(page)).snippet({ tab: 'link' }, false);
  expect(scene).toMatchObject({ asked: 'Why?', answers: ['cluster'], deciding: 2, comment: 'Mine' });
});

test('a link without `pointed` keeps its lines about the end, and one without `deciding` shows no panel first', async () => {
  const shared = await ownCase('write+C1+x=1+crash+S1');
  const chosen = { answers: ['writes'], deciding: 2, comment: 'Mine' } as const;
  const link = copied('link', await shared.snippet({ tab: 'link', ...chosen }, false));
  const unpointed = await visit(link.replace(/\/(rest|pointed)=\w+/g, ''));
  expect(texts(unpointed, '.story-deciding .story-number')).toEqual(['2']);
  expect(texts(unpointed, '.finding-comment')[0]).toMatch(/^The sender adds:\s+Mine$/);
  expect(texts(unpointed, '.finding-sentence, .finding-rule')).toEqual([]);

  const released = await visit(link.replace(/\/(rest|brief|deciding|pointed|comment)=\w+/g, ''));
  expect(texts(released, '.story-deciding, .story-whole')).toEqual([]);
  expect(texts(released, '.story-answer > small')).toEqual(['At the end of this story:']);
  expect(texts(released, '.story-answer .finding-text').at(-1)).toBe('x=1 is safe.');
});

test('in Chinese, the title, the captions and the answer are translated', async () => {
  const snippet = await (await ownCase('write+C1+x=1+crash+S1')).snippet(
    { tab: 'link', isChinese: true },
    false,
  );
  const story = texts(
    await visit(copied('link', snippet)),
    'h1, .story-caption, .finding-text, .finding-sentence',
  );
  const run = await visit(await stageLink(await visit(STAGE), { question: '多久？', answers: ['cluster'] }));
  expect(texts(run, '.shared-answer h2')).toEqual(['多久？']);
  expect(story.length).toBeGreaterThan(8);
  for (const text of [...story, texts(run, '.finding-text, .stage-sentence').join()]) {
    expect(text).toMatch(/\p{sc=Han}/u);
    expect(text).not.toMatch(/[a-z]+ [a-z]+/);
  }
});

test('on the stage, the answer stays with its moment, and goes when the run changes', async () => {
  const sender = await visit(STAGE);
  expect(await stageLink(sender)).not.toMatch(/asked|answers/);
  const link = await stageLink(sender, { question: 'How long?', answers: ['cluster'] });
  for (const change of ['Restart', 'Leave out', 'Close the question']) {
    const page = await visit(link);
    const answer = texts(page, '.shared-answer .finding-text');
    expect(answer[0]).toMatch(/No working leader for \d+\sms/);
    page.dispatch({ type: 'scrubbed', atUs: 210_000 });
    await page.settle();
    expect(texts(page, '.shared-answer .finding-text')).toEqual(answer);
    if (change === 'Leave out') await page.click('Menu of move');
    await page.click(change);
    expect(texts(page, '.shared-answer'), change).toEqual([]);
    expect(await stageLink(page)).not.toMatch(/asked|answer/);
  }
});

test.each([
  ['etcd', true],
  ['paper', false],
])('with the preset %s, a lost disk gets a word on the real system: %s', async (preset, isSaid) => {
  const settings = readFileSync(`scenarios/systems/${preset}.raft`, 'utf8').match(/^set [^#\n]+/gm) ?? [];
  const steps = ['leader S1', 'start', 'say "Start"', 'move-by-move', 'move wipe S2', 'wipe S2', 'say'];
  const text = ['raft 1', ...settings, ...steps].join('\n');
  for (const [fields, part] of [
    ['story brief answers="cluster"', '.story-answer'],
    ['figure show="moves" at="end"', '.move-outcome'],
  ] as const) {
    const figure = await opened(element(`<raft-playground ${fields}>${text}</raft-playground>`));
    expect(texts(figure, part)).not.toEqual([]);
    expect(texts(figure, part).join(' ').includes('A preset only sets values'), part).toBe(isSaid);
  }
});

test('a brief list leaves out the rounds of the start together with its heading', () => {
  const text = 'raft 1;servers 3;@0ms timeout S1;@300ms C1 put x=1 via S1;@500ms end';
  const fields = { show: 'moves messages', replay: '1', clip: '0ms..500ms' };
  const spoken = (more = {}) => paintedFigure(text, { ...fields, ...more }).draw(500, 680, true).spoken;
  expect(spoken()).toMatch(/^Start.*vote.*Write x=1/s);
  expect(spoken({ brief: '1' })).toMatch(/^1\. Write x=1/);
  expect(spoken({ brief: '1' })).not.toContain('vote');
});

const READS =
  '#raft+1/0ms+timeout+S1/100ms+C1+put+x=1+via+S1/200ms+isolate+S1/view=stage/at=250ms/panel=reads';
const PHONE = { width: 390, height: 664 };

test('with Compare reads open, the field Answer has the sentence that the recipient gets', async () => {
  const sender = await visit(READS);
  await sender.press('s');
  await sender.settle();
  await ask(sender, 'Which read is stale?');
  const offered = field(sender, '#share-answer').value;
  expect(offered).toMatch(/modes/);
  const shown = ({ root }: Pick<DrawnPage, 'root'>) =>
    root.querySelector('.stage-text')?.textContent.replace(/\s+/g, ' ');
  expect(shown(await visit(await toCopy(sender)))).toContain(offered);
  await sender.click('Embed', '.share');
  const embed = await opened(element((await toCopy(sender)).replace(/<\/?div>|<script.*/g, '')));
  expect(shown(embed)).toContain(field(sender, '#share-answer').value);
});

test.each(['panel=reads', 'panel=timeouts', 'select=S1'])(
  'a phone shows the question and the sender’s answer together with %s',
  async (detail) => {
    const page = await drawnPage(`${READS.replace('panel=reads', detail)}/asked=Why/comment=Look`, PHONE);
    await page.settle();
    expect(page.root.querySelector('.stage-grid:not(.detail-none)')).not.toBeNull();
    expect(texts(page, '.shared-answer :is(h2, q)')).toEqual(['Why', 'Look']);
  },
);

test('the story of the moment at which a client sends its write shows that client and its request', async () => {
  const sender = await visit('#raft+1/0ms+timeout+S3/200ms+C1+put+x=2+via+S3/view=stage/at=201ms/asked=Why');
  const story = await visit(await sender.share());
  expect(texts(story, '.finding-sentence')).toEqual(['C1 asks S3 to write x=2.']);
  expect(story.root.querySelector('.story-deciding .client')?.textContent).toContain('C1');
  const description = story.root.querySelector('.story-deciding [role=img]')?.getAttribute('aria-label');
  expect(description).toContain('C1 to S3: put x=2 (in flight)');
});
