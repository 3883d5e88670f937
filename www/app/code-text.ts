// Reads a `pre` as its author wrote it, without what highlighters and themes have added.

/** Highlighters put a line's number in one of these. Some give a whole line such a class, so the text must be a number too. */
const LINE_NUMBER = [
  '.ln, .lnt, .giallo-ln, .hljs-ln-numbers, .gutter, [class*="lineno" i], [class*="linenumber" i], [class*=line-number]',
  '[aria-hidden=true], [style*=user-select], td:first-child',
].join();

/** What highlighters wrap each line in. */
const LINE = '.line, .cl, .hll, .giallo-l, .code-line, .highlight-line, .token-line, [data-line]';

const isLineNumber = (element: Element): boolean =>
  element.matches(LINE_NUMBER) && !element.matches(LINE) && /^[\d\s]*$/.test(element.textContent);

const CONTROLS = 'button, [role=button], [class*="copy" i], [class*="clipboard" i]';

export const hasOwnText = (element: Element): boolean =>
  [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');

/** The element that holds the code. Whatever stands beside a `code` belongs to the theme. */
export const codeIn = (pre: Element): Element => (hasOwnText(pre) ? pre : (pre.querySelector('code') ?? pre));

export function codeText(pre: Element): string {
  const code = codeIn(pre);
  // A highlighter puts all lines in a `div`, or none. So a `div` beside plain text is a toolbar.
  const isPlain = hasOwnText(code);
  const nodes = [...code.childNodes].filter((node) => !isPlain || node.nodeName !== 'DIV');
  return nodes.map(textOf).join('');
}

/** Highlighters end a line with a newline or a `br`, or give it its own block. That may be a `span`, which their style sheet makes a block. */
function textOf(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
  if (node.matches('br')) return '\n';
  if (isLineNumber(node) || node.matches(`${CONTROLS}, svg, style`)) return '';
  const text = Array.from(node.childNodes, textOf).join('');
  const next = node.nextSibling;
  const isBlock =
    node.matches('div, tr, li') || (node.matches(LINE) && next instanceof Element && next.matches(LINE));
  return isBlock && !text.endsWith('\n') ? `${text}\n` : text;
}
