// Turns a diagram of the page into an SVG document of its own, without the parts that only serve input.

import { beginsRightToLeft } from '../../../diagrams/text-direction.ts';
import { escapeHtml } from '../../../run/scenario/escape-html.ts';

/** What an export reads of an element. Elements of a page have it, and those that `headless/` makes without a page. */
export interface SvgElement {
  readonly localName: string;
  readonly children: Iterable<SvgElement>;
  readonly firstElementChild: SvgElement | null;
  readonly textContent: string | null;
  getAttribute(name: string): string | null;
  getAttributeNames(): string[];
}

/** The classes of an exported document, which replace those of the page. */
export interface ClassNames {
  /** The class of an element: empty if it needs none, `null` if the element is invisible. */
  classOf(element: SvgElement): string | null;
  /** The declarations of a class that its elements repeat as attributes. The values are escaped. */
  attributesOf?(className: string): ReadonlyMap<string, string> | undefined;
}

/** The classes of invisible elements that only serve the pointer and the keyboard. */
const INPUT_ONLY = ['hit', 'ground', 'timer-hit', 'timer-grip', 'axis-hit', 'zoom', 'follow', 'heal'];
const INPUT_ATTRIBUTES = /^(tabindex|role|aria-(pressed|checked|hidden))$/;
/** Attributes that are dropped if the document has classes of its own. */
const PAGE_ATTRIBUTES = /^(tabindex|role|aria-.*|class|style|data-name)$/;
/** Elements in which white space matters. */
const TEXT_ELEMENTS = new Set(['text', 'title', 'tspan']);

/** An element and its descendants, one element per line, without elements of the classes in `excluded`. */
export function svgLines(
  element: SvgElement,
  classNames?: ClassNames,
  excluded: readonly string[] = [],
): string[] {
  const lines: string[] = [];
  write(element, 0, lines, { classNames, excluded: new Set([...INPUT_ONLY, ...excluded]) });
  return lines;
}

interface WriteOptions {
  readonly classNames: ClassNames | undefined;
  readonly excluded: ReadonlySet<string>;
}

function write(element: SvgElement, depth: number, lines: string[], options: WriteOptions): void {
  const classes = element.getAttribute('class')?.split(' ') ?? [];
  if (classes.some((name) => options.excluded.has(name)) || isEmpty(element)) return;
  const className = options.classNames?.classOf(element);
  if (className === null) return;
  const name = element.localName;
  const start = `${' '.repeat(depth)}<${name}${attributes(element, className, options)}`;
  if (TEXT_ELEMENTS.has(name)) lines.push(`${start}>${contentOf(element, options)}</${name}>`);
  else if (element.firstElementChild === null) lines.push(`${start}/>`);
  else {
    const before = lines.push(`${start}>`);
    for (const child of element.children) write(child, depth + 1, lines, options);
    if (lines.length === before) lines.pop();
    else lines.push(`${' '.repeat(depth)}</${name}>`);
  }
}

function contentOf(element: SvgElement, options: WriteOptions): string {
  const text = (element.textContent ?? '').trim();
  const content =
    element.firstElementChild?.localName === 'tspan' ? spans(element, options) : escapeXml(text);
  // Unicode's right-to-left embedding needs no support for CSS. Unlike `direction`, it does not swap the meanings of `text-anchor`.
  return element.localName === 'text' && beginsRightToLeft(text) ? `\u202b${content}\u202c` : content;
}

/** The content of a text that consists of spans. Only those with a class stay elements. */
function spans(text: SvgElement, { classNames }: WriteOptions): string {
  let content = '';
  for (const span of text.children) {
    const words = escapeXml(span.textContent ?? '');
    const className = span.getAttribute('class') && (classNames?.classOf(span) ?? span.getAttribute('class'));
    content += className ? `<tspan${styleAttributes(className, classNames)}>${words}</tspan>` : words;
  }
  return content;
}

/** Whether an element draws nothing: a path without data or a text without content. */
const isEmpty = (element: SvgElement): boolean =>
  element.getAttribute('d') === '' ||
  (TEXT_ELEMENTS.has(element.localName) && element.textContent?.trim() === '');

export function styleAttributes(className: string, classNames: ClassNames | undefined): string {
  let all = ` class="${className}"`;
  for (const [name, value] of classNames?.attributesOf?.(className) ?? []) all += ` ${name}="${value}"`;
  return all;
}

function attributes(
  element: SvgElement,
  className: string | undefined,
  { classNames }: WriteOptions,
): string {
  let all = className ? styleAttributes(className, classNames) : '';
  const ofClass = classNames?.attributesOf?.(className ?? '');
  for (const name of element.getAttributeNames()) {
    if (ofClass?.has(name)) continue;
    const value = element.getAttribute(name)?.trim().replace(/\s+/g, ' ') ?? '';
    if (!(className === undefined ? INPUT_ATTRIBUTES : PAGE_ATTRIBUTES).test(name))
      all += ` ${name}="${escapeXml(value)}"`;
  }
  return all;
}

// XML documents must not contain these characters, such as control characters. One of them would make the whole
// document unreadable.
const INVALID_CHARACTERS = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

export const escapeXml = (text: string): string => escapeHtml(text.replace(INVALID_CHARACTERS, '\uFFFD'));
