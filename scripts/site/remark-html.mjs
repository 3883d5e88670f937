// @ts-check
// Runs the built remark plugin on one block, for tests and benchmarks that need no site generator.

import { pathToFileURL } from 'node:url';
import { escaped } from './html.mjs';

/** @import { RemarkRaftOptions } from '../../www/embed/types/remark.d.ts' */
/** @typedef {{ tagName: string, properties: Record<string, unknown>, children: HastElement[] }} HastElement */

/**
 * The paragraph with the block's live picture.
 *
 * @type {(site: string, text: string, options?: RemarkRaftOptions) => Promise<string>}
 */
export async function remarkHtml(site, text, options) {
  const { default: remarkRaft } = await import(pathToFileURL(`${site}/embed/remark.js`).href);
  const children = [{ type: 'code', lang: 'raft', value: text, data: { hChildren: [] } }];
  await remarkRaft(options)({ type: 'root', children }, {});
  return htmlOf({ tagName: 'p', properties: {}, children: children.flatMap(({ data }) => data.hChildren) });
}

/** @type {(element: HastElement) => string} */
function htmlOf({ tagName, properties, children }) {
  let tag = tagName;
  for (const [property, value] of Object.entries(properties)) {
    const name = property.startsWith('data') ? property.replace(/[A-Z]/g, '-$&') : property;
    if (value !== undefined) tag += ` ${name.toLowerCase()}="${escaped(String(value))}"`;
  }
  return children.length === 0 ? `<${tag}>` : `<${tag}>${children.map(htmlOf).join('')}</${tagName}>`;
}
