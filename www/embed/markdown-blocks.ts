// Finds the `raft` code blocks in the HTML that site generators make of Markdown.

import { codeIn, codeText, hasOwnText } from '../app/code-text.ts';

/** Marp replaces `pre` with its own element. */
export const PRE = 'pre, marp-pre';

/** What generators put around a block, for its line numbers, title and copy button. A class such as `language-en` is not enough. */
const WRAPPER = [
  '.highlight, .highlighter-rouge, .theme-code-block, .slidev-code-wrapper, .expressive-code',
  '.code-toolbar, div.sourceCode, .code-copy-outer-scaffold', // Prism, Pandoc, Quarto
  '.codehilite, figure.shiki, div.nextra-code, [data-rehype-pretty-code-figure]', // Python-Markdown, Fumadocs, Nextra
  '.notranslate[class^=highlight-]', // Sphinx
  '.code-block, .codeblock, .code-frame, .rp-codeblock',
  '.language-raft, .language-text, div[class*="language-"]:has(> span.lang + pre)',
].join();

/** A wrapper has none of this. */
const PROSE = 'p, h1, h2, h3, h4, h5, h6, li, dl, blockquote, iframe, video, :not(button) > img';

/** How highlighters mark a block whose language is missing or unknown to them. Elsewhere, `text` and `plaintext` are the author's choice. */
const NO_LANGUAGE = [
  '[data-language=plaintext]', // Astro
  'figure.highlight.plaintext', // Hexo
  '.highlighter-rouge.language-plaintext', // Jekyll
  'div.highlight.language-text', // Pygments
  '.language-', // VitePress
  '.rp-codeblock.language-txt', // Rspress
  '.language-fallback', // Hugo with `guessSyntax`
  '.highlight-default', // Sphinx
  '.language-none', // Prism
  '.language-undefined', // highlight.js
  '.giallo[data-lang=plain], .giallo > [data-lang=plain]', // Zola
].join();

/** highlight.js appends its classes. If they come first, the block had no label, and its language is a guess. */
const GUESSED = '[data-highlighted][class^="hljs "]';

/** A class that is a single word names a language, unless it is one of these. */
const STYLING = /^(?:hljs|highlight|shiki|chroma|prettyprint(?:ed)?|code|block|grid|flex|relative)$/;

const EDITOR = '[contenteditable]:not([contenteditable="false" i])';

/** The first line of a scenario, after any comments. */
const SCENARIO = /^(?:[ \t]*(?:#.*)?\n)*[ \t]*raft \d+[ \t]*(?:[#\n]|$)/;

/** As stage/scene/figure-text.ts reads it, which is too large for this script. */
const NO_FIGURE =
  /^[ \t]*#[|｜][ \t]*figure[ \t]*[:：][ \t]*(["']?)(?:false|0|no?|off)\1(?:[ \t]+#.*|[ \t]*)$/im;

const ELLIPSIS = /(?<!=)(?:…|\.{3})\]?$/;
/** A line that ends in free text: a title, or a comment outside quotation marks. */
const FREE_TEXT = /^\s*title\s|^(?:[^"#]|"[^"]*")*#/;
const PREAMBLE = /^\s*(?:#|raft \d|title\s|$)/;

/**
 * The text of each block that should become a figure, by the block's outermost element.
 *
 * @param skipped is called for each scenario that stays code, with the reason as it follows the word "because"
 */
export function codeBlocks(
  page: ParentNode,
  skipped?: (block: HTMLElement, reason: string) => void,
): Map<HTMLElement, string> {
  // In a table with line numbers, the code comes last.
  const pres = new Map<HTMLElement, HTMLElement>();
  for (const pre of page.querySelectorAll<HTMLElement>(PRE))
    if (!pre.closest('raft-playground')) pres.set(outermost(pre), pre);

  const blocks = new Map<HTMLElement, string>();
  for (const [block, pre] of pres) {
    const language = languageOf(block, codeIn(pre));
    if (language !== 'raft' && !pre.textContent.includes('raft ')) continue; // much faster than codeText
    const text = codeText(pre).trimEnd();
    if (text === '' || (language !== 'raft' && !SCENARIO.test(text))) continue;

    if (pre.closest(EDITOR)) skipped?.(block, 'it is editable');
    else if (isHiddenByPage(pre) || isHiddenByPage(block)) skipped?.(block, 'it is hidden');
    else if (NO_FIGURE.test(text)) skipped?.(block, 'it has “#| figure: false”');
    else if (language && language !== 'raft') skipped?.(block, `its language is “${language}”, not “raft”`);
    else if (isExcerpt(text)) skipped?.(block, 'it ends with an ellipsis, like an excerpt');
    else blocks.set(block, text);
  }
  return blocks;
}

/** A blog's front page may cut a post within a block. A whole scenario can end with an ellipsis too, but only in free text after its statements. */
function isExcerpt(text: string): boolean {
  if (!ELLIPSIS.test(text)) return false;
  const lines = text.split('\n');
  return !FREE_TEXT.test(lines.at(-1) ?? '') || lines.every((line) => PREAMBLE.test(line));
}

/** markdown.ts hides a block with `!important`. Ancestors do not count, because a closed tab or a later slide needs its figures too. */
const isHiddenByPage = ({ hidden, style }: HTMLElement): boolean =>
  hidden !== false || (style.display === 'none' && !style.getPropertyPriority('display'));

function outermost(element: HTMLElement): HTMLElement {
  const wrapper = element.parentElement?.closest<HTMLElement>(WRAPPER);
  if (!wrapper || hasOwnText(wrapper) || wrapper.querySelector(PROSE)) return element;
  const isOneBlock = wrapper.querySelectorAll(PRE).length === 1 || wrapper.querySelector('td pre');
  return isOneBlock ? outermost(wrapper) : element;
}

/** The language that the markup names. Colours say nothing, because a highlighter may have guessed. */
function languageOf(block: Element, code: Element): string | undefined {
  const names: string[] = [];
  for (let one: Element | null = code; one && block.contains(one); one = one.parentElement) {
    if (one.matches('.raft, .language-raft')) return 'raft';
    if (one.matches(GUESSED)) continue;
    const stated = one.getAttribute('data-language') ?? one.getAttribute('data-lang');
    if (stated) names.push(stated);
    const hasBareNames = one === code || one.matches('figure.highlight'); // Hexo
    for (const name of one.classList) {
      const prefixed = /^(?:lang|language|highlight)-(.+)/.exec(name)?.[1];
      if (prefixed) names.push(prefixed);
      else if (hasBareNames && /^[a-z\d+#]+$/.test(name) && !STYLING.test(name)) names.push(name);
    }
  }
  if (names.some((name) => name.toLowerCase() === 'raft')) return 'raft';
  return block.contains(code.closest(NO_LANGUAGE)) ? undefined : names[0];
}
