// Builds posts with the site generators, as examples/generators configures them.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { EXAMPLES, INSTALLED } from '../../../scripts/tasks/generators.mjs';

/** What Share offers, as its buttons call it. */
export const FORMS = ['Markdown', 'HTML', 'iframe'] as const;
export type Form = (typeof FORMS)[number];

export interface Generator {
  /** Its directory in examples/generators. */
  readonly example: string;
  /** The directory of its posts. */
  readonly posts: string;
  /** Writes the website to `public/`. */
  readonly command: string;
  /** `app`: a link replaces the content without loading a page. */
  readonly kind: 'pages' | 'app' | 'slides';
  /** The forms that work in it, if not all. Share and the manual name the others. */
  readonly forms?: readonly Form[];
  /** Whether the script in Share's HTML never runs, so that the site's script must load the element. */
  readonly ignoresScripts?: boolean;
  /** The URL of a post, if it is not `POST.html`. */
  readonly urlOf?: (post: string) => string;
  /** Whether it comes from the system, so that its version varies. */
  readonly isUnpinned?: boolean;
  /** What a post needs beyond the usual Markdown. */
  readonly adapt?: (markdown: string, post: string) => string;
}

const SCRIPT = '<script type="module" src="https://your.host/raft/embed/markdown.js"></script>';
const withFrontMatter = (markdown: string) => `---\ntitle: Post\n---\n\n${markdown}`;
const HUGO = {
  example: 'hugo',
  posts: 'content',
  kind: 'pages',
  adapt: withFrontMatter,
  isUnpinned: true,
} as const;

export const GENERATORS: Readonly<Record<string, Generator>> = {
  Hugo: { ...HUGO, command: 'hugo', forms: ['Markdown'] },
  'Hugo with unsafe': { ...HUGO, command: 'HUGO_MARKUP_GOLDMARK_RENDERER_UNSAFE=true hugo' },
  Jekyll: {
    example: 'jekyll',
    posts: '.',
    command: 'jekyll build --destination public',
    kind: 'pages',
    isUnpinned: true,
    // Liquid reads double braces even in a code block. Share says so.
    adapt: (markdown) => withFrontMatter(markdown.replace(/^`+raft.*^`+$/ms, '{% raw %}\n$&\n{% endraw %}')),
  },
  Hexo: { example: 'hexo', posts: 'source', command: 'hexo generate', kind: 'pages', adapt: withFrontMatter },
  MkDocs: {
    example: 'mkdocs',
    posts: 'docs',
    command: 'mkdocs build --site-dir public --config-file plain.yml',
    kind: 'pages',
  },
  'Material for MkDocs': {
    example: 'mkdocs',
    posts: 'docs',
    command: 'mkdocs build --site-dir public',
    kind: 'app',
  },
  VitePress: {
    example: 'vitepress',
    posts: '.',
    command: 'vitepress build --outDir public',
    kind: 'app',
    forms: ['Markdown', 'iframe'], // Vue takes the element for an unknown component
  },
  Docusaurus: {
    example: 'docusaurus',
    posts: 'src/pages',
    command: 'docusaurus build --out-dir public',
    kind: 'app',
    urlOf: (post) => `${post}/`,
  },
  Rspress: { example: 'rspress', posts: 'docs', command: 'rspress build', kind: 'app' },
  Astro: {
    example: 'astro',
    posts: 'src/pages',
    command: 'ASTRO_TELEMETRY_DISABLED=1 astro build',
    kind: 'pages',
    urlOf: (post) => `${post}/`,
    adapt: (markdown) => `---\nlayout: ../layouts/Post.astro\n---\n\n${markdown}`,
  },
  Slidev: {
    example: 'slidev',
    posts: 'posts',
    // One deck has all posts, because a build takes long.
    command: 'rm posts/html.md && cat posts/*.md >> slides.md && slidev build && mv dist public',
    kind: 'slides',
    forms: ['Markdown', 'iframe'], // Vue refuses the script tag in the HTML
    urlOf: (post) => `#/${post}`,
    adapt: (markdown, post) => `\n---\nrouteAlias: ${post}\n---\n\n${markdown}`,
  },
  Marp: {
    example: 'marp',
    posts: 'decks',
    command: 'marp --html --input-dir decks --output public',
    kind: 'slides',
    adapt: (markdown) => `${markdown}\n\n${SCRIPT}\n`,
  },
  'reveal.js': {
    example: 'reveal',
    posts: 'public',
    command: `cp -R ../../node_modules/reveal.js/dist public/ && cd public &&
      for deck in *.md; do sed "s/slides.md/$deck/" ../slides.html > "\${deck%.md}.html"; done`,
    kind: 'slides',
    ignoresScripts: true,
  },
};

/** The directory of a generator's website. Build it with `buildSite`. */
export const siteOf = (name: string): string =>
  resolve(INSTALLED, 'sites', name.replace(/\W/g, '-'), 'public');

/**
 * Builds a page from the Markdown of each post.
 *
 * @param urls the real URLs, by the placeholders that the examples have instead
 * @param site its name for `siteOf`, if a generator builds several
 */
export function buildSite(
  name: string,
  posts: Record<string, string>,
  urls: Record<string, string>,
  site = name,
): void {
  const { example, posts: directory, command, adapt = String } = GENERATORS[name] as Generator;
  const folder = dirname(siteOf(site));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, directory), { recursive: true });
  if (existsSync(join(EXAMPLES, example))) cpSync(join(EXAMPLES, example), folder, { recursive: true });
  for (const [post, markdown] of Object.entries(posts))
    writeFileSync(join(folder, directory, `${post}.md`), adapt(markdown, post));
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    let text = readFileSync(file, 'utf8');
    for (const [placeholder, url] of Object.entries(urls)) text = text.replaceAll(placeholder, url);
    writeFileSync(file, text);
  }
  runIn(folder, command);
}

/** Runs a shell command that can use the installed generators, and returns its output. */
export function runIn(folder: string, command: string): string {
  const PATH = [resolve(INSTALLED, 'node_modules/.bin'), resolve(INSTALLED, 'python/bin'), process.env.PATH];
  const { status, stdout, stderr } = spawnSync(command, {
    shell: true,
    cwd: folder,
    env: { ...process.env, PATH: PATH.join(delimiter), LC_ALL: 'C.UTF-8', NO_UPDATE_NOTIFIER: '1' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`“${command}” failed in ${folder}:\n${stdout}${stderr}`);
  return stdout + stderr;
}
