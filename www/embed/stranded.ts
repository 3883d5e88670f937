// Markdown can close the element early, and leave its scenario outside. The element then says so, instead of playing another run.

import { html, render } from 'lit-html';
import { ownText } from '../app/element-content.ts';
import { sheetOf } from '../stage/style/sheets.ts';

/** How a scenario begins. Python-Markdown turns a `#|` line into a heading, which leaves the `|`. */
const BEGINNING = /^\s*(raft \d+(\s|$)|#?\| *[a-z-]+:)/;
/** How a scenario can continue after an empty line. */
const CONTINUATION = /^\s*(@\d\S* +\w|((servers|clients|seed) \d+|set [a-z-]+ \S+) *(\n|$)|#?\| *[a-z-]+:)/;

const onlyMessage = sheetOf(':host{height:auto}.root,.about,.poster{display:none}');

/** Whether the text after the element is its scenario, or the rest of it. */
export function isStranded(element: Element): boolean {
  if (element.matches('[scenario], [src], [link], [lesson], [chart]:not([chart=""]), [logs]:not([logs=""])'))
    return false;
  // The end of a paragraph closes the element too.
  const paragraph =
    element.parentElement?.matches('p') && !nextContent(element) ? element.parentElement : null;
  const next = nextContent(paragraph ?? element);
  if (next === null || (next instanceof Element && hasOwnFigure(next))) return false;
  const text = next.textContent ?? '';
  if (ownText(element) === '') return BEGINNING.test(text);
  return paragraph !== null && /^(P|H1)$/.test(next.nodeName) && CONTINUATION.test(text);
}

const hasOwnFigure = (element: Element): boolean =>
  element.matches('raft-playground') || element.querySelector('raft-playground') !== null;

function nextContent(node: Node): Node | null {
  let next = node.nextSibling;
  while (next !== null && (next instanceof Comment || !next.textContent?.trim())) next = next.nextSibling;
  return next;
}

/** Shows a message in an element whose scenario is stranded, and removes it otherwise. Returns whether it shows one. */
export function reportStranded(element: Element): boolean {
  const root = element.shadowRoot as ShadowRoot;
  const shown = root.querySelector('.stranded');
  const isShown = isStranded(element);
  if (isShown === (shown !== null)) return isShown;
  shown?.remove();
  root.adoptedStyleSheets = root.adoptedStyleSheets.filter((sheet) => sheet !== onlyMessage);
  if (!isShown) return false;
  const message = Object.assign(document.createElement('div'), { className: 'stranded', lang: 'en' });
  render(
    html`<div class="page centred"><div class="card trouble" role="alert">
      <h2>The scenario is outside its element</h2>
      <p>Markdown has probably moved it. Write the figure as a <code>raft</code> code block and load <code>markdown.js</code>,
        or wrap the element in a <code>div</code> and remove all empty lines.</p>
    </div></div>`,
    message,
  );
  root.append(message);
  root.adoptedStyleSheets.push(onlyMessage);
  return true;
}
