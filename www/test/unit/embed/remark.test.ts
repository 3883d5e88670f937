// The remark plugin turns blocks into live pictures, and stops a build at the line of a mistake.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { readAnswers } from '../../../../scripts/site/answers.mjs';
import type { HastElement } from '../../../../scripts/site/remark-html.mjs';
import { engine } from '../../../base/engine/engine.ts';
import remarkRaft from '../../../embed/ahead/remark.ts';
import type { MarkdownNode, RemarkRaftOptions } from '../../../embed/types/remark.d.ts';
import { storyTextOf } from '../../../run/scenario/answer-file.mjs';
import { openLink } from '../../../run/scenario/links.ts';
import { startEngine } from '../../engine.ts';
import { allFigures } from '../../figure-files.ts';
import { sample } from '../../sample.ts';

/** In a block at line 10, the next line is 14. */
const HEAD = 'raft 1\nservers A B C\nleader A\n';

let warnings: string[];

beforeAll(startEngine);
beforeEach(() => {
  warnings = [];
  vi.stubGlobal('PUBLISHED_AT', 'https://project.example/');
  vi.spyOn(console, 'warn').mockImplementation((message) => warnings.push(message));
});

const block = (value: string, line = 10): MarkdownNode => ({
  type: 'code',
  lang: 'raft',
  value,
  position: { start: { line } },
});

async function transformed(children: MarkdownNode[], options?: RemarkRaftOptions): Promise<MarkdownNode[]> {
  await remarkRaft(options)({ type: 'root', children }, { path: 'post.md' });
  return children;
}

async function drawn(text: string, options?: RemarkRaftOptions) {
  const [{ data } = block('')] = await transformed([block(text)], options);
  const [outer] = (data as { hChildren: [HastElement] }).hChildren;
  const [source, image] = outer.children[0]?.children?.map(({ properties }) => properties) ?? [];
  return {
    outer,
    href: String(outer.properties.href),
    source,
    image,
    svg: decodeURIComponent(String(image?.src)),
  };
}

test('a block becomes a wide and a narrow picture, in a link with its run and its fields', async () => {
  const { href, source, image, svg } = await drawn(
    `${HEAD}say "<b>北京</b> & 100%"\ncrash A\nsay "Two."\n#| loop: true`,
  );
  expect(href).toMatch(/^https:\/\/project\.example\/#raft\+1\/.*\/live=1$/);
  expect(await openLink(await engine(), href)).toMatchObject({
    isWhole: true,
    text: expect.stringContaining('crash A'),
    notes: { figure: '1', loop: '1', is: expect.any(String) },
  });
  expect([image?.width, source?.width]).toEqual([680, 358]);
  expect(source?.srcSet).not.toMatch(/\s/);
  expect(svg).toContain(`viewBox="0 0 680 ${image?.height}"`);
  expect(svg).toContain('&lt;b&gt;北京&lt;/b&gt; &amp; 100%');
  expect(image?.alt).toBe('<b>北京</b> & 100%');
  expect(warnings).toEqual([]);
});

test('a puzzle’s link has its solution and `expect` lines only if the author asks', async () => {
  const fields = '#| goal: leader B\n#| allow: elect\n#| solve: elect B\n#| point: Anyone can.';
  const text = `${HEAD}expect leader A\nmove-by-move\n${fields}`;
  const { href } = await drawn(text);
  expect(href).toContain('/goal=');
  expect(href).not.toMatch(/solve|point|expect/);
  expect((await drawn(text, { solutions: true })).href).toMatch(/expect.*solve=elect.*point=Anyone/);
});

test('fields and options choose the moment, the alt text, the width, the link and the theme', async () => {
  const text = `${HEAD}say "One."\ncrash A\nsay "Two."\n#| at: end\n#| alt: Mine`;
  const { href, image, svg } = await drawn(text, { home: '/raft/', width: 600, theme: 'dark' });
  expect(svg).toContain('Two.');
  expect(image).toMatchObject({ alt: 'Mine', width: 600 });
  expect(href).toMatch(/^\/raft\/#.*\/theme=dark/);
  expect((await drawn(`${HEAD}#| theme: light`, { theme: 'dark' })).href).toContain('/theme=light');
});

test('a figure that plays its steps is pictured at their end, where its link opens', async () => {
  const { href, image } = await drawn(`${HEAD}say "One."\ncrash A\nsay "Two."\n#| playing: true`);
  expect(image?.alt).toBe('Two.');
  expect(href).toContain('/seen=');
  expect(href).not.toContain('/at=');
});

test.each([
  ['/raft', '/raft/', '_top'],
  ['/raft-playground.html', '/raft-playground.html', '_top'],
  ['https://your.host/raft/0.11.0', 'https://your.host/raft/0.11.0/', undefined],
])('the home %s is linked as %s, outside the site’s router', async (home, dataRaftHome, target) => {
  const { outer, href } = await drawn(HEAD, { home });
  expect(href.split('#')[0]).toBe(dataRaftHome);
  expect(outer.properties).toEqual({ href, dataRaftHome, rel: ['external'], target });
});

test('without a playground, a picture has its run but no link', async () => {
  const { href } = await drawn(HEAD);
  vi.stubGlobal('PUBLISHED_AT', '');
  const { outer } = await drawn(HEAD);
  expect([outer.tagName, outer.properties]).toEqual(['span', { dataRaftLink: href.split('#')[1] }]);
});

test.each([
  ['with', 'say "{a} <b>"'],
  ['without', 'say "&#123;a&#125; &lt;b&gt;"'],
])('mdsvex %s a highlighter gets no text that Svelte would evaluate', async (_, line) => {
  const file = { filename: 'post.svx', contents: `${HEAD}say "{a} <b>"` };
  const children = [block(`${HEAD}${line}\n#| at: end`), block(`${HEAD}${line}\n#| show: reads`)];
  await remarkRaft()({ type: 'root', children }, file);
  for (const node of children) {
    const json = JSON.stringify(node);
    expect(json).toContain(String.raw`{'\\x7b'}a{'\\x7d'} {'\\x3c'}b>`);
    expect(json).not.toMatch(/%7[BD]/);
  }
  expect(warnings[0]).toContain('post.svx:10: ');
});

test('unified’s callback is called at once without a block, as processSync needs', async () => {
  const transform = remarkRaft();
  expect(transform).toHaveLength(3); // unified counts the parameters
  const done = vi.fn();
  void transform({ type: 'root', children: [] }, {}, done);
  expect(done.mock.calls).toEqual([[]]);
  await expect(transform({ type: 'root', children: [] }, {})).resolves.toBeUndefined();
});

test('unified’s callback gets the drawn tree or the error, and no promise is rejected', async () => {
  const errorOf = (children: MarkdownNode[]) =>
    new Promise((done) => void remarkRaft()({ type: 'root', children }, { path: 'post.md' }, done));
  const children = [block(HEAD)];
  expect(await errorOf(children)).toBeUndefined();
  expect(children).toMatchObject([{ data: { hName: 'p' } }]);
  expect(String(await errorOf([block(`${HEAD}crash Z`)]))).toContain('post.md:14: ');
});

test.each([
  ['/bin/astro build', true],
  ['/bin/astro.mjs --silent check', true],
  ['/bin/astro check --watch', true],
  ['/bin/astro dev --mode build', false],
  ['/astro/bin/vite build', false],
  ['/.bin/nuxt generate', true],
  ['/bin/nuxi.mjs build --prerender', true],
  ['/bin/nuxt.mjs dev build', false],
  ['/.bin/nuxt', false],
])('a mistake ends the process of %s: %s', async (command, exits) => {
  const { argv } = process;
  process.argv = ['node', ...command.split(' ')];
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const error = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => {
    process.argv = argv;
    vi.restoreAllMocks();
  });
  await expect(drawn(`${HEAD}crash Z`)).rejects.toThrow('post.md:14: ');
  expect(exit.mock.calls).toEqual(exits ? [[1]] : []);
  expect(error.mock.calls).toEqual(exits ? [[expect.stringContaining('post.md:14: ')]] : []);
});

test.each(['raft{2}', 'Raft:line-numbers', '{.raft}'])('a block labelled %s is drawn', async (lang) => {
  expect(await transformed([{ ...block(HEAD), lang }])).toMatchObject([{ data: { hName: 'p' } }]);
});

test('nested blocks are drawn, and other code stays', async () => {
  const others = [
    { ...block(HEAD), lang: 'text' },
    { ...block(HEAD), lang: null },
    { ...block(HEAD), lang: 'raft-log' },
    block('#| figure: false\nwrong'),
  ];
  expect(await transformed(structuredClone(others))).toEqual(others);
  const [tab] = await transformed([
    { type: 'mdxJsxFlowElement', children: [block(HEAD.replaceAll('\n', '\r\n'))] },
  ]);
  expect(tab?.children).toMatchObject([{ data: { hChildren: [{ tagName: 'a' }] } }]);
});

test.each([
  ['', /^post.md:10: .*empty/],
  [`${HEAD}crsh A`, /^post.md:14: .*crash/],
  [`${HEAD}#| shw: logs`, /^post.md:14: .*Did you mean “show”/],
  [`${HEAD}#| labels: nonsense=x`, /^post.md:14: .*no label “nonsense”/],
  [`${HEAD}#| buttons: Go: explode`, /^post.md:14: .*buttons/],
  [`${HEAD}expect leader B`, /^post.md:14: `expect leader B` does not hold/],
  [`${HEAD}case "a"\ncrash B\ncase "b"\ncrash A\nexpect leader A`, /^post.md:18: .*does not hold/],
  [`${HEAD}put x=1 to B\ncrash A\nelect C`, /^post.md:16: The run stops/],
  ['raft 1\n@0ms timeout S1\n@1s end\nexpect leader S2', /^post.md:14: .*does not hold/],
])('%j stops the build', async (text, message) => {
  await expect(drawn(text)).rejects.toThrow(message);
});

test('the error lists all blocks, at their lines in a file whose front matter was cut off', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'remark-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [path, value] = [join(folder, 'post.md'), '```raft\nwrong\n```\n```raft\nwrong\n```'];
  writeFileSync(path, `---\ntitle: Post\n---\n\n${value}\n`);
  const tree = { type: 'root', children: [block('wrong', 1), block('wrong', 4)] };
  await expect(remarkRaft()(tree, { path, value })).rejects.toThrow(/post.md:6: .*\n.*post.md:9: /);
});

test.each([
  ['raft 1\nservers 3\n@1s end\n@0ms restart S1', /post.md:14: .*restart/],
  [`${HEAD}expect cannot-arise`, /post.md:14: .*not checked/],
])('%j is drawn with a warning', async (text, message) => {
  expect((await drawn(text)).outer.tagName).toBe('a');
  expect(warnings).toEqual([expect.stringMatching(message)]);
});

test.each([
  ['raft 1\n#| logs: figure-7', 'the field “logs”'],
  [`${HEAD}#| view: events`, 'the field “view”'],
  [`${HEAD}#| show: reads`, 'a table'],
  [`${HEAD}#| story: true\n${'crash B\nrestart B\n'.repeat(14)}`, 'too many stops'],
])('a block without a picture is left to the browser (%#)', async (value, reason) => {
  expect((await drawn(value)).outer).toMatchObject({
    tagName: 'raft-playground',
    children: [{ children: [{ value }] }],
  });
  expect(warnings[0]).toMatch(new RegExp(`post.md:10: .*${reason}`));
});

test.each([{ width: '680' }, { width: 10 }, { theme: 'auto' }, { home: 'your.host' }, { hom: '/' }])(
  'the options %j are refused',
  (options) => expect(() => remarkRaft(options as RemarkRaftOptions)).toThrow(`“${Object.keys(options)}”`),
);

test('the examples and the answers are drawn, apart from charts and tables', async () => {
  const texts = allFigures().values();
  for (const text of sample([...texts, ...readAnswers().map(storyTextOf)], 40)) {
    const { image } = await drawn(text);
    if (image) expect(image.height, text).toBeGreaterThan(50);
    else expect(text).toMatch(/^#\| (chart|show: .*reads)/m);
  }
});
