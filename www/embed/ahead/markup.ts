// Writes a template as HTML, without a browser and without what only pointers, keys and screen readers need in a diagram.

import type { TemplateResult } from 'lit-html';
import { escapeXml } from '../../features/figures/export/svg.ts';
import { drawElement, type HeadlessElement } from '../headless/elements.ts';

/** The stage does not show a healthy disk either. */
const INTERACTIVE_PART = /^(hit|focus|ground|timer-hit|timer-grip|disk)$/;
const INTERACTIVE_ATTRIBUTE = /^(role|tabindex|aria-.*)$/;

/** The result is one line, because Markdown ends HTML at an empty one. */
export const markupOf = (template: TemplateResult): string =>
  written(drawElement(template)).replace(/[ \t\r\n]+/g, ' ');

function written(node: HeadlessElement | string): string {
  if (typeof node === 'string') return escapeXml(node);
  const { localName, attributes, childNodes, path } = node;
  if (localName === 'title' || INTERACTIVE_PART.test(attributes.get('class') ?? '')) return '';
  const kept = [...attributes]
    .filter(([name]) => !(path.includes('/svg.picture.') && INTERACTIVE_ATTRIBUTE.test(name)))
    .map(([name, value]) => ` ${name}="${escapeXml(value)}"`);
  return `<${localName}${kept.join('')}>${childNodes.map(written).join('')}</${localName}>`;
}
