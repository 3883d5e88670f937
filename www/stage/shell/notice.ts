// A sentence about the website itself, at the bottom of the window.

import style from '../../base/style/notice.css?inline';
import tokens from '../../base/style/tokens.css?inline';
import { sheetOf } from '../style/sheets.ts';

/** Shows a notice in place of the last one. Removing the element hides it. */
export function showNotice(...content: (string | Node)[]): HTMLElement {
  const notice = document.createElement('p');
  notice.className = 'site-notice';
  notice.role = 'status';
  notice.append(...content);
  const sheets = new Set([...document.adoptedStyleSheets, sheetOf(tokens), sheetOf(style)]);
  document.adoptedStyleSheets = [...sheets];
  document.querySelector('.site-notice')?.remove();
  document.body.append(notice);
  return notice;
}
