// A drawing as SVG text that is easy to compare: one element per line, with the drawing's own classes. A browser can show it.

import type { TemplateResult } from 'lit-html';
import { drawElement, type HeadlessElement } from '../embed/headless/elements.ts';
import { escapeXml } from '../features/figures/export/svg.ts';

/** Elements that only serve the pointer and the keyboard. */
const INVISIBLE = /(^| )(hit|ground|focus|timer-hit|timer-grip|axis-hit)( |$)/;
const INPUT_ATTRIBUTES = /^(tabindex|role|aria-(pressed|checked|hidden))$/;
/** The last digits of a computed number can differ between machines. */
const LONG_NUMBER = /-?\d+\.\d{3,}(e-\d+)?|-?\d+(\.\d+)?e-\d+/g;

/** `description` is what a screen reader gets. */
export function snapshotSvg(template: TemplateResult, description = ''): string {
  const [first = '', ...rest] = linesOf(drawElement(template), '');
  return [
    '<?xml-stylesheet href="../style.css"?>',
    first.replace('<svg', '<svg xmlns="http://www.w3.org/2000/svg"'),
    ...(description === '' ? [] : [` <desc>${escapeXml(description)}</desc>`]),
    ...rest,
    '',
  ].join('\n');
}

function linesOf(element: HeadlessElement, indent: string): string[] {
  if (INVISIBLE.test(element.getAttribute('class') ?? '') || element.getAttribute('d') === '') return [];
  const { localName, childNodes, children } = element;
  const hasText = childNodes.some((part) => typeof part === 'string' && part.trim() !== '');
  // White space between the parts of a text would show.
  if (hasText || localName === 'text') return [indent + inOneLine(element)];
  const inner = children.flatMap((child) => linesOf(child, `${indent} `));
  if (inner.length === 0) return localName === 'g' ? [] : [`${indent}<${tagOf(element)}/>`];
  return [`${indent}<${tagOf(element)}>`, ...inner, `${indent}</${localName}>`];
}

function inOneLine(element: HeadlessElement): string {
  const parts = element.childNodes.map((part) =>
    typeof part === 'string' ? escapeXml(part) : inOneLine(part),
  );
  return `<${tagOf(element)}>${parts.join('').replace(/[ \n]+/g, ' ')}</${element.localName}>`;
}

function tagOf({ localName, attributes }: HeadlessElement): string {
  let tag = localName;
  for (const [name, written] of attributes) {
    const value = written
      .trim()
      .replace(/\s+/g, ' ')
      .replace(LONG_NUMBER, (number) => String(Math.round(Number(number) * 100) / 100));
    if (value !== '' && !INPUT_ATTRIBUTES.test(name)) tag += ` ${name}="${escapeXml(value)}"`;
  }
  return tag;
}
