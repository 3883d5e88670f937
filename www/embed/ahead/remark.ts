// Entry point of `raft-playground/remark`: replaces the `raft` blocks of a Markdown tree with live pictures.

import { readFile } from 'node:fs/promises';
import type { LineWarning } from '../../generated/engine.ts';
import { fieldEntries } from '../../scene/field-entries.ts';
import { readFigureText } from '../../scene/figure-text.ts';
import { USUAL_WIDTHS } from '../../state/figure/surroundings.ts';
import { LEAST_SCALE } from '../live-links.ts';
import type { MarkdownFile, MarkdownNode, RemarkRaftOptions } from '../types/remark.d.ts';
import { type BlockLook, type BlockPicture, drawBlock, type SizedSvg } from './block-picture.ts';

/** The address of the project's website; empty if the build does not know it. */
declare const PUBLISHED_AT: string;

const WIDTHS = { min: 320, max: 2000 };
/** What a small screen has left and right of its column, together. */
const PAGE_MARGINS = 64;

export default function remarkRaft(options?: Readonly<RemarkRaftOptions> | null) {
  const { home, ...look } = checkedOptions(options ?? {});
  return async (tree: MarkdownNode, file: MarkdownFile): Promise<undefined> => {
    const blocks = [...figureBlocks(tree)];
    if (blocks.length === 0) return;
    const offset = await removedLines(file);
    const located = ({ line, message }: LineWarning) => `${file.path ?? 'Markdown'}:${line}: ${message}`;
    const failures: string[] = [];
    for (const { node, text, siblings } of blocks) {
      const { position } = node;
      const { picture, errors, warnings } = await drawBlock(text, offset + (position?.start.line ?? 1), look);
      // Site generators do not print a vfile's messages.
      for (const warning of warnings) console.warn(`raft-playground: ${located(warning)}`);
      failures.push(...errors.map(located));
      // Unlike raw HTML or JSX, hast works in both Markdown and MDX.
      const data = picture
        ? { hName: 'p', hChildren: [linkedPicture(picture, home)] }
        : { hName: 'div', hChildren: [plainFigure(text, home)] };
      siblings[siblings.indexOf(node)] = { type: 'paragraph', children: [], position, data };
    }
    if (failures.length > 0) throw new Error(failures.join('\n'));
  };
}

function checkedOptions(options: RemarkRaftOptions): BlockLook & { readonly home: string | undefined } {
  const { home, width = USUAL_WIDTHS.wide, theme = 'page', ...others } = options;
  const invalid = (name: keyof RemarkRaftOptions, expected: string) =>
    new Error(`raft-playground/remark: “${name}” takes ${expected}, not ${JSON.stringify(options[name])}.`);
  const [unknown] = Object.keys(others);
  if (unknown)
    throw new Error(`raft-playground/remark: There is no option “${unknown}”. Use home, width or theme.`);
  if (home !== undefined && !/^(https?:\/)?\/[^?#\s]*$/.test(home))
    throw invalid('home', 'a URL such as https://your.host/raft/ or /raft/');
  if (!Number.isInteger(width) || width < WIDTHS.min || width > WIDTHS.max)
    throw invalid('width', `a whole number from ${WIDTHS.min} to ${WIDTHS.max}`);
  if (!['page', 'light', 'dark'].includes(theme)) throw invalid('theme', 'page, light or dark');
  return { home, width, theme };
}

interface FigureBlock {
  readonly node: MarkdownNode;
  readonly text: string;
  readonly siblings: MarkdownNode[];
}

function* figureBlocks({ children = [] }: MarkdownNode): Generator<FigureBlock> {
  for (const node of children) {
    yield* figureBlocks(node);
    if (node.type !== 'code' || node.lang?.toLowerCase() !== 'raft') continue;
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
function linkedPicture({ fragment, alt, wide, narrow }: BlockPicture, home: string | undefined): object {
  const urlOf = ({ svg }: SizedSvg) => `data:image/svg+xml,${encodeURIComponent(svg.replace(/>\n */g, '>'))}`;
  const sizeOf = ({ width, height }: SizedSvg) => ({ width, height });
  const media = `(max-width:${Math.ceil(LEAST_SCALE * wide.width) + PAGE_MARGINS}px)`;
  const picture = element('picture', {}, [
    element('source', { media, srcSet: urlOf(narrow), ...sizeOf(narrow) }),
    element('img', { src: urlOf(wide), alt, ...sizeOf(wide), style: 'max-width:100%;height:auto' }),
  ]);
  return element('a', { href: `${home ?? PUBLISHED_AT}#${fragment}`, dataRaftHome: home }, [picture]);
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
