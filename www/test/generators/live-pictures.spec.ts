// An author follows the instructions for live pictures in a new blog, with the generator's default URLs.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { press, sentence, write } from '../browser/editor-page.ts';
import { runIn, siteOf } from './sites.ts';

const CAPTION = '北京 is down (100% "sure") & *gone*.';
const STORY = `raft 1\nservers A B C\nleader A\nput x=1\ncut A->C\ncrash A\nsay ${JSON.stringify(CAPTION)}`;

interface Blog {
  readonly create?: string;
  /** What the author adds, given the tag that loads `markdown.js`. */
  readonly files: (script: string) => Record<string, string>;
  readonly post: string;
  /** Writes the website to `public/`. */
  readonly build: string;
}

const layout = (script: string, body: string) =>
  `<!doctype html><meta charset="utf-8">${script}<body>${body}`;

const BLOGS: Readonly<Record<string, Blog>> = {
  Hugo: {
    create: 'hugo new site .',
    files: (script) => ({
      'layouts/_default/single.html': layout(script, '{{ .Content }}'),
      'layouts/index.html': layout(
        script,
        '{{ range site.RegularPages }}<a href="{{ .RelPermalink }}">{{ .Title }}</a>{{ .Summary }}{{ end }}',
      ),
    }),
    post: 'content/posts/crash.md',
    build: 'hugo',
  },
  Hexo: {
    create: 'hexo init --no-clone --no-install . && ln -s ../../node_modules .',
    files: (script) => ({ 'scripts/raft.js': `hexo.extend.injector.register('head_end', '${script}');` }),
    post: 'source/_posts/crash.md',
    build: 'hexo generate',
  },
  Eleventy: {
    files: (script) => ({
      'eleventy.config.mjs': `export default (config) => { config.addPassthroughCopy('images'); };`,
      'posts/posts.json': '{ "layout": "post.liquid", "tags": "post" }',
      '_includes/post.liquid': layout(script, '{{ content }}'),
      'index.liquid': layout(
        script,
        '{% for post in collections.post %}<a href="{{ post.url }}">{{ post.data.title }}</a>{{ post.content | split: "<!--more-->" | first }}{% endfor %}',
      ),
    }),
    post: 'posts/crash.md',
    build: 'eleventy --output public',
  },
};

/** The pictures' folder and URL, from the manual's table. */
function instructionsFor(generator: string): { pictures: string; url: string } {
  const rows = readFileSync('docs/PICTURES.md', 'utf8').split('\n');
  const [, pictures = '', , url = ''] =
    rows.find((row) => row.startsWith(`| ${generator} |`))?.split('`') ?? [];
  return { pictures, url };
}

/** Saves the picture in the blog, and returns its line of Markdown. */
async function exportFromEditor(page: Page, blog: string, pictures: string): Promise<string> {
  await write(page, STORY);
  await expect(sentence(page)).toContainText('北京 is down');
  await press(page, 'Export', 'Live picture');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save SVG')]);
  await expect(page.getByRole('dialog').getByText(pictures, { exact: true })).toBeInViewport();
  await download.saveAs(join(blog, pictures, download.suggestedFilename()));
  return page.getByLabel('Line of Markdown').inputValue();
}

async function expectBothFigures(page: Page): Promise<void> {
  // A figure also takes over from a missing image, so the images need a check of their own.
  const widths = () =>
    page.locator('a > img').evaluateAll((all: HTMLImageElement[]) => all.map((one) => one.naturalWidth));
  await expect.poll(widths).toEqual([680, 680]);
  const figures = page.locator('raft-playground:visible');
  await expect(figures).toHaveCount(2);
  await figures.first().getByRole('button', { name: 'Next' }).click();
  await expect(figures.last().locator('.figure-sentence')).toHaveText(CAPTION);
}

test.use({ serviceWorkers: 'block' });

for (const [name, { create, files, post, build }] of Object.entries(BLOGS))
  test(`live pictures work in a post of ${name}, and in its summary on the home page`, async ({ page }) => {
    test.setTimeout(300_000);
    const site = siteOf(`${name} blog`);
    const folder = dirname(site);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    if (create) runIn(folder, create);
    const playground = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
    const blog = await serve(site, '0');
    try {
      // Hexo's theme would load fonts from a CDN.
      await page.route(
        ({ hostname }) => hostname !== new URL(blog.address).hostname,
        (route) => route.abort(),
      );
      const { pictures, url } = instructionsFor(name);
      await page.goto(`${playground.address}?editor`);
      const line = await exportFromEditor(page, folder, pictures);
      const contents = {
        ...files(`<script type="module" src="${playground.address}embed/markdown.js"></script>`),
        [post]: `---\ntitle: My post\n---\n\n${line}\n\n\`\`\`raft\n${STORY}\n\`\`\`\n\n<!--more-->\n\nThe end.\n`,
      };
      for (const [path, content] of Object.entries(contents)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
      }
      const flags = ['--live', '--home', playground.address, '--pictures', pictures, '--pictures-url', url];
      execFileSync(resolve(cargoTarget('debug/raft')), ['markdown', post, '-o', post, ...flags], {
        cwd: folder,
      });
      runIn(folder, build);

      await page.goto(blog.address);
      await expectBothFigures(page);
      await expect(page.getByText('The end.')).toHaveCount(0);
      await page.getByRole('link', { name: 'My post' }).first().click();
      await expect(page.getByText('The end.')).toBeVisible();
      await expectBothFigures(page);
    } finally {
      playground.close();
      blog.close();
    }
  });
