import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RESULT_LABELS } from '../../www/base/translations/results.ts';
import * as prerenderer from '../../www/embed/ahead/first-picture.ts';
import { FIGURES } from '../../www/features/ask/logs/prepared.ts';
import { PICTURES } from '../../www/features/figures/pictures/table.ts';
import { openLink } from '../../www/run/scenario/links.ts';
import { KINDS, SiteSearch } from '../../www/site/search/site-search.ts';
import { ENGINE, startEngine } from '../../www/test/engine.ts';
import { exampleText } from '../../www/tools/editor/examples.ts';
import { readAnswers } from '../site/answers.mjs';
import { CONTENTS } from '../site/docs-contents.mjs';
import { highlighted } from '../site/highlight.mjs';
import { escaped, GENERAL_PREVIEW, summary, withPreview } from '../site/html.mjs';
import { loadDrawer, writeQuestions } from '../site/question-pages.mjs';
import { writeSite } from '../site/site.mjs';

const ADDRESS = { homepage: 'https://someone.example/raft/', repository: 'https://code.example/ann/raft' };
/** Vite builds these files, so they are missing here. */
const BUILT = ['index.html', 'embed/markdown.js'];
/** What the playground opens, by the parameter of its address. */
const OPENS = {
  flow: (value) => value === '0' || value === '1',
  scenario: (name) => existsSync(`scenarios/${name}.raft`),
  lesson: (name) => name === '' || existsSync(`lessons/${name}/lesson.md`),
  puzzle: (name) => name === '' || existsSync(`puzzles/${name}.md`),
  puzzles: (value) => value === '',
  evening: (value) => value === '',
  break: (rule) => rule === '' || existsSync(`scenarios/broken/${rule}.raft`),
  logs: (name) => name === '' || Object.hasOwn(FIGURES, name),
  experiments: (name) => name === '' || existsSync(`scenarios/experiments/${name}.raft`),
  view: (name) => name === 'stage',
  homework: (value) => value === 'new',
  topic: (slug) => existsSync(`topics/${slug}.md`),
  present: (value) => value === '1',
  editor: (name) => name === '' || exampleText(name) !== undefined || existsSync(`${name}.md`),
  challenge: (value) => value === '',
  shortest: (value) => value === '',
  export: (tab) => tab === 'embed',
  own: (name) => name === '',
  run: (name) => name === '',
};

const sites = {
  published: mkdtempSync(join(tmpdir(), 'site-')),
  elsewhere: mkdtempSync(join(tmpdir(), 'site-')),
};

beforeAll(async () => {
  startEngine();
  // Both websites have the same figures, which take most of the time.
  const pictures = new Map();
  const firstPicture = (options) => {
    if (!pictures.has(options.text)) pictures.set(options.text, prerenderer.firstPicture(options));
    return pictures.get(options.text);
  };
  const drawer = await loadDrawer();
  await writeQuestions(sites.published, drawer, { only: [], address: ADDRESS });
  await writeQuestions(sites.elsewhere, drawer, { only: [], address: null });
  await writeSite(sites.published, ADDRESS, { ...prerenderer, firstPicture });
  await writeSite(sites.elsewhere, null, { ...prerenderer, firstPicture });
});

afterAll(() => {
  for (const folder of Object.values(sites)) rmSync(folder, { recursive: true });
});

/** All pages of a website with their paths and texts. Fails if there are only a few, because then no test would prove anything. */
function pagesOf(site) {
  const paths = readdirSync(site, { recursive: true }).filter(
    (name) => name.endsWith('.html') && name !== '404.html',
  );
  expect(paths.length).toBeGreaterThan(100);
  return paths.map((path) => ({ path, html: readFileSync(join(site, path), 'utf8') }));
}

const addressesIn = (html) =>
  [...html.matchAll(/<[^>]*?\s(?:href|src|srcset)="[^>]*>/g)].flatMap(([tag]) =>
    [...tag.matchAll(/\s(?:href|src|srcset)="([^"]*)"/g)].map(([, address]) =>
      address.replaceAll('&amp;', '&'),
    ),
  );

/** Why a link leads nowhere, or `null`. */
function problem(site, from, address) {
  if (/^(https?|data):/.test(address)) return null;
  const { groups } = /^(?<path>[^?#]*)(?:\?(?<query>[^#]*))?(?:#(?<id>.*))?$/.exec(address);
  let file = groups.path === '' ? from : posix.join(posix.dirname(from), groups.path);
  if (file.startsWith('..')) return 'outside of the website';
  if (file === './' || file.endsWith('/')) file = posix.join(file, 'index.html');
  let query = file.endsWith('.css') ? '' : groups.query; // a style sheet's is its hash
  if (query === 'lang=en') query = ''; // every page reads it
  for (const [name, value] of new URLSearchParams(query))
    if (file !== 'index.html' || !OPENS[name]?.(value)) return `nothing called ${name}=${value}`;
  if (BUILT.includes(file)) return null;
  if (!existsSync(join(site, file)) || !statSync(join(site, file)).isFile()) return 'no such file';
  const hasPlace =
    groups.id === undefined || readFileSync(join(site, file), 'utf8').includes(`id="${groups.id}"`);
  return hasPlace ? null : 'no such heading';
}

test.each(Object.keys(sites))('no link of the website is dead (%s)', (name) => {
  const site = sites[name];
  const dead = pagesOf(site).flatMap(({ path, html }) =>
    addressesIn(html)
      .map((address) => ({ path, address, why: problem(site, path, address) }))
      .filter(({ why }) => why !== null),
  );
  expect(dead).toEqual([]);
});

test('a dead link would be found', () => {
  const site = sites.published;
  expect(problem(site, 'docs/index.html', 'cli.html#raft-run')).toBeNull();
  expect(problem(site, 'docs/index.html', 'cli.html#raft-walk')).toBe('no such heading');
  expect(problem(site, 'docs/index.html', 'CLI.md')).toBe('no such file');
  expect(problem(site, 'docs/index.html', '../?scenario=nonsense')).toBe('nothing called scenario=nonsense');
});

test('every page has a title, a description, and a picture for chats', () => {
  const titles = new Set();
  for (const { path, html } of pagesOf(sites.published)) {
    const title = /<title>([^<]+)<\/title>/.exec(html)?.[1];
    expect(title, path).toBeTruthy();
    expect(titles.has(title), `${path}: ${title}`).toBe(false);
    titles.add(title);
    expect(/name="description" content="([^"]+)"/.exec(html)?.[1].length, path).toBeGreaterThan(20);
    const picture = /property="og:image" content="([^"]+)"/.exec(html)?.[1] ?? '';
    expect(picture.startsWith(ADDRESS.homepage), path).toBe(true);
    const file = readFileSync(join(sites.published, picture.slice(ADDRESS.homepage.length)));
    expect(file.subarray(1, 4).toString(), path).toBe('PNG');
  }
});

test('the repository has only pictures that the website or a recipe shows', () => {
  const html = pagesOf(sites.published)
    .map((page) => page.html)
    .join('');
  const pictures = readdirSync('docs/gallery', { recursive: true }).filter((name) => name.includes('.'));
  const recipes = readFileSync('docs/EMBEDDING.md', 'utf8');
  const isShown = (name) =>
    html.includes(`pictures/${posix.basename(name)}"`) || recipes.includes(`(gallery/${name})`);
  expect(pictures.filter((name) => !isShown(name))).toEqual([]);
});

const editedTexts = (html) =>
  Promise.all(Array.from(html.matchAll(/\?editor(#[^"]+)"/g), ([, link]) => openLink(ENGINE, link)));

test.each(['EMBEDDING', 'STEPS', 'CHEATSHEET', 'PUZZLES'])(
  'each example in %s is live, and its link opens its text in the editor',
  async (name) => {
    const blocks = readFileSync(`docs/${name}.md`, 'utf8').matchAll(/\n\n```raft\n([^`]+)```/g);
    const texts = Array.from(blocks, ([, text]) => text);
    const html = readFileSync(join(sites.published, `docs/${name.toLowerCase()}.html`), 'utf8');
    expect(html.match(/<raft-playground /g)).toHaveLength(texts.length);
    expect(html).not.toContain('pictures/recipe-');
    const links = html.match(/<p class="figure-links">.*?<\/p>/g).join('');
    expect(await editedTexts(links)).toMatchObject(
      texts.map((text) => ({ text: expect.stringContaining(text.trimEnd()), isWhole: true })),
    );
  },
);

test('each picture and layer of the reference has a thumbnail, which opens in the editor', async () => {
  const html = readFileSync(join(sites.published, 'docs/reference/fields.html'), 'utf8');
  const thumbnails = html.match(/<div class="thumbnail">.*/g);
  for (const one of thumbnails) expect(one).toMatch(/<div role="img" aria-label="[^"]+">.*<svg/);
  const shown = (await editedTexts(thumbnails.join(''))).map(({ text }) => /show: (.*)/.exec(text)[1]);
  const wanted = Object.entries(PICTURES)
    .filter(([, { paint }]) => paint !== 'table')
    .flatMap(([name, { layers }]) => [name, ...Object.keys(layers).map((layer) => `${name} ${layer}`)])
    .filter((show) => !show.startsWith('terms ')); // these layers are those of `logs`
  expect(shown.sort()).toEqual(wanted.sort());
});

const markdownLinks = (site, path) => readFileSync(join(site, path), 'utf8').match(/(?<=\]\()[^)]+/g) ?? [];

test('llms.txt lists the cheat sheet and the answers as Markdown, with links that work', () => {
  const [head, ...sections] = readFileSync(join(sites.published, 'llms.txt'), 'utf8').split(/^## .+\n/m);
  expect(head).toMatch(/^# .+\n\n> .+/);
  for (const section of sections) expect(section).toMatch(/^\n(- \[.+\]\(\S+\)\n)+\n?$/);
  const files = ['docs/cheatsheet.md', ...readAnswers().map(({ slug }) => `questions/${slug}.md`)];
  expect(markdownLinks(sites.elsewhere, 'llms.txt')).toEqual(files);
  for (const path of ['llms.txt', ...files]) {
    const links = markdownLinks(sites.elsewhere, path);
    expect(
      links.filter((url) => problem(sites.elsewhere, path, url)),
      path,
    ).toEqual([]);
    const absolute = markdownLinks(sites.published, path).filter(
      (url) => !url.startsWith(ADDRESS.repository),
    );
    expect(absolute).toEqual(links.map((url) => new URL(url, ADDRESS.homepage + path).href));
  }
  for (const { slug, story } of readAnswers())
    expect(readFileSync(join(sites.published, `questions/${slug}.md`), 'utf8')).toContain(story);
});

test('an assistant can copy from the cheat sheet', () => {
  const [published, elsewhere] = Object.values(sites).map((site) =>
    readFileSync(join(site, 'docs/cheatsheet.md'), 'utf8'),
  );
  expect(published).toContain(`src="${ADDRESS.homepage}embed/markdown.js"`);
  expect(published).not.toContain('your.host');
  expect(published).not.toContain('\\|');
  expect(elsewhere).toContain('> Replace `https://your.host/raft/`');
});

test.each([
  ['raft', 'elect A\n\nsay "<b>"', 'keyword">elect<'],
  ['markdown', '```raft\nelect A\n```', 'name">A<'],
  ['html', '<a href="x">&amp;</a>', 'name">href<'],
  ['astro', '<a href="x" />', 'name">href<'],
  ['', '$ raft run --json\n<output>', 'field">--json<'],
  ['unknown', '<b>', '&lt;b&gt;'],
])('highlighting in "%s" keeps the text', (lang, code, part) => {
  const html = highlighted(code, lang);
  expect(html).toContain(part);
  expect(html.replace(/<span class="code-\w+">|<\/span>/g, '')).toBe(escaped(code));
});

test('the manual names the repository if the build knows it', () => {
  expect(readFileSync(join(sites.published, 'docs/cli.html'), 'utf8')).toContain('ann/raft@');
  for (const { path, html } of pagesOf(sites.published)) expect(html.includes('OWNER/'), path).toBe(false);
});

test('a short page has no outline', () => {
  expect(readFileSync(join(sites.published, 'docs/troubleshooting.html'), 'utf8')).not.toContain(
    'On this page',
  );
});

test.each(['steps', 'embedding'])('the page %s lists all its headings', (name) => {
  const html = readFileSync(join(sites.published, `docs/${name}.html`), 'utf8');
  const headings = Array.from(html.matchAll(/<h[23] id="([^"]+)"/g), ([, id]) => `#${id}`);
  expect(addressesIn(/<nav class="index".*?<\/nav>/s.exec(html)[0]).sort()).toEqual(headings.sort());
});

test('the manual names the website if the build knows it, for readers without scripts', () => {
  const script = (site) =>
    /&quot;(http[^<]*)embed\/markdown/.exec(readFileSync(join(site, 'docs/embedding.html'), 'utf8'))[1];
  expect([script(sites.published), script(sites.elsewhere)]).toEqual([
    ADDRESS.homepage,
    'https://your.host/raft/',
  ]);
});

test('the manual links to today’s anchors, because GitHub has no others', () => {
  const dead = [];
  for (const { path, html } of pagesOf(sites.published)) {
    for (const [, file, id] of html.matchAll(/href="([\w./-]+\.html)?#([^"]+)"/g)) {
      const target = file ? readFileSync(join(sites.published, posix.dirname(path), file), 'utf8') : html;
      if (target.includes(`<a id="${id}"`)) dead.push(`${path}: #${id}`);
    }
  }
  expect(dead).toEqual([]);
});

test('the docs begin with the page, not with a command to install it', () => {
  const first = readFileSync(join(sites.elsewhere, 'docs/index.html'), 'utf8');
  expect(first).toContain('<h1>Start here</h1>');
  expect(first).toContain('<a href="../start/index.html">How Raft works</a>');
  expect(first).not.toContain('npm');
  expect(readFileSync(join(sites.elsewhere, 'docs/project.html'), 'utf8')).toContain('npm</span> start');
});

test('the sidebar lists every page of the manual', () => {
  const listed = Object.values(CONTENTS).flatMap(Object.keys);
  const files = readdirSync('docs', { recursive: true }).filter((name) => /^(?!decisions).*\.md$/.test(name));
  expect(files.filter((name) => !listed.includes(`docs/${name}`))).toEqual([]);
});

test('no page or search entry gives a twin away', () => {
  const twins = readdirSync('puzzles').flatMap(
    (file) => /^twin: (.+)$/m.exec(readFileSync(`puzzles/${file}`, 'utf8'))?.[1] ?? [],
  );
  const texts = pagesOf(sites.published).map(({ path, html }) => path + html);
  texts.push(readFileSync(join(sites.published, 'search/puzzles.json'), 'utf8'));
  expect(twins.length).toBeGreaterThan(3);
  const isMentioned = (twin) => texts.some((text) => new RegExp(`puzzle(=|s/)${twin}\\b`).test(text));
  expect(twins.filter(isMentioned)).toEqual([]);
  expect(isMentioned('lost-write')).toBe(true);
});

test('each released answer still has its page', () => {
  const folder = 'crates/raft-session/tests/released';
  const names = readdirSync(folder).flatMap(
    (version) =>
      readFileSync(`${folder}/${version}/fingerprints.txt`, 'utf8').match(/^questions\/\S+/gm) ?? [],
  );
  expect(names.length).toBeGreaterThanOrEqual(100);
  expect(names.filter((name) => problem(sites.published, 'index.html', `${name}.html`))).toEqual([]);
});

test('each language of the article names both, and keeps the anchors of the former index', () => {
  for (const path of ['start/', 'start/zh/']) {
    const html = readFileSync(join(sites.published, path, 'index.html'), 'utf8');
    expect(html).toContain(`hreflang="en" href="${ADDRESS.homepage}start/"`);
    expect(html).toContain(`hreflang="zh-Hans" href="${ADDRESS.homepage}start/zh/"`);
    expect(html).not.toContain('**'); // Markdown ignores emphasis between some Chinese characters
    for (const id of ['lessons', 'scenarios']) expect(html).toContain(`id="${id}"`);
  }
});

test.each([
  ['start/', 'Failover in four systems'],
  ['start/zh/', '四个系统的故障切换'],
])('%s lists its sections, and keeps the published anchors of its figures', (path, seventeenth) => {
  const html = readFileSync(join(sites.published, path, 'index.html'), 'utf8');
  const links = Array.from(html.matchAll(/<h2 id=".+?">(.+?)<\/h2>/g), ([, link]) => `<li>${link}</li>`);
  expect(links.length).toBeGreaterThan(10);
  expect(html).toContain(`<ol>${links.join('')}</ol>`);
  expect(/id="fig-17".*?^title (.+?)$/ms.exec(html)?.[1]).toBe(seventeenth);
});

test('the search finds flags, rules, half-typed and misspelt words, and has no dead link', () => {
  const whole = new SiteSearch();
  for (const kind of KINDS) {
    const entries = JSON.parse(readFileSync(join(sites.published, `search/${kind}.json`), 'utf8'));
    for (const entry of entries) whole.add(kind, entry);
    // Only a sample of the answers is drawn here.
    if (kind !== 'answers')
      expect(entries.filter(({ url }) => problem(sites.published, 'index.html', url))).toEqual([]);
  }
  const kinds = (query) => whole.find(query).groups.map(({ kind }) => kind);
  expect(kinds('leader')).toEqual(KINDS);
  for (const query of ['embed in Hugo', '--timeout', 'raft check'])
    expect(kinds(query)[0], query).toBe('manual');
  const search = (query) => whole.find(query).groups.find(({ kind }) => kind === 'manual')?.results ?? [];
  for (const [query, url] of [
    ['--ladder', 'flags.html#raft-run'],
    ['count-voters-once', 'rules.html#elections'],
    ['TiKV', 'presets.html#tikv'],
    ['keyboard shortc', 'keys.html'],
    ['keybord', 'keys.html'],
  ]) {
    expect(
      search(query)
        .slice(0, 3)
        .map((result) => result.url),
      query,
    ).toContain(`docs/reference/${url}`);
  }
  const puzzles = whole.find('lease').groups.find(({ kind }) => kind === 'puzzles').results;
  expect(puzzles.map(({ url }) => url)).toContain('?puzzle=sleeping-leader');
  const first = (query, options) => whole.find(query, options).groups[0].results[0].url;
  for (const query of ['what is raft', 'how does the Raft consensus algorithm work?'])
    expect(first(query)).toBe('start/');
  for (const query of ['raft 是什么', 'Raft算法原理']) expect(first(query)).toBe('start/zh/');
  for (const [query, url] of [
    ['case', 'steps.html#case'],
    ['until', 'steps.html#until'],
    ['#| show', 'reference/fields.html'],
    ['data-raft-at', 'embedding.html#links-in-your-text'],
    ['offline', 'playground.html'],
    ['projector', 'playground.html#present-it'],
  ])
    expect(first(query, { isInManual: true })).toContain(`docs/${url}`);
  expect(search('--ladder')[0].excerpt()[1]).toBe('ladder');
  for (const query of ['', '([*\\', 'zzzzqq']) expect(kinds(query)).toEqual([]);
});

test('every page has the bar', () => {
  const without = pagesOf(sites.elsewhere).filter(
    ({ html }) => !html.includes('<header lang="en" class="site-bar">'),
  );
  expect(without.map(({ path }) => path)).toEqual([]);
});

test('search engines find all pages of a website whose address is known', () => {
  const sitemap = readFileSync(join(sites.published, 'sitemap.xml'), 'utf8');
  const listed = [...sitemap.matchAll(/<loc>(.*?)<\/loc>/g)].map(([, address]) => address);
  const pages = pagesOf(sites.published).map(
    ({ path }) => ADDRESS.homepage + path.replace(/(?<=\/)index\.html$/, ''),
  );
  expect(listed.sort()).toEqual([ADDRESS.homepage, ...pages].sort());
  const canonical = pagesOf(sites.published).map(({ html }) => /"canonical" href="(.*?)"/.exec(html)?.[1]);
  expect(new Set(canonical)).toEqual(new Set(pages));
  expect(existsSync(join(sites.published, 'robots.txt')), 'it has no effect below a sub-path').toBe(false);
});

test('without a known address there are no absolute addresses', () => {
  for (const name of ['sitemap.xml', 'robots.txt'])
    expect(existsSync(join(sites.elsewhere, name))).toBe(false);
  for (const { path, html } of pagesOf(sites.elsewhere)) expect(html, path).not.toContain('property="og:');
});

test('the page for missing files works under any path', () => {
  const linksOf = (site) =>
    addressesIn(readFileSync(join(site, '404.html'), 'utf8')).filter((url) => !url.startsWith('data:'));
  expect([linksOf(sites.published), linksOf(sites.elsewhere)]).toEqual([[ADDRESS.homepage], ['/']]);
});

test.each([
  ['https://ann.example/raft/%23raft+1/title+50%23', ['https://ann.example/raft/#raft+1/title+50%23']],
  ['https://ann.example/raft/docs/cli.html%23links', ['https://ann.example/raft/docs/cli.html#links']],
  ['https://ann.example/raft/none?q=%23#%23', []],
])('at %s, the page for missing files goes to %j', (url, targets) => {
  const page = readFileSync(join(sites.elsewhere, '404.html'), 'utf8');
  const visited = [];
  const location = Object.assign(new URL(url), { replace: (target) => visited.push(target) });
  runInNewContext(/<script>(.*)<\/script>/s.exec(page)[1], { location });
  expect(visited).toEqual(targets);
});

test('the page for a missing file has a search', () => {
  const page = readFileSync(join(sites.published, '404.html'), 'utf8');
  expect(page).toContain(`<form role="search" action="${ADDRESS.homepage}questions/">`);
  expect(page).toContain('name="q"');
});

test('each preview has a type, and describes its picture', () => {
  for (const { path, html } of pagesOf(sites.published)) {
    expect(html, path).toContain('"og:type" content="website"');
    expect(html, path).toMatch(/"og:image:alt" content="[^"]{10}/);
  }
});

test('the reference has every label of a result, and every setting of a preset', () => {
  const page = (name) => readFileSync(join(sites.published, `docs/reference/${name}.html`), 'utf8');
  const [results, presets] = [page('results'), page('presets')];
  for (const key of Object.values(RESULT_LABELS).flatMap(Object.keys))
    expect(results).toContain(escaped(key.trim()));
  const files = readdirSync('scenarios/systems').map((name) => readFileSync(`scenarios/systems/${name}`));
  expect(presets.match(/<td><code>set /g)).toHaveLength(files.join('').match(/^set /gm).length);
});

test('the preview of the playground names no URL, so that a shared link keeps its run', () => {
  const preview = (path) =>
    withPreview(readFileSync('index.html', 'utf8'), { path, ...GENERAL_PREVIEW }, ADDRESS.homepage);
  expect(preview('')).toContain('og:image');
  expect(preview('')).not.toContain('og:url');
  expect(preview('docs/')).toContain(`"og:url" content="${ADDRESS.homepage}docs/"`);
});

test('a summary ends after a sentence', () => {
  expect(summary('One is\nshort. Two is short too.', 20)).toBe('One is short.');
  expect(summary('One is short. Two is short too.')).toBe('One is short. Two is short too.');
});
