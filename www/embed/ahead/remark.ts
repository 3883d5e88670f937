// Entry point of `raft-playground/remark`: replaces the `raft` blocks of a Markdown tree with live pictures.

import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { USUAL_WIDTHS } from '../../features/figures/state/surroundings.ts';
import type { LineWarning } from '../../generated/engine.ts';
import { fieldEntries } from '../../stage/scene/field-entries.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { LEAST_SCALE, withFolderSlash } from '../live-links.ts';
import type { MarkdownFile, MarkdownNode, RemarkRaftOptions } from '../types/remark.d.ts';
import { type BlockLook, type BlockPicture, drawBlock, type SizedSvg } from './block-picture.ts';
import { escapeForSvelte, isMdsvexFile, keepBracesEncoded, unescapeCode } from './mdsvex.ts';

/** The address of the project's website; empty if the build does not know it. */
declare const PUBLISHED_AT: string;

const WIDTHS = { min: 320, max: 2000 };
/** What a small screen has left and right of its column, together. */
const PAGE_MARGINS = 64;

/** As in `raft check`, the label may have a highlighter's options: `raft{2}`, `raft:line-numbers`, `{.raft}`. */
const RAFT_LABEL = /^\{?\.?raft=?(?:[{},:]|$)/i;

interface Settings extends BlockLook {
  readonly home: string | undefined;
}

/** The callback that unified passes to a transformer with three parameters. */
type Done = (error?: Error) => void;

export default function remarkRaft(options?: Readonly<RemarkRaftOptions> | null) {
  const settings = checkedOptions(options ?? {});
  return (tree: MarkdownNode, file: MarkdownFile, done?: Done): Promise<undefined> | undefined => {
    const blocks = [...figureBlocks(tree)];
    const replaced = blocks.length > 0 ? replaceBlocks(blocks, file, settings) : undefined;
    if (!done) return replaced ?? Promise.resolve(undefined);
    if (replaced) replaced.then(done, done);
    else done(); // at once, so that `processSync` works for a file without a block
    return undefined;
  };
}

const pathOf = ({ path, filename }: MarkdownFile): string => path ?? filename ?? 'Markdown';

async function replaceBlocks(
  blocks: readonly FigureBlock[],
  file: MarkdownFile,
  { home, ...look }: Settings,
): Promise<undefined> {
  const offset = await removedLines(file);
  const located = ({ line, message }: LineWarning) => `${pathOf(file)}:${line}: ${message}`;
  const isMdsvex = isMdsvexFile(file);
  const literal = (text: string) => (isMdsvex ? escapeForSvelte(text) : text);
  const failures: string[] = [];
  for (const { node, text, siblings } of blocks) {
    const { position } = node;
    const code = isMdsvex ? unescapeCode(text, file) : text;
    const { picture, errors, warnings } = await drawBlock(code, offset + (position?.start.line ?? 1), look);
    // Site generators do not print a vfile's messages.
    for (const warning of warnings) console.warn(`raft-playground: ${located(warning)}`);
    failures.push(...errors.map(located));
    // Unlike raw HTML or JSX, hast works in both Markdown and MDX.
    const data = picture
      ? { hName: 'p', hChildren: [livePicture({ ...picture, alt: literal(picture.alt) }, home)] }
      : { hName: 'div', hChildren: [plainFigure(literal(code), home)] };
    siblings[siblings.indexOf(node)] = { type: 'paragraph', children: [], position, data };
  }
  if (failures.length > 0) failBuild(failures.join('\n'), file);
}

/**
 * If a plugin throws, some generators only log the error, and publish the post without its content. Exiting prevents that.
 *
 * Nuxt Content does so for every file. Astro 6 and early versions of 7 do so for a Markdown file of a collection, but not for MDX. They also
 * cache the empty post, so the next build is silent. `sync` and `check` fill that cache. So does `check --watch`, which renders the posts
 * only once, as it starts.
 */
function failBuild(message: string, file: MarkdownFile): never {
  const isMarkdownFile = file.path && !file.path.endsWith('.mdx');
  const isAstroBuild = isRunning(['astro'], ['build', 'sync', 'check']);
  const isNuxtBuild = isRunning(['nuxt', 'nuxi'], ['build', 'generate']);
  if ((isAstroBuild && isMarkdownFile) || isNuxtBuild) {
    console.error(`raft-playground: ${message}`);
    process.exit(1);
  }
  throw new Error(message);
}

/** Whether this process is one of `programs` with one of `commands`. After `dev`, such a word is only an argument. */
function isRunning(programs: readonly string[], commands: readonly string[]): boolean {
  const [, program = '', ...args] = process.argv;
  if (!programs.includes(basename(program).replace(/\.m?js$/, ''))) return false;
  const command = args.find((arg) => arg === 'dev' || commands.includes(arg));
  return command !== undefined && command !== 'dev';
}

function checkedOptions(options: RemarkRaftOptions): Settings {
  const { home, width = USUAL_WIDTHS.wide, theme, solutions = false, ...others } = options;
  const invalid = (name: keyof RemarkRaftOptions, expected: string) =>
    new Error(`raft-playground/remark: “${name}” takes ${expected}, not ${JSON.stringify(options[name])}.`);
  const [unknown] = Object.keys(others);
  if (unknown)
    throw new Error(
      `raft-playground/remark: There is no option “${unknown}”. Use home, width, theme or solutions.`,
    );
  if (home !== undefined && !/^(https?:\/)?\/[^?#\s]*$/.test(home))
    throw invalid('home', 'a URL such as https://your.host/raft/ or /raft/');
  if (!Number.isInteger(width) || width < WIDTHS.min || width > WIDTHS.max)
    throw invalid('width', `a whole number from ${WIDTHS.min} to ${WIDTHS.max}`);
  if (theme !== undefined && !['page', 'light', 'dark'].includes(theme))
    throw invalid('theme', 'page, light or dark');
  if (typeof solutions !== 'boolean') throw invalid('solutions', 'true or false');
  return { home: home && withFolderSlash(home), width, theme, solutions };
}

interface FigureBlock {
  readonly node: MarkdownNode;
  readonly text: string;
  readonly siblings: MarkdownNode[];
}

function* figureBlocks({ children = [] }: MarkdownNode): Generator<FigureBlock> {
  for (const node of children) {
    yield* figureBlocks(node);
    if (node.type !== 'code' || !RAFT_LABEL.test(node.lang ?? '')) continue;
    const text = (node.value ?? '').replace(/\r\n?/g, '\n');
    if (!optsOut(text)) yield { node, text, siblings: children };
  }
}

/** Whether a text says `#| figure: false`. */
const optsOut = (text: string): boolean =>
  fieldEntries(text.split('\n')).some(({ field }) => field) && !readFigureText(text).isFigure;

/** Astro and others cut off the front matter before they parse a file, so the tree's line numbers are too low by this much. */
async function removedLines({ path, value }: MarkdownFile): Promise<number> {
  const parsed = String(value);
  const whole = path ? await readFile(path, 'utf8').catch(() => '') : '';
  if (!whole.trimEnd().endsWith(parsed.trim())) return 0;
  const lineCount = (text: string) => text.trimEnd().split('\n').length;
  return lineCount(whole) - lineCount(parsed);
}

/** The images are data URLs, so they need no request and no folder that depends on the generator. */
function livePicture({ fragment, alt, wide, narrow }: BlockPicture, home: string | undefined): object {
  const urlOf = ({ svg }: SizedSvg) =>
    keepBracesEncoded(`data:image/svg+xml,${encodeURIComponent(svg.replace(/>\n */g, '>'))}`);
  const sizeOf = ({ width, height }: SizedSvg) => ({ width, height });
  const media = `(max-width:${Math.ceil(LEAST_SCALE * wide.width) + PAGE_MARGINS}px)`;
  const picture = element('picture', {}, [
    element('source', { media, srcSet: urlOf(narrow), ...sizeOf(narrow) }),
    element('img', { src: urlOf(wide), alt, ...sizeOf(wide), style: 'max-width:100%;height:auto' }),
  ]);
  const playground = home ?? PUBLISHED_AT;
  if (playground === '') return element('span', { dataRaftLink: fragment }, [picture]);
  // A playground on the same host is not one of the generator's routes. `rel` says so to SvelteKit's router and link check, and
  // `target` to those of Docusaurus, which replaces every link of a `.md` file with its own component.
  const target = playground.startsWith('/') ? '_top' : undefined;
  const href = `${playground}#${fragment}`;
  return element('a', { href, rel: ['external'], target, dataRaftHome: home }, [picture]);
}

/** A code block would reach the site's highlighter, which may refuse its language. */
function plainFigure(value: string, home: string | undefined): object {
  const source = element('pre', {}, [{ type: 'text', value }]);
  return element('raft-playground', { figure: '', home, style: 'margin-block:20px' }, [source]);
}

/** A hast element. The flag keeps MDX from swapping it for a theme's component, such as a router's link or a zooming image. */
function element(tagName: string, properties: object, children: object[] = []): object {
  return { type: 'element', tagName, properties, children, data: { _mdxExplicitJsx: true } };
}
