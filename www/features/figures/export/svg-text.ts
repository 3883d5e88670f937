// The text that an SVG file carries, so that the editor can open the file again, and its credit.

import { withFields } from '../../../stage/scene/edit-figure-text.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { escapeXml } from './svg.ts';
import { NO_SOLUTION } from './unsolved-link.ts';

/**
 * The text is an attribute, so a page that inlines the SVG cannot show or find it. Percent-encoding keeps the control characters and line
 * ends that XML would refuse or change. It is one line at the end, so another text changes no other line of a committed file.
 */
export function withText(svg: string, text: string): string {
  const end = svg.lastIndexOf('</svg>');
  const encoded = encodeURIComponent(withoutSolution(text).toWellFormed());
  return `${svg.slice(0, end)} <metadata data-raft-text="${encoded}"/>\n${svg.slice(end)}`;
}

/** A picture of a puzzle is for its readers, who could look the solution up in the file. */
function withoutSolution(text: string): string {
  if (!readFigureText(text).fields.has('goal')) return text;
  return withFields(text, new Map(Object.entries(NO_SOLUTION)));
}

/** `null` if the SVG has no text, or a damaged one. */
export function textIn(svg: string): string | null {
  const encoded = /\sdata-raft-text="([^"]+)"/.exec(svg)?.[1];
  try {
    return encoded === undefined ? null : decodeURIComponent(encoded);
  } catch {
    return null;
  }
}

/** The last line of a story's picture. */
export const CREDIT = 'Made with Raft Playground';

/** Puts the website's address into that line. Only the browser knows it. */
export function withAddress(svg: string, home: string): string {
  const { host, pathname } = new URL('./', home);
  const address = escapeXml(host + pathname.slice(0, -1));
  return host === '' ? svg : svg.replace(/( data-credit=""[^>]*>)[^<]*/, (_, tag) => tag + address);
}
