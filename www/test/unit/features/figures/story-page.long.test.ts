// @vitest-environment happy-dom
// A story is the same on an answer's page, behind a link, in a post and in an image.

import { marked } from 'marked';
import { beforeAll, expect, test, vi } from 'vitest';
import { answerHtml } from '../../../../../scripts/site/answer-page.mjs';
import { readAnswers } from '../../../../../scripts/site/answers.mjs';
import { parseScenario } from '../../../../base/engine/engine.ts';
import * as drawer from '../../../../embed/ahead/answer.ts';
import { firstPicture } from '../../../../embed/ahead/first-picture.ts';
import { withAddress } from '../../../../features/figures/export/svg-text.ts';
import { fieldWarnings } from '../../../../features/figures/state/field-warnings.ts';
import { codeBlock, livePictureLine } from '../../../../features/share/snippets.ts';
import { pastedEntry } from '../../../../tools/editor/arrival.ts';
import { figureSnippet } from '../../../../tools/editor/publish.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { sample } from '../../../sample.ts';

beforeAll(loadPage);

const ANSWERS = readAnswers();
const HEAD = 'raft 1\nservers A B C\nleader A\nstart\n';
const FORKED = `${HEAD}crash C\nsay "One."\ncase "Up"\nrestart C\nsay "Two."\nput x=1\nsay "Three."\ncase "Down"\ncrash B\nsay "Four."\ncrash A\nsay "Five."`;

const texts = (root: Element, selector: string) =>
  Array.from(root.querySelectorAll(selector), (one) => one.textContent.trim().replace(/\s+/g, ' '));

const told = (root: Element) => ({
  title: texts(root, '.story-title'),
  cases: texts(root, '.story-case h2'),
  numbers: texts(root, '.story-number'),
  captions: texts(root, '.story-caption'),
  pictures: Array.from(
    root.querySelectorAll('.story-panel .story-drawing'),
    (one) => one.querySelector('svg') !== null,
  ),
  footnote: texts(root, '.story-footnote'),
});

async function completed<Page extends Pick<DrawnPage, 'root' | 'settle'>>(page: Page): Promise<Page> {
  do await page.settle();
  while (page.root.querySelector('[aria-busy]'));
  return page;
}

/** What the editor's *Copy link* opens. */
async function linked(text: string, width = 1366): Promise<DrawnPage> {
  const { url } = await figureSnippet(text, false, false);
  return completed(await drawnPage(`#${url?.fragment}`, { width, height: 800 }));
}

const embedded = async (text: string) =>
  completed(
    await opened(element(`<raft-playground figure>${marked.parse(codeBlock(text))}</raft-playground>`)),
  );

async function pageOf(answer: (typeof ANSWERS)[number]) {
  const story = await drawer.drawStory(answer);
  return { story, page: element(answerHtml(answer, story, [], drawer), 'main') };
}

/** Lines break at other places in an image. */
const letters = (parts: readonly string[]) => parts.join('').replace(/\s/g, '');

test.each(sample(ANSWERS, 60))(
  '$slug has the same story on its page, link, embed and image',
  async (answer) => {
    const { story, page } = await pageOf(answer);
    const expected = told(page);
    expect(expected.title).toEqual([answer.title]);
    expect(new Set(expected.captions)).toEqual(new Set(answer.story.match(/(?<=\bsay ").*(?=")/g)));
    expect(expected.pictures).toEqual(expected.captions.map(() => true));

    const edit = page.querySelector('a.story-button') as HTMLAnchorElement;
    const { text } = await pastedEntry(edit.hash);
    expect(text).toContain(answer.story.replace('raft 1\n', ''));
    const { root } = await linked(text);
    expect(told(root)).toEqual(expected);
    expect(texts(root, '.story-origin')[0]).toMatch(/^A shared story, based on/);
    expect(root.querySelector('.story-paragraph')).toBeNull();

    const post = await embedded(page.querySelector('#story')?.textContent ?? '');
    expect(told(post.root)).toEqual(expected);
    expect(post.root.querySelector('.story-credit a')?.getAttribute('href')).toContain(
      `/${answer.slug}.html`,
    );

    for (const file of Object.values(story.files)) {
      const image = element(file.replace(/<style>.*<\/style>/, ''), 'svg');
      const captions = Array.from(image.querySelectorAll('svg > circle[cx="11"][cy="13"]'), (disc) =>
        letters(texts(disc.parentElement as Element, 'text')),
      );
      expect(captions.sort()).toEqual(
        expected.captions.map((one, i) => letters([`${expected.numbers[i]}`, one])).sort(),
      );
      for (const part of [answer.title, ...expected.footnote])
        expect(letters(texts(image, 'text'))).toContain(letters([part]));
      expect(withAddress(file, 'https://example.org/raft/')).toContain('>example.org/raft<');
    }
    for (const ending of texts(page, '.story-case > :last-child .story-caption'))
      expect(story.alt).toContain(ending);
  },
);

test('each question can be the title of a scenario', () => {
  for (const { title } of ANSWERS) expect(parseScenario(`title ${title}`).title).toBe(title);
});

test('titles, captions and labels stay text', async () => {
  const odd = '<i>](x) <slot>0</slot> $& ```';
  const story = FORKED.replace(/Three\.|Down/g, () => odd);
  const { page, story: drawn } = await pageOf({ ...(ANSWERS[0] as (typeof ANSWERS)[0]), title: odd, story });
  const text = `${page.querySelector('#story')?.textContent}\n#| caption: ${odd}`;
  for (const root of [page, (await linked(text)).root, (await embedded(text)).root]) {
    expect(told(root)).toMatchObject({
      title: [odd],
      cases: ['Up', odd],
      captions: expect.arrayContaining([odd]),
    });
    expect(root.querySelector('i')).toBeNull();
  }
  expect(drawn.files.wide).not.toContain('<i>');
  const line = element(marked.parse(livePictureLine(drawn.alt, 'a.svg', '#raft+1'), { async: false }), 'p');
  expect(Array.from(line.querySelectorAll('*'), ({ localName }) => localName)).toEqual(['a', 'img']);
});

test('a source is named by its question, and an unknown one only gets a warning', async () => {
  const { slug, title } = ANSWERS[0] ?? {};
  const known = await linked(`${HEAD}crash A\n#| source: ${slug}`);
  expect(texts(known.root, '.story-origin')).toEqual([`A shared story, based on ${title}`]);
  const text = `${HEAD}crash A\n#| source: https://example.org/\n#| labels: A shared story=Our answer`;
  expect(texts((await linked(text)).root, '.story-origin, .figure-problem')).toEqual(['A shared story']);
  expect(fieldWarnings(text, parseScenario(text))).toEqual([
    { line: 6, message: expect.stringContaining('no such answer') },
  ]);
});

test.each([
  'story: false',
  'controls: play',
  'playing: true',
  'storyboard: true',
  'server-click: crash',
  'at: end',
])('Copy link keeps a figure with “%s”', async (field) => {
  expect((await figureSnippet(`${HEAD}crash A\n#| ${field}`, false, false)).scene.story).toBeFalsy();
});

test('a story that stops early shows its panels so far, and the reason', async () => {
  const { root } = await linked(`${HEAD}isolate A\nsay "One."\nisolate A\nsay "Never."`);
  expect(told(root).captions).toEqual(['One.', expect.stringMatching(/already.*stops at/)]);
});

test('a story with too many stops says so, and opens the player', async () => {
  const page = await linked(HEAD + 'crash C\nrestart C\n'.repeat(14));
  expect(texts(page.root, '.story-warning, .figure-problem')).toEqual([expect.stringContaining('28 stops')]);
  expect(texts(page.root, '.figure-stops button, [data-story=play]')).toEqual(['Back', 'Next']);
});

test('a rendering that runs out of time leaves the later pictures to the next', async () => {
  const page = await linked(FORKED);
  page.dispatch({
    type: 'resized',
    layout: page.state().layout,
    page: { width: 390, height: 800 },
    size: {},
  });
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 100));
  await page.settle();
  clock.mockRestore();
  expect(told(page.root)).toMatchObject({ captions: { length: 5 }, pictures: [true] });
  expect(told((await completed(page)).root).pictures).toHaveLength(5);
});

test('the footnote names the settings of all cases, and a case with a rule off is harmful', async () => {
  const settings = 'set no-op off\nset reads read-index\nleader A';
  const { root } = await linked(
    FORKED.replace('leader A', settings).replace('"Down"', '"Down"\noff one-vote\nset pre-vote on'),
  );
  expect(told(root).footnote[0]).toContain(
    'In this story, a new leader appends no no-op. Reads use ReadIndex.',
  );
  expect(texts(root, '.story-endings .is-safe')).toEqual(['Up Three.']);
  expect(texts(root, '.story-endings .is-violated')).toEqual(['Down Five.']);
});

test('the footnote explains the marks only if there are any', async () => {
  expect(told((await linked(FORKED)).root).footnote).toEqual([expect.stringContaining('Yellow marks')]);
  expect(told((await linked(`${FORKED}\n#| hide: changes`)).root).footnote).toEqual([]);
});

test('on a phone, Next goes on into the case that the reader has not seen', async () => {
  const page = await linked(FORKED, 390);
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  await page.click('Play');
  const seen: string[] = [];
  for (let i = 0; i < 6; i++) {
    seen.push(...texts(page.root, '.figure-spoken'));
    await page.click('Next');
  }
  expect(seen).toEqual(['One.', 'Up: Two.', 'Up: Three.', 'Down: Four.', 'Down: Five.', 'Down: Five.']);
  await page.click('Show all steps');
  expect(told(page.root).captions).toHaveLength(5);
});

test('a prerendered story has all its panels', async () => {
  const markup = await firstPicture({ text: `${FORKED}\n#| story: true` });
  expect(markup.match(/class="story-panel"/g)).toHaveLength(5);
});

test.each([
  ['pre-vote', 'pre-vote'],
  ['check-quorum', 'check-quorum'],
  ['stickiness', 'leader-stickiness'],
])('no footnote says that %s is on while its rule is off', async (setting, rule) => {
  async function footnote(state: string) {
    const { root } = await embedded(
      `raft 1\n#| story: true\nservers 3; set ${setting} on; leader S1; ${state} ${rule}; crash S2; say "One."`,
    );
    return texts(root, '.story-footnote').join();
  }
  expect(await footnote('on')).toContain('is on.');
  expect(await footnote('off')).not.toContain('is on.');
});
