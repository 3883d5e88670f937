// Reads the content and the attributes of the element.

import { codeText } from './code-text.ts';

/** The beginning of every scenario that Markdown has wrapped in paragraphs. */
const SCENARIO = /^\s*raft \d/;

/** Lines that only a scenario has. The engine can say what is wrong with such a text. */
const LIKE_SCENARIO = /^\s*(raft ?\d|@\d\S* +\w|(servers|clients|seed) \d+\s*$)/im;

/** Selects the picture that was drawn when the page was built. The element shows it until the engine draws. */
export const FIRST_PICTURE = '[slot="first-picture"]';

/**
 * The text of a `<script type="text/raft">` or of a code block, or else the element's own text. An element without a scenario can contain
 * something for readers without JavaScript.
 */
export function ownText(element: Element): string {
  const marked = element.querySelector('script[type="text/raft"], pre');
  const text = marked ? codeText(marked) : textOf(element);
  const isOwn = marked !== null || [...element.children].every(isFirstPicture) || SCENARIO.test(text);
  const isMeant = !element.matches('[scenario], [src], [link]') && LIKE_SCENARIO.test(text);
  return isOwn || isMeant ? text.trim() : '';
}

const isFirstPicture = (node: Node): boolean => node instanceof Element && node.matches(FIRST_PICTURE);

/** The text of a node. Some generators end lines only with `<br>`. */
function textOf(node: Node): string {
  if (isFirstPicture(node)) return '';
  if (node.nodeName === 'BR') return '\n';
  return node instanceof Text ? node.data : Array.from(node.childNodes, textOf).join('');
}
